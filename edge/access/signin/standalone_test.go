package signin

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

func TestOneOfManyCallersUsesUpANonce(t *testing.T) {
	s := NewStandalone(StandaloneConfig{})
	var successes atomic.Int32
	var callers sync.WaitGroup
	for range 50 {
		callers.Go(func() {
			if s.Consume(t.Context(), "nonce", time.Now().Add(time.Hour)) == nil {
				successes.Add(1)
			}
		})
	}

	callers.Wait()
	if successes.Load() != 1 {
		t.Errorf("%d callers succeeded", successes.Load())
	}
}

func TestForgottenNonceStaysUsed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := NewStandalone(StandaloneConfig{})
		nonces := map[string]time.Time{"short": time.Now().Add(5 * time.Minute), "long": time.Now().Add(time.Hour)}
		for nonce, expires := range nonces {
			if err := s.Consume(t.Context(), nonce, expires); err != nil {
				t.Fatal(err)
			}
		}

		time.Sleep(10 * time.Minute)
		for nonce, expires := range nonces {
			if err := s.Consume(t.Context(), nonce, expires); fault.KindOf(err) != fault.Conflict {
				t.Errorf("%s: %v", nonce, err)
			}
		}
		if len(s.used) != 1 {
			t.Errorf("%d nonces are kept, want the long one", len(s.used))
		}
	})
}

func TestCodeWorksOnceAndNotAfterARestart(t *testing.T) {
	s, restarted := NewStandalone(StandaloneConfig{}), NewStandalone(StandaloneConfig{})
	id := s.process + "1"
	if err := s.UseCode(id); err != nil {
		t.Fatal(err)
	}
	if s.UseCode(id) == nil || restarted.UseCode(id) == nil {
		t.Error("the code worked again")
	}
}

// lostOrigins never answer, and count as an outage from a given time.
type lostOrigins struct {
	Origins
	from time.Time
}

func (l lostOrigins) Outage() bool { return !time.Now().Before(l.from) }

func (lostOrigins) Consume(ctx context.Context, _ string, _ time.Time) error {
	<-ctx.Done()
	return fault.As("test", fault.Unavailable, ctx.Err())
}

func TestMessageFromBeforeAnOutageCallsForANewOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for outageIn, field := range map[time.Duration]string{0: "/message", 10 * time.Second: "/message", time.Hour: ""} {
			lost := lostOrigins{from: time.Now().Add(outageIn)}
			err := atOrigins{lost, lost}.Consume(t.Context(), "nonce", time.Now().Add(time.Hour))
			if fault.KindOf(err) != fault.Unavailable || fault.FieldOf(err) != field {
				t.Errorf("outage in %v: %v, field %q", outageIn, err, fault.FieldOf(err))
			}
		}
	})
}
