package writepause_test

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/storage/writepause"
)

func TestWritersWaitWhileTheBarrierIsPaused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var b writepause.Barrier
		b.Enter()
		var writers sync.WaitGroup
		writers.Go(func() { time.Sleep(time.Second); b.Leave() })
		began := time.Now()
		if err := b.Pause(t.Context()); err != nil || time.Since(began) != time.Second {
			t.Fatalf("shut after %v: %v", time.Since(began), err)
		}
		wrote := false
		writers.Go(func() { b.Enter(); wrote = true; b.Leave() })
		synctest.Wait()
		if wrote {
			t.Error("a writer passed the paused barrier")
		}
		b.Resume()
		writers.Wait()
		if !wrote {
			t.Error("the writer never passed")
		}
	})
}

func TestBarrierResumesIfAWriterStays(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var b writepause.Barrier
		b.Enter()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := b.Pause(ctx); err == nil {
			t.Fatal("shut with a writer inside")
		}
		b.Enter() // would hang the test if the barrier were paused
		b.Leave()
		b.Leave()
		if err := b.Pause(t.Context()); err != nil {
			t.Error(err)
		}
		b.Resume()
	})
}
