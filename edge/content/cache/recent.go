package cache

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// recentTTL is how long a blob that several readers fetched together is kept even if memory
// rejects it. Memory prefers popular blobs, and does not know that more readers are coming. On a
// busy machine, readers that start together arrive over a second or two.
const recentTTL = 4 * time.Second

// recent keeps the blobs of the last fills, so that late readers do not start new ones. Memory may
// hold the same bytes. The owner's lock guards it.
type recent struct {
	limit int64 // bytes
	bytes int64
	gauge prometheus.Gauge // of bytes
	blobs map[string][]byte
	order []recentFill // oldest first
}

type recentFill struct {
	cid     string
	size    int64
	expires time.Time
}

func newRecent(limit int64, gauge prometheus.Gauge) *recent {
	return &recent{limit: limit, gauge: gauge, blobs: map[string][]byte{}}
}

// add keeps a blob until it expires. It ignores blobs larger than the limit.
func (r *recent) add(cid string, data []byte, now time.Time) {
	r.expire(now)
	size := int64(len(data))
	if _, ok := r.blobs[cid]; ok || size == 0 || size > r.limit {
		return
	}
	for r.bytes+size > r.limit {
		r.removeOldest()
	}
	r.blobs[cid] = data
	r.order = append(r.order, recentFill{cid, size, now.Add(recentTTL)})
	r.count(size)
}

// get returns a blob, or nil if it is not kept.
func (r *recent) get(cid string, now time.Time) []byte {
	r.expire(now)
	return r.blobs[cid]
}

func (r *recent) remove(cid string) {
	for i, f := range r.order {
		if f.cid == cid {
			r.order = append(r.order[:i:i], r.order[i+1:]...)
			r.count(-f.size)
			delete(r.blobs, cid)
			return
		}
	}
}

func (r *recent) expire(now time.Time) {
	for len(r.order) > 0 && !now.Before(r.order[0].expires) {
		r.removeOldest()
	}
}

func (r *recent) count(bytes int64) {
	r.bytes += bytes
	r.gauge.Set(float64(r.bytes))
}

func (r *recent) removeOldest() {
	r.count(-r.order[0].size)
	delete(r.blobs, r.order[0].cid)
	r.order = r.order[1:]
}
