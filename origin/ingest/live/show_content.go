package live

import (
	"bytes"
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/media/crypt"
)

// These methods make a show the destination of a packer. What they store is for viewers and the recording.

// beginRun begins a run in a new key window, so that nothing it encrypts shares key and IV with a lost segment.
func (sh *show) beginRun(ctx context.Context, f encoder.Format) (model.Manifest, error) {
	h := sh.current()
	m := h.Clone().Manifest
	if !begun(h) {
		m = sh.firstManifest(f)
		if err := sh.shows.Keys.Make(ctx, sh.id, maxWindows); err != nil {
			return m, cannotStore(err)
		}
	} else if want := sh.record().Tracks; want != tracksOf(f) {
		return m, otherTracks(want, f)
	}
	return m, cannotStore(sh.save(func(r *record) { r.Run, r.Tracks = m.KeyWindows, tracksOf(f) }))
}

func (sh *show) firstManifest(f encoder.Format) model.Manifest {
	m := sourceManifest(sh.id, f)
	if small, ok := smallRendition(f); ok && sh.shows.cfg.Smaller > 0 {
		m.Renditions[0].Bandwidth = small.Bandwidth * 3 / 2 // even if it begins with a still picture
		m.Renditions = append(m.Renditions, small)
	}
	return m
}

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
