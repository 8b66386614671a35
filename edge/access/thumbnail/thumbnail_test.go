package thumbnail_test

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/edge/access/thumbnail"
	"github.com/streamgate/streamgate/internal/model"
)

var (
	buyer = model.Viewer{Wallet: model.Wallet{1}}
	gate  = json.RawMessage(`{"erc721":{}}`)
)

// watcher admits the buyer until the pass is lost.
type watcher struct {
	asked  atomic.Int32
	isLost atomic.Bool
}

func (w *watcher) decide(_ context.Context, _ json.RawMessage, v model.Viewer) (model.Verdict, error) {
	w.asked.Add(1)
	return model.Verdict{Allowed: v.Wallet == buyer.Wallet && !w.isLost.Load()}, nil
}

func TestAHundredLessonsShareOneDecision(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var w watcher
		d := thumbnail.NewDecisions(w.decide)

		var page sync.WaitGroup
		for range 100 {
			page.Go(func() {
				if !d.Admits(buyer, gate, time.Minute) || d.Admits(model.Viewer{}, gate, time.Minute) {
					t.Error("the buyer is refused, or a stranger is admitted")
				}
			})
		}
		page.Wait()

		if n := w.asked.Load(); n != 2 {
			t.Errorf("%d decisions for two viewers", n)
		}
	})
}

func TestAHundredGatesCostFewDecisions(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var w watcher
		d := thumbnail.NewDecisions(w.decide)

		admitted := 0
		for n := range 100 {
			if d.Admits(buyer, fmt.Append(nil, n), time.Minute) {
				admitted++
			}
		}
		if admitted != 16 || w.asked.Load() != 16 {
			t.Errorf("%d admitted with %d decisions", admitted, w.asked.Load())
		}
	})
}

func TestALostPassCountsWithinSecondsOrTheGatesStaleness(t *testing.T) {
	for staleness, within := range map[time.Duration]time.Duration{time.Hour: 5 * time.Second, time.Second: time.Second} {
		synctest.Test(t, func(t *testing.T) {
			var w watcher
			d := thumbnail.NewDecisions(w.decide)
			d.Admits(buyer, gate, staleness)

			w.isLost.Store(true)
			<-time.After(within) // simulated
			if d.Admits(buyer, gate, staleness) {
				t.Errorf("still admitted after %v", within)
			}
		})
	}
}

func TestNobodyIsAdmittedWhileNoWatcherAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := thumbnail.NewDecisions(func(ctx context.Context, _ json.RawMessage, _ model.Viewer) (model.Verdict, error) {
			<-ctx.Done()
			return model.Verdict{Allowed: true}, ctx.Err()
		})
		if d.Admits(buyer, gate, time.Minute) {
			t.Error("admitted without a decision")
		}
	})
}
