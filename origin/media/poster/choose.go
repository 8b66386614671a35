package poster

import (
	"bytes"
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/media/pack"
)

// Poster returns the poster that everyone can see, or could see if the video were published.
func (p *Posters) Poster(ctx context.Context, id model.VideoID) ([]byte, error) {
	const op = "origin/media/poster.Poster"
	known, err := p.Catalog.Pictures(ctx, id)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	shown := p.forEverybody(ctx, id, known, p.blurs(known.Gate))
	if shown == nil {
		return nil, fault.New(op, fault.NotFound, "the video has no poster: PUT one")
	}
	b, err := p.read(ctx, *shown)
	return b, fault.Wrap(op, err)
}

// forEverybody returns the poster that everybody may see, nil if there is none.
func (p *Posters) forEverybody(ctx context.Context, id model.VideoID, known catalog.Pictures, blurs bool) *model.Blob {
	if known.Chosen != nil || known.Frame == nil {
		return known.Chosen
	}
	return p.usual(ctx, id, blurs, *known.Frame)
}

// ChoosePicture makes a picture the poster of a video. At is the time of the video's frame that it shows, nil for none.
func (p *Posters) ChoosePicture(ctx context.Context, id model.VideoID, picture []byte, at *float64) error {
	return p.choose(ctx, id, at, func(model.Video) ([]byte, error) { return pack.Picture(ctx, p.Box, picture) })
}

// Picture returns the poster that ChoosePicture would make, and stores nothing.
func (p *Posters) Picture(ctx context.Context, picture []byte) ([]byte, error) {
	done, err := p.takeTurn(ctx)
	if err != nil {
		return nil, err
	}
	defer done()
	return pack.Picture(ctx, p.Box, picture)
}

// ChooseFrame makes a frame of a packaged video its poster.
func (p *Posters) ChooseFrame(ctx context.Context, id model.VideoID, at time.Duration) error {
	return p.choose(ctx, id, new(at.Seconds()), func(v model.Video) ([]byte, error) { return p.frameOf(ctx, v, at) })
}

// Frame returns the poster that ChooseFrame would make, and stores nothing. It is not blurred, whatever the gate.
func (p *Posters) Frame(ctx context.Context, id model.VideoID, at time.Duration) ([]byte, error) {
	const op = "origin/media/poster.Frame"
	done, err := p.takeTurn(ctx)
	if err != nil {
		return nil, err
	}
	defer done()
	v, err := p.Catalog.Get(ctx, id)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	jpeg, err := p.frameOf(ctx, v, at)
	return jpeg, fault.Wrap(op, err)
}

func (p *Posters) frameOf(ctx context.Context, v model.Video, at time.Duration) ([]byte, error) {
	if v.Manifest == nil || v.Manifest.Live {
		return nil, fault.New("origin/media/poster.frameOf", fault.Conflict, "the video is %s: choose a frame once it is packaged", v.State)
	}
	return pack.Frame(ctx, p.Box, v.Manifest, p.Keys, at, p.read)
}

// takeTurn waits until another run of ffmpeg is allowed. The caller ends its turn with done.
func (p *Posters) takeTurn(ctx context.Context) (done func(), err error) {
	select {
	case p.turns <- struct{}{}:
		return func() { <-p.turns }, nil
	case <-ctx.Done():
		return nil, fault.New("origin/media/poster.takeTurn", fault.TooMany, "too many posters are being rendered: try again later")
	}
}

// Unchoose removes a creator's choice, so that the video has its automatic poster again.
func (p *Posters) Unchoose(ctx context.Context, id model.VideoID) error {
	const op = "origin/media/poster.Unchoose"
	was, err := p.Catalog.Get(ctx, id)
	if err != nil {
		return fault.Wrap(op, err)
	}
	if _, err := p.Setter.SetPoster(ctx, id, nil, nil); err != nil {
		return fault.Wrap(op, err)
	}
	return fault.Wrap(op, p.release(ctx, was, nil))
}

// choose makes a poster with draw, stores it and releases the previous one.
func (p *Posters) choose(ctx context.Context, id model.VideoID, at *float64, draw func(model.Video) ([]byte, error)) error {
	const op = "origin/media/poster.choose"
	done, err := p.takeTurn(ctx)
	if err != nil {
		return err
	}
	defer done()
	was, err := p.Catalog.Get(ctx, id)
	if err != nil {
		return fault.Wrap(op, err)
	}
	jpeg, err := draw(was)
	if err != nil {
		return fault.Wrap(op, err)
	}
	b, err := p.Blobs.PutBlob(ctx, id, bytes.NewReader(jpeg))
	if err != nil {
		return fault.Wrap(op, err)
	}
	var frame *model.Frame
	if at != nil {
		frame = &model.Frame{File: was.Manifest.Number(), Seconds: *at}
	}
	if _, err := p.Setter.SetPoster(ctx, id, &b, frame); err != nil {
		return fault.Wrap(op, err) // the blob is deleted with the video
	}
	return fault.Wrap(op, p.release(ctx, was, &b))
}

// release deletes the previously chosen poster, unless the video still uses the same bytes elsewhere.
func (p *Posters) release(ctx context.Context, was model.Video, now *model.Blob) error {
	if was.Poster == nil {
		return nil
	}
	isOld := func(b *model.Blob) bool { return b != nil && b.CID == was.Poster.CID }
	if isOld(now) || was.Manifest != nil && isOld(was.Manifest.Poster) {
		return nil
	}
	return p.Blobs.Release(ctx, was.ID, *was.Poster)
}
