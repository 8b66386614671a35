package playback

import (
	"hash/maphash"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// hintSlots is far more than the number of segments watched within a second.
const hintSlots = 1 << 12

// prefetchHints limits how often the prefetcher is told that a segment was served, to once a second.
// It fetches the segments that follow, so one hint is as good as a thousand, and each is
// a message to an actor. Two segments that share a slot may cause more hints.
type prefetchHints struct {
	seed  maphash.Seed
	slots [hintSlots]atomic.Uint64 // part of the hash, and the second of the last hint
}

func newPrefetchHints() *prefetchHints { return &prefetchHints{seed: maphash.MakeSeed()} }

// due reports whether the prefetcher has not yet been told of a segment within this second.
func (p *prefetchHints) due(video model.VideoID, o object, now time.Time) bool {
	var h maphash.Hash
	h.SetSeed(p.seed)
	_, _ = h.WriteString(string(video)) // never fails
	_, _ = h.WriteString(o.rendition)
	sum := h.Sum64() ^ uint64(o.number)*0x9e3779b97f4a7c15
	slot := &p.slots[sum%hintSlots]
	mark := sum&^(1<<32-1) | uint64(uint32(now.Unix()))
	return slot.Load() != mark && slot.Swap(mark) != mark
}
