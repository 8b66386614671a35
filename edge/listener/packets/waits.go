package packets

import (
	"sync/atomic"
	"time"
)

// lateAfter is the time in the backlog from which a packet is late. It is the scheduling delay at which an
// edge counts as full (edge/overload).
const lateAfter = 5 * time.Millisecond

// Waits counts received packets, and those of them that waited for the edge. The zero value is ready. Safe for
// concurrent use.
type Waits struct{ all, late, backlog atomic.Int64 }

// Backlog returns how many connections have packets that wait now.
func (w *Waits) Backlog() int { return int(w.backlog.Load()) }

// Late returns the share of the packets since the last call that waited for 5 ms or longer, from 0 to 1.
func (w *Waits) Late() float64 {
	late, all := w.late.Swap(0), w.all.Swap(0)
	return float64(late) / float64(max(all, late, 1))
}
