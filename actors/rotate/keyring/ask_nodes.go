package keyring

import (
	"context"
	"fmt"
	"slices"

	"github.com/streamgate/streamgate/actors/rotate"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// keysOfAll returns the keys of all nodes in the view. It retries and fails as ask does.
func (r *Rotator) keysOfAll(ctx context.Context) (rings, error) {
	var names []model.NodeName
	for _, n := range r.members.View().Nodes {
		names = append(names, n.Name)
	}
	return r.ask(ctx, names, func(model.NodeName) *v1.KeyringRequest { return &v1.KeyringRequest{} })
}

// ask sends each node its request, and repeats it until all nodes that are still in the view have
// acknowledged. It returns their keys after that. If ctx ends first, it fails with Unavailable and
// names the nodes that did not acknowledge.
func (r *Rotator) ask(ctx context.Context, names []model.NodeName, request func(model.NodeName) *v1.KeyringRequest) (rings, error) {
	const op = "actors/rotate/keyring.ask"
	type result struct {
		keys []Key
		err  error
	}
	out, failed := rings{}, map[model.NodeName]error{}
	acknowledged := r.driver.Retry(ctx, func() bool {
		// Nodes that left the view are skipped: updateLagging updates them when they return.
		remaining := slices.DeleteFunc(slices.Clone(r.members.View().Nodes), func(n model.Node) bool {
			return !slices.Contains(names, n.Name) || out[n.Name] != nil
		})
		results := rotate.Each(remaining, func(n model.Node) result {
			keys, err := r.askNode(ctx, n, request(n.Name))
			return result{keys, err}
		})
		clear(failed)
		for name, got := range results {
			if got.err != nil {
				failed[name] = got.err
			} else {
				out[name] = got.keys
			}
		}
		return len(failed) == 0 && len(out) > 0
	})
	if !acknowledged {
		return nil, fault.New(op, fault.Unavailable, "no acknowledgement from %s; run the command again to continue", list(failed))
	}
	return out, nil
}

// list names the nodes that failed, with the reasons, sorted.
func list(failed map[model.NodeName]error) string {
	var out []string
	for name, err := range failed {
		out = append(out, fmt.Sprintf("%s (%s)", name, fault.Detail(err)))
	}
	slices.Sort(out)
	return fmt.Sprint(out)
}

// askNode sends one node a request and returns its keys.
func (r *Rotator) askNode(ctx context.Context, n model.Node, q *v1.KeyringRequest) ([]Key, error) {
	const op = "actors/rotate/keyring.askNode"
	m, err := rotate.Ask[*v1.KeyringReply](ctx, r.driver, n, q)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	if len(m.GetKeys()) == 0 || len(m.GetKeys()) > maxReported {
		return nil, fault.New(op, fault.Unsupported, "node reported %d keys, want 1 to %d", len(m.GetKeys()), maxReported)
	}
	var out []Key
	for _, k := range m.GetKeys() {
		out = append(out, Key{k.GetId(), k.GetMadeUnixMillis()})
	}
	return out, nil
}

func keysOf(keys []membership.Key) []Key {
	var out []Key
	for _, k := range keys {
		out = append(out, Key{k.ID, k.Created})
	}
	return out
}

func withSecret(k membership.Key) *v1.GossipKey {
	return &v1.GossipKey{Id: k.ID, MadeUnixMillis: k.Created, Secret: k.Secret()}
}
