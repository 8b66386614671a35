package overload

import (
	"slices"
	"time"
)

// Viewers who wait for a start cost almost nothing now, and then all play at once. Neither the bit rate of a show nor
// their players are known, so each counts as a viewer of a usual show (docs/capacity.md).
const (
	viewerCPU    = 2500 * time.Microsecond // a second
	viewerEgress = 3_000_000 / 8           // bytes a second
	// steadySamples is over how many seconds the lowest use counts as that of the current viewers. Peaks do not
	// count, because the arrival of those who will wait causes one.
	steadySamples = 30
)

// futureLoad knows how many more viewers would fit beside the current ones.
type futureLoad struct {
	room []int // by the latest samples, oldest first
}

// sample adds the usage of a period. maxEgress is in bytes a second, 0 for no limit.
func (f *futureLoad) sample(period time.Duration, u usage, maxEgress int64) {
	freeCPU := u.processors*fullCPU - u.cpu.Seconds()/period.Seconds()
	room := freeCPU / viewerCPU.Seconds()
	if maxEgress > 0 {
		freeEgress := float64(maxEgress)*fullEgress - float64(u.sent)/period.Seconds()
		room = min(room, freeEgress/viewerEgress)
	}
	f.room = append(f.room, int(max(room, 0)))
	if len(f.room) > steadySamples {
		f.room = slices.Delete(f.room, 0, 1)
	}
}

// RoomForWaiting returns how many viewers may wait for a start, so that the edge can serve them beside its current
// viewers. They never make it Full.
func (l *Load) RoomForWaiting() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Max(l.future.room)
}
