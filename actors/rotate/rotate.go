// Package rotate drives the rotation of a credential that all nodes share, while they keep running.
//
// The packages below it each rotate one credential and hold the plan for it: keyring the gossip key,
// secrets the cluster secret, and authority the CA. A plan derives its next step from what the nodes
// report, so any origin can continue an interrupted rotation. This package queries the nodes, bounds
// the steps, retries, and reconciles in the background.
package rotate

import (
	"context"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// CheckEvery is how often an origin looks for outdated nodes while the view does not change.
const CheckEvery = 30 * time.Second

// Pending is a node that holds up a rotation, and the reason.
type Pending struct {
	Node   model.NodeName `json:"node"`
	Reason string         `json:"reason"`
}

// Driver runs the plan for one credential. All fields are required. Safe for concurrent use.
type Driver struct {
	Asker   *ask.Asker
	Members ask.Members

	What       string        // the credentials, in the plural, for error messages
	Actor      string        // answers the requests on each node
	AskTimeout time.Duration // for one request to one node
	RetryPause time.Duration // between the attempts of Retry
	MaxSteps   int           // ends a rotation that conflicts with that of another origin
}

// Ask sends a request to a node. It fails with Invalid if the reply is not an R.
func Ask[R proto.Message](ctx context.Context, d Driver, n model.Node, request proto.Message) (reply R, err error) {
	const op = "actors/rotate.Ask"
	ctx, cancel := context.WithTimeout(ctx, d.AskTimeout)
	defer cancel()
	got, err := d.Asker.Ask(ctx, n, d.Actor, request)
	if err != nil {
		return reply, fault.Wrap(op, err)
	}
	reply, ok := got.(R)
	if !ok {
		return reply, fault.New(op, fault.Invalid, "node %q answered with %T, want %T", n.Name, got, reply)
	}
	return reply, nil
}

// Each calls f for all nodes concurrently, and returns the results.
func Each[R any](nodes []model.Node, f func(model.Node) R) map[model.NodeName]R {
	out := make(map[model.NodeName]R, len(nodes))
	var mu sync.Mutex // guards out
	var wg sync.WaitGroup
	for _, n := range nodes {
		wg.Go(func() {
			r := f(n)
			mu.Lock()
			defer mu.Unlock()
			out[n.Name] = r
		})
	}
	wg.Wait()
	return out
}

// Steps calls step with the number of steps taken so far, until it stops or fails. It fails with
// Conflict after MaxSteps.
func (d Driver) Steps(step func(taken int) (stop bool, err error)) error {
	for taken := range d.MaxSteps {
		if stop, err := step(taken); stop || err != nil {
			return err
		}
	}
	return fault.New("actors/rotate.Steps", fault.Conflict, "the %s keep changing: another origin may be rotating them too", d.What)
}

// Retry calls try until it is done. It returns false if ctx ends first.
func (d Driver) Retry(ctx context.Context, try func() (done bool)) bool {
	for !try() {
		select {
		case <-ctx.Done():
			return false
		case <-time.After(d.RetryPause):
		}
	}
	return true
}

// Run calls reconcile until ctx ends: after the delay that it returns, when the view changes, and when
// the channel that it returns is closed. That channel may be nil.
func (d Driver) Run(ctx context.Context, reconcile func() (delay time.Duration, changed <-chan struct{})) error {
	for {
		view := d.Members.Changed()
		delay, changed := reconcile()
		select {
		case <-ctx.Done():
		case <-view:
		case <-changed:
		case <-time.After(delay):
		}
		if ctx.Err() != nil {
			return nil
		}
	}
}
