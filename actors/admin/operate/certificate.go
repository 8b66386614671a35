package operate

import (
	"context"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// ReplaceCertificate gets a node a public certificate with a new key, and has the old one revoked. If
// ctx ends before that, the node continues in the background.
func (c *Client) ReplaceCertificate(ctx context.Context, name model.NodeName) error {
	const op = "actors/admin/operate.ReplaceCertificate"
	n, ok := c.asker.Members().View().Node(name)
	if !ok {
		return fault.New(op, fault.NotFound, "no node %q in the cluster", name)
	}
	_, err := ask.Typed[*v1.ReplaceCertificateReply](ctx, c.asker, n, kit.Renewal, &v1.ReplaceCertificateRequest{})
	if err != nil && ctx.Err() != nil {
		return fault.New(op, fault.Unavailable, "%s is still waiting for the certificate authority and continues in the background; 'streamgate cluster why %s' shows problems", name, name)
	}
	return fault.Wrap(op, err)
}

// ServeReplacements calls replace when an operator asks for a new public certificate, until ctx ends.
func ServeReplacements(ctx context.Context, k kit.Kit, replace func(context.Context) error) error {
	return kit.ServeOne(ctx, k, kit.Renewal, 1, model.OriginRole, func(ctx context.Context, _ *v1.ReplaceCertificateRequest) (*v1.ReplaceCertificateReply, error) {
		return &v1.ReplaceCertificateReply{}, replace(ctx)
	})
}
