package fleet

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/store"
)

const seeded = model.VideoID("seeded")

// seed writes a published video to the origin's databases before the origin starts. Benchmarks
// need segments of an exact size, which no encoder produces.
func (f *Fleet) seed(ctx context.Context) (err error) {
	folder := f.Nodes[0].Config.Node.DataDir
	db, err := kv.Open(kv.Config{Dir: filepath.Join(folder, "db"), Sync: true, Log: zap.NewNop()})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	blobs, err := kv.Open(kv.Config{Dir: filepath.Join(folder, "blobs"), Sync: true, Log: zap.NewNop()})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, blobs.Close()) }()
	content, err := store.New(store.Config{}, store.NewKV(blobs, "blob"), store.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		return err
	}
	m, err := f.manifest(ctx, content)
	if err != nil {
		return err
	}
	videos, err := catalog.Open(catalog.Config{}, db)
	if err != nil {
		return err
	}
	_, err = videos.Create(ctx, model.Video{ID: seeded, Title: "seeded", Creator: "admin", State: model.Published, Manifest: m, Gate: f.Chain.PassGate(), Publish: true})
	if f.Video = seeded; err != nil || f.cfg.Crowds == 0 {
		return err
	}
	if err := f.Chain.deployCrowd(ctx); err != nil {
		return err
	}
	for i := range f.cfg.Crowds {
		id := model.VideoID(fmt.Sprintf("crowd-%d", i+1))
		if _, err := videos.Create(ctx, model.Video{ID: id, Title: string(id), Creator: "admin", State: model.Published, Manifest: m, Gate: f.Chain.CrowdGate(24 * time.Hour), Publish: true}); err != nil {
			return err
		}
		f.Crowds = append(f.Crowds, id)
	}
	return nil
}

func (f *Fleet) manifest(ctx context.Context, content *store.Store) (*model.Manifest, error) {
	put := func(b []byte) (model.Blob, error) { return content.PutBlob(ctx, seeded, bytes.NewReader(b)) }
	text, err := put([]byte("#EXTM3U\n")) // returned for every playlist
	if err != nil {
		return nil, err
	}
	m := &model.Manifest{Video: seeded, Duration: time.Second, Root: text.CID, Master: text, KeyWindow: 1, KeyWindows: 1}
	for name, b := range f.cfg.Segments {
		blob, err := put(b)
		if err != nil {
			return nil, err
		}
		m.Renditions = append(m.Renditions, model.RenditionContent{Rendition: model.Rendition{Name: name}, Playlist: text, Init: text,
			Segments: []model.Segment{{Blob: blob, Duration: time.Second}}})
	}
	return m, nil
}
