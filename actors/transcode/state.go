package transcode

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	maxAttempts   = 3 // runs of one chunk, in total
	minRetryPause = 2 * time.Second
	// progressTimeout is how long a run may go without progress. ffmpeg reports twice a second, so this
	// tolerates an overloaded machine.
	progressTimeout = 2 * time.Minute
	// maxLost is how many machines may vanish with a chunk before that counts as a failed run: the chunk
	// itself may be what takes them down.
	maxLost = 10
)

// key names a chunk of a video.
type key struct {
	Video model.VideoID
	Chunk int
}

func (k key) String() string { return fmt.Sprintf("%s/%d", k.Video, k.Chunk) }

type event interface{ event() }

type (
	// submitted asks for a chunk. It changes nothing if the chunk is queued or running.
	submitted struct {
		Key        key
		Creator    string
		Bytes      int64         // size of the source
		Work       time.Duration // estimate; 0 if unknown
		Home       bool          // runs on this node if it has slots
		AV1Encoder string        // that it needs; empty for H.264
	}
	// offered adds a slot of another machine, which ends after one run.
	offered struct {
		Slot       uint64
		Machine    model.NodeName
		MaxSource  int64 // largest new source in bytes that it takes
		AV1Encoder string
	}
	// withdrawn removes a slot that was offered, unless it runs a chunk.
	withdrawn struct{ Slot uint64 }
	// ran is the end of a run. Kind is set if it failed.
	ran struct {
		Lease  uint64
		Failed bool
		Kind   fault.Kind
	}
	// progressed reports that a run makes progress.
	progressed struct {
		Lease       uint64
		Done, Total int
	}
	// cancelled reports that a video's chunks are no longer wanted.
	cancelled struct{ Video model.VideoID }
	// ticked reports that the time given by State.nextTick has come.
	ticked struct{}
)

func (submitted) event()  {}
func (offered) event()    {}
func (withdrawn) event()  {}
func (ran) event()        {}
func (progressed) event() {}
func (cancelled) event()  {}
func (ticked) event()     {}

type effect interface{ String() string }

type (
	// run starts a chunk on a slot.
	run struct {
		Slot    uint64
		Lease   uint64
		Key     key
		Attempt int
	}
	// stop cancels a run. Its slot is free once it has ended.
	stop struct {
		Slot  uint64
		Lease uint64
	}
	// report tells the submitter how the chunk ended.
	report struct {
		Key    key
		Failed bool // for good, with the error of the last run
	}
	// drop removes the job without telling the submitter.
	drop struct{ Key key }
)

func (e run) String() string {
	return fmt.Sprintf("run %s on slot %d, lease %d, attempt %d", e.Key, e.Slot, e.Lease, e.Attempt)
}
func (e stop) String() string { return fmt.Sprintf("stop lease %d on slot %d", e.Lease, e.Slot) }
func (e report) String() string {
	if e.Failed {
		return "report " + e.Key.String() + " failed"
	}
	return "report " + e.Key.String() + " done"
}
func (e drop) String() string { return "drop " + e.Key.String() }

// job is an unfinished chunk.
type job struct {
	submitted
	order        uint64         // number of the submission
	attempts     int            // runs, without those whose machine was lost
	lost         int            // machines that vanished with it
	refusedBy    model.NodeName // last machine that said that the source is at fault
	failedOn     model.NodeName // last machine that failed or vanished
	retryAt      time.Time      // zero unless it waits after a failure
	lease        uint64         // of the run; 0 if it does not run
	slot         *slot          // nil if it does not run
	startedAt    time.Time
	lastProgress time.Time
	stalled      bool // stopped because it made no progress
	cancelled    bool // stopped because the video was cancelled
	yielding     bool // stopped because another chunk needs its slot
	madeRoom     bool // a run was stopped for it
	resubmitted  bool // submitted again after it was cancelled
	done         int
	total        int
}

func (j *job) stopping() bool { return j.stalled || j.cancelled || j.yielding }

// State decides which chunk runs where. Creators take turns, and so do the videos of each: neither two hundred
// uploads nor a long film delay somebody else's short clip.
type State struct {
	slots       []*slot // those of this node first
	local       int     // slots of this node
	jobs        map[key]*job
	creators    map[string]uint64        // lease of each creator's newest run
	videos      map[model.VideoID]uint64 // lease of each video's newest run
	submissions uint64
	leases      uint64
	pace        float64 // run time for a second of estimated work; 0 until one is known
}

// newState starts with leases above the given one.
func newState(slots int, leases uint64) *State {
	s := &State{leases: leases, local: slots, jobs: map[key]*job{}, creators: map[string]uint64{}, videos: map[model.VideoID]uint64{}}
	for id := range slots {
		s.slots = append(s.slots, &slot{id: uint64(id)})
	}
	return s
}

