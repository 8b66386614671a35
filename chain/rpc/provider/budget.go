package provider

import (
	"context"
	"errors"
	"time"

	"golang.org/x/time/rate"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// burstSeconds is how many seconds' worth of calls may be made at once after a quiet period.
	burstSeconds = 2
	// minBurst allows a full batch at any rate.
	minBurst = 50
	// headShare is the share of the bucket that only calls with priority may use.
	headShare = 0.2
	// budgetWarning is the used share of a day's calls from which Check warns.
	budgetWarning = 0.8
)

// budget limits the calls to a provider: a token bucket per second, a counter per day. Only the
// bucket and wait are safe for concurrent use.
type budget struct {
	limits model.CallBudget
	bucket *rate.Limiter // nil for no limit
	turn   chan struct{} // held by the call without priority that gets the next tokens
	day    int64         // days since 1970 in UTC, as providers count
	used   uint64        // calls of that day
	usage  usage
}

func newBudget(b model.CallBudget) budget {
	out := budget{limits: b}
	if b.PerSecond > 0 {
		out.turn = make(chan struct{}, 1)
		out.bucket = rate.NewLimiter(rate.Limit(b.PerSecond), max(minBurst, int(burstSeconds*b.PerSecond)))
	}
	return out
}

// take counts n calls, or returns false if fewer are left for the day.
func (b *budget) take(now time.Time, n int) bool {
	if day := now.Unix() / 86400; day != b.day {
		b.day, b.used = day, 0
	}
	if b.limits.PerDay > 0 && b.used+uint64(n) > b.limits.PerDay {
		return false
	}
	b.used += uint64(n)
	b.usage.add(now, n)
	return true
}

// leftToday returns how many calls a budget with a daily limit still allows.
func (b *budget) leftToday(now time.Time) uint64 {
	if now.Unix()/86400 != b.day {
		return b.limits.PerDay
	}
	return b.limits.PerDay - b.used
}

// takeSpare takes n tokens for a payment, or returns how long to wait before asking again. It takes them only from a
// nearly full bucket, so never while another call waits.
func (b *budget) takeSpare(now time.Time, n int) time.Duration {
	if b.bucket == nil {
		return 0
	}
	n = min(n, b.bucket.Burst())
	size := float64(b.bucket.Burst())
	needed := min(size-paymentDepth*b.limits.PerSecond+float64(n), size)
	if delay := timeFor(needed-b.bucket.TokensAt(now), b.limits.PerSecond); delay > 0 {
		return delay
	}
	b.bucket.ReserveN(now, n)
	return 0
}

// isUsedUp reports whether the day's budget is used up.
func (b *budget) isUsedUp(now time.Time) bool {
	return b.limits.PerDay > 0 && now.Unix()/86400 == b.day && b.used >= b.limits.PerDay
}

// ratio returns the used share of the day's calls, 0 without a limit.
func (b *budget) ratio() float64 {
	if b.limits.PerDay == 0 {
		return 0
	}
	return float64(b.used) / float64(b.limits.PerDay)
}

// wait waits until the bucket has n calls, or fails when ctx does not allow that. Calls with priority
// wait only for each other.
func (b *budget) wait(ctx context.Context, n int) (err error) {
	if b.bucket == nil {
		return nil
	}
	if n = min(n, b.bucket.Burst()); rpc.HasPriority(ctx) {
		err = b.bucket.WaitN(ctx, n)
	} else {
		err = b.waitForSurplus(ctx, n)
	}
	if err != nil {
		return fault.As("chain/rpc/provider.wait", fault.TooMany, rpc.Refused(err))
	}
	return nil
}

// waitForSurplus takes n tokens once that leaves headShare in the bucket, or the bucket is full. It
// reserves none in advance, because calls with priority would queue behind the reservation.
func (b *budget) waitForSurplus(ctx context.Context, n int) error {
	select {
	case b.turn <- struct{}{}:
		defer func() { <-b.turn }()
	case <-ctx.Done():
		return noSurplus(ctx)
	}
	size := float64(b.bucket.Burst())
	for {
		missing := min(float64(n)+headShare*size, size) - b.bucket.Tokens()
		if missing <= 0 && b.bucket.AllowN(time.Now(), n) {
			return nil
		}
		pause := max(time.Duration(missing/b.limits.PerSecond*float64(time.Second)), time.Millisecond)
		if end, ok := ctx.Deadline(); ok && time.Until(end) < pause {
			return errOverRate
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return noSurplus(ctx)
		}
	}
}

var errOverRate = errors.New("the budget's per_second allows no call before the deadline")

// noSurplus is the error of a call whose context ended while it waited. A deadline that passes here
// must not look like a slow provider.
func noSurplus(ctx context.Context) error {
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return errOverRate
	}
	return ctx.Err()
}
