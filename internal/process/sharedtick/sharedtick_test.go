package sharedtick_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/process/sharedtick"
)

func TestTickersTickTogether(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		slow := sharedtick.Ticker(time.Second)
		defer slow.Stop()
		time.Sleep(123 * time.Millisecond)
		fast := sharedtick.Ticker(250 * time.Millisecond)
		defer fast.Stop()
		if apart := (<-slow.C).Sub(<-fast.C); apart%(250*time.Millisecond) != 0 {
			t.Errorf("ticks are %v apart", apart)
		}
	})
}

func TestTicksKeepTheirInterval(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		begun := time.Now()
		tick := sharedtick.Ticker(time.Second)
		defer tick.Stop()
		last := <-tick.C
		if wait := last.Sub(begun); wait < time.Second || wait > 2*time.Second {
			t.Errorf("the first tick came after %v", wait)
		}
		for range 100 {
			at := <-tick.C
			if at.Sub(last) != time.Second {
				t.Fatalf("%v between two ticks", at.Sub(last))
			}
			last = at
		}
	})
}
