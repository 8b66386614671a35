package cache

import (
	"fmt"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

// retryAfter is how long a degraded disk is left unused before the next attempt.
const retryAfter = 2 * time.Second

// degradation is what is wrong with a disk. It is a metric label and part of a health code.
type degradation string

const (
	full    degradation = "full"    // no room for even one part of the cache
	slow    degradation = "slow"    // reads time out, or writes queue up
	failing degradation = "failing" // I/O errors
)

// direction is the state of either reading or writing, which can fail separately.
type direction struct {
	degraded degradation // empty if it works
	detail   string
	until    time.Time // successes before then are ignored
	retry    time.Time
}

// diskHealth decides whether the disk is used. Without the disk, the edge continues with memory
// alone.
type diskHealth struct {
	metrics *Metrics
	log     *zap.Logger

	mu          sync.Mutex // guards the rest
	read, write direction
}

// mayRead reports whether to read from the disk. While reading is degraded, one caller in each
// retryAfter may try.
func (h *diskHealth) mayRead(now time.Time) bool { return h.may(&h.read, now) }

// mayWrite is like mayRead, but for writing.
func (h *diskHealth) mayWrite(now time.Time) bool { return h.may(&h.write, now) }

func (h *diskHealth) may(d *direction, now time.Time) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	if d.degraded == "" || d == &h.write && d.degraded == slow { // the queue for writes has a limit of its own
		return true
	}
	if now.Before(d.retry) {
		return false
	}
	d.retry = now.Add(retryAfter)
	return true
}

// didRead records the result of a read. The degradation is ignored if err is nil.
func (h *diskHealth) didRead(d degradation, err error) { h.record(&h.read, "reading", d, err) }

// wrote records the result of a write.
func (h *diskHealth) wrote(d degradation, err error) { h.record(&h.write, "writing", d, err) }

func (h *diskHealth) record(d *direction, name string, reason degradation, err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	was, now := d.degraded, time.Now()
	switch {
	case err == nil && (was == "" || now.Before(d.until)):
		return
	case err == nil:
		*d = direction{}
	default:
		retry := now.Add(retryAfter)
		*d = direction{degraded: reason, detail: fault.Detail(err), until: retry, retry: retry}
	}
	if was == d.degraded {
		return
	}
	for _, each := range []degradation{full, slow, failing} {
		value := 0.0
		if h.read.degraded == each || h.write.degraded == each {
			value = 1
		}
		h.metrics.degraded.WithLabelValues(string(each)).Set(value)
	}
	if d.degraded == "" {
		h.log.Info("cache disk recovered", zap.String("for", name))
	} else {
		h.log.Warn("cache disk not used", zap.String("for", name), zap.String("reason", string(d.degraded)), zap.Error(err))
	}
}

// trouble returns a health code and a description of what is wrong, or empty strings if nothing
// is.
func (h *diskHealth) trouble() (code, says string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, d := range []struct {
		direction
		effect string
	}{{h.read, "does not read from disk"}, {h.write, "does not write to disk"}} {
		if d.degraded != "" {
			return "cache-disk-" + string(d.degraded), fmt.Sprintf("the segment cache %s: %s", d.effect, d.detail)
		}
	}
	return "", ""
}
