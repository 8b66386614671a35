package provider

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
)

func TestHeadPassesCallsThatWaitForTheBudget(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, began := newBudget(model.CallBudget{PerSecond: 25}), time.Now()
		var others sync.WaitGroup
		for range 8 {
			others.Go(func() {
				if err := b.wait(t.Context(), 25); err != nil {
					t.Error(err)
				}
			})
		}
		for range 4 {
			time.Sleep(time.Second) // fake time
			asked := time.Now()
			if err := b.wait(rpc.WithPriority(t.Context()), 2); err != nil || time.Since(asked) != 0 {
				t.Errorf("the head waited %v: %v", time.Since(asked), err)
			}
		}
		others.Wait()
		if allowed := minBurst + 25*time.Since(began).Seconds(); allowed < 208 {
			t.Errorf("208 calls were made, the budget allowed %.0f", allowed)
		}
	})
}
