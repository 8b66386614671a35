package video

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// stepDone handles the end of a probe or a pack.
func (s *State) stepDone(now time.Time, e stepDone) []effect {
	if !s.stepping || e.ID != s.steps {
		return nil // of an abandoned step
	}
	s.stepping = false
	if e.ID == s.av1.step {
		return s.av1StepDone(now, e)
	}
	if s.v.State == model.Packaged && s.v.Replaces != nil {
		return s.handedOver(now, e.Err)
	}
	if s.v.State == model.Packaged || s.v.State == model.Published {
		return s.textPacked(now, e)
	}
	switch {
	case e.Err == nil:
		s.tries = 0
	case fault.KindOf(e.Err) == fault.NotFound && s.v.State == model.Transcoding && !s.remade:
		return s.remake()
	case refused(e.Err):
		return s.fail(fault.Public(e.Err))
	case s.tries+1 >= maxTries:
		return s.fail(fmt.Sprintf("failed %d times: %s", maxTries, fault.Public(e.Err)))
	default:
		s.stepAt = now.Add(pause(s.tries))
		s.tries++
		return nil
	}
	v := s.next()
	switch {
	case v.State == model.Uploaded:
		v.Source, v.Plan, v.Done = &e.Source, &e.Plan, nil
		v.State = model.Probed
		if len(v.Chapters) == 0 {
			v.Chapters = e.Source.Chapters
		}
	case v.State == model.Transcoding && e.Manifest != nil:
		v.Manifest, v.Beginning = e.Manifest, nil
		v.State = model.Packaged
		addUploads(&v)
		if v.Replaces == nil {
			s.newFile(&v)
		}
		publishable(&v)
	default:
		return nil
	}
	return s.save(v)
}

// remake makes all chunks again, once, because finished ones are missing.
func (s *State) remake() []effect {
	s.remade = true
	clear(s.submitted)
	s.progress = progress{reported: s.progress.reported}
	v := s.next()
	v.Done = nil
	return s.save(v)
}

// transcode submits the unfinished chunks, or starts to pack if all are finished.
func (s *State) transcode(now time.Time) []effect {
	if s.v.Plan == nil {
		return s.fail("the transcoding plan is missing: upload the source again")
	}
	s.progress.work(now, *s.v.Plan, s.v.Done)
	var missing []model.Chunk
	waiting := false
	for _, c := range s.v.Plan.Chunks {
		if slices.Contains(s.v.Done, c.Number) {
			continue
		}
		waiting = true
		if !s.submitted[c.Number] {
			s.submitted[c.Number] = true
			missing = append(missing, c)
		}
	}
	switch {
	case len(missing) > 0:
		// What plays first is made first. Then audio tracks, because they are long runs with a single thread.
		slices.SortStableFunc(missing, func(a, b model.Chunk) int {
			return cmp.Or(cmp.Compare(min(a.FirstSegment, 1), min(b.FirstSegment, 1)), cmp.Compare(b.Audio, a.Audio))
		})
		return append([]effect{submit{*s.v.Plan, missing}}, s.grow(now)...)
	case waiting:
		return s.grow(now)
	case s.growth.underWay: // packing goes on from its result
		return nil
	}
	s.startStep()
	return []effect{pack{s.steps, s.v}}
}

// chunkDone handles the end of a chunk. The pool has already retried a failed one.
func (s *State) chunkDone(now time.Time, e chunkDone) []effect {
	if s.av1.missing[e.Number] {
		return s.av1ChunkDone(now, e)
	}
	v := s.next()
	if v.State != model.Transcoding || slices.Contains(v.Done, e.Number) || !s.submitted[e.Number] {
		return nil
	}
	if e.Err != nil {
		delete(s.submitted, e.Number)
		if refused(e.Err) || s.tries+1 >= maxTries {
			return s.fail(fmt.Sprintf("chunk %d: %s", e.Number, fault.Public(e.Err)))
		}
		s.stepAt = now.Add(pause(s.tries))
		s.tries++
		return nil
	}
	s.tries = 0
	v.Done = append(v.Done, e.Number)
	slices.Sort(v.Done)
	s.progress.chunk(chunkProgressed{Number: e.Number, Done: 1, Total: 1})
	return s.save(v)
}
