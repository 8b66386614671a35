package decide_test

import (
	"context"
	"sync/atomic"
	"testing"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/actors/query/decide"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// crowdSize is more rechecks than a watcher has slots for questions.
	crowdSize = 300
	// crowdWallet is the first byte of the wallets whose rechecks wait for each other.
	crowdWallet = 3
)

// gathering holds up rechecks until all of the crowd have arrived, as a watcher's batch does.
type gathering struct {
	arrived  atomic.Int64
	complete chan struct{}
}

func (g *gathering) join(ctx context.Context) error {
	if g.arrived.Add(1) == crowdSize {
		close(g.complete)
	}
	select {
	case <-g.complete:
		return nil
	case <-ctx.Done():
		return fault.New("fake", fault.Stale, "%d of %d rechecks arrived", g.arrived.Load(), crowdSize)
	}
}

func recheckTogether(ctx context.Context, client *decide.Client) output {
	var all errgroup.Group
	for range crowdSize {
		all.Go(func() error {
			_, err := client.Recheck(ctx, []model.Right{{Gate: []byte(`{"erc721":{"chain":1}}`), Wallet: model.Wallet{crowdWallet}}}, nil)
			return err
		})
	}
	if err := all.Wait(); err != nil {
		return output{Done: "crowd", Detail: err.Error()}
	}
	return output{Done: "crowd"}
}

func TestWatcherTakesTheRechecksOfManyEdgesAtOnce(t *testing.T) {
	_, edge, _ := startCluster(t)
	edge.Send("crowd")
	if w := awaitOutput(edge, "crowd"); w.Detail != "" {
		t.Error(w.Detail)
	}
}
