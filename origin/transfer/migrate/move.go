package migrate

import (
	"context"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/store"
)

const hashBytes = store.HashBytes

const (
	// fewChanges is how many rows and blocks may be left for the time in which writers wait.
	fewChanges = 200
	// maxRounds limits how often changes are copied before that, and maxHolds how often the writers wait in vain.
	maxRounds, maxHolds = 50, 20
	// maxLast is how many uploaded bytes are copied while writers wait.
	maxLast = 16 << 20
	// holdTime is how long writers wait at most, if the destination answers.
	holdTime = 5 * time.Second
	// betweenHolds is the pause after writers have waited in vain.
	betweenHolds = time.Second
)

// Database is a database of the origin that moves.
type Database struct {
	DB    *kv.DB
	Mover *kv.Mover // of the same database
}

// Origin is what moves. It may be in use.
type Origin struct {
	Databases []Database
	Content   *store.Store
	// ContentMover is the backend of Content, nil if the blocks are in a bucket already.
	ContentMover *store.Mover
	ContentBytes func() (int64, error) // about, for the progress; nil if nothing has to be copied
	Uploads      *upload.Server
	// History is that of Content. It may be nil if the blocks are in a bucket already.
	History *store.History
	// Title returns the title of a video, for messages.
	Title func(model.VideoID) string
	// Shows lists the running shows, which the switch would interrupt. Nil means that it waits for none.
	Shows func() []model.VideoID
	// Commit makes the move final: after a restart, the origin is at the destination. All writers wait meanwhile.
	Commit func(Summary) error
	Log    *zap.Logger
}

// Steps of a move.
const (
	Content = "content"
	Uploads = "uploads"
	Rows    = "database"
	Changes = "changes"
	Restart = "restart"
)

// Progress is how far a move is.
type Progress struct {
	Step  string `json:"step"`
	Done  int64  `json:"done"`            // bytes of content or uploads, otherwise rows
	Total int64  `json:"total,omitempty"` // 0 if unknown
}

// Summary describes a move.
type Summary struct {
	Videos  int           `json:"videos"`
	Rows    int64         `json:"rows"`
	Uploads int           `json:"uploads"`
	Content int64         `json:"content"` // bytes
	Sent    int64         `json:"sent"`    // bytes that an earlier run had not copied
	Held    time.Duration `json:"held"`    // how long writers waited
}

// move is a run of Move.
type move struct {
	from    Origin
	to      *Destination
	uploads *upload.Mover
	report  func(Progress)
	sent    atomic.Int64
	total   int64 // bytes of content
	anyRow  bool  // any row may have changed since it was copied
}

// Size returns how much an origin has, without its rows.
func (o Origin) Size(ctx context.Context) (s Summary, err error) {
	ids, err := o.Content.Owners(ctx)
	if err == nil && o.ContentBytes != nil {
		s.Content, err = o.ContentBytes()
	}
	s.Videos, s.Uploads = len(ids), len(o.Uploads.List())
	return s, err
}

// checkHistory fails if the database may be behind the content in the data folder. A hold would stay there, and the
// destination would delete what it protects. The hold of a bucket stays in force.
func (o Origin) checkHistory(ctx context.Context) error {
	const op = "origin/transfer/migrate.checkHistory"
	if o.ContentMover == nil {
		return nil
	}
	if err := o.History.Sync(ctx); err != nil {
		return fault.Wrap(op, err)
	}
	if hold := o.History.Held(); hold != nil {
		return fault.New(op, fault.Conflict, "nothing has moved, because deletion is on hold: %s. Stop the origin, and go back to the newer database or run "+
			"'streamgate storage release'. Then migrate again (docs/runbooks/older-database.md)", hold.Reason)
	}
	return nil
}

// Move moves an origin. After a failure, the origin is in use where it was.
func Move(ctx context.Context, from Origin, to *Destination, report func(Progress)) (Summary, error) {
	const op = "origin/transfer/migrate.Move"
	m := &move{from: from, to: to, uploads: from.Uploads.Mover(to.Objects), report: report}
	sum, err := from.Size(ctx)
	if err != nil {
		return sum, fault.Wrap(op, err)
	}
	m.total = sum.Content
	defer func() {
		for _, db := range from.Databases {
			db.Mover.Forget()
		}
		if from.ContentMover != nil {
			from.ContentMover.Forget()
		}
	}()
	if from.ContentMover != nil {
		from.ContentMover.Changed() // notes changes from now on
		if err := m.allContent(ctx); err != nil {
			return sum, fault.Wrap(op, err)
		}
	}
	if err := m.copyUploads(ctx); err != nil {
		return sum, fault.Wrap(op, err)
	}
	for _, db := range from.Databases {
		db.Mover.Changed() // notes changes from now on
	}
	if sum.Rows, err = m.allRows(ctx); err != nil {
		return sum, fault.Wrap(op, err)
	}
	return m.finish(ctx, sum)
}

