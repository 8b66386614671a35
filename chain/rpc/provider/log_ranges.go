package provider

import (
	"context"
	"errors"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// rangeRetryAfter is the time after which a rejected range is tried again.
	rangeRetryAfter = 10 * time.Minute
	// If a node does not have the range's last block yet, the request is repeated up to
	// behindTries times, after behindPause, doubled each time. Together these pauses are longer
	// than a block takes to reach all nodes of a service.
	behindPause = 100 * time.Millisecond
	behindTries = 3
)

// logsIn requests the logs of a range, unless it exceeds the known limit.
func (s *endpoint) logsIn(ctx context.Context, c Client, from, to uint64, f rpc.Filter) ([]rpc.Log, error) {
	blocks := to - from + 1
	s.mu.Lock()
	allowed, limit := s.ranges.allows(blocks), s.ranges.limit
	s.mu.Unlock()
	if !allowed {
		return nil, fault.New("chain/rpc/provider.logsIn", fault.TooLarge, "%s returns logs of up to %d blocks, not %d", c.Host(), limit, blocks)
	}
	logs, err := c.LogsIn(ctx, from, to, f)
	pauses := backoff.ExponentialBackOff{InitialInterval: behindPause, Multiplier: 2, MaxInterval: behindPause << behindTries}
	for try := 0; rpc.IsBehind(err) && try < behindTries; try++ {
		select {
		case <-ctx.Done():
			return nil, err
		case <-time.After(pauses.NextBackOff()):
		}
		logs, err = c.LogsIn(ctx, from, to, f)
	}
	if sizeMatters(ctx, err) == unclear { // another node of the provider may answer
		logs, err = c.LogsIn(ctx, from, to, f)
	}
	cause := sizeMatters(ctx, err)
	if cause == unclear {
		// If the last block alone gets a response, the size was the reason. A node that lags, or that
		// accepts no more calls, refuses both.
		if _, alone := c.LogsIn(ctx, to, to, f); alone == nil {
			cause = size
		} else {
			err = rpc.BlockMissing(err)
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case err == nil:
		s.ranges.accept(blocks, time.Now())
	case cause == size:
		s.ranges.reject(blocks, time.Now())
	}
	return logs, err
}

// failure says whether a log query failed because of its size.
type failure uint8

const (
	otherCause failure = iota // or no failure
	size
	unclear
)

// sizeMatters interprets the error of a log query.
func sizeMatters(ctx context.Context, err error) failure {
	switch {
	case err == nil || ctx.Err() != nil || rpc.IsRefused(err) || rpc.IsBlockUnavailable(err) || rpc.IsBlockMissing(err):
		return otherCause
	case rpc.IsResponseTooLarge(err) || rpc.IsRangeTooLarge(err) || errors.Is(err, context.DeadlineExceeded):
		return size
	case rpc.IsAnswer(err):
		return unclear
	}
	return otherCause
}

// ranges learns how many blocks a provider accepts per log query, so that callers need not find
// out each time. It is pure.
type ranges struct {
	limit      uint64 // 0 if unknown
	rejected   uint64 // the smallest range that was rejected …
	rejectedAt time.Time
}

// allows reports whether the provider may accept a range of so many blocks.
func (r ranges) allows(blocks uint64) bool { return r.limit == 0 || blocks <= r.limit }

// reject records that a range was rejected.
func (r *ranges) reject(blocks uint64, now time.Time) {
	if blocks > 1 && r.allows(blocks) {
		r.limit, r.rejected, r.rejectedAt = blocks/2, blocks, now
	}
}

// accept records that a range was accepted, and allows larger ones.
func (r *ranges) accept(blocks uint64, now time.Time) {
	if r.limit == 0 || blocks < r.limit {
		return
	}
	most := 2 * r.limit
	if r.rejected > 0 && now.Sub(r.rejectedAt) < rangeRetryAfter {
		most = min(most, r.rejected-1)
	}
	r.limit = max(most, r.limit)
}
