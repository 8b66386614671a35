package closing

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/sharedtick"
)

const (
	// relayAfter is how long an origin has to accept a sign-out before the other edges are told directly.
	relayAfter = 500 * time.Millisecond
	// maxRelayedLife exceeds that of any login.
	maxRelayedLife = 2 * 365 * 24 * time.Hour
)

// Pending reports whether a session or login was closed here, and no origin has that yet.
func (b *Registry) Pending(id string) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.pending[id] != nil
}

// Adopt ends logins for an edge that reaches no origin, and sends them to one. That edge has them on disk.
func (b *Registry) Adopt(closings []model.Closing) error {
	const op = "edge/access/closing.Adopt"
	if len(closings) > model.MaxClosings {
		return fault.New(op, fault.TooLarge, "%d sign-outs, limit %d", len(closings), model.MaxClosings)
	}
	defer b.sendSoon()
	for _, c := range closings {
		if left := time.Until(c.Until); !c.IsLogin() || left <= 0 || left > maxRelayedLife {
			continue
		}
		_, err := b.add(c, false)
		if b.sessions.Ended(c); err != nil {
			return fault.Wrap(op, err)
		}
	}
	return nil
}

// Edges lists the other edges, and calls their Adopt.
type Edges struct {
	List func() []model.Node
	Tell func(context.Context, model.Node, []model.Closing) error // needs a timeout of its own
}

// Relay passes the sign-outs that no origin accepts on to every other edge, until ctx ends.
func (b *Registry) Relay(ctx context.Context, edges Edges) error {
	type process struct {
		name        model.NodeName
		incarnation uint64
	}
	var telling sync.WaitGroup
	defer telling.Wait()
	told := map[process]chan uint64{} // the last number that each has; empty during a call
	tick := sharedtick.Ticker(time.Second)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
		overdue, before := b.overdue(), told
		if len(overdue) == 0 {
			continue
		}
		told = map[process]chan uint64{}
		for _, n := range edges.List() {
			has := before[process{n.Name, n.Incarnation}]
			if has == nil {
				has = make(chan uint64, 1)
				has <- 0
			}
			told[process{n.Name, n.Incarnation}] = has
			select {
			case last := <-has:
				telling.Go(func() { has <- edges.tellAfter(ctx, n, overdue, last) })
			default:
			}
		}
	}
}

// overdue returns this edge's own sign-outs that have waited for an origin in vain, oldest first.
func (b *Registry) overdue() (out []*pending) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, p := range b.signOuts.queue {
		if p.own && time.Since(p.since) >= relayAfter {
			out = append(out, p)
		}
	}
	return out
}

// tellAfter tells an edge the sign-outs after a number, and returns the last one that it has.
func (e Edges) tellAfter(ctx context.Context, n model.Node, all []*pending, last uint64) uint64 {
	first := slices.IndexFunc(all, func(p *pending) bool { return p.number > last })
	if first < 0 {
		return last
	}
	for batch := range slices.Chunk(all[first:], model.MaxClosings) {
		if e.Tell(ctx, n, closingsOf(batch)) != nil {
			break
		}
		last = batch[len(batch)-1].number
	}
	return last
}

func closingsOf(batch []*pending) []model.Closing {
	out := make([]model.Closing, len(batch))
	for i, p := range batch {
		out[i] = p.Closing
	}
	return out
}
