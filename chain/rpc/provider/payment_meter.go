package provider

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// paymentDepth is how many seconds' worth of calls may be missing from the budget's bucket after a payment's
	// call. Providers allow bursts of about one second's calls, so most of such a burst is left to the watcher.
	paymentDepth = 0.25
	// watcherShare is the share of per_day that payments leave for decisions and rechecks, besides the calls that
	// follow the head.
	watcherShare = 0.1
)

// Why a budget allows no call of a payment. Creators and viewers may read these, so they name no provider.
var (
	errRateInUse   = errors.New("the provider's calls per second are in use, and checking viewers' access comes first")
	errDayReserved = errors.New("the provider's remaining calls for today are reserved for checking viewers' access")
	errDayUsedUp   = errors.New("the provider's calls for today are used up")
)

// paymentMeter is the rpc.Meter of a Failover's clients. It admits only the calls that the watcher does not need.
// Safe for concurrent use.
type paymentMeter struct {
	pool     *Pool
	endpoint *endpoint
}

var _ rpc.LimitsMeter = paymentMeter{}

// Limits implements rpc.LimitsMeter.
func (m paymentMeter) Limits() *rpc.Limits { return m.endpoint.Limits() }

// MaxCalls implements rpc.LimitsMeter.
func (m paymentMeter) MaxCalls() int {
	s := m.endpoint
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.pace.burst(time.Now())
}

// Begin implements rpc.Meter. A call counts only once it is admitted.
func (m paymentMeter) Begin(ctx context.Context, calls int) error {
	s := m.endpoint
	select {
	case s.paymentTurn <- struct{}{}:
		defer func() { <-s.paymentTurn }()
	case <-ctx.Done():
		return m.gaveUp(ctx)
	}
	for {
		delay, err := m.admit(time.Now(), calls)
		if err != nil || delay == 0 {
			return err
		}
		if !sleep(ctx, delay) {
			return m.gaveUp(ctx)
		}
	}
}

// admit counts n calls, or returns how long to wait before asking again.
func (m paymentMeter) admit(now time.Time, n int) (time.Duration, error) {
	s := m.endpoint
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.breaker.isPaused(now) {
		return 0, s.errPaused()
	}
	if s.budget.limits.PerDay > 0 {
		left := s.budget.leftToday(now)
		if left < uint64(n) {
			return 0, m.refuse(errDayUsedUp)
		}
		if left-uint64(n) < m.reservedToday(now) {
			return 0, m.refuse(errDayReserved)
		}
	}
	if delay := s.pace.delay(now, n); delay > 0 {
		return delay, nil
	}
	if delay := s.budget.takeSpare(now, n); delay > 0 {
		return delay, nil
	}
	s.breaker.admit(now)
	s.budget.take(now, n)
	s.pace.take(now, n)
	s.metrics.calls.WithLabelValues(label(s.chain.ID), s.provider.Host()).Add(float64(n))
	return 0, nil
}

// reservedToday returns how many of the day's calls are kept for the watcher. Needs the endpoint's lock.
func (m paymentMeter) reservedToday(now time.Time) uint64 {
	if !m.pool.watched.Load() {
		return 0
	}
	s := m.endpoint
	return s.headRate.untilMidnight(now) + uint64(watcherShare*float64(s.budget.limits.PerDay))
}

// gaveUp is the error of a call whose context ended while it waited. A deadline must not look like a slow provider.
func (m paymentMeter) gaveUp(ctx context.Context) error {
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return m.refuse(errRateInUse)
	}
	return m.refuse(ctx.Err())
}

func (m paymentMeter) refuse(why error) error {
	return fault.As("chain/rpc/provider.Begin", fault.TooMany,
		rpc.Refused(fmt.Errorf("%s: %w", m.endpoint.provider.Host(), why)))
}

// End implements rpc.Meter. A rate limit only slows payments down: an open breaker would stop the watcher too.
func (m paymentMeter) End(err error) {
	o := outcome(err)
	forBreaker := o
	if o == Limited {
		forBreaker = Abandoned
	}
	m.endpoint.record(o, forBreaker, err)
}

// heldBack returns why a budget has refused a payment's call, nil if the error has another cause.
func heldBack(err error) error {
	for _, why := range []error{errRateInUse, errDayReserved, errDayUsedUp} {
		if errors.Is(err, why) {
			return why
		}
	}
	return nil
}
