package keyring

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/actors/rotate"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// askTimeout bounds a request to one node, which writes a small file.
	askTimeout = 2 * time.Second
	// retryPause is the pause before nodes that did not answer are asked again. If they leave the view
	// meanwhile, they no longer count.
	retryPause = 500 * time.Millisecond
	// maxSteps ends a rotation that conflicts with another one. A rotation takes at most five steps.
	maxSteps = 12
	// drainTime is how long nodes keep the old keys after all have stopped encrypting with them, for
	// packets under way.
	drainTime = time.Second
	// maxReported bounds the keys that a node may report.
	maxReported = 64
)

// Members is this node's membership; a *membership.Members is one.
type Members interface {
	Ring
	ask.Members
	Away() []model.NodeName
}

// Outcome is the result of a rotation.
type Outcome struct {
	Key      string           `json:"key"`      // id of the key that all nodes encrypt with
	Finished bool             `json:"finished"` // no node has another key
	Nodes    []model.NodeName `json:"nodes"`    // that have the key
	// Away are nodes that left or died. Until the rotation is finished they can return without help.
	Away []model.NodeName `json:"away"`
}

// Rotator leads rotations, on an origin. Safe for concurrent use.
type Rotator struct {
	driver  rotate.Driver
	members Members
	log     *zap.Logger

	rotating sync.Mutex // held during a rotation
}

// NewRotator makes a Rotator. While Run is running, it sends the new key to nodes that were away.
func NewRotator(a *ask.Asker, m Members, log *zap.Logger) *Rotator {
	return &Rotator{members: m, log: log.Named("keyring"), driver: rotate.Driver{
		Asker: a, Members: m, What: "keys", Actor: kit.Keyring,
		AskTimeout: askTimeout, RetryPause: retryPause, MaxSteps: maxSteps,
	}}
}

// Rotate makes a new key and switches all nodes in the view to it. With finish it makes no key, but
// removes the previous ones. It continues a rotation that was interrupted. It fails with Unavailable,
// naming the nodes, if some do not acknowledge. It fails with Conflict if the previous rotation is not
// finished or, unless force is set, if finishing would lock out offline nodes.
func (r *Rotator) Rotate(ctx context.Context, finish, force bool) (Outcome, error) {
	const op = "actors/rotate/keyring.Rotate"
	r.rotating.Lock()
	defer r.rotating.Unlock()
	if away := r.members.Away(); finish && !force && len(away) > 0 {
		return Outcome{}, fault.New(op, fault.Conflict, "nodes %v are offline and would be locked out: start them, or pass --force if they are permanently gone", away)
	}
	out, err := r.rotateTo(ctx, finish, false)
	return out, fault.Wrap(op, err)
}

// Replace switches all nodes in the view to a key made after since, in Unix milliseconds, and removes
// all other keys. A node that left the cluster by then can neither read nor send gossip. It fails as
// Rotate does, and continues when called again. returns reports whether an offline node fetches the new
// key when it starts; nil if none does.
func (r *Rotator) Replace(ctx context.Context, since int64, returns func(model.NodeName) bool) (Outcome, error) {
	const op = "actors/rotate/keyring.Replace"
	r.rotating.Lock()
	defer r.rotating.Unlock()
	held, err := r.keysOfAll(ctx)
	if err != nil {
		return Outcome{}, fault.Wrap(op, err)
	}
	if newest, _ := newestOf(held); newest.Created <= since {
		if err := r.members.AddKey(membership.NewKey(max(time.Now().UnixMilli(), since+1, newest.Created+1))); err != nil {
			return Outcome{}, fault.Wrap(op, err)
		}
	}
	out, err := r.rotateTo(ctx, false, true)
	if err != nil {
		return Outcome{}, fault.Wrap(op, err)
	}
	away := slices.DeleteFunc(slices.Clone(r.members.Away()), func(n model.NodeName) bool { return returns != nil && returns(n) })
	if len(away) > 0 {
		return out, fault.New(op, fault.Conflict, "nodes %v are offline and have only the old key: start them, or remove them too if they are permanently gone", away)
	}
	out, err = r.rotateTo(ctx, true, true)
	return out, fault.Wrap(op, err)
}

