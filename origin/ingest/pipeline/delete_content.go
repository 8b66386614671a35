package pipeline

import (
	"context"
	"errors"
	"os"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// removeTimeout is the time limit for removing what a step wrote after its video was deleted.
const removeTimeout = time.Minute

// Tidy removes the upload and the chunks of a video that is packaged, or has given up that file. It leaves what
// a pending AV1 ladder needs.
func (p *Pipeline) Tidy(ctx context.Context, v model.Video) error {
	err := removeChunks(p.chunks(v.ID))
	if v.Upload == "" || v.AV1Status.State == model.AV1Pending {
		return err
	}
	return errors.Join(err, removeChunks(p.av1Chunks(v)), p.Uploads.Remove(ctx, v.Upload))
}

func removeChunks(dir string) error {
	return fault.As("origin/ingest/pipeline.removeChunks", fault.Internal, os.RemoveAll(dir))
}

// EndUploads ends and removes all uploads of a deleted video.
func (p *Pipeline) EndUploads(ctx context.Context, id model.VideoID) error {
	return p.Uploads.RemoveAll(ctx, id)
}

// Remove removes everything that is stored for a deleted video, unless that is in the trash. A part that fails does not
// hold up the others.
func (p *Pipeline) Remove(ctx context.Context, v model.Video) error {
	p.removals.RLock()
	defer p.removals.RUnlock()
	if p.Catalog.Has(v.ID) {
		return nil
	}

	uploads, chunks := p.EndUploads(ctx, v.ID), errors.Join(removeChunks(p.chunks(v.ID)), removeChunks(p.av1Chunks(v)))
	_, content := p.removeContent(ctx, v.ID)
	return errors.Join(uploads, chunks, content)
}

// removeContent removes a deleted video's captions, viewers, keys and blobs. The blobs go last, because FindOrphans finds the
// video by them.
func (p *Pipeline) removeContent(ctx context.Context, id model.VideoID) (blobs int, err error) {
	if err := errors.Join(p.Catalog.KeepTexts(ctx, id), p.Catalog.DropViewers(ctx, id), p.Keys.Drop(ctx, id)); err != nil {
		return 0, err
	}
	return p.Store.Drop(ctx, id)
}

// removeLate follows a step that writes. If the video was deleted meanwhile, the step may have written after Remove.
func (p *Pipeline) removeLate(ctx context.Context, id model.VideoID) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), removeTimeout)
	defer cancel()
	if err := p.Remove(ctx, model.Video{ID: id}); err != nil {
		p.Log.Warn("files of a deleted video not removed yet", zap.String("video", string(id)), zap.Error(err))
	}
}

// Share lets a video use the content that was packaged for another record.
func (p *Pipeline) Share(ctx context.Context, from, to model.VideoID) error {
	return p.Store.Share(ctx, from, to)
}

// Forget removes contents that a video had before its file was replaced.
func (p *Pipeline) Forget(ctx context.Context, v model.Video, roots []string) error {
	keep := append(v.EarlierRoots(), v.Manifest.Root)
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
			for _, b := range s.Variants() {
				blobs = append(blobs, *b)
			}
		}
	}
	for _, b := range blobs {
		if err := p.Store.Release(ctx, v.ID, b); err != nil {
			return err
		}
	}
	return nil
}

// FindOrphans lists the matching videos that have content, but are not in the catalog. A crash during the deletion of a
// video leaves such content behind. The caller must call remove, once, which can take long.
func (p *Pipeline) FindOrphans(ctx context.Context, match func(model.VideoID) bool) (remove func(context.Context) error, err error) {
	owners, err := p.Store.Owners(ctx)
	if err != nil {
		return nil, err
	}
	orphans := slices.DeleteFunc(owners, func(id model.VideoID) bool { return !match(id) || p.Catalog.Has(id) })

	p.removals.RLock()
	return func(ctx context.Context) error {
		defer p.removals.RUnlock()
		for _, id := range orphans {
			dropped, err := p.removeContent(ctx, id)
			if err != nil {
				return err
			}
			p.Log.Info("removed the content of a deleted video", zap.String("video", string(id)), zap.Int("blobs", dropped))
		}
		return nil
	}, nil
}

// AwaitRemovals waits for the removals that are under way. They would take the content of a new video with the same id.
func (p *Pipeline) AwaitRemovals() {
	p.removals.Lock()
	defer p.removals.Unlock()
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
