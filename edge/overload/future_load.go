package overload

import (
	"slices"
	"time"
)

// What a viewer will cost shows only once they play. Until then, each counts as a viewer of a usual show
// (docs/capacity.md).
const (
	viewerCPU    = 2500 * time.Microsecond // a second
	viewerEgress = 3_000_000 / 8           // bytes a second
	// steadySamples is over how many seconds the lowest use counts as that of the current viewers. Peaks do not
	// count, because the arrival of a crowd causes one.
	steadySamples = 30
)

// viewersThatFit returns how many more viewers fit beside the usage of a period. maxEgress is in bytes a second, 0 for
// no limit.
func viewersThatFit(period time.Duration, u usage, maxEgress int64) int {
	freeCPU := u.processors*fullCPU - u.cpu.Seconds()/period.Seconds()
	room := freeCPU / viewerCPU.Seconds()
	if maxEgress > 0 {
		freeEgress := float64(maxEgress)*fullEgress - float64(u.sent)/period.Seconds()
		room = min(room, freeEgress/viewerEgress)
	}
	return int(max(room, 0))
}

// recent holds the values of the latest steadySamples samples, oldest first.
type recent[T any] []T

func (r *recent[T]) add(v T) {
	*r = append(*r, v)
	if len(*r) > steadySamples {
		*r = slices.Delete(*r, 0, 1)
	}
}

// headroom is how many more viewers fitted at a sample, and how many were waiting then.
type headroom struct{ fit, waiting int }

// RoomToWait returns how many more viewers may wait for a start, so that the edge can serve them beside its current
// viewers and those who wait already. Waiting viewers never make it Full.
func (l *Load) RoomToWait(waiting int) (room int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, h := range l.headroom {
		room = max(room, h.fit-max(waiting, h.waiting)) // those who have stopped waiting may be playing
	}
	return room
}