// rotateTo switches all nodes to the newest key or, with finish, removes the others. It makes a
// new key unless made says that the caller did.
func (r *Rotator) rotateTo(ctx context.Context, finish, made bool) (out Outcome, err error) {
	const op = "actors/rotate/keyring.rotateTo"
	err = r.driver.Steps(func(taken int) (stop bool, err error) {
		held, err := r.keysOfAll(ctx)
		if err != nil {
			return true, err
		}
		next := nextStep(held, finish)
		switch {
		case next.Action == bothKeys && finish:
			return true, fault.New(op, fault.Conflict, "the nodes encrypt with different keys that were installed by hand: rotate first, then finish")
		case next.Action == bothKeys && taken == 0 && !made:
			return true, fault.New(op, fault.Conflict, "the previous rotation is not finished: finish it first")
		case next.Action == done && !finish && taken == 0 && !made:
			next.Action = makeKey
		}
		if next.Action == done || next.Action == bothKeys {
			out = Outcome{Key: next.Key.ID, Finished: next.Action == done, Nodes: held.where(func([]Key) bool { return true }),
				Away: append([]model.NodeName{}, r.members.Away()...)}
			return true, nil
		}
		return false, r.do(ctx, held, next)
	})
	return out, fault.Wrap(op, err)
}

// do carries out one step. It returns once all of its nodes have acknowledged.
func (r *Rotator) do(ctx context.Context, held rings, m step) error {
	const op = "actors/rotate/keyring.do"
	var err error
	switch m.Action {
	case makeKey:
		newest, _ := newestOf(held) // the new key must be newer, whatever the clock says
		// Add it here first. Then it is on disk before any other node gets it, and an interrupted
		// rotation can be continued.
		return r.members.AddKey(membership.NewKey(max(time.Now().UnixMilli(), newest.Created+1)))
	case addKey:
		own := r.members.Keys()
		i := slices.IndexFunc(own, func(k membership.Key) bool { return k.ID == m.Key.ID })
		if i < 0 {
			return fault.New(op, fault.Conflict, "key %s was made by another origin and has not reached this one yet: try again, or use that origin", m.Key.ID)
		}
		_, err = r.ask(ctx, m.Nodes, func(model.NodeName) *v1.KeyringRequest { return &v1.KeyringRequest{Add: withSecret(own[i])} })
	case useKey:
		_, err = r.ask(ctx, m.Nodes, func(model.NodeName) *v1.KeyringRequest { return &v1.KeyringRequest{Use: m.Key.ID} })
	case removeKey:
		select {
		case <-ctx.Done():
			return fault.As(op, fault.Unavailable, ctx.Err())
		case <-time.After(drainTime):
		}
		_, err = r.ask(ctx, m.Nodes, func(n model.NodeName) *v1.KeyringRequest {
			q := &v1.KeyringRequest{}
			for _, k := range held[n] {
				if k.ID != m.Key.ID {
					q.Remove = append(q.Remove, k.ID)
				}
			}
			return q
		})
	}
	return fault.Wrap(op, err)
}

// Run sends the current key to nodes in the view that have an older one, until ctx ends. They were away
// during a rotation and cannot read gossip.
func (r *Rotator) Run(ctx context.Context) error {
	return r.driver.Run(ctx, func() (time.Duration, <-chan struct{}) {
		if !r.updateLagging(ctx) {
			return retryPause, nil // a node that cannot decrypt probes is declared dead within seconds
		}
		return rotate.CheckEvery, nil
	})
}

// updateLagging sends the current key to nodes that encrypt with an older one. It reports whether
// all nodes in the view answered.
func (r *Rotator) updateLagging(ctx context.Context) bool {
	own := r.members.Keys()
	if own[0].Created == 0 {
		return true // there was no rotation yet
	}
	answered := rotate.Each(r.members.View().Nodes, func(n model.Node) bool {
		held, err := r.askNode(ctx, n, &v1.KeyringRequest{})
		if err == nil && isLagging(keysOf(own), held) {
			_, err = r.askNode(ctx, n, &v1.KeyringRequest{Add: withSecret(own[0]), Use: own[0].ID})
			r.log.Info("gossip key sent to a node that missed a rotation", zap.String("peer", string(n.Name)), zap.Error(err))
		}
		if err != nil {
			r.log.Debug("node did not report its keyring", zap.String("peer", string(n.Name)), zap.Error(err))
		}
		return err == nil
	})
	return !slices.Contains(slices.Collect(maps.Values(answered)), false)
}
