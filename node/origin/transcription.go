package origin

import (
	"context"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/video"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/ingest/transcribe"
	"github.com/streamgate/streamgate/origin/media/speech"
	"github.com/streamgate/streamgate/origin/media/texttrack"
)

func (r *role) textTracks() texttrack.Tracks {
	return texttrack.Tracks{Catalog: r.catalog, Setter: r.videos, Blobs: r.store, Keys: r.keys}
}

// buildTranscription builds the generation of captions. Without a server, it only keeps the jobs that there are.
func (r *role) buildTranscription() (err error) {
	c := r.Conf.Origin.Transcription
	cfg := transcribe.Config{Host: c.Host(), Model: c.Model, PieceLength: c.PieceLength(), Store: r.rows.Bucket("transcription"),
		Secrets: r.texts, Videos: r.catalog, Tracks: r.textTracks(), Log: r.Log.Named("transcribe"),
		Sound: speech.Source{Keys: r.keys, Blocks: r.store, Box: r.tools.box}}
	if c.URL != "" {
		cfg.Server = speech.Client{URL: c.URL, Model: c.Model, Key: c.Key}
	}
	if _, err := c.Key(); err != nil {
		r.Log.Warn("origin.transcription.key_file cannot be read: no captions are generated until it can", zap.Error(err))
	}

	if r.transcriber, err = transcribe.Open(cfg); err != nil {
		return err
	}
	r.addIfActive("generation of captions", r.transcriber.Run)
	return nil
}

// transcribedCatalog tells the transcriber what the actors of videos write. Its failures are never theirs.
type transcribedCatalog struct {
	video.Catalog
	r *role
}

// Create implements actors/video.Catalog.
func (c transcribedCatalog) Create(ctx context.Context, v model.Video) (model.Video, error) {
	v, err := c.Catalog.Create(ctx, v)
	if err == nil && v.Show == nil {
		c.added(v)
	}
	return v, err
}

// Put implements actors/video.Catalog.
func (c transcribedCatalog) Put(ctx context.Context, v model.Video) (model.Video, error) {
	defer c.r.transcriber.Changed(v) // also after an error, because the write may have happened

	// A show counts as new when it ends, because it may have been scheduled months before.
	endsShow := false
	if v.Show != nil && v.Show.State == model.ShowEnded && v.Manifest.IsShow() {
		before, err := c.Get(ctx, v.ID)
		endsShow = err == nil && before.Show.Open()
	}

	saved, err := c.Catalog.Put(ctx, v)
	if err == nil && endsShow {
		c.added(saved)
	}
	return saved, err
}

func (c transcribedCatalog) added(v model.Video) {
	if !api.IsTestVideo(v) {
		c.warn(v.ID, c.r.transcriber.Added(v))
	}
}

// Delete implements actors/video.Catalog.
func (c transcribedCatalog) Delete(ctx context.Context, id model.VideoID, epoch uint64) error {
	err := c.Catalog.Delete(ctx, id, epoch)
	if err == nil {
		c.warn(id, c.r.transcriber.Forget(id))
	}
	return err
}

func (c transcribedCatalog) warn(id model.VideoID, err error) {
	if err != nil {
		c.r.Log.Warn("request for captions not updated", zap.String("video", string(id)), zap.Error(err))
	}
}
