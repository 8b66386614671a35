package transcode

import "slices"

// background reports whether a chunk only gets a slot that no other chunk waits for. Such are those of AV1.
func (j *job) background() bool { return j.AV1Encoder != "" }

func (j *job) rank() int {
	if j.background() {
		return 1
	}
	return 0
}

// makeRoom stops a background run for each other chunk that waits. It does so once for each wait, because a worker
// takes seconds to offer that slot again.
func (s *State) makeRoom(waiting []*job) (out []effect) {
	for _, sl := range s.slots {
		running := sl.job
		if running == nil || !running.background() || running.stopping() {
			continue
		}
		i := slices.IndexFunc(waiting, func(j *job) bool { return !j.background() && !j.madeRoom && s.fits(sl, j) })
		if i >= 0 {
			waiting[i].madeRoom, running.yielding = true, true
			out = append(out, stop{Slot: sl.id, Lease: running.lease})
		}
	}
	return out
}
