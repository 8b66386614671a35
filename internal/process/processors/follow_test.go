package processors

import (
	"context"
	"runtime"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestFollowerRestoresAllProcessors(t *testing.T) {
	tier.Slow(t)
	all := runtime.GOMAXPROCS(0)
	if all == 1 || all != runtime.NumCPU() {
		t.Skip("needs two processors, and all of them")
	}
	f := NewFollower()
	f.meter = func() (float64, time.Duration) { return 0, 0 }
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan struct{})
	go func() { f.Run(ctx); close(ended) }()
	reach := func(n int) {
		t.Helper()
		for end := time.Now().Add(time.Minute); runtime.GOMAXPROCS(0) != n; runtime.Gosched() {
			if time.Now().After(end) {
				t.Fatalf("%d processors, want %d", runtime.GOMAXPROCS(0), n)
			}
		}
	}
	available := Available()
	f.Turn(true)
	reach(1)
	if got := Available(); got != available {
		t.Errorf("%v processors are available, want %v", got, available)
	}
	Hurry()
	if got := runtime.GOMAXPROCS(0); got != all {
		t.Errorf("%d processors in a hurry, want %d", got, all)
	}
	reach(1)
	f.Turn(false)
	reach(all)
	f.Turn(true)
	reach(1)
	cancel()
	<-ended
	reach(all)
}
