package pipeline

import (
	"context"
	"os"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Tidy removes the upload and the chunks of a packaged video.
func (p *Pipeline) Tidy(ctx context.Context, v model.Video) error {
	if err := os.RemoveAll(p.chunks(v.ID)); err != nil {
		return fault.As("origin/ingest/pipeline.Tidy", fault.Internal, err)
	}
	if v.Upload == "" {
		return nil
	}
	return p.Uploads.Remove(ctx, v.Upload)
}

// Remove removes everything that is stored for a deleted video.
func (p *Pipeline) Remove(ctx context.Context, v model.Video) error {
	if err := p.Tidy(ctx, v); err != nil {
		return err
	}
	if _, err := p.Store.Drop(ctx, v.ID); err != nil {
		return err
	}
	if err := p.Catalog.KeepTexts(ctx, v.ID); err != nil {
		return err
	}
	return p.Keys.Drop(ctx, v.ID)
}

// Share lets a video use the content that was packaged for another record.
func (p *Pipeline) Share(ctx context.Context, from, to model.VideoID) error {
	return p.Store.Share(ctx, from, to)
}

// Forget removes contents that a video had before its file was replaced.
func (p *Pipeline) Forget(ctx context.Context, v model.Video, roots []string) error {
	keep := []string{v.Manifest.Root}
	for _, c := range v.Previous {
		keep = append(keep, c.Root)
	}
	if v.Poster != nil {
		keep = append(keep, v.Poster.CID)
	}
	for _, root := range roots {
		if _, err := p.Store.DropTree(ctx, v.ID, root, keep...); err != nil {
			return err
		}
	}
	return nil
}

// Discard removes the beginning of a file that failed. Until the next file is packed, nothing else of the video has its
// blobs, except perhaps the chosen poster.
func (p *Pipeline) Discard(ctx context.Context, v model.Video, beginning *model.Manifest) error {
	blobs := []model.Blob{beginning.Master}
	if beginning.Poster != nil && (v.Poster == nil || v.Poster.CID != beginning.Poster.CID) {
		blobs = append(blobs, *beginning.Poster)
	}
	for _, r := range beginning.Renditions {
		blobs = append(blobs, r.Init)
		for _, s := range r.Segments {
			blobs = append(blobs, s.Blob)
		}
	}
	for _, b := range blobs {
		if err := p.Store.Release(ctx, v.ID, b); err != nil {
			return err
		}
	}
	return nil
}

// RemoveOrphans removes the content of videos that are not in the catalog. A crash during the
// deletion of a video leaves such content behind.
func (p *Pipeline) RemoveOrphans(ctx context.Context) error {
	owners, err := p.Store.Owners(ctx)
	if err != nil {
		return err
	}
	for _, id := range owners { // of all videos: Get would read their manifests, which are large
		if _, err := p.Catalog.Title(id); err == nil || fault.KindOf(err) != fault.NotFound {
			continue
		}
		dropped, err := p.Store.Drop(ctx, id)
		if err != nil {
			return err
		}
		p.Log.Info("removed the content of a deleted video", zap.String("video", string(id)), zap.Int("blobs", dropped))
	}
	return nil
}

// Playable fails with Conflict if the content keys of a packaged video are missing: it was
// imported without them, and viewers could not decrypt it.
func (p *Pipeline) Playable(ctx context.Context, id model.VideoID) error {
	v, err := p.Catalog.Get(ctx, id)
	if err != nil || v.Manifest == nil {
		return err
	}
	have, err := p.Keys.Have(ctx, id, v.Manifest.KeyWindows)
	if err == nil && !have {
		err = fault.New("origin/ingest/pipeline.Playable", fault.Conflict, "this origin has no content keys for the video: import an archive with its keys")
	}
	return err
}
