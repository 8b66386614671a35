package live

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

// lengthNotice is how long before the length limit the creator is warned.
const lengthNotice = 30 * time.Minute

// Status describes a video that is a show, also one that has ended.
func (s *Shows) Status(v model.Video) model.ShowStatus {
	out := model.ShowStatus{ID: v.ID, Title: v.Title, Show: *v.Show, WatchURL: v.WatchURL}
	out.Refusal, _ = s.refusals.Peek(v.ID)
	sh := s.find(v.ID)
	if !v.Show.Open() {
		return out
	}
	if sh == nil { // it comes from the trash, which has ended its record
		sh = s.newShow(v.ID, record{})
	}

	limit := s.pauseLimit(v.Show)
	out.PublishAt = v.PublishAt
	out.Seconds = sh.current().Manifest.Duration.Seconds()
	out.MaxLengthSeconds = int(s.cfg.MaxLength.Seconds())
	out.PauseLimitSeconds = int(limit.Seconds())
	if paused, isPaused := sh.pausedFor(time.Now()); isPaused && v.PublishAt.IsZero() {
		out.PauseSecondsLeft = new(int(math.Ceil(max(0, limit-paused).Seconds())))
	}
	if r := s.rehearsals.ofShow(v.ID); r != nil && v.Show.State == model.ShowWaiting {
		h := r.current()
		out.Rehearsal = &model.Rehearsal{StartedAt: r.startedAt, Seconds: h.Manifest.Duration.Seconds(), Running: !h.Ended}
	}
	out.Warnings = sh.advice(v)
	sh.mu.Lock()
	defer sh.mu.Unlock()
	out.Encoder = sh.encoder
	out.KeyReused = sh.rec.KeyReused
	out.Warnings = append(out.Warnings, slices.Sorted(maps.Values(sh.warnings))...)
	return out
}

// advice returns the warnings that follow from the state of an open show.
func (sh *show) advice(v model.Video) (warnings []string) {
	warn := func(applies bool, format string, args ...any) {
		if applies {
			warnings = append(warnings, fmt.Sprintf(format, args...))
		}
	}
	rec, length := sh.record(), sh.current().Manifest.Duration
	maxLength := sh.shows.cfg.MaxLength
	warn(maxLength-length <= min(lengthNotice, maxLength/2), "the show ends in %v, when it reaches the length limit of %v",
		(maxLength - length).Round(time.Second), maxLength)
	warn(rec.KeyHash == nil && rec.KeyMovedTo == "", "the show has no stream key: reset it")
	warn(rec.KeyMovedTo != "", "the show has no stream key, because show %s has taken it over: reset it", rec.KeyMovedTo)
	warn(len(v.Gate) == 0, "nobody can watch until you say who may")
	warn(!v.Publish && v.PublishAt.IsZero(), "nobody can watch until you publish the show")
	warn(!v.PublishAt.IsZero() && length > 0, "viewers wait until the scheduled time, but the recording has begun")
	if b := sh.broadcast(); b != nil {
		warn(b.conn.BandwidthTest, "the encoder runs a bandwidth test, which viewers never get: "+
			"remove ?bandwidthtest from its stream key before the show")
		warn(b.silent(), "nothing has arrived from the encoder for %v: check its connection", b.silence().Round(time.Second))
	}
	return warnings
}

// accepted forgets what was wrong with earlier streams.
func (sh *show) accepted(f encoder.Format) {
	sh.shows.refusals.Remove(sh.id)
	hasBegun := begun(sh.current())
	sh.mu.Lock()
	defer sh.mu.Unlock()
	sh.encoder = encoderInfo(f)
	// The small rendition does not return once a show has lost it.
	maps.DeleteFunc(sh.warnings, func(subject, _ string) bool { return subject != smallSubject || !hasBegun })
}

// warnIf sets the warning about a subject, or removes it.
func (sh *show) warnIf(applies bool, subject, format string, args ...any) {
	sh.mu.Lock()
	defer sh.mu.Unlock()
	delete(sh.warnings, subject)
	if applies {
		sh.warnings[subject] = fmt.Sprintf(format, args...)
	}
}
