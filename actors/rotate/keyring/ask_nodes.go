package keyring

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

func (r *Rotator) names() []model.NodeName {
	var out []model.NodeName
	for _, n := range r.members.View().Nodes {
		out = append(out, n.Name)
	}
	return out
}

// ask sends each node its request, and repeats it until all nodes that are still in the view have
// acknowledged. It returns their keys after that. If ctx ends first, it fails with Unavailable and
// names the nodes that did not acknowledge.
func (r *Rotator) ask(ctx context.Context, names []model.NodeName, request func(model.NodeName) *v1.KeyringRequest) (rings, error) {
	const op = "actors/rotate/keyring.ask"
	out := rings{}
	for {
		var mu sync.Mutex // guards out and failed
		failed := map[model.NodeName]error{}
		var wg sync.WaitGroup
		for _, name := range names {
			n, found := r.members.View().Node(name)
			mu.Lock()
			_, has := out[name]
			mu.Unlock()
			if has || !found {
				continue // done, or the node left: updateLagging updates it when it returns
			}
			wg.Go(func() {
				held, err := r.askNode(ctx, n, request(name))
				mu.Lock()
				defer mu.Unlock()
				if failed[name] = err; err == nil {
					out[name] = held
					delete(failed, name)
				}
			})
		}
		wg.Wait()
		if len(failed) == 0 && len(out) > 0 {
			return out, nil
		}
		select {
		case <-ctx.Done():
			return nil, fault.New(op, fault.Unavailable, "no acknowledgement from %s; run the command again to continue", list(failed))
		case <-time.After(retryPause):
		}
	}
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
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	got, err := r.asker.Ask(ctx, n, kit.Keyring, q)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	m, ok := got.(*v1.KeyringReply)
	if !ok || len(m.GetKeys()) == 0 || len(m.GetKeys()) > maxReported {
		return nil, fault.New(op, fault.Unsupported, "answer %T with %d keys", got, len(m.GetKeys()))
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
