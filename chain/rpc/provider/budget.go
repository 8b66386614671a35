package provider

import (
	"context"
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
	// budgetWarning is the used share of a day's calls from which Check warns.
	budgetWarning = 0.8
)

// budget limits the calls to a provider: a token bucket per second, a counter per day. Only the
// bucket is safe for concurrent use.
type budget struct {
	limits model.CallBudget
	bucket *rate.Limiter // nil for no limit
	day    int64         // days since 1970 in UTC, as providers count
	used   uint64        // calls of that day
}

func newBudget(b model.CallBudget) budget {
	out := budget{limits: b}
	if b.PerSecond > 0 {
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
	return true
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

// wait waits until the bucket has n calls; it fails at once if that would take longer than ctx
// allows.
func wait(ctx context.Context, bucket *rate.Limiter, n int) error {
	if bucket == nil {
		return nil
	}
	if err := bucket.WaitN(ctx, min(n, bucket.Burst())); err != nil {
		return fault.As("chain/rpc/provider.wait", fault.TooMany, rpc.Refused(err))
	}
	return nil
}
