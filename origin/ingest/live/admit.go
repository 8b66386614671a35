package live

import (
	"context"
	"fmt"
	"net"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

const (
	// wrongKey is all that an encoder without a working key learns.
	wrongKey = "the stream key is wrong, or its show has ended"
	// oldKey begins what the status of its show says.
	oldKey = "an encoder used a wrong or old stream key"
)

// Receive serves the connection of an encoder. The caller closes it afterwards, or when ctx ends.
func (s *Shows) Receive(ctx context.Context, raw net.Conn) {
	conn, err := encoder.Greet(raw)
	if err != nil {
		return // not an encoder
	}
	for _, key := range conn.Keys {
		if sh := s.showWithKey(hashOf(key)); sh != nil {
			sh.serve(ctx, conn, key)
			return
		}
	}
	s.Metrics.refused.WithLabelValues("key").Inc()
	for _, key := range conn.Keys {
		s.explainKey(key)
	}
	conn.Refuse(wrongKey)
}

func (sh *show) serve(ctx context.Context, conn *encoder.Conn, key string) {
	b, err := sh.admit(conn, hashOf(key))
	switch {
	case err == nil:
		b.run(ctx)
		return
	case fault.KindOf(err) == fault.Forbidden:
		sh.shows.explainKey(key)
	default:
		sh.refused(hashOf(key), fault.Public(err))
	}
	sh.shows.Metrics.refused.WithLabelValues("busy").Inc()
	conn.Refuse(fault.Public(err))
}

// admit makes a connection the show's encoder, unless another one is working.
func (sh *show) admit(conn *encoder.Conn, keyHash []byte) (*broadcast, error) {
	const op = "origin/ingest/live.admit"
	// An encoder can notice a dead connection before the origin does, and OBS gives up after a refusal.
	if other := sh.broadcast(); other != nil && !other.yieldsTo(conn) {
		select {
		case <-other.done:
		case <-time.After(silentAfter):
		}
	}
	sh.turn.Lock()
	defer sh.turn.Unlock()
	other := sh.broadcast()
	switch {
	case !sh.opensWith(keyHash):
		return nil, fault.New(op, fault.Forbidden, wrongKey)
	case other != nil && !other.yieldsTo(conn):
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
	sh.on = newBroadcast(sh, conn, keyHash)
	return sh.on, nil
}

// yieldsTo reports whether another connection may take over. A test never displaces a show's encoder, which may only
// have stalled.
func (b *broadcast) yieldsTo(conn *encoder.Conn) bool {
	if b.conn.BandwidthTest != conn.BandwidthTest {
		return b.conn.BandwidthTest
	}
	return b.silent()
}

// explainKey tells the shows that a key has led to why it opens none.
func (s *Shows) explainKey(key string) {
	k := s.historyOf(hashOf(key))
	switch {
	case k == nil:
		s.explainUnknownKey(key)
	case k.Retired == wasReset:
		s.noteRefusal(k.Shows, oldKey+": that key was reset, so paste the new one into the encoder")
	case k.Retired == wasRevoked:
		s.noteRefusal(k.Shows, oldKey+": that key was revoked, or its maker has left the team")
	case s.showWithKey(k.Hash) != nil:
		s.noteRefusal(k.Shows, "another show took over the stream key while the encoder connected: start it again")
	case !s.anyExists([]model.VideoID{k.latestShow()}):
		s.noteRefusal(k.Shows, "the show that has the stream key was deleted: "+
			"schedule the next show with the same key, or restore the show and reset its key")
	default:
		s.noteRefusal(k.Shows, "the show has ended: stop the encoder, or schedule the next show with the same key")
	}
}

// explainUnknownKey tells the show whose id begins a key, and the one that has taken over its key. The key was mistyped,
// or has been forgotten: release 0.4 kept none.
func (s *Shows) explainUnknownKey(key string) {
	prefix, _, _ := strings.Cut(key, "_")
	id := model.VideoID(prefix)
	if v, _ := s.Videos.ShowSchedule(id); v.Show.Open() {
		s.noteRefusal([]model.VideoID{id}, oldKey)
	} else if v.Show != nil {
		s.noteRefusal([]model.VideoID{id}, "the show has ended, and "+oldKey)
	}
	if k, err := s.rows.lastKeyOf(id); err == nil && k != nil && s.showWithKey(k.Hash) != nil {
		s.noteRefusal([]model.VideoID{k.latestShow()}, oldKey)
	}
}

// refused records why the show has turned away an encoder with its key, also for the shows that had that key before.
func (sh *show) refused(keyHash []byte, reason string) {
	s := sh.shows
	if k := s.historyOf(keyHash); k != nil {
		s.noteRefusal(k.Shows, fmt.Sprintf("in show %s, which has taken over the stream key: %s", sh.id, reason))
	}
	s.noteRefusal([]model.VideoID{sh.id}, reason)
}

// historyOf returns the history of a key, or nil if it has none that can be read.
func (s *Shows) historyOf(hash []byte) *keyHistory {
	k, err := s.rows.keyWithHash(hash)
	if err != nil {
		s.cfg.Log.Warn("history of a stream key not read", zap.Error(err))
	}
	return k
}

func (s *Shows) noteRefusal(shows []model.VideoID, reason string) {
	refusal := &model.ShowRefusal{At: time.Now().UTC().Truncate(time.Second), Reason: reason}
	for _, id := range shows {
		s.refusals.Add(id, refusal)
	}
}
