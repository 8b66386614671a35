// Package viewing remembers when each wallet last played each video, for much longer than the events that say so are
// kept. It follows the stream of events, so its first run finds the plays that the stream still has. It also tells
// the catalog who has watched traced videos, and keeps the positions at which wallets stopped.
package viewing

import (
	"bytes"
	"context"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/memo"
	"github.com/streamgate/streamgate/origin/events/event"
)

const (
	// Keep is how long a viewing is remembered, like the statistics.
	Keep = 400 * 24 * time.Hour
	// MaxVideos is how many videos are remembered for one wallet: the most recent ones.
	MaxVideos = 100
	// maxInMemory limits the wallets whose last play is kept in memory, for the list of customers.
	maxInMemory = 300_000
	// playsPerWrite keeps a transaction below the limit of the embedded database.
	playsPerWrite = 200
	// pause gathers the plays of a crowd into one write, and is the delay after a failure.
	pause = time.Second
	// savePositionEvery bounds what a restart reads again if nobody plays anything.
	savePositionEvery = time.Minute
	// positionKey has the id of the last event that was read. All other keys are wallets.
	positionKey = "position"
)

// Events is the stream; *event.Stream implements it.
type Events interface {
	Changed() <-chan struct{}
	After(id string, f event.Filter, limit int) (events []model.Event, next string, err error)
	ErasedSince(w model.Wallet, since time.Time) bool
}

// Audiences keeps the viewers of traced videos; *catalog.Catalog implements it.
type Audiences interface {
	NoteViewers(video model.VideoID, wallets []model.Wallet) error
}

// Store keeps viewings. Safe for concurrent use.
type Store struct {
	events    Events
	audiences Audiences
	rows      *kv.Bucket // wallet -> a line for each video, newest first: Unix seconds, a space, its id
	positions *kv.Bucket // wallet -> a positionLine for each video, newest first
	latest    *memo.Mirror[model.Wallet, model.LastPlay]
	now       func() time.Time

	mu       sync.Mutex // guards the rest. It is held from reading events to writing them, so that no erasure gets between
	position string
	savedAt  time.Time

	publicQuota dailyQuota
}

// Open reads how far the stream was followed. now is nil for time.Now. The caller must run the Store.
func Open(db *kv.DB, events Events, audiences Audiences, now func() time.Time) (*Store, error) {
	if now == nil {
		now = time.Now
	}
	s := &Store{events: events, audiences: audiences, rows: db.Bucket("viewings"), now: now, savedAt: now()}
	s.positions = db.Bucket("positions")
	s.latest = memo.NewMirror(maxInMemory, s.readLatest)
	position, err := s.rows.Get([]byte(positionKey))
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return nil, fault.Wrap("origin/events/viewing.Open", err)
	}
	s.position = string(position)
	return s, nil
}

// Run follows the stream until ctx ends.
func (s *Store) Run(ctx context.Context, log *zap.Logger) error {
	for {
		changed := s.events.Changed()
		err := s.CatchUp(ctx)
		if err != nil {
			log.Warn("viewings not stored yet", zap.Error(err))
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return nil
		}
		if err != nil {
			continue
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return nil
		}
	}
}

// CatchUp stores the plays that have arrived, until there are no more or ctx ends.
func (s *Store) CatchUp(ctx context.Context) error {
	for ctx.Err() == nil {
		if more, err := s.step(); err != nil || !more {
			return fault.Wrap("origin/events/viewing.CatchUp", err)
		}
	}
	return nil
}

func (s *Store) step() (more bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	filter := event.Filter{Types: []model.EventType{model.AccessGranted, model.AccessRestored, model.ViewingStarted}}
	events, next, err := s.events.After(s.position, filter, playsPerWrite)
	if err != nil || next == s.position {
		return false, err
	}
	if err := s.noteViewers(events); err != nil {
		return false, err
	}
	now, plays := s.now(), map[model.Wallet][]model.LastPlay{}
	for _, e := range events {
		if e.Wallet.IsZero() || !e.IsPlay() {
			continue
		}
		at := e.Time
		if at.After(now) { // the edge's clock is ahead
			at = now
		}
		plays[e.Wallet] = append(plays[e.Wallet], model.LastPlay{Video: e.Video, Time: at})
	}
	if len(plays) > 0 || now.Sub(s.savedAt) > savePositionEvery {
		if err := s.write(plays, next); err != nil {
			return false, err
		}
		s.savedAt = now
	}
	s.position = next
	return true, nil
}

