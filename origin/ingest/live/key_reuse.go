package live

import (
	"context"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/account"
)

// CheckReuse returns who made the stream key of a show. It fails with Conflict if no other show can take that key over.
func (s *Shows) CheckReuse(ctx context.Context, from model.VideoID) (account.Maker, error) {
	const op = "origin/ingest/live.CheckReuse"
	if _, err := s.video(ctx, from); err != nil {
		return account.Maker{}, fault.Wrap(op, err)
	}
	s.saving.Lock()
	defer s.saving.Unlock()
	k, err := s.reusableKey(from)
	if err != nil {
		return account.Maker{}, fault.Wrap(op, err)
	}
	return k.Maker, nil
}

// ReuseKey makes the stream key of one show lead to another, which has no key. It disconnects an encoder that rehearses
// for the first show, so that it reconnects to the second.
func (s *Shows) ReuseKey(ctx context.Context, from, to model.VideoID) error {
	const op = "origin/ingest/live.ReuseKey"
	next, unlock, err := s.lockOpen(ctx, to)
	if err != nil {
		return fault.Wrap(op, err)
	}
	defer unlock()
	earlier := s.find(from)
	if earlier != nil {
		earlier.turn.Lock() // the next show is new, so nobody takes these two locks in the other order
		defer earlier.turn.Unlock()
	}
	if err := s.moveKey(from, next); err != nil {
		return fault.Wrap(op, err)
	}
	s.refusals.Remove(from)
	if earlier != nil {
		earlier.broadcast().stop("another show has taken over the stream key")
	}
	return nil
}

func (s *Shows) moveKey(from model.VideoID, next *show) error {
	s.saving.Lock()
	defer s.saving.Unlock()
	k, err := s.reusableKey(from)
	if err != nil {
		return err
	}
	rec := next.record()
	rec.KeyHash, rec.KeyMaker, rec.KeyMadeAt, rec.KeyReused = k.Hash, k.Maker, k.MadeAt, true
	changed := map[*show]record{next: rec}
	if holder := s.showWithKey(k.Hash); holder != nil {
		left := holder.record().withoutKey()
		left.KeyMovedTo = next.id
		changed[holder] = left
	}
	k.leadTo(next.id)
	return s.commit(changed, func(t *kv.Txn) error { return s.rows.putKey(t, k, from) })
}

// reusableKey returns the key of a show if another show may take it over. The caller holds s.saving.
func (s *Shows) reusableKey(from model.VideoID) (*keyHistory, error) {
	refuse := func(format string, args ...any) (*keyHistory, error) {
		return nil, fault.New("origin/ingest/live.reusableKey", fault.Conflict, format, args...)
	}
	if sh := s.find(from); sh != nil && sh.record().KeyHash != nil {
		if sh.isRunning() {
			return refuse("show %s is running: end it before another show takes over its stream key", from)
		}
		return s.rows.currentKeyOf(from, sh.record())
	}
	k, err := s.rows.lastKeyOf(from)
	switch {
	case err != nil:
		return nil, err
	case k == nil:
		return refuse("the stream key of show %s was not kept: create the show with a new key", from)
	case k.Retired == wasReset:
		return refuse("the stream key of show %s was reset: create the show with a new key", from)
	case k.Retired == wasRevoked:
		return refuse("the stream key of show %s was revoked, or its maker has left the team: "+
			"create the show with a new key", from)
	}
	// Only a request that names the holder takes a key away from a show that still needs it.
	if holder := s.showWithKey(k.Hash); holder != nil {
		return refuse("the stream key of show %s now leads to show %s, which has not ended", from, holder.id)
	}
	return k, nil
}

// isRunning reports whether the show has begun, or is about to with the encoder that is connected.
func (sh *show) isRunning() bool {
	if begun(sh.current()) {
		return true
	}
	b := sh.broadcast()
	v, _ := sh.shows.Videos.ShowSchedule(sh.id)
	return b != nil && !b.conn.BandwidthTest && !v.Rehearses()
}
