package release

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// askTimeout lets a node first copy and check a program that was installed a moment ago.
const askTimeout = 8 * time.Second

// Client asks the nodes of the view. Its methods fail with NotFound for a node that is not in the view, with
// Unsupported for a release without rollouts, with Conflict if the node refuses, and with Unavailable if it
// does not answer. A node that restarts may have carried out a request without answering it. Safe for
// concurrent use.
type Client struct{ asker *ask.Asker }

// NewClient makes a Client, for a node with the origin role.
func NewClient(a *ask.Asker) *Client { return &Client{asker: a} }

// State returns what a node runs and has staged.
func (c *Client) State(ctx context.Context, node model.NodeName) (model.NodeReleases, error) {
	r, err := call[*v1.ReleasesReply](ctx, c, "actors/admin/release.State", node, &v1.ReleasesRequest{})
	if err != nil {
		return model.NodeReleases{}, err
	}
	return fromWire(r), nil
}

// Switch restarts a node with a staged version, unless it runs that version. It returns before the restart.
// It clears the node's last reversal, so a caller that repeats it must look at State first.
func (c *Client) Switch(ctx context.Context, node model.NodeName, version string) error {
	_, err := call[*v1.ReleaseChangedReply](ctx, c, "actors/admin/release.Switch", node, &v1.SwitchReleaseRequest{Version: version})
	return err
}

// Revert restarts a node with its committed release, unless it runs that release. It returns before the restart.
func (c *Client) Revert(ctx context.Context, node model.NodeName) error {
	_, err := call[*v1.ReleaseChangedReply](ctx, c, "actors/admin/release.Revert", node, &v1.RevertReleaseRequest{})
	return err
}

// Commit makes a version, which must be running and have passed its trial, the node's committed release,
// and switches its new formats on. The node keeps running.
func (c *Client) Commit(ctx context.Context, node model.NodeName, version string) error {
	_, err := call[*v1.ReleaseChangedReply](ctx, c, "actors/admin/release.Commit", node, &v1.CommitReleaseRequest{Version: version})
	return err
}

func call[A proto.Message](ctx context.Context, c *Client, op string, name model.NodeName, m proto.Message) (answer A, err error) {
	n, ok := c.asker.Members().View().Node(name)
	if !ok {
		return answer, fault.New(op, fault.NotFound, "no node %q in the cluster", name)
	}
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	answer, err = ask.Typed[A](ctx, c.asker, n, actorName, m)
	return answer, fault.Wrap(op, err)
}
