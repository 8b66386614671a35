package pipeline

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/ingest/upload"
)

const (
	// sweepEvery is the time between two sweeps. Each reads the videos that have an upload or chunks.
	sweepEvery = 10 * time.Minute
	// failedKeep is how long a failed video keeps its chunks, and a file from outside the team, for a retry.
	failedKeep = 7 * 24 * time.Hour
)

// Sweeper compares uploads and chunks with the catalog, and removes those that no video needs. They are left by a
// crash, by a removal that failed, or by an older release.
type Sweeper struct {
	Pipeline *Pipeline
	Videos   interface {
		Delete(ctx context.Context, id model.VideoID) error
		Purge(ctx context.Context, id model.VideoID) error
		UploadCompleted(ctx context.Context, id model.VideoID, upload string) (model.Video, error)
		UploadEnded(ctx context.Context, id model.VideoID, upload string) (model.Video, error)
	}
	// Paused reports whether deletion is suspended because the catalog may be behind. It may be nil.
	Paused func() bool
}

// Run sweeps at once and then regularly, until ctx ends.
func (s *Sweeper) Run(ctx context.Context) error {
	tick := time.NewTicker(sweepEvery)
	defer tick.Stop()
	for {
		if err := s.Sweep(ctx, time.Now()); err != nil && ctx.Err() == nil {
			s.Pipeline.Log.Warn("leftovers of videos not removed yet", zap.Error(err))
		}
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}

		// Not at the start, when a machine's clock may not have been set yet.
		if err := s.ExpireTrash(ctx, time.Now()); err != nil && ctx.Err() == nil {
			s.Pipeline.Log.Warn("expired videos not removed from the trash yet", zap.Error(err))
		}
	}
}

// ExpireTrash deletes the videos for good whose time in the trash is over.
func (s *Sweeper) ExpireTrash(ctx context.Context, now time.Time) (failed error) {
	if s.Paused != nil && s.Paused() {
		return nil
	}

	for _, d := range s.Pipeline.Catalog.Trash() {
		if now.After(d.ExpiresAt) {
			failed = errors.Join(failed, s.Videos.Purge(ctx, d.ID))
		}
	}
	return failed
}

// Sweep does one round of Run. It leaves alone what belongs to a video that cannot be read.
func (s *Sweeper) Sweep(ctx context.Context, now time.Time) error {
	errs := []error{s.handOverAgain(ctx)}
	if s.Paused != nil && s.Paused() {
		return fault.Wrap("origin/ingest/pipeline.Sweep", errs[0])
	}
	// An upload is listed after its video has named it. So a video that is read later and names another has given it up.
	for _, u := range s.Pipeline.Uploads.List() {
		if !u.Archive && ctx.Err() == nil {
			errs = append(errs, s.sweepUpload(ctx, u, now))
		}
	}
	folders, err := os.ReadDir(s.Pipeline.Dir)
	for _, f := range folders {
		if ctx.Err() == nil {
			errs = append(errs, s.sweepChunks(ctx, f.Name(), now))
		}
	}
	return fault.Wrap("origin/ingest/pipeline.Sweep", errors.Join(append(errs, err, s.sweepVideos(ctx))...))
}

// handOverAgain moves on videos that still wait for a file which they have accepted: their database has gone back.
func (s *Sweeper) handOverAgain(ctx context.Context) (failed error) {
	for _, u := range s.Pipeline.Uploads.List() {
		if !u.Handed || u.Archive || ctx.Err() != nil {
			continue
		}
		v, err := s.video(ctx, u.Video)
		if err == nil && v.State == model.Uploading && v.Upload == u.ID {
			_, err = s.Videos.UploadCompleted(ctx, u.Video, u.ID)
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// sweepVideos resets videos that wait for an upload which a crash kept from being stored.
func (s *Sweeper) sweepVideos(ctx context.Context) error {
	for q := (catalog.ListQuery{State: model.Uploading, PageSize: catalog.MaxPage}); ; {
		page, err := s.Pipeline.Catalog.List(ctx, q)
		if err != nil {
			return err
		}
		for _, v := range page.Videos {
			if v.State != model.Uploading || s.Pipeline.Uploads.Exists(v.Upload) {
				continue
			}
			if _, err := s.Videos.UploadEnded(ctx, v.ID, v.Upload); err != nil && fault.KindOf(err) != fault.NotFound {
				return err
			}
		}
		if q.PageToken = page.Next; page.Next == "" {
			return nil
		}
	}
}

// video returns a video, also from the trash, or the zero value if there is none.
func (s *Sweeper) video(ctx context.Context, id model.VideoID) (model.Video, error) {
	v, err := s.Pipeline.Catalog.Stored(ctx, id)
	if err != nil && fault.KindOf(err) == fault.NotFound {
		return model.Video{}, nil
	}
	return v, err
}

func (s *Sweeper) sweepUpload(ctx context.Context, u upload.Info, now time.Time) error {
	v, err := s.video(ctx, u.Video)
	if err != nil {
		return err
	}
	switch {
	case v.State == model.Created && u.Offset == u.Size && !u.Handed:
		// The upload server is about to hand it over, and a video without a file accepts it.
	case v.ID == "" && u.Video != "": // unless the upload has moved to another video since it was listed
		return s.Pipeline.Uploads.RemoveAll(ctx, u.Video)
	case v.Upload != u.ID || !v.NeedsUpload():
		s.Pipeline.Log.Info("removing an upload that no video needs", zap.String("upload", u.ID), zap.String("video", string(u.Video)))
		return s.Pipeline.Uploads.Remove(ctx, u.ID)
	case u.Guest() && failedLongAgo(v, now):
		_, err = s.Videos.UploadEnded(ctx, v.ID, u.ID) // the video removes the file, unless it was retried meanwhile
	case v.Replaces != nil:
		var of model.Video
		if of, err = s.video(ctx, v.Replaces.Video); err == nil && of.Replacement != v.ID && of.Upload != u.ID {
			err = s.Videos.Delete(ctx, v.ID)
		}
	}
	if err != nil && fault.KindOf(err) == fault.NotFound {
		return nil
	}
	return err
}

func (s *Sweeper) sweepChunks(ctx context.Context, folder string, now time.Time) error {
	id, upload, av1 := strings.Cut(folder, av1Mark)
	v, err := s.video(ctx, model.VideoID(id))
	if err != nil || av1 && upload == v.Upload && v.NeedsUpload() {
		return err
	}
	switch v.State {
	case model.Uploaded, model.Probed, model.Transcoding:
		return nil
	case model.Failed:
		if v.Upload != "" && !failedLongAgo(v, now) { // it can be retried
			return nil
		}
	}
	return removeChunks(filepath.Join(s.Pipeline.Dir, folder))
}

func failedLongAgo(v model.Video, now time.Time) bool {
	return v.State == model.Failed && now.Sub(v.UpdatedAt) >= failedKeep
}