// noteViewers passes on who was admitted to each video. Those who only wait for its start count too: they have a session.
func (s *Store) noteViewers(events []model.Event) error {
	admitted := map[model.VideoID][]model.Wallet{}
	for _, e := range events {
		if !e.Wallet.IsZero() {
			admitted[e.Video] = append(admitted[e.Video], e.Wallet)
		}
	}
	for video, wallets := range admitted {
		if err := s.audiences.NoteViewers(video, wallets); err != nil {
			return err
		}
	}
	return nil
}

// write adds plays to the rows of their wallets. It needs s.mu.
func (s *Store) write(plays map[model.Wallet][]model.LastPlay, position string) error {
	wallets := slices.Collect(maps.Keys(plays))
	defer s.latest.Forget(wallets...)
	stored, err := s.read(wallets, MaxVideos)
	if err != nil {
		return err
	}
	return s.rows.Update(func(t *kv.Txn) error {
		for w, added := range plays {
			all := newest(slices.Concat(stored[w], added))
			ttl := all[0].Time.Add(Keep).Sub(s.now())
			if ttl <= 0 {
				continue
			}
			var row []byte
			for _, v := range all {
				row = fmt.Appendf(row, "%d %s\n", v.Time.Unix(), v.Video)
			}
			if err := t.PutTTL(s.rows, w[:], row, ttl); err != nil {
				return err
			}
		}
		return t.Put(s.rows, []byte(positionKey), []byte(position))
	})
}

// newest returns the last viewing of each video, newest first, up to MaxVideos. It reorders all.
func newest(all []model.LastPlay) []model.LastPlay {
	slices.SortStableFunc(all, func(a, b model.LastPlay) int { return b.Time.Compare(a.Time) })
	seen := map[model.VideoID]bool{}
	all = slices.DeleteFunc(all, func(v model.LastPlay) bool {
		repeated := seen[v.Video]
		seen[v.Video] = true
		return repeated
	})
	return all[:min(len(all), MaxVideos)]
}

// Latest returns the last play of each wallet that has any.
func (s *Store) Latest(wallets []model.Wallet) (map[model.Wallet]model.LastPlay, error) {
	latest, err := s.latest.Get(wallets)
	oldest := s.now().Add(-Keep)
	maps.DeleteFunc(latest, func(_ model.Wallet, play model.LastPlay) bool { return play.Time.Before(oldest) })
	return latest, err
}

func (s *Store) readLatest(wallets []model.Wallet) (map[model.Wallet]model.LastPlay, error) {
	all, err := s.read(wallets, 1)
	latest := make(map[model.Wallet]model.LastPlay, len(all))
	for w, plays := range all {
		if len(plays) > 0 {
			latest[w] = plays[0]
		}
	}
	return latest, err
}

// Of returns the last play of each video by any of one person's wallets, newest first, up to MaxVideos.
func (s *Store) Of(wallets []model.Wallet) ([]model.LastPlay, error) {
	all, err := s.read(wallets, MaxVideos)
	return newest(slices.Concat(slices.Collect(maps.Values(all))...)), err
}

// read returns up to limit plays for each wallet, newest first.
func (s *Store) read(wallets []model.Wallet, limit int) (map[model.Wallet][]model.LastPlay, error) {
	refs := make([]kv.Ref, len(wallets))
	for i := range wallets {
		refs[i] = kv.Ref{Bucket: s.rows, Key: wallets[i][:]}
	}
	oldest, out := s.now().Add(-Keep), make(map[model.Wallet][]model.LastPlay, len(wallets))
	err := s.rows.Read(refs, func(i int, row []byte, err error) error {
		var found []model.LastPlay
		for v := range linesOf(row) {
			if len(found) == limit || v.Time.Before(oldest) {
				break
			}
			found = append(found, v)
		}
		out[wallets[i]] = found
		return err
	})
	return out, fault.Wrap("origin/events/viewing.read", err)
}

// linesOf reads a row. It skips lines that it does not understand.
func linesOf(row []byte) iter.Seq[model.LastPlay] {
	return func(yield func(model.LastPlay) bool) {
		for line := range bytes.Lines(row) {
			seconds, video, _ := strings.Cut(strings.TrimSpace(string(line)), " ")
			n, err := strconv.ParseInt(seconds, 10, 64)
			if err == nil && !yield(model.LastPlay{Video: model.VideoID(video), Time: time.Unix(n, 0).UTC()}) {
				return
			}
		}
	}
}

// EraseWallet forgets what a wallet has watched, and where it stopped. Its events must be erased first.
func (s *Store) EraseWallet(w model.Wallet) error {
	const op = "origin/events/viewing.EraseWallet"
	s.mu.Lock()
	defer s.mu.Unlock()
	defer s.latest.Forget(w)

	if err := s.positions.Delete(w[:]); err != nil {
		return fault.Wrap(op, err)
	}
	return fault.Wrap(op, s.rows.Delete(w[:]))
}
