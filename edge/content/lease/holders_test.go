package lease_test

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/edge/content/lease"
	"github.com/streamgate/streamgate/internal/model"
)

func TestHoldersAreKnownOnlyDuringAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var outage atomic.Bool
		h := &lease.Holders{
			Outage: outage.Load,
			Own:    func() []model.VideoID { return []model.VideoID{"popular"} },
			Edges:  func() []model.Node { return []model.Node{{PublicURL: "lost"}, {PublicURL: "alive"}} },
			Ask: func(ctx context.Context, n model.Node) ([]model.VideoID, error) {
				if n.PublicURL == "lost" {
					<-ctx.Done()
					return nil, ctx.Err()
				}
				return []model.VideoID{"popular", "rare"}, nil
			},
		}
		go func() { _ = h.Run(t.Context()) }()

		for _, want := range [][]string{nil, {"alive"}, nil} {
			outage.Store(want != nil)
			time.Sleep(5 * time.Second)
			if !slices.Equal(h.Of("rare"), want) || h.Of("popular") != nil || h.Any() != outage.Load() {
				t.Errorf("outage %t: rare at %v, popular at %v", outage.Load(), h.Of("rare"), h.Of("popular"))
			}
		}
	})
}
