package live

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"net"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

// wrongKey is all that a stranger learns.
const wrongKey = "the stream key is wrong, or its show has ended"

// ResetKey gives a show a new stream key, and stops an encoder that uses the old one. The key is the video's id and a
// secret; only its hash is stored.
func (s *Shows) ResetKey(ctx context.Context, id model.VideoID, by account.Maker) (string, error) {
	key := string(id) + "_" + strings.ToLower(rand.Text())
	hash := sha256.Sum256([]byte(key))
	return key, s.setKey(ctx, id, hash[:], by)
}

// RevokeKey leaves a show without a stream key.
func (s *Shows) RevokeKey(ctx context.Context, id model.VideoID) error {
	return s.setKey(ctx, id, nil, account.Maker{})
}

func (s *Shows) setKey(ctx context.Context, id model.VideoID, hash []byte, by account.Maker) error {
	const op = "origin/ingest/live.setKey"
	sh, err := s.showOf(ctx, id)
	if err != nil {
		return fault.Wrap(op, err)
	}
	if sh != nil {
		sh.turn.Lock()
		defer sh.turn.Unlock()
	}
	if sh == nil || sh.record().Ending != "" {
		return fault.New(op, fault.Conflict, "show %s has ended: create another", id)
	}
	if err := sh.save(func(r *record) { r.KeyHash, r.KeyMaker, r.KeyMadeAt = hash, by, time.Now().UTC() }); err != nil {
		return fault.Wrap(op, err)
	}
	sh.broadcast().stop("the stream key was reset or revoked")
	return nil
}

// EachKey calls fn for each stream key that works.
func (s *Shows) EachKey(fn func(id model.VideoID, by account.Maker, at time.Time)) {
	for _, sh := range s.all() {
		if rec := sh.record(); rec.KeyHash != nil {
			fn(sh.id, rec.KeyMaker, rec.KeyMadeAt)
		}
	}
}

func (sh *show) opensWith(key string) bool {
	hash := sha256.Sum256([]byte(key))
	return subtle.ConstantTimeCompare(hash[:], sh.record().KeyHash) == 1
}

// Receive serves the connection of an encoder. The caller closes it afterwards, or when ctx ends.
func (s *Shows) Receive(ctx context.Context, raw net.Conn) {
	conn, err := encoder.Greet(raw)
	if err != nil {
		return // not an encoder
	}
	id, _, _ := strings.Cut(conn.Key, "_")
	sh := s.find(model.VideoID(id))
	if sh == nil || !sh.opensWith(conn.Key) {
		s.Metrics.refused.WithLabelValues("key").Inc()
		if sh != nil {
			sh.refused("an encoder used a wrong or old stream key")
		}
		conn.Refuse(wrongKey)
		return
	}
	b, err := sh.admit(conn)
	if err != nil {
		s.Metrics.refused.WithLabelValues("busy").Inc()
		sh.refused(fault.Public(err))
		conn.Refuse(fault.Public(err))
		return
	}
	b.run(ctx)
}

// admit makes a connection the show's encoder, unless another one is working.
func (sh *show) admit(conn *encoder.Conn) (*broadcast, error) {
	const op = "origin/ingest/live.admit"
	// An encoder can notice a dead connection before the origin does, and OBS gives up after a refusal.
	if other := sh.broadcast(); other != nil {
		select {
		case <-other.done:
		case <-time.After(silentAfter):
		}
	}
	sh.turn.Lock()
	defer sh.turn.Unlock()
	other := sh.broadcast()
	switch {
	case !sh.opensWith(conn.Key):
		return nil, fault.New(op, fault.Forbidden, wrongKey)
	case other != nil && !other.silent():
		return nil, fault.New(op, fault.Conflict, "another encoder is sending this show: stop it first, or reset the key")
	}
	other.stop("the encoder fell silent")
	select {
	case sh.shows.encoders <- struct{}{}:
	default:
		return nil, fault.New(op, fault.TooMany, "this origin is receiving %d shows, which is its limit", maxEncoders)
	}
	sh.mu.Lock()
	defer sh.mu.Unlock()
	sh.on = newBroadcast(sh, conn)
	return sh.on, nil
}
