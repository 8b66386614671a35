package entitlement

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
)

const roundTrip = 300 * time.Millisecond

// distantSource takes a round trip of fake time for each request. Every wallet once had token 1.
type distantSource struct{ partialSource }

func (s *distantSource) ReceivedTokens(context.Context, model.Address, model.Wallet, model.Tenure) ([]string, error) {
	time.Sleep(roundTrip)
	return []string{"1"}, nil
}

func (s *distantSource) Read(ctx context.Context, calls []rpc.Call) ([]rpc.Result, error) {
	time.Sleep(roundTrip)
	return s.partialSource.Read(ctx, calls)
}

func TestMoreChainsAndSubscriptionsTakeNoMoreRoundTrips(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var g model.Gate
		var points []readPoint
		for _, chain := range []model.ChainID{1, 2, 3} {
			points = append(points, readPoint{source: &distantSource{}, head: model.BlockRef{Chain: chain, Number: 7}})
			for i := range byte(3) {
				g.Rule.Any = append(g.Rule.Any, model.Rule{Subscription: &model.TimedRule{Chain: chain, Contract: model.Address{1, i}}})
			}
		}

		began := time.Now()
		_, err := evaluateAt(t.Context(), g, alice, points)
		if trips := int(time.Since(began) / roundTrip); err != nil || trips != 2 {
			t.Errorf("%d round trips, want 2: %v", trips, err)
		}
	})
}

func (*distantSource) SeenTokens(model.Address, model.Wallet) []string { return nil }
