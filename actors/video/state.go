package video

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	maxTries   = 5 // attempts of a step, unless the source is at fault
	pauseFirst = time.Second
	pauseMax   = 30 * time.Second
	idleFor    = time.Minute // without events, until the actor retires
)

// State is the pure core of a video's actor. v is the record in the catalog. Everything else is rebuilt
// after a restart.
type State struct {
	v      model.Video
	draft  *model.Video // being saved, or to be saved again at saveAt
	saves  int          // failed in a row
	saveAt time.Time    // next attempt to save the draft; zero during an attempt

	saving          bool
	stopped         bool         // the video was deleted, or has another owner: do nothing more
	answerAfterSave bool         // the save under way is for a command
	draftBefore     *model.Video // the draft that the command changed
	erasing         bool
	toTrash         bool // the deletion under way keeps the video's files

	steps     uint64          // number of the newest probe or pack
	texts     []model.Caption // that the newest packText packages
	stepping  bool
	tries     int
	stepAt    time.Time // of the next attempt
	submitted map[int]bool
	remade    bool // since the start of this actor, all chunks were made again once
	tidied    bool

	supply       supplyWork
	growth       growth
	av1          av1Work
	av1ByDefault bool
	parseGate    func(json.RawMessage) (model.Gate, error)

	lastEvent time.Time // of anything but idleChecked
	progress  progress
}

func newState(now time.Time) *State {
	return &State{submitted: map[int]bool{}, lastEvent: now}
}

func (s *State) apply(now time.Time, e event) []effect {
	if _, ok := e.(idleChecked); !ok {
		s.lastEvent = now
	}
	var out []effect
	switch e := e.(type) {
	case loaded:
		s.v = e.Video
		s.steps = s.v.Epoch << 32 // numbers of previous owners are lower
		out = s.resume(now)
	case saved:
		out = s.saved(now, e.Video)
	case saveFailed:
		out = s.saveFailed(now, e.Err)
	case stepDone:
		out = s.stepDone(now, e)
	case supplied:
		out = s.supplied(now, e.Err)
	case grown:
		out = s.grown(now, e)
	case chunkDone:
		out = s.chunkDone(now, e)
	case chunkProgressed:
		s.progress.chunk(e)
	case packProgressed:
		s.progress.part = ratio(float64(e.Done), float64(e.Total))
	case uploadMoved:
		if s.v.State == model.Uploading {
			s.progress.part = ratio(float64(e.Offset), float64(e.Size))
		}
	case ticked:
		out = s.tick(now)
	case timeCame:
		out = s.timeCame(now)
	case idleChecked:
		if s.isIdle(now, e.Crowded) {
			return []effect{retire{}}
		}
		return nil
	default:
		out = s.command(now, e)
	}
	if s.saving || s.stopped {
		return out // progress is published once the record is saved
	}
	return append(out, s.progress.report(now, s.v)...)
}

// nextTick is when the next ticked event is due, zero for never.
func (s *State) nextTick() time.Time {
	var at time.Time
	for _, next := range []time.Time{s.saveAt, s.stepAt, s.supply.at, s.growth.at, s.av1.at} {
		if at.IsZero() || !next.IsZero() && next.Before(at) {
			at = next
		}
	}
	return at
}

func (s *State) tick(now time.Time) []effect {
	if !s.saveAt.IsZero() && !now.Before(s.saveAt) {
		return s.save(*s.draft)
	}
	for _, at := range []*time.Time{&s.stepAt, &s.supply.at, &s.growth.at, &s.av1.at} {
		if !at.IsZero() && !now.Before(*at) {
			*at = time.Time{}
			return s.resume(now)
		}
	}
	return nil
}

func (s *State) isIdle(now time.Time, crowded bool) bool {
	switch s.v.State {
	case model.Created, model.Uploading, model.Packaged, model.Published, model.Failed:
		return s.draft == nil && !s.stepping && !s.growth.underWay && !s.v.AV1Status.Unfinished() && !s.v.AwaitsSupply() &&
			(crowded || now.Sub(s.lastEvent) >= idleFor)
	}
	return false
}

// next returns a copy of the record, with unsaved changes, to be changed and saved.
func (s *State) next() model.Video {
	v := s.v
	if s.draft != nil {
		v = *s.draft
	}
	v.Done = slices.Clone(v.Done)
	return v
}

// save starts to save v. The next step follows once it is saved.
func (s *State) save(v model.Video) []effect {
	s.draft = &v
	s.saving, s.saveAt = true, time.Time{}
	return []effect{save{v}}
}

