package live

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/account"
)

func hashOf(key string) []byte {
	hash := sha256.Sum256([]byte(key))
	return hash[:]
}

func (sh *show) opensWith(hash []byte) bool {
	return subtle.ConstantTimeCompare(hash, sh.record().KeyHash) == 1
}

// showWithKey returns the open show that a key leads to, or nil.
func (s *Shows) showWithKey(hash []byte) *show {
	for _, sh := range s.all() {
		if sh.opensWith(hash) {
			return sh
		}
	}
	return nil
}

// ResetKey gives a show a new stream key, and stops an encoder that uses the old one. The key is the video's id and a
// secret; only its hash is stored.
func (s *Shows) ResetKey(ctx context.Context, id model.VideoID, by account.Maker) (string, error) {
	const op = "origin/ingest/live.ResetKey"
	sh, unlock, err := s.lockOpen(ctx, id)
	if err != nil {
		return "", fault.Wrap(op, err)
	}
	defer unlock()
	key := string(id) + "_" + strings.ToLower(rand.Text())
	err = sh.dropKey(wasReset, func(r *record) { r.KeyHash, r.KeyMaker, r.KeyMadeAt = hashOf(key), by, time.Now().UTC() })
	if err != nil {
		return "", fault.Wrap(op, err)
	}
	sh.broadcast().stop("the stream key was reset")
	return key, nil
}

// RevokeKey retires the stream key that leads to a show, or that led to it last.
func (s *Shows) RevokeKey(_ context.Context, id model.VideoID) error {
	const op = "origin/ingest/live.RevokeKey"
	if sh := s.find(id); sh != nil {
		sh.turn.Lock()
		defer sh.turn.Unlock()
		if sh.record().KeyHash != nil {
			if err := sh.dropKey(wasRevoked, func(*record) {}); err != nil {
				return fault.Wrap(op, err)
			}
			sh.broadcast().stop("the stream key was revoked")
			return nil
		}
	}
	s.saving.Lock()
	defer s.saving.Unlock()
	k, err := s.rows.lastKeyOf(id)
	if err != nil || k == nil || k.Retired != stillUsable || k.latestShow() != id {
		return fault.Wrap(op, err)
	}
	k.Retired = wasRevoked
	return fault.Wrap(op, s.rows.keys.Update(func(t *kv.Txn) error { return s.rows.putKey(t, k, id) }))
}

// dropKey takes its key, if any, from a show, and makes a further change to its record in the same transaction.
func (sh *show) dropKey(why retirement, change func(*record)) error {
	s := sh.shows
	s.saving.Lock()
	defer s.saving.Unlock()
	rec := sh.record()
	var dropped *keyHistory
	if rec.KeyHash != nil {
		var err error
		if dropped, err = s.rows.currentKeyOf(sh.id, rec); err != nil {
			return err
		}
		dropped.Retired = why
	}
	rec = rec.withoutKey()
	change(&rec)
	return s.commit(map[*show]record{sh: rec}, func(t *kv.Txn) error {
		if dropped == nil {
			return nil
		}
		return s.rows.putKey(t, dropped, sh.id)
	})
}

// EachKey calls fn for each stream key that works or that the next show can take over, with its latest show.
func (s *Shows) EachKey(fn func(id model.VideoID, by account.Maker, at time.Time)) error {
	inUse := map[string]bool{}
	for _, sh := range s.all() {
		if rec := sh.record(); rec.KeyHash != nil {
			inUse[string(rec.KeyHash)] = true
			fn(sh.id, rec.KeyMaker, rec.KeyMadeAt)
		}
	}
	return fault.Wrap("origin/ingest/live.EachKey", s.rows.eachKey(func(k *keyHistory) {
		if k.Retired == stillUsable && !inUse[string(k.Hash)] && s.anyExists(k.Shows) {
			fn(k.latestShow(), k.Maker, k.MadeAt)
		}
	}))
}

// anyExists reports whether one of some videos has not been deleted. A key is taken over by naming one of its shows.
func (s *Shows) anyExists(ids []model.VideoID) bool {
	for _, id := range ids {
		if _, exists := s.Videos.ShowSchedule(id); exists {
			return true
		}
	}
	return false
}
