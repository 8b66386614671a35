package writepause_test

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/storage/writepause"
)

func TestWritersWaitWhileTheDoorIsShut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var d writepause.Door
		d.Enter()
		var writers sync.WaitGroup
		writers.Go(func() { time.Sleep(time.Second); d.Leave() })
		began := time.Now()
		if err := d.Shut(t.Context()); err != nil || time.Since(began) != time.Second {
			t.Fatalf("shut after %v: %v", time.Since(began), err)
		}
		wrote := false
		writers.Go(func() { d.Enter(); wrote = true; d.Leave() })
		synctest.Wait()
		if wrote {
			t.Error("a writer passed the shut door")
		}
		d.Open()
		writers.Wait()
		if !wrote {
			t.Error("the writer never passed")
		}
	})
}

func TestDoorOpensAgainIfAWriterStays(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var d writepause.Door
		d.Enter()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := d.Shut(ctx); err == nil {
			t.Fatal("shut with a writer inside")
		}
		d.Enter() // would hang the test if the door were shut
		d.Leave()
		d.Leave()
		if err := d.Shut(t.Context()); err != nil {
			t.Error(err)
		}
		d.Open()
	})
}
