package live

import (
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// show is one open show.
type show struct {
	*output
	shows *Shows
	id    model.VideoID
	log   *zap.Logger

	turn sync.Mutex // held to admit an encoder, change the key or the settings, or end the show; never by a broadcast

	mu        sync.Mutex // guards the rest
	rec       record
	cue       cue
	on        *broadcast // nil while no encoder is connected
	away      time.Time  // when the latest segment was stored, or this origin started
	encoder   *model.EncoderInfo
	warnings  map[string]string // by subject
	unchecked bool              // the video may disagree with the show
	busy      bool              // with a chore
	retryAt   time.Time
}

func (s *Shows) newShow(id model.VideoID, rec record) *show {
	return &show{shows: s, id: id, log: s.cfg.Log.With(zap.String("video", string(id))), rec: rec, away: time.Now(),
		output: newOutput(&hls.Head{Run: rec.Run, Interrupted: true}), warnings: map[string]string{}}
}

// load rebuilds a show from its rows.
func (s *Shows) load(id model.VideoID, rec record) (*show, error) {
	sh := s.newShow(id, rec)
	if sh.unchecked = true; rec.Outline == nil {
		return sh, nil
	}
	stored, err := s.rows.segmentsOf(id)
	if err != nil {
		return nil, err
	}
	h, window := sh.head, rec.Run
	h.Manifest = *outline(rec.Outline)
	h.Parts = make([][]*hls.Part, len(h.Manifest.Renditions))
	for r, rc := range h.Manifest.Renditions {
		for _, row := range stored {
			if row.Rendition == rc.Name {
				if r > 0 {
					fillUp(&h.Manifest, row.Number)
				}
				addSegment(&h.Manifest, r, row.Segment)
				window = max(window, row.Window)
			}
		}
	}
	fillUp(&h.Manifest, len(stored))
	// Viewers may have had parts and keys of segments that were never stored.
	h.Manifest.KeyWindows = min(window+maxUnstored+3, maxWindows)
	return sh, nil
}

// outline returns a manifest as the catalog has it during a show: without segments, and with all keys.
func outline(m *model.Manifest) *model.Manifest {
	out := *m
	out.Renditions, out.Duration, out.KeyWindows = slices.Clone(m.Renditions), 0, maxWindows
	for i := range out.Renditions {
		out.Renditions[i].Segments = []model.Segment{}
	}
	return &out
}

func addSegment(m *model.Manifest, r int, s model.Segment) {
	rc := &m.Renditions[r]
	if rc.Segments = append(rc.Segments, s); len(rc.Segments) == 1 {
		rc.Init = s.Take.Init
	}
	if r == 0 {
		m.Duration += s.Duration
		rc.Bandwidth = max(rc.Bandwidth, int(float64(8*s.Size)/max(1, s.Duration.Seconds())))
	}
}

// fillUp gives the small rendition the source's segments below a number, where an interruption took its own.
func fillUp(m *model.Manifest, end int) {
	for len(m.Renditions) > 1 && len(m.Renditions[1].Segments) < min(end, len(m.Renditions[0].Segments)) {
		addSegment(m, 1, m.Renditions[0].Segments[len(m.Renditions[1].Segments)])
	}
}

func (sh *show) record() record {
	sh.mu.Lock()
	defer sh.mu.Unlock()
	return sh.rec
}

// save changes the record, durably.
func (sh *show) save(change func(*record)) error {
	s := sh.shows
	s.saving.Lock()
	defer s.saving.Unlock()
	rec := sh.record()
	change(&rec)
	return s.commit(map[*show]record{sh: rec}, func(*kv.Txn) error { return nil })
}

// commit stores the new records of shows, together with further writes. The caller holds s.saving.
func (s *Shows) commit(records map[*show]record, more func(*kv.Txn) error) error {
	err := s.rows.shows.Update(func(t *kv.Txn) error {
		for sh, rec := range records {
			if err := s.rows.putRecord(t, sh.id, rec); err != nil {
				return err
			}
		}
		return more(t)
	})
	if err != nil {
		return fault.Wrap("origin/ingest/live.commit", err)
	}
	for sh, rec := range records {
		sh.mu.Lock()
		sh.rec = rec
		sh.mu.Unlock()
	}
	return nil
}

func (sh *show) broadcast() *broadcast {
	sh.mu.Lock()
	defer sh.mu.Unlock()
	return sh.on
}

// review tells viewers of a silent encoder, and reports whether the caller must run chore.
func (sh *show) review(now time.Time) bool {
	if b := sh.broadcast(); b != nil && b.silent() {
		sh.markInterrupted()
		if r := sh.shows.rehearsals.ofShow(sh.id); r != nil {
			r.markInterrupted()
		}
	}
	sh.updateCue() // notes the time of the start, also while the encoder's uplink has stalled
	v, _ := sh.shows.Videos.ShowSchedule(sh.id)
	overdue := sh.overdue(v, now)
	sh.mu.Lock()
	defer sh.mu.Unlock()
	if sh.busy || now.Before(sh.retryAt) || !(overdue || sh.unchecked || sh.rec.Ending != "") {
		return false
	}
	sh.busy, sh.unchecked = true, false
	return true
}
