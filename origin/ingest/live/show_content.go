package live

import (
	"bytes"
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/crypt"
)

// These methods make a show the destination of a packer. What they store is for viewers and the recording.

// beginRun begins a run in a new key window, so that nothing it encrypts shares key and IV with a lost segment.
func (sh *show) beginRun(ctx context.Context) (model.Manifest, error) {
	h := sh.current()
	m := h.Clone().Manifest
	if !begun(h) {
		m = sourceManifest(sh.id)
		if err := sh.shows.Keys.Make(ctx, sh.id, maxWindows); err != nil {
			return m, cannotStore(err)
		}
	}
	return m, cannotStore(sh.save(func(r *record) {
		r.Run = m.KeyWindows
		r.LostSmall = r.LostSmall && begun(h)
	}))
}

func (sh *show) mayHaveSmall() bool { return sh.shows.cfg.Smaller > 0 && !sh.record().LostSmall }

func (sh *show) key(ctx context.Context, window int) ([crypt.KeyBytes]byte, error) {
	return sh.shows.Keys.Key(ctx, sh.id, window)
}

func (sh *show) putBlob(ctx context.Context, data []byte) (model.Blob, error) {
	return sh.shows.Content.BlobsOf(sh.id).PutBlob(ctx, bytes.NewReader(data))
}

func (sh *show) saveSegment(row segmentRow) error {
	if err := put(sh.shows.rows.segments, row.key(sh.id), row); err != nil {
		return err
	}
	sh.restartPause(time.Now())
	return nil
}

func (sh *show) saveOutline() error {
	return sh.save(func(r *record) { r.Outline = outline(&sh.current().Manifest) })
}

func (sh *show) goLive(ctx context.Context) error {
	return sh.shows.Videos.SetShow(ctx, sh.id, model.ShowLive, "", outline(&sh.current().Manifest))
}
