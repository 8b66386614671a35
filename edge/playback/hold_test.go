package playback

import (
	"context"
	"errors"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/edge/listener"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// heldContext holds responses until released is closed.
type heldContext struct {
	context.Context
	released chan struct{}
}

func (c heldContext) Held() <-chan struct{} {
	select {
	case <-c.released:
		return nil
	default:
		return c.released
	}
}

func TestHeldResponseWaitsForTheVerdict(t *testing.T) {
	for _, revoked := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithCancelCause(t.Context())
			defer cancel(nil)
			hold, w := heldContext{ctx, make(chan struct{})}, httptest.NewRecorder()
			a := &answer{Handler: &Handler{}, w: w, r: httptest.NewRequest("GET", "/", nil),
				grant: &model.Grant{State: model.Active, Context: hold, ExpiresAt: time.Now().Add(time.Hour)}}
			pause, ok := errors.AsType[listener.Paused](streamGuard{a}.Check())
			if !ok {
				t.Fatal("an HTTP/3 response is not paused")
			}
			results := make(chan error, 2)
			go func() { results <- pause.Wait() }()
			go func() { _, err := a.Write([]byte("media")); results <- err }()
			if synctest.Wait(); len(results) > 0 {
				t.Fatal("a response went on during the hold")
			}
			want := "media"
			if revoked {
				cancel(fault.New("test", fault.Revoked, "sold"))
				want = ""
			}
			close(hold.released)
			for range 2 {
				if err := <-results; revoked && fault.KindOf(err) != fault.Revoked || !revoked && err != nil {
					t.Errorf("revoked %t: %v", revoked, err)
				}
			}
			if w.Body.String() != want {
				t.Errorf("revoked %t: sent %q", revoked, w.Body)
			}
		})
	}
}
