package metadata_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestViewersDoNotWaitForAnOriginThatHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, f := setUp()
		o.publish("v", 1)
		version(t, f, "v")
		o.set(func() { o.gate = make(chan struct{}) })
		defer close(o.gate)
		time.Sleep(time.Hour)
		for _, want := range []time.Duration{200 * time.Millisecond, 0} {
			begun := time.Now()
			if got := version(t, f, "v"); got != 1 || time.Since(begun) != want {
				t.Errorf("version %d after %v, want 1 after %v", got, time.Since(begun), want)
			}
		}
	})
}

func TestVideoDroppedDuringASlowRefreshIsNotServed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, f := setUp()
		o.publish("v", 1)
		version(t, f, "v")
		o.set(func() { o.gate, o.down = make(chan struct{}), true })
		time.Sleep(time.Hour)
		time.AfterFunc(time.Millisecond, func() { f.Drop("v") })
		time.AfterFunc(time.Second, func() { close(o.gate) })
		if v, err := f.Video(t.Context(), "v"); fault.KindOf(err) != fault.Unavailable {
			t.Errorf("got %+v, %v; want unavailable", v, err)
		}
	})
}

func TestGuardWithholdsACachedVideo(t *testing.T) {
	o, f := setUp()
	var verdict error
	f.SetGuard(func(*model.PublicVideo) error { return verdict })
	o.publish("v", 1)
	version(t, f, "v")
	verdict = fault.New("guard", fault.Unavailable, "behind")
	if v, err := f.Video(t.Context(), "v"); v != nil || fault.KindOf(err) != fault.Unavailable {
		t.Errorf("got %+v, %v; want unavailable", v, err)
	}
	verdict = nil
	if got := version(t, f, "v"); got != 1 || o.asked != 1 {
		t.Errorf("version %d after %d requests, want 1 after 1", got, o.asked)
	}
}
