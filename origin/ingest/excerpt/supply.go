package excerpt

import (
	"context"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/upload"
)

// Supply uploads the excerpt that a record waits for. It may be repeated.
func (s *Service) Supply(ctx context.Context, v model.Video) error {
	const op = "origin/ingest/excerpt.Supply"
	select {
	case s.turns <- struct{}{}:
		defer func() { <-s.turns }()
	case <-ctx.Done():
		return fault.As(op, fault.Unavailable, ctx.Err())
	}
	source, err := s.source(ctx, *v.Excerpt)
	if err != nil {
		return err
	}
	if err = s.upload(ctx, source, v); err == nil {
		return nil
	}
	if _, gone := s.source(ctx, *v.Excerpt); gone != nil { // explains a missing segment
		return gone
	}
	return fault.Wrap(op, err)
}

// source returns the video that an excerpt is of, if it still has that file.
func (s *Service) source(ctx context.Context, e model.Excerpt) (model.Video, error) {
	const op = "origin/ingest/excerpt.source"
	v, err := s.Catalog.Get(ctx, e.Video)
	switch {
	case err != nil && fault.KindOf(err) == fault.NotFound:
		return v, fault.New(op, fault.Conflict, "the video that it was to be cut from has been deleted")
	case err == nil && (v.Manifest == nil || v.Manifest.Number() != e.File):
		return v, fault.New(op, fault.Conflict, "the video that it was to be cut from has a new file: choose the times again")
	}
	return v, err
}

func (s *Service) upload(ctx context.Context, source, v model.Video) error {
	isClip := v.Replaces == nil // a trimmed video keeps the captions that it has when it gets the file
	if isClip {
		if err := s.copyCaptions(ctx, source, v); err != nil {
			return err
		}
	}
	from, to := v.Excerpt.Range()
	file, err := s.Files.Open(ctx, source.Manifest, from, to)
	if err != nil {
		return err
	}
	// The tracks are already mixed as viewers get them.
	return s.Uploads.Add(ctx, v, upload.Supplied{Reader: file, Size: file.Size(), AudioTracks: "separate"})
}

// copyCaptions gives a clip the captions of its source that it does not have yet.
func (s *Service) copyCaptions(ctx context.Context, source, clip model.Video) error {
	revisions, err := s.Content.StoreMovedTexts(ctx, source, *clip.Excerpt, clip.ID)
	if err != nil {
		return err
	}
	for _, c := range source.TextTracks() {
		c.Source, c.Revision = model.FromUpload, revisions[c.ID]
		isCopied := slices.ContainsFunc(clip.Captions, func(has model.Caption) bool { return has.ID == c.ID })
		if c.Revision == "" || isCopied {
			continue
		}
		if _, err := s.Videos.AddCaptions(ctx, clip.ID, c); err != nil {
			return err
		}
	}
	return nil
}
