package main

import (
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/media/crypt"
)

// Each video has 10 minutes in the default segments and key windows.
const (
	segmentTime       = 2 * time.Second
	segments          = 300
	segmentsPerWindow = 2
)

// seed stores published videos and their content keys before the origin starts. They have no media. One more video, which
// nobody watches, makes the watcher follow the passes.
func (c *cluster) seed() (err error) {
	text, err := os.ReadFile(c.origin.Config.Origin.MasterKeyFile)
	if err != nil {
		return err
	}
	master, err := hex.DecodeString(strings.TrimSpace(string(text)))
	if err != nil {
		return err
	}
	db, err := c.openCatalog()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	videos, err := catalog.Open(catalog.Config{}, db)
	if err != nil {
		return err
	}
	keys, err := crypt.NewKeys(db.Bucket("key"), master)
	if err != nil {
		return err
	}
	for n := range c.o.videos + 1 {
		id, gate := model.VideoID(fmt.Sprintf("video%020d", n)), c.chain.PassGate()
		if n < c.o.videos {
			c.videos, gate = append(c.videos, id), c.chain.CrowdGate(c.o.recheck)
		}
		v := model.Video{ID: id, Title: fmt.Sprint("Lecture ", n), Creator: "admin", State: model.Published, Publish: true, Gate: gate, Manifest: manifest(id)}
		if c.o.premiere && n == 0 {
			v.State, v.Publish, v.Announce, v.PublishAt = model.Packaged, false, true, time.Now().Add(24*time.Hour)
		}
		if _, err := videos.Create(c.ctx, v); err != nil {
			return err
		}
		if err := keys.Make(c.ctx, id, v.Manifest.KeyWindows); err != nil {
			return err
		}
	}
	return nil
}

func (c *cluster) openCatalog() (*kv.DB, error) {
	if c.postgres == nil {
		return kv.Open(kv.Config{Dir: filepath.Join(c.origin.Config.Node.DataDir, "db")})
	}
	engine, err := postgres.Open(c.ctx, postgres.Config{URL: c.postgres.URL, Node: c.origin.Name, Log: zap.NewNop()})
	if err != nil {
		return nil, err
	}
	db := kv.UseEngine(engine, zap.NewNop())
	if _, leads, err := engine.TryLead(c.ctx); err != nil || !leads {
		return nil, errors.Join(errors.New("seeding did not get the lease of the new database"), err, db.Close())
	}
	return db, nil
}

func manifest(video model.VideoID) *model.Manifest {
	blob := func(n int) model.Blob {
		return model.Blob{CID: fmt.Sprintf("bafkreib%s%043d", video[len(video)-8:], n), Size: 750_000}
	}
	r := model.RenditionContent{Rendition: model.Rendition{Name: "720p", Kind: model.VideoRendition}, Codecs: "avc1.640028", Playlist: blob(2), Init: blob(3)}
	for n := range segments {
		r.Segments = append(r.Segments, model.Segment{Blob: blob(4 + n), Duration: segmentTime, Window: n / segmentsPerWindow})
	}
	return &model.Manifest{Video: video, Duration: segments * segmentTime, Root: blob(0).CID, Master: blob(1),
		KeyWindow: segmentsPerWindow, KeyWindows: segments / segmentsPerWindow, Renditions: []model.RenditionContent{r}}
}
