package pipeline

import (
	"context"
	"math"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/pack"
)

// Grow packs what is finished from the beginning of a video, after what v.Beginning has, so that viewers can watch it
// while the rest is transcoded.
func (p *Pipeline) Grow(ctx context.Context, v model.Video) (*model.Manifest, error) {
	defer p.removeLate(ctx, v.ID)
	tracks, err := encode.OpenPart(*v.Plan, p.chunks(v.ID), begun(v), v.Plan.Ready(v.Done))
	if err != nil {
		return nil, err
	}
	j := pack.Job{Video: v.ID, Plan: *v.Plan, Begun: v.Beginning, Tracks: tracks}
	if v.Beginning != nil { // the first seconds do not wait for the poster
		j.Poster = p.poster(ctx, v)
	}
	return pack.Packer{Blobs: content{p.Store, v.ID}, Keys: p.Keys}.Grow(ctx, j)
}

// begun returns how many segments of a video are packed already.
func begun(v model.Video) int {
	if v.Beginning == nil {
		return 0
	}
	return len(v.Beginning.Renditions[0].Segments)
}

// packRest packs a video from the end of its beginning on. If that does not fit, because a newer release encodes in
// another way, it packs the whole video.
func (p *Pipeline) packRest(ctx context.Context, packer pack.Packer, v model.Video, j pack.Job) (*model.Manifest, error) {
	var err error
	if v.Beginning != nil {
		rest := j
		rest.Begun = v.Beginning
		if rest.Tracks, err = encode.OpenPart(*v.Plan, p.chunks(v.ID), begun(v), math.MaxInt); err == nil {
			var m *model.Manifest
			if m, err = packer.Pack(ctx, rest); err == nil {
				return m, nil
			}
		}
		if fault.KindOf(err) != fault.NotFound {
			return nil, err
		}
		p.Log.Warn("repackaging video from the start", zap.String("video", string(v.ID)), zap.Error(err))
		if v.Beginning.Poster != nil { // j has none yet
			v.Beginning = nil
			j.Poster = p.poster(ctx, v)
		}
	}
	if j.Tracks, err = encode.Open(*v.Plan, p.chunks(v.ID)); err != nil {
		return nil, err
	}
	return packer.Pack(ctx, j)
}

// poster makes the poster. It returns nil if that fails, or if the beginning of the video has it.
func (p *Pipeline) poster(ctx context.Context, v model.Video) []byte {
	if v.Beginning != nil && v.Beginning.Poster != nil {
		return nil
	}
	path, err := p.source(ctx, v)
	var poster []byte
	if err == nil {
		poster, err = pack.Poster(ctx, p.Sandbox, path, v.Plan.Source)
	}
	if err != nil {
		p.Log.Warn("video has no poster", zap.String("video", string(v.ID)), zap.Error(err))
	}
	return poster
}
