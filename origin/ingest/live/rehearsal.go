package live

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/store"
)

// A rehearsal that reaches one of these limits is followed by a new one, so an encoder can stay connected for days.
const (
	maxRehearsalLength = 30 * time.Minute
	maxRehearsalBytes  = 500 << 20
)

// rehearsal is what one connection has sent before the start of its show. It has an id of its own, which only previews
// learn. Its keys are only in memory, and its segments only in a spool.
type rehearsal struct {
	*output
	id, show  model.VideoID
	startedAt time.Time
	secret    string // from which its keys are derived
	spool     *store.Spool
	cfg       Config
}

func newRehearsal(show model.VideoID, cfg Config) (*rehearsal, error) {
	spool, err := store.NewSpool(cfg.Dir)
	if err != nil {
		return nil, err
	}
	return &rehearsal{output: newOutput(&hls.Head{}), id: model.RehearsalID(strings.ToLower(rand.Text())), show: show,
		startedAt: time.Now().UTC().Truncate(time.Millisecond), secret: rand.Text(), spool: spool, cfg: cfg}, nil
}

func (r *rehearsal) isFull() bool {
	return r.current().Manifest.Duration >= maxRehearsalLength || r.spool.Bytes() >= maxRehearsalBytes
}

func (r *rehearsal) beginRun(context.Context) (model.Manifest, error) {
	return sourceManifest(r.id), nil
}

// mayHaveSmall is false, because an origin makes only a few small renditions at a time, and running shows need them.
func (*rehearsal) mayHaveSmall() bool { return false }

func (r *rehearsal) key(_ context.Context, window int) ([crypt.KeyBytes]byte, error) {
	mac := hmac.New(sha256.New, []byte(r.secret))
	mac.Write(binary.BigEndian.AppendUint32(nil, uint32(window)))
	return [crypt.KeyBytes]byte(mac.Sum(nil)), nil
}

func (r *rehearsal) putBlob(ctx context.Context, data []byte) (model.Blob, error) {
	free, err := kv.Free(r.cfg.Dir)
	if err != nil {
		return model.Blob{}, err
	}
	if free < r.cfg.MinFree {
		return model.Blob{}, fault.New("origin/ingest/live.rehearsal", fault.Unavailable,
			"the disk of %s has %d bytes free, and a rehearsal must leave %d", r.cfg.Dir, free, r.cfg.MinFree)
	}
	return r.spool.PutBlob(ctx, bytes.NewReader(data))
}

// Nothing of a rehearsal survives a restart, and the catalog never learns of it.

func (*rehearsal) saveSegment(segmentRow) error { return nil }
func (*rehearsal) saveOutline() error           { return nil }
func (*rehearsal) goLive(context.Context) error { return nil }