func (s *State) saved(now time.Time, v model.Video) []effect {
	s.saves = 0
	s.saving, s.draft = false, nil
	if s.erasing {
		s.stopped = true
		if s.toTrash {
			return []effect{answer{}, retire{Gone: true}}
		}
		return []effect{answer{}, remove{s.v}, retire{Gone: true}}
	}
	gone, begun := forgotten(s.v, v), s.v.Beginning
	before := s.v
	s.v = v
	var out []effect
	if s.answerAfterSave {
		s.answerAfterSave, s.draftBefore = false, nil
		out = append(out, answer{})
	}
	hasFailed := before.State == model.Failed || v.State == model.Failed
	if hasFailed && before.Upload != "" && before.Upload != v.Upload {
		out = append(out, tidy{before})
	}
	out = append(out, s.av1Saved(before)...)
	if len(gone) > 0 {
		out = append(out, forget{v, gone})
	}
	if begun != nil && v.Beginning == nil && v.Manifest == nil {
		out = append(out, discard{v, begun})
	}
	return append(out, s.resume(now)...)
}

// saveFailed schedules another attempt. If another owner has changed or deleted the record, it
// retires the actor instead, and that owner continues.
func (s *State) saveFailed(now time.Time, err error) []effect {
	lost := fault.KindOf(err) == fault.Conflict || fault.KindOf(err) == fault.NotFound
	s.saving, s.stopped = false, lost
	var out []effect
	if s.answerAfterSave || s.erasing {
		if fault.KindOf(err) == fault.Conflict {
			err = fault.As("actors/video", fault.Unavailable, err) // the caller should repeat the command, to the new owner
		}
		out = append(out, answer{err})
		s.draft, s.draftBefore, s.answerAfterSave, s.erasing = s.draftBefore, nil, false, false
	}
	switch {
	case lost:
		s.stepping = false
		return append(out, cancel{}, retire{})
	case s.draft == nil:
		return append(out, s.resume(now)...)
	}
	s.saveAt = now.Add(pause(s.saves))
	s.saves++
	return out
}

// resume starts the next step that the record calls for, unless one is under way.
func (s *State) resume(now time.Time) []effect {
	if s.draft != nil || s.stepping || !s.stepAt.IsZero() {
		return nil
	}
	switch s.v.State {
	case model.Created, model.Uploading:
		return s.resumeSupply()
	case model.Uploaded:
		s.startStep()
		return []effect{probe{s.steps, s.v}}
	case model.Probed:
		v := s.next()
		v.State = model.Transcoding
		return s.save(v)
	case model.Transcoding:
		return s.transcode(now)
	case model.Packaged, model.Published:
		if s.v.Replaces != nil {
			s.startStep()
			return []effect{handOver{s.steps, s.v}}
		}
		var out []effect
		if !s.tidied { // once per actor: a previous one may have been interrupted
			s.tidied = true
			out = append(out, tidy{s.v})
		}
		return slices.Concat(out, s.packText(), s.resumeAV1())
	}
	return nil
}

// publishable publishes a packaged video if its creator wants that and has set a gate.
func publishable(v *model.Video) {
	if v.State == model.Packaged && v.Publish && len(v.Gate) > 0 {
		v.State = model.Published
	}
}

// timeCame publishes a video at its time, and gives up the earlier files whose time is over.
func (s *State) timeCame(now time.Time) []effect {
	v := s.next()
	if at := v.NextTime(); at.IsZero() || now.Before(at) {
		return nil
	}
	if !v.PublishAt.IsZero() && !now.Before(v.PublishAt) {
		v.PublishAt, v.Publish = time.Time{}, true
		v.SetRehearse(false)
		publishable(&v)
	}
	giveUp(&v, now,
		func(c model.OldCut) bool { return !now.Before(c.Until) },
		func(k model.KeptFile) bool { return !now.Before(k.Until) })
	return s.save(v)
}

func (s *State) startStep() {
	s.steps++
	s.stepping = true
	s.progress.part = 0
}

// fail marks the video as failed, with a reason for the creator. Retry can continue it if it keeps its file.
func (s *State) fail(reason string) []effect {
	v := s.next()
	dropSupplied(&v)
	v.State, v.Reason = model.Failed, reason
	clear(s.submitted)
	return append([]effect{cancel{}}, s.save(v)...)
}

// refused reports whether an error is the source's fault, so that a retry is useless.
func refused(err error) bool {
	switch fault.KindOf(err) {
	case fault.Invalid, fault.Unsupported, fault.TooLarge, fault.Corrupt, fault.Forbidden:
		return true
	}
	return false
}

func pause(failed int) time.Duration { return min(pauseFirst<<min(failed, 10), pauseMax) }