func (m *move) copyUploads(ctx context.Context) error {
	n, err := m.uploads.Copy(ctx)
	m.report(Progress{Step: Uploads, Done: m.sent.Add(n)})
	return err
}

func (m *move) awaitShows(ctx context.Context) error {
	for m.from.Shows != nil && ctx.Err() == nil {
		running := m.from.Shows()
		if len(running) == 0 {
			break
		}
		m.report(Progress{Step: "waiting for the end of the live show " + string(running[0]) + " (--force interrupts it)"})
		select {
		case <-ctx.Done():
		case <-time.After(time.Second):
		}
	}
	return ctx.Err()
}

// finish copies changes until few are left, and the last ones while writers wait.
func (m *move) finish(ctx context.Context, sum Summary) (Summary, error) {
	const op = "origin/transfer/migrate.finish"
	var err error
	for range maxHolds {
		if err := m.awaitShows(ctx); err != nil {
			return sum, fault.As(op, fault.Unavailable, err)
		}
		if err := m.rounds(ctx); err != nil {
			return sum, fault.Wrap(op, err)
		}
		began := time.Now()
		done := false
		if done, err = m.hold(ctx, func(within context.Context) error { return m.last(within, &sum, began) }); done {
			return sum, nil
		}
		if fault.KindOf(err) != fault.Unavailable || ctx.Err() != nil {
			break
		}
		m.from.Log.Warn("last changes not copied in time, retrying", zap.Error(err))
		select {
		case <-ctx.Done():
		case <-time.After(betweenHolds):
		}
	}
	if fault.KindOf(err) == fault.Unavailable && ctx.Err() == nil {
		err = fault.New(op, fault.Unavailable, "the last changes could not be copied in time: try again when fewer uploads are running (%w)", err)
	}
	return sum, fault.Wrap(op, err)
}

func (m *move) rounds(ctx context.Context) error {
	for range maxRounds {
		blocks, err := m.changedContent(ctx)
		if err != nil {
			return err
		}
		if err := m.copyUploads(ctx); err != nil {
			return err
		}
		rows, err := m.changedRows(ctx)
		if err != nil {
			return err
		}
		m.report(Progress{Step: Changes, Done: int64(rows + blocks)})
		if rows+blocks <= fewChanges {
			break
		}
	}
	return nil // the hold says whether it was enough
}

// hold runs fn while all writers wait. If it succeeds, they go on at the destination.
func (m *move) hold(ctx context.Context, fn func(context.Context) error) (done bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, holdTime)
	defer cancel()
	type writers interface {
		Hold(context.Context) error
		Release()
	}
	all := []writers{m.uploads} // who writes to one of them does not wait for one before it
	if m.from.ContentMover != nil {
		all = append(all, m.from.ContentMover)
	}
	for _, db := range m.from.Databases {
		all = append(all, db.Mover)
	}
	for _, w := range all {
		if err := w.Hold(ctx); err != nil {
			return false, err
		}
		defer w.Release()
	}
	if err := fn(ctx); err != nil {
		if ctx.Err() != nil { // not every error of a call that was interrupted says so
			err = fault.As("origin/transfer/migrate.hold", fault.Unavailable, err)
		}
		return false, err
	}
	for _, db := range m.from.Databases {
		db.Mover.MoveTo(m.to.Engine)
	}
	if m.from.ContentMover != nil {
		m.from.ContentMover.MoveTo(m.to.Backend)
	}
	m.uploads.Use(m.to.Objects)
	return true, nil
}

// last copies and compares the last changes, and commits.
func (m *move) last(ctx context.Context, sum *Summary, began time.Time) error {
	if _, err := m.changedContent(ctx); err != nil {
		return err
	}
	if n := m.uploads.Pending(); n > maxLast {
		return fault.New("origin/transfer/migrate.last", fault.Unavailable, "creators have just uploaded %d bytes", n)
	}
	if err := m.copyUploads(ctx); err != nil {
		return err
	}
	if err := m.uploads.Check(ctx); err != nil {
		return err
	}
	if _, err := m.changedRows(ctx); err != nil {
		return err
	}
	if err := m.to.Engine.Check(ctx); err != nil { // no other origin has taken the database
		return err
	}
	sum.Uploads, sum.Sent, sum.Held = len(m.from.Uploads.List()), m.sent.Load(), time.Since(began)
	return m.from.Commit(*sum)
}
