package rpc

import (
	"sync"
	"time"
)

const (
	// initialBatch is a batch size that nearly every provider accepts; beyond maxBatch, longer
	// batches save no time.
	initialBatch, maxBatch = 10, 50
	// batchRetryAfter is the time after which a rejected batch size is tried again.
	batchRetryAfter = 10 * time.Minute
)

// Limits are a provider's limits, learned from its errors. They outlive a connection: share one
// value among all clients of a provider by a LimitsMeter. The zero value is ready to use. Safe for
// concurrent use.
type Limits struct {
	mu       sync.Mutex // guards the rest
	batch    batchSize
	gasLimit gasLimits
	ranges   rangeLimit

	contracts int // per log query; 0 while contractsPerQuery is accepted

	bulkRefusedAt time.Time            // when bulk calls last failed
	unknownErrors map[string]time.Time // error patterns that are not reverts, by when they were probed
}

// LimitsMeter is a Meter that keeps a provider's limits.
type LimitsMeter interface {
	Meter
	// Limits returns the same value each time.
	Limits() *Limits
	// MaxCalls returns how many calls the next request may have; 0 for no limit but the provider's.
	MaxCalls() int
}

// BatchSize returns how many calls the next batch may have.
func (l *Limits) BatchSize() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.batch.size(time.Now())
}

func (l *Limits) batchAccepted(n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.batch.accept(n)
}

func (l *Limits) batchRejected(n, answered int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.batch.reject(n, answered, time.Now())
}

func (l *Limits) resetBatchSize() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.batch = batchSize{}
}

// batchSize learns how many calls a provider accepts per batch. It is pure.
type batchSize struct {
	accepted   int       // the most that were accepted since the last rejection
	rejected   int       // the fewest that were rejected, 0 for none
	rejectedAt time.Time // when a batch was last rejected
}

// size returns how many calls to send: up to twice the accepted number, but fewer than were
// rejected lately. Once the two are close it stays with the accepted number, because each
// rejection costs a call.
func (b batchSize) size(now time.Time) int {
	if b.rejected == 0 {
		return min(max(2*b.accepted, initialBatch), maxBatch)
	}
	if now.Sub(b.rejectedAt) >= batchRetryAfter {
		return b.rejected // try it once more
	}
	half := max(b.accepted, b.rejected/2, 1)
	if 2*b.accepted >= b.rejected {
		return half
	}
	return max(2*b.accepted, half)
}

// accept records that a batch of n was answered.
func (b *batchSize) accept(n int) {
	if b.accepted = max(b.accepted, n); n >= b.rejected {
		b.rejected = 0
	}
}

// reject records that the provider answered only `answered` calls of a batch of n.
func (b *batchSize) reject(n, answered int, now time.Time) {
	b.rejected, b.rejectedAt = n, now
	if b.accepted >= n {
		b.accepted = 0
	}
	b.accepted = max(b.accepted, answered)
}
