package edge

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/cluster/membership"
)

type joiningViews struct {
	epoch   atomic.Uint64
	changed chan struct{}
}

func (v *joiningViews) View() *membership.View   { return &membership.View{Epoch: v.epoch.Load()} }
func (v *joiningViews) Changed() <-chan struct{} { return v.changed }

func TestPortWaitsForTheJoinOnlyBriefly(t *testing.T) {
	for joinsAfter, want := range map[time.Duration]time.Duration{70 * time.Millisecond: 70 * time.Millisecond, time.Hour: joinWait} {
		synctest.Test(t, func(t *testing.T) {
			v, began := &joiningViews{changed: make(chan struct{})}, time.Now()
			defer time.AfterFunc(joinsAfter, func() { v.epoch.Store(1); close(v.changed) }).Stop()
			if awaitJoin(t.Context(), v); time.Since(began) != want {
				t.Errorf("waited %v for a join after %v, want %v", time.Since(began), joinsAfter, want)
			}
		})
	}
}
