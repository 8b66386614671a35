package main

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

const (
	// losersAtOnce is the number of wallets that lose their passes in turn.
	losersAtOnce = 10
	// openTogether is the number of wallets that sign in at once.
	openTogether = 8
	// perClient keeps each address below the edges' limits.
	perClient = 20
	// A busy edge may fail to ask in time.
	openTries = 40
	openPause = 500 * time.Millisecond
)

// bench is the state of the benchmark.
type bench struct {
	o      options
	fleet  *fleet.Fleet
	losers []loser
	gate   time.Duration // recheck interval of the crowd's gates
}

// loser is the session of a wallet that repeatedly loses its pass.
type loser struct {
	*fleet.Session
	wallet viewer.Wallet
}

// open opens a session for each loser and for each wallet of the crowd.
func (b *bench) open(ctx context.Context, losers []viewer.Wallet) error {
	crowd, err := fleet.NewWallets(b.o.rights)
	if err != nil {
		return err
	}
	b.gate = never // as the fleet configures it
	begun, edges := time.Now(), b.fleet.Edges()
	for i, w := range losers {
		c := b.fleet.Client(i)
		token, err := c.Login(ctx, edges[i%len(edges)].Base, w)
		if err != nil {
			return fmt.Errorf("login: %w", err)
		}
		s, err := fleet.Open(ctx, c, edges[i%len(edges)], token, b.fleet.Video)
		if err != nil {
			return err
		}
		b.losers = append(b.losers, loser{s, w})
	}
	group, opening := errgroup.WithContext(ctx)
	group.SetLimit(openTogether)
	for first := 0; first < len(crowd); first += perClient {
		group.Go(func() error {
			c := b.fleet.Client(len(losers) + first/perClient)
			defer c.HTTP.CloseIdleConnections()
			for i, w := range crowd[first:min(first+perClient, len(crowd))] {
				if err := b.enter(opening, c, edges[(first+i)%len(edges)], b.fleet.Crowds[(first+i)%b.o.videos], w); err != nil {
					return err
				}
			}
			if done := first + perClient; done%1000 == 0 {
				say("%d sessions after %v", done, time.Since(begun).Round(time.Second))
			}
			return nil
		})
	}
	return group.Wait()
}

// enter signs a wallet in and opens its session.
func (b *bench) enter(ctx context.Context, c viewer.Client, edge *harness.Node, video model.VideoID, w viewer.Wallet) error {
	for tries := 1; ; tries++ {
		_, err := c.Watch(ctx, edge.Base, w, string(video))
		if err == nil || tries == openTries || ctx.Err() != nil {
			return err
		}
		time.Sleep(openPause)
	}
}