func (s *State) apply(now time.Time, e event) []effect {
	var out []effect
	switch e := e.(type) {
	case submitted:
		s.submit(e)
	case offered:
		s.slots = append(s.slots, &slot{id: e.Slot, machine: e.Machine, maxSource: e.MaxSource, av1Encoder: e.AV1Encoder})
	case withdrawn:
		s.withdraw(e.Slot)
	case ran:
		out = s.ran(now, e)
	case progressed:
		if j := s.holder(e.Lease); j != nil {
			j.lastProgress, j.done, j.total = now, e.Done, e.Total
		}
		return nil
	case cancelled:
		out = s.cancel(e.Video)
	case ticked:
		out = s.stopStalled(now)
	}
	return append(out, s.startRuns(now)...)
}

// nextTick is when the next ticked event is due, zero for never.
func (s *State) nextTick() time.Time {
	var at time.Time
	for _, j := range s.jobs {
		due := j.retryAt
		if j.lease != 0 {
			due = j.lastProgress.Add(progressTimeout)
		}
		if due.IsZero() || j.stopping() {
			continue
		}
		if at.IsZero() || due.Before(at) {
			at = due
		}
	}
	return at
}

func (s *State) submit(e submitted) {
	if j := s.jobs[e.Key]; j != nil {
		if j.resubmitted = j.cancelled; j.cancelled {
			j.submitted = e // perhaps of another file
		}
		return
	}
	s.submissions++
	s.jobs[e.Key] = &job{submitted: e, order: s.submissions}
}

func (s *State) ran(now time.Time, e ran) []effect {
	j := s.holder(e.Lease)
	if j == nil {
		return nil
	}
	on := s.free(j)
	switch {
	case j.cancelled && j.resubmitted:
		*j = job{submitted: j.submitted, order: j.order}
		return nil
	case j.cancelled:
		return []effect{s.forget(j)}
	case !e.Failed:
		s.learn(j, now)
		s.forget(j)
		return []effect{report{Key: j.Key}}
	case j.yielding:
		j.yielding, j.done = false, 0
		j.attempts--
		return nil
	}
	stalled := j.stalled
	j.stalled, j.done, j.failedOn = false, 0, on.machine
	if on.machine != "" && e.Kind == fault.Unavailable && !stalled && j.lost < maxLost {
		j.lost++
		j.attempts--
		return nil // it runs elsewhere at once
	}
	final := !stalled && (e.Kind == fault.Invalid || e.Kind == fault.Unsupported || e.Kind == fault.TooLarge)
	if final && on.machine != "" { // one machine alone cannot refuse a source
		final = s.local == 0 && j.refusedBy != "" && j.refusedBy != on.machine
		j.refusedBy = on.machine
	}
	if final || j.attempts >= maxAttempts {
		s.forget(j)
		return []effect{report{Key: j.Key, Failed: true}}
	}
	j.retryAt = now.Add(minRetryPause << (j.attempts - 1))
	return nil
}

// forget removes a job. It returns the drop effect, for callers that report nothing else.
func (s *State) forget(j *job) effect {
	delete(s.jobs, j.Key)
	video, creator := false, false
	for _, other := range s.jobs {
		video = video || other.Key.Video == j.Key.Video
		creator = creator || other.Creator == j.Creator
	}
	if !video {
		delete(s.videos, j.Key.Video)
	}
	if !creator {
		delete(s.creators, j.Creator)
	}
	return drop{j.Key}
}

func (s *State) cancel(v model.VideoID) []effect {
	var out []effect
	for _, j := range s.bySubmission() {
		switch {
		case j.Key.Video != v:
		case j.cancelled:
			j.resubmitted = false
		case j.lease != 0:
			j.cancelled = true
			out = append(out, stop{Slot: j.slot.id, Lease: j.lease})
		default:
			out = append(out, s.forget(j))
		}
	}
	return out
}

// stopStalled stops runs without progress. Their chunks are retried only after the runs have ended,
// because two runs of a chunk would write the same files.
func (s *State) stopStalled(now time.Time) []effect {
	var out []effect
	for _, j := range s.bySubmission() {
		if j.lease != 0 && !j.stopping() && !now.Before(j.lastProgress.Add(progressTimeout)) {
			j.stalled = true
			out = append(out, stop{Slot: j.slot.id, Lease: j.lease})
		}
	}
	return out
}

func (s *State) bySubmission() []*job {
	out := make([]*job, 0, len(s.jobs))
	for _, j := range s.jobs {
		out = append(out, j)
	}
	slices.SortFunc(out, func(a, b *job) int { return cmp.Compare(a.order, b.order) })
	return out
}
