package provider

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/time/rate"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// These tests run in fake time, which begins at midnight UTC.

var errRateLimit = rpc.Refused(errors.New("rate limit exceeded"))

func poolWithBudget(t *testing.T, providers int, b model.CallBudget) fakePool {
	t.Helper()
	return newFakePool(t, providers, func(c *chains.Config) { c.Budgets = []model.CallBudget{b} })
}

// pay makes one call of a payment.
func pay(ctx context.Context, f *Failover) error {
	return f.Do(ctx, func(c Client) error {
		_, err := c.Latest(ctx)
		return err
	})
}

// request makes n calls at a provider that enforces a limit.
func request(ctx context.Context, m rpc.Meter, limit *rate.Limiter, n int) error {
	err := m.Begin(ctx, n)
	if err != nil {
		return err
	}
	if !limit.AllowN(time.Now(), n) {
		err = errRateLimit
	}
	m.End(err)
	return err
}

// flood makes the largest requests that payments may, as fast as they may, until stop is called.
func flood(t *testing.T, m paymentMeter, limit *rate.Limiter) (stop func() (answered, refused int64)) {
	ctx, cancel := context.WithCancel(t.Context())
	var answered, refused atomic.Int64
	var all sync.WaitGroup
	for i := range maxUses {
		all.Go(func() {
			for sleep(ctx, 10*time.Millisecond) { // the round trip
				n := max(1, m.MaxCalls()*(i%2))
				if err := request(ctx, m, limit, n); err == nil {
					answered.Add(int64(n))
				} else if ctx.Err() == nil {
					refused.Add(1)
				}
			}
		})
	}
	return func() (int64, int64) {
		cancel()
		all.Wait()
		return answered.Load(), refused.Load()
	}
}

func TestFloodOfPaymentsNeitherDelaysNorCostsTheWatcherACall(t *testing.T) {
	for name, tc := range map[string]struct {
		calls       int
		every       time.Duration
		least, most int64 // calls of payments in a minute
	}{
		"a quiet watcher":      {3, 2 * time.Second, 700, 755},
		"bursts of rechecks":   {18, time.Second, 100, 430},
		"a watcher under load": {1, 50 * time.Millisecond, 200, 310},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := poolWithBudget(t, 1, model.CallBudget{PerSecond: 25})
				s, limit := p.endpoints()[0], rate.NewLimiter(25, 25)
				stop := flood(t, paymentMeter{p.Pool, s}, limit)
				for range time.Minute / tc.every {
					time.Sleep(tc.every)
					asked := time.Now()
					if err := request(t.Context(), s, limit, tc.calls); err != nil || time.Since(asked) != 0 {
						t.Errorf("the watcher waited %v: %v", time.Since(asked), err)
						break
					}
				}
				if answered, refused := stop(); answered < tc.least || answered > tc.most || refused > 0 {
					t.Errorf("payments: %d calls answered, %d requests refused", answered, refused)
				}
			})
		})
	}
}

func TestPaymentThatGetsNoTurnSaysWhyAndDoesNotCount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := poolWithBudget(t, 1, model.CallBudget{PerSecond: 1})
		if err := p.endpoints()[0].Begin(rpc.WithPriority(t.Context()), minBurst); err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		err := pay(ctx, p.Failover())
		if fault.Public(err) != errRateInUse.Error() || errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("%v", err)
		}
		if s := p.Status()[0]; s.Today != minBurst || s.Failures > 0 || s.State != Closed.String() {
			t.Errorf("%+v", s)
		}
	})
}

func TestPaymentsLeaveTheWatcherTheRestOfItsDay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := poolWithBudget(t, 1, model.CallBudget{PerDay: 20_000})
		conn, f := p.connect(t), p.Failover()
		follow := func(calls int) {
			for range calls {
				if _, err := conn.Latest(t.Context()); err != nil {
					t.Fatalf("the watcher at %v: %v", time.Now().UTC(), err)
				}
			}
		}
		follow(1000) // catching up
		paid := 0
		for minute := range 24 * 60 {
			follow(10)
			for minute >= 10 {
				err := pay(t.Context(), f)
				if err != nil {
					if fault.Public(err) != errDayReserved.Error() {
						t.Fatal(err)
					}
					break
				}
				paid++
			}
			time.Sleep(time.Minute)
		}
		// 20,000 less a tenth, 1,000 for catching up and 14,400 for following.
		if paid < 2550 || paid > 2600 {
			t.Errorf("payments made %d calls", paid)
		}
		if err := pay(t.Context(), f); err != nil {
			t.Errorf("on the next day: %v", err)
		}
	})
}

func TestPaymentsMoveOnWhenTheRestIsReserved(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := poolWithBudget(t, 2, model.CallBudget{PerDay: 100})
		p.connect(t)
		f := p.Failover()
		for range 120 {
			if err := pay(t.Context(), f); err != nil {
				t.Fatal(err)
			}
		}
		if s := p.Status()[0]; s.Today != 90 || s.State != Closed.String() {
			t.Errorf("%+v", s)
		}
	})
}

func TestPaymentsWithoutABudgetSlowDownAfterARefusal(t *testing.T) {
	for name, allowed := range map[string]int{"25 a second": 25, "4 a second": 4} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := newFakePool(t, 1, nil)
				m := paymentMeter{p.Pool, p.endpoints()[0]}
				if m.MaxCalls() != 0 {
					t.Error("payments are limited before a refusal")
				}
				stop := flood(t, m, rate.NewLimiter(rate.Limit(allowed), allowed))
				for range 500 {
					time.Sleep(100 * time.Millisecond)
					if s := p.Status()[0]; s.State != Closed.String() {
						t.Errorf("%+v", s)
						break
					}
				}
				if answered, refused := stop(); answered < 120 || answered > 530 || refused == 0 || refused > 12 {
					t.Errorf("%d calls answered, %d requests refused", answered, refused)
				}
				if time.Sleep(recoverAfter); m.MaxCalls() != 0 {
					t.Error("payments are still limited")
				}
			})
		})
	}
}

func TestProviderThatRefusesEverythingDoesNotLowerThePaceFurther(t *testing.T) {
	var p pace
	now := time.Now()
	for range 30 {
		now = now.Add(2 * time.Second)
		p.refused(now)
	}
	if got := p.rate(now); got != guessedRate {
		t.Errorf("%v calls a second", got)
	}
}
