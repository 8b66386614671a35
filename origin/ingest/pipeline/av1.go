package pipeline

import (
	"context"
	"errors"
	"io/fs"
	"os"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/origin/media/pack"
)

// av1Mark separates video and upload in the name of a folder with AV1 chunks. Each upload has its own, because that of
// a replaced file is removed while the next one fills.
const av1Mark = "+"

func (p *Pipeline) av1Chunks(v model.Video) string { return p.chunks(v.ID) + av1Mark + v.Upload }

// PlanAV1 plans the AV1 ladder of a packaged video. Unsupported tells the creator why it cannot have one.
func (p *Pipeline) PlanAV1(ctx context.Context, v model.Video) (model.Plan, error) {
	const op = "origin/ingest/pipeline.PlanAV1"
	path, err := p.source(ctx, v)
	if err == nil {
		_, err = os.Stat(path)
	}
	if v.Plan == nil || errors.Is(err, fs.ErrNotExist) || errors.Is(err, errLostUpload) {
		return model.Plan{}, fault.New(op, fault.Unsupported, model.AV1NeedsUpload)
	}
	if err != nil {
		return model.Plan{}, fault.Wrap(op, err)
	}
	encoder, err := encode.AV1Encoder(ctx, p.Sandbox)
	if err != nil {
		return model.Plan{}, fault.Wrap(op, err)
	}
	return ladder.AV1(*v.Plan, v.Manifest.Renditions[0].Bytes(), encoder, p.Ladder)
}

// PackAV1 returns the manifest of v with the finished chunks of a plan from PlanAV1, or without AV1 if plan is nil.
// Conflict means that it has to wait for the commit of a rollout.
func (p *Pipeline) PackAV1(ctx context.Context, v model.Video, plan *model.Plan) (*model.Manifest, error) {
	const op = "origin/ingest/pipeline.PackAV1"
	defer p.removeLate(ctx, v.ID)
	packer := pack.Packer{Blobs: content{p.Store, v.ID}, Keys: p.Keys}
	if plan == nil {
		return packer.SetAV1(ctx, v.Manifest, model.Plan{}, nil)
	}
	tracks, err := encode.Open(*plan, p.av1Chunks(v))
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	if tracks[0].Bytes() >= v.Manifest.Renditions[0].Bytes() {
		return nil, fault.New(op, fault.Unsupported, "this video is no smaller in AV1 than in H.264")
	}
	return packer.SetAV1(ctx, v.Manifest, *plan, tracks)
}

// MoveUpload makes a complete upload that of another video.
func (p *Pipeline) MoveUpload(ctx context.Context, upload string, to model.VideoID) error {
	return p.Uploads.Move(ctx, upload, to)
}
