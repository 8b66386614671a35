package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

const (
	// openTogether is the number of sessions opened at once: enough to use two cores, but not a
	// flood.
	openTogether = 8
	// perConnection keeps each address below the edges' limits.
	perConnection = 50
	// A busy edge may fail to ask in time. The report counts these failures.
	openTries = 40
	openPause = 500 * time.Millisecond
)

// bench is the state of the benchmark.
type bench struct {
	fleet    *fleet.Fleet
	singles  []viewer.Wallet // the first is the bystander, which keeps its pass
	storm    viewer.Wallet
	mu       sync.Mutex                  // guards sessions
	sessions map[string][]*fleet.Session // by wallet address
	standing *bystander
	clients  []viewer.Client
	again    atomic.Int64 // sessions that had to be requested again
}

// isHome reports whether all sessions of a wallet are at one edge. This holds for about half of
// the wallets, as many as divide evenly among the edges.
func (b *bench) isHome(i int) bool {
	edges := len(b.fleet.Edges())
	return i >= len(b.singles)-len(b.singles)/2/edges*edges
}

// client returns a client whose connections open at the first request.
func (b *bench) client(n int) viewer.Client {
	for len(b.clients) <= n {
		b.clients = append(b.clients, b.fleet.Client(len(b.clients)))
	}
	return b.clients[n]
}

// place is a session to open.
type place struct {
	edge   *harness.Node
	wallet viewer.Wallet
}

// open opens all sessions and measures their memory.
func (b *bench) open(ctx context.Context, r *report, perEdge int) error {
	edges := b.fleet.Edges()
	var first, rest, storm []place
	for i, w := range b.singles {
		for k := range edges {
			p := place{edges[k], w}
			if b.isHome(i) {
				p.edge = edges[i%len(edges)]
			}
			if i == 0 {
				first = append(first, p)
			} else {
				rest = append(rest, p)
			}
		}
	}
	for _, e := range edges {
		for range perEdge {
			storm = append(storm, place{e, b.storm})
		}
	}
	// The first session of an edge loads what all sessions share: the video's metadata,
	// connections and code pages.
	if err := b.openAll(ctx, first, 0); err != nil {
		return err
	}
	// Open the connections first, so that they do not count as memory of the sessions.
	for n := range perEdge/perConnection + 1 {
		for _, e := range edges {
			if err := fleet.Connect(ctx, b.client(n), e); err != nil {
				return err
			}
		}
	}
	before, err := b.weigh(ctx)
	if err != nil {
		return err
	}
	begun := time.Now()
	if err := b.openAll(ctx, rest, 0); err != nil {
		return err
	}
	r.opened, r.opening = len(first)+len(rest), time.Since(begun)
	after, err := b.weigh(ctx)
	if err != nil {
		return err
	}
	r.weighed, r.weight = len(rest), weight{after.Live - before.Live, after.Stack - before.Stack, after.RSS - before.RSS}
	say("%d sessions are open after %v, %.0f bytes each", r.opened, r.opening.Round(time.Second), r.weight.each(r.weighed))
	if err := b.openAll(ctx, storm, perEdge/perConnection+1); err != nil {
		return err
	}
	r.again = b.again.Load()
	say("%d sessions of one wallet are open", len(storm))
	b.standing, err = b.standBy(ctx)
	return err
}

// weigh returns the memory of all edges after a garbage collection.
func (b *bench) weigh(ctx context.Context) (harness.Memory, error) {
	var sum harness.Memory
	for _, e := range b.fleet.Edges() {
		m, err := e.Memory(ctx)
		if err != nil {
			return sum, err
		}
		sum.Live, sum.Stack, sum.RSS = sum.Live+m.Live, sum.Stack+m.Stack, sum.RSS+m.RSS
	}
	return sum, nil
}

// openAll opens sessions over as few connections as the edges allow. number is the number of the
// first connection.
func (b *bench) openAll(ctx context.Context, places []place, number int) error {
	perEdge := map[*harness.Node]int{}
	tokens := map[string]string{}
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(openTogether)
	for _, p := range places {
		n := number + perEdge[p.edge]/perConnection
		perEdge[p.edge]++
		c := b.client(n)
		token, ok := tokens[p.wallet.Address]
		if !ok {
			var err error
			// Not at the wallet's own edge, because requests per address are limited.
			at := b.fleet.Edges()[len(tokens)%len(b.fleet.Edges())]
			if token, err = c.Login(ctx, at.Base, p.wallet); err != nil {
				return errors.Join(fmt.Errorf("login: %w", err), group.Wait())
			}
			tokens[p.wallet.Address] = token
		}
		group.Go(func() error {
			s, err := fleet.Open(ctx, c, p.edge, token, b.fleet.Video)
			for tries := 1; err != nil; tries++ {
				if tries == openTries || ctx.Err() != nil {
					return err
				}
				b.again.Add(1)
				time.Sleep(openPause)
				s, err = fleet.Open(ctx, c, p.edge, token, b.fleet.Video)
			}
			b.mu.Lock()
			defer b.mu.Unlock()
			b.sessions[p.wallet.Address] = append(b.sessions[p.wallet.Address], s)
			return nil
		})
	}
	return group.Wait()
}
