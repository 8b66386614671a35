package origin

import (
	"cmp"
	"context"
	"sync"
	"time"

	"github.com/streamgate/streamgate/actors/rotate"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/api"
)

// RemoveNode makes all nodes refuse the certificate of a node, and replaces the secrets that the
// removed node knows. Calling it again continues where it was interrupted.
func (c cluster) RemoveNode(ctx context.Context, name model.NodeName, force bool) (api.Removal, error) {
	n, known := c.known(name) // gossip knows no workers, and no node that left before this origin started
	if model.OnlyTranscodes(n.Roles) && (c.admission == nil || !c.admission.OnlyTranscodes(name)) {
		n.Roles = nil // a certificate that was made by hand may have more roles
	}
	gone, outcome, err := c.TrustSync.Remove(ctx, name, n.Roles, force || known)
	if err != nil {
		return api.Removal{}, err
	}
	removed := time.UnixMilli(gone.At).UTC()
	out := api.Removal{Node: name, RemovedAt: removed, Confirmation: confirmation(outcome), GossipKeyReplaced: true, WasOrigin: gone.Origin}
	if gone.NameServer {
		out.StaleRecords = delegation(n, cmp.Or(c.Conf.Cluster.Zone, "ZONE"))
	}
	if gone.Worker {
		out.WasWorker, out.ClusterSecret = true, api.SecretReplacement{Replaced: true, Pending: pending(nil), Unsaved: pending(nil)}
		return out, nil
	}
	var both sync.WaitGroup
	both.Go(func() {
		var returns func(model.NodeName) bool
		if c.admission != nil {
			returns = c.admission.Admitted
		}
		if _, err := c.gossipKeys.Replace(ctx, gone.At, returns); err != nil {
			out.GossipKeyReplaced, out.GossipKeyReason = false, fault.Detail(err)
		}
	})
	both.Go(func() { out.ClusterSecret = c.replaceSecret(ctx, removed) })
	both.Wait()
	if gone.Origin { // last, because nodes reconnect when their CAs change
		out.CA = c.replaceCA(ctx, removed)
	}
	return out, nil
}

// delegation lists the records by which the parent zone names a DNS server.
func delegation(n model.Node, zone string) []string {
	host := string(n.Name) + "." + zone + "."
	out := []string{zone + ". NS " + host}
	for _, a := range n.Public {
		kind := "A"
		if a.Unmap().Is6() {
			kind = "AAAA"
		}
		out = append(out, host+" "+kind+" "+a.Unmap().String())
	}
	if len(n.Public) == 0 {
		out = append(out, host+" A", host+" AAAA")
	}
	return out
}

// replaceCA replaces the CA after an origin was removed, which knew its key.
func (c cluster) replaceCA(ctx context.Context, since time.Time) *api.SecretReplacement {
	out := &api.SecretReplacement{Pending: []api.PendingNode{}, Unsaved: []api.PendingNode{}}
	if c.authorities == nil {
		out.Reason = "this origin does not have the key of the CA (cluster.ca_key_file). If the removed node had it, replace the CA by hand"
		return out
	}
	got, err := c.authorities.Replace(ctx, since)
	out.Replaced, out.Pending = got.Replaced, pending(got.Pending)
	if err != nil {
		out.Reason = fault.Detail(err)
	}
	return out
}

// replaceSecret replaces the cluster's secret, unless that was done since.
func (c cluster) replaceSecret(ctx context.Context, since time.Time) api.SecretReplacement {
	got, err := c.replacer.Replace(ctx, since)
	out := api.SecretReplacement{Replaced: got.Replaced, Pending: pending(got.Pending), Unsaved: pending(got.Unsaved)}
	if err != nil {
		out.Reason = fault.Detail(err)
	}
	return out
}

func pending(nodes []rotate.Pending) []api.PendingNode {
	out := []api.PendingNode{}
	for _, p := range nodes {
		out = append(out, api.PendingNode(p))
	}
	return out
}
