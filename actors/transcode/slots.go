package transcode

import (
	"cmp"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// slot runs one chunk at a time.
type slot struct {
	id         uint64
	machine    model.NodeName // empty for this node
	maxSource  int64          // largest new source in bytes that another machine takes
	av1Encoder string         // of another machine; empty for none
	job        *job           // nil if it is free
}

// startRuns starts chunks on free slots.
func (s *State) startRuns(now time.Time) []effect {
	var waiting []*job
	creators, videos := map[string]int{}, map[model.VideoID]int{} // runs under way
	for _, j := range s.jobs {
		if !now.Before(j.retryAt) {
			j.retryAt = time.Time{} // may run again
		}
		switch {
		case j.lease != 0 && j.background(): // must not cost its creator a turn
		case j.lease != 0:
			creators[j.Creator]++
			videos[j.Key.Video]++
		case j.retryAt.IsZero():
			waiting = append(waiting, j)
		}
	}
	// sooner compares two chunks: that of the creator with the fewest runs is first, then of the creator served longest
	// ago. The same decides between the videos of a creator, and then the order of submission.
	sooner := func(a, b *job) int {
		return cmp.Or(
			cmp.Compare(a.rank(), b.rank()),
			cmp.Compare(creators[a.Creator], creators[b.Creator]),
			cmp.Compare(s.creators[a.Creator], s.creators[b.Creator]),
			cmp.Compare(videos[a.Key.Video], videos[b.Key.Video]),
			cmp.Compare(s.videos[a.Key.Video], s.videos[b.Key.Video]),
			cmp.Compare(a.order, b.order))
	}
	var out []effect
	for _, sl := range s.slots {
		if sl.job != nil {
			continue
		}
		best := -1
		for i, j := range waiting {
			if s.fits(sl, j) && (best < 0 || sooner(j, waiting[best]) < 0) {
				best = i
			}
		}
		if best < 0 {
			continue
		}
		j := waiting[best]
		waiting = slices.Delete(waiting, best, best+1)
		s.leases++
		j.lease, j.slot, j.startedAt, j.lastProgress = s.leases, sl, now, now
		j.attempts++
		sl.job, j.madeRoom = j, false
		creators[j.Creator]++
		videos[j.Key.Video]++
		s.creators[j.Creator], s.videos[j.Key.Video] = j.lease, j.lease
		out = append(out, run{Slot: sl.id, Lease: j.lease, Key: j.Key, Attempt: j.attempts})
	}
	return append(out, s.makeRoom(waiting)...)
}

// fits reports whether a slot may run a chunk. A chunk that failed elsewhere runs on this node if it has slots, so that a
// broken machine fails no video.
func (s *State) fits(sl *slot, j *job) bool {
	switch {
	case sl.machine == "":
		return true
	case s.local > 0 && (j.Home || j.attempts > 0), !s.canTake(sl, j):
		return false
	}
	return sl.machine != j.failedOn || !slices.ContainsFunc(s.slots, func(o *slot) bool {
		return o.machine != sl.machine && (o.machine == "" || s.canTake(o, j))
	})
}

// canTake reports whether another machine has the encoder and the room for a chunk.
func (s *State) canTake(sl *slot, j *job) bool {
	return (j.AV1Encoder == "" || j.AV1Encoder == sl.av1Encoder) && s.hasRoom(sl, j)
}

// hasRoom reports whether the machine of a slot has room for a chunk's source, or has the source because it makes another
// chunk of the video.
func (s *State) hasRoom(sl *slot, j *job) bool {
	return j.Bytes <= sl.maxSource || slices.ContainsFunc(s.slots, func(o *slot) bool {
		return o.machine == sl.machine && o.job != nil && o.job.Key.Video == j.Key.Video
	})
}

// holder returns the job that runs with a lease, nil if that run has ended.
func (s *State) holder(lease uint64) *job {
	for _, sl := range s.slots {
		if sl.job != nil && sl.job.lease == lease {
			return sl.job
		}
	}
	return nil
}

// free ends the run of a job, and returns the slot that it had.
func (s *State) free(j *job) *slot {
	sl := j.slot
	j.lease, j.slot, sl.job = 0, nil, nil
	if sl.machine != "" {
		s.withdraw(sl.id)
	}
	return sl
}

func (s *State) has(id uint64) bool {
	return slices.ContainsFunc(s.slots, func(sl *slot) bool { return sl.id == id })
}

func (s *State) withdraw(id uint64) {
	s.slots = slices.DeleteFunc(s.slots, func(sl *slot) bool { return sl.id == id && sl.machine != "" && sl.job == nil })
}

// learn compares the time of a finished run with the estimate.
func (s *State) learn(j *job, now time.Time) {
	took := now.Sub(j.startedAt)
	if j.Work <= 0 || j.background() || took < time.Second { // short ones were finished before
		return
	}
	const newest = 0.2 // weight of a run in the average
	ratio := took.Seconds() / j.Work.Seconds()
	if s.pace > 0 {
		ratio = newest*ratio + (1-newest)*s.pace
	}
	s.pace = ratio
}

// backlog estimates how long a single slot would need for all unfinished chunks that somebody waits for.
func (s *State) backlog() time.Duration {
	sum := 0.0
	for _, j := range s.jobs {
		if j.background() {
			continue
		}
		left := 1.0
		if j.total > 0 {
			left -= float64(min(j.done, j.total)) / float64(j.total)
		}
		sum += left * j.Work.Seconds()
	}
	return time.Duration(sum * cmp.Or(s.pace, 1) * float64(time.Second))
}
