package statistics

import (
	"bytes"
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Earlier releases write only the rows of type day. Import adds them to the rollups after an upgrade, also if it
// follows a rollback to such a release.

const (
	// importedKey has the last day on which the rollups were known to be complete.
	importedKey = "imported"
	// importOverlap is how many days before that one an earlier release may have added to, for edges that were late.
	importOverlap = 2
	// importBatch is how many rows are imported at once. Reports wait meanwhile.
	importBatch = 100
	importRetry = 30 * time.Second
)

// rolledUp is how the JSON of a day begins if the rollups include it.
var rolledUp = []byte(`{"rolled_up":true`)

// Run imports what earlier releases have stored, and then notes each day that this one ran, until ctx ends.
func (s *Store) Run(ctx context.Context, log *zap.Logger) error {
	step := s.Import
	for {
		pause := importRetry
		if err := step(ctx); err == nil {
			step, pause = s.noteImported, oneDay
		} else if ctx.Err() == nil {
			log.Named("statistics").Warn("statistics of an earlier release not imported yet", zap.Error(err))
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return nil
		}
	}
}

// Import adds the rows of earlier releases to the rollups. It can be interrupted and repeated.
func (s *Store) Import(ctx context.Context) error {
	const op = "origin/events/statistics.Import"
	since := s.oldestDay()
	raw, err := s.rollups.Get([]byte(importedKey))
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return fault.Wrap(op, err)
	}
	if day, err := time.Parse(dayFormat, string(raw)); err == nil && day.After(since.AddDate(0, 0, importOverlap)) {
		since = day.AddDate(0, 0, -importOverlap)
	}
	ids, err := s.days.Folders(nil)
	if err != nil {
		return fault.Wrap(op, err)
	}
	s.importing.Store(len(raw) == 0 && len(ids) > 0) // later imports find a few rows at most
	for _, id := range ids {
		if err := s.importVideo(ctx, model.VideoID(id), since); err != nil {
			return fault.Wrap(op, err)
		}
	}
	s.importing.Store(false)
	return fault.Wrap(op, s.noteImported(ctx))
}

func (s *Store) noteImported(context.Context) error {
	return s.rollups.Put([]byte(importedKey), []byte(daySpan(dayOf(s.now())).name))
}

func (s *Store) importVideo(ctx context.Context, id model.VideoID, since time.Time) error {
	var places []place
	prefix := []byte(string(id) + "/")
	err := s.days.Scan(prefix, []byte(dayKey(id, daySpan(since))), func(key, value []byte) (bool, error) {
		if day, err := time.Parse(dayFormat, string(key[len(prefix):])); err == nil && !bytes.HasPrefix(value, rolledUp) {
			places = append(places, place{id, daySpan(day)})
		}
		return true, nil
	})
	if err != nil {
		return err
	}
	for some := range slices.Chunk(places, importBatch) {
		if err := inHalves(some, s.importPlaces); err != nil {
			return err
		}
	}
	return ctx.Err()
}

func (s *Store) importPlaces(places []place) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	b, err := s.begin(places, nil)
	if err != nil {
		return err
	}
	for _, p := range places {
		if b.dayRows[dayKey(p.video, p.day)].isEmpty() {
			continue // erased meanwhile
		}
		if _, err := b.changeDay(p); err != nil {
			return err
		}
	}
	return b.commit()
}

func (d *day) isEmpty() bool { return len(d.Segments)+len(d.Viewers) == 0 }

// changeDay returns the row of a place, which commit will write. What an earlier release has added to it goes into the
// rollups first. That release counted no plays, so each of its viewers is one.
func (b *batch) changeDay(p place) (*day, error) {
	key := dayKey(p.video, p.day)
	d := b.dayRows[key]
	b.changed[key] = p.day
	if d.RolledUp || d.isEmpty() {
		d.RolledUp = true
		return d, nil
	}
	lengths, err := b.lengths(p.video)
	if err != nil {
		return nil, err
	}
	has := b.rows[videoKey(p.video, p.day)].sums
	var more tally
	if n := watched(d.Segments, lengths); n > has[totalName].seconds {
		more.seconds = n - has[totalName].seconds
	}
	if n := d.Viewers.count() - has[saltedName].viewers.count(); n > 0 {
		more.plays, more.viewers = uint64(n), d.Viewers.without(has[saltedName].viewers)
	}
	if d.RolledUp = true; more.plays+more.seconds == 0 {
		return d, nil
	}
	b.add(p, "", model.NotRecorded, more)
	more.viewers = nil
	b.change(libraryKey(p.day)).add(earlierName, more)
	b.addToVideo(p, earlierName, more)
	b.addToVideo(p, saltedName, tally{viewers: d.Viewers})
	return d, nil
}
