package live

import (
	"context"
	"errors"
	"os"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/crypt"
)

const (
	// keepFinished is how long the team can play back a rehearsal after its encoder has stopped.
	keepFinished = 15 * time.Minute
	// keepSuperseded lets previews reach the end of a rehearsal that has a successor.
	keepSuperseded = 10 * time.Second
	// maxRehearsals bounds their disk space. It is above maxEncoders, so a finished one can always make room.
	maxRehearsals = maxEncoders + 8
)

// rehearsals has the rehearsals that previews can play. Safe for concurrent use.
type rehearsals struct {
	mu   sync.Mutex // guards kept
	kept []keptRehearsal
}

type keptRehearsal struct {
	*rehearsal
	until time.Time // zero while it runs
}

func (k keptRehearsal) isFinished() bool { return !k.until.IsZero() }

// add registers a rehearsal that supersedes the earlier ones of its show.
func (rs *rehearsals) add(r *rehearsal) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	soon := time.Now().Add(keepSuperseded)
	for i, k := range rs.kept {
		if k.show == r.show && k.until.After(soon) {
			rs.kept[i].until = soon
		}
	}
	oldestFinished := slices.IndexFunc(rs.kept, keptRehearsal.isFinished)
	if len(rs.kept) >= maxRehearsals && oldestFinished >= 0 {
		oldest := rs.kept[oldestFinished].rehearsal
		rs.discard(func(k keptRehearsal) bool { return k.rehearsal == oldest })
	}
	rs.kept = append(rs.kept, keptRehearsal{rehearsal: r})
}

// finish tells previews that a rehearsal has ended.
func (rs *rehearsals) finish(r *rehearsal) {
	r.update(func(h *hls.Head) { h.Ended = true })
	rs.mu.Lock()
	defer rs.mu.Unlock()
	for i, k := range rs.kept {
		if k.rehearsal == r {
			rs.kept[i].until = time.Now().Add(keepFinished)
		}
	}
}

// discardIf deletes the rehearsals that match.
func (rs *rehearsals) discardIf(match func(keptRehearsal) bool) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	rs.discard(match)
}

// discard is discardIf for a caller that holds rs.mu.
func (rs *rehearsals) discard(match func(keptRehearsal) bool) {
	rs.kept = slices.DeleteFunc(rs.kept, func(k keptRehearsal) bool {
		if !match(k) {
			return false
		}
		_ = k.spool.Close() // nothing in it is needed any more
		return true
	})
}

func (rs *rehearsals) discardExpired(now time.Time) {
	rs.discardIf(func(k keptRehearsal) bool { return k.isFinished() && now.After(k.until) })
}

// newest returns the newest matching rehearsal that has a segment, or nil.
func (rs *rehearsals) newest(match func(*rehearsal) bool) *rehearsal {
	for _, k := range slices.Backward(rs.all()) {
		if match(k.rehearsal) && begun(k.current()) {
			return k.rehearsal
		}
	}
	return nil
}

func (rs *rehearsals) all() []keptRehearsal {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	return slices.Clone(rs.kept)
}

func (rs *rehearsals) withID(id model.VideoID) *rehearsal {
	return rs.newest(func(r *rehearsal) bool { return r.id == id })
}

func (rs *rehearsals) ofShow(id model.VideoID) *rehearsal {
	return rs.newest(func(r *rehearsal) bool { return r.show == id })
}

// RehearsalOf returns the id of the rehearsal that a preview of a show would play, or "" if there is none.
func (s *Shows) RehearsalOf(show model.VideoID) model.VideoID {
	if r := s.rehearsals.ofShow(show); r != nil {
		return r.id
	}
	return ""
}

func errRehearsalOver() error {
	return fault.New("origin/ingest/live.Rehearsal", fault.NotFound, "this rehearsal is over: start a new preview")
}

// RehearsalOutline returns the manifest for the previews of a rehearsal, NotFound if it has been discarded.
func (s *Shows) RehearsalOutline(id model.VideoID) (*model.Manifest, error) {
	r := s.rehearsals.withID(id)
	if r == nil {
		return nil, errRehearsalOver()
	}
	return outline(&r.current().Manifest), nil
}

// RehearsalKey returns a content key of a rehearsal, NotFound if it has been discarded.
func (s *Shows) RehearsalKey(ctx context.Context, w crypt.Window) ([crypt.KeyBytes]byte, error) {
	r := s.rehearsals.withID(w.Video)
	if r == nil {
		return [crypt.KeyBytes]byte{}, errRehearsalOver()
	}
	return r.key(ctx, w.Number)
}

// RehearsalBlock returns a raw block of a rehearsal, or nil if none has it.
func (s *Shows) RehearsalBlock(cid string) []byte {
	for _, k := range s.rehearsals.all() {
		data, err := k.spool.Block(cid)
		if data != nil {
			return data
		}
		if err != nil && !errors.Is(err, os.ErrClosed) { // closed: it was discarded meanwhile
			s.cfg.Log.Warn("block of a rehearsal not read", zap.String("video", string(k.show)), zap.Error(err))
		}
	}
	return nil
}
