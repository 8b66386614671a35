package origin

import (
	"cmp"
	"context"
	"time"

	"github.com/streamgate/streamgate/actors/transcode"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/origin/workers/dispatch"
)

// buildPool builds what runs chunks: slots of this origin, and those that workers offer.
func (r *role) buildPool(ffmpeg *encode.Transcoder) (err error) {
	c := r.Conf.Origin
	work := func(p model.Plan, chunk model.Chunk) time.Duration { return ladder.Work(p, chunk, c.Preset) }
	if r.pool, err = transcode.New(transcode.Config{Slots: c.Workers, Work: work}, r.Kit.System, r.pipeline, r.Log, transcode.NewMetrics(r.Metrics)); err != nil {
		return err
	}
	r.chunks, err = dispatch.New(dispatch.Config{Encoder: ffmpeg, Build: r.tools.build, Name: tlsutil.PeerName, Log: r.Log,
		Offer: func(worker model.NodeName, q dispatch.TaskRequest, t dispatch.Transcoder, used func()) (withdraw func()) {
			return r.pool.Offer(transcode.Offer{Machine: worker, MaxSource: q.Room, AV1Encoder: q.AV1Encoder,
				Runner: singleUseRunner{r.pipeline.On(t), used}})
		}})
	return err
}

// singleUseRunner tells when a slot of a worker has been used.
type singleUseRunner struct {
	transcode.Runner
	used func()
}

// RunChunk implements transcode.Runner.
func (r singleUseRunner) RunChunk(ctx context.Context, v model.VideoID, p model.Plan, c model.Chunk, progress func(done, total int)) error {
	defer r.used()
	return r.Runner.RunChunk(ctx, v, p, c, progress)
}

// runningChunks returns the chunks that this origin and its workers are making.
func (r *role) runningChunks(ctx context.Context) (map[model.VideoID][]api.RunningChunk, error) {
	all, err := r.pool.Jobs(ctx)
	out := map[model.VideoID][]api.RunningChunk{}
	for _, j := range all {
		if j.Since.IsZero() {
			continue
		}
		out[j.Video] = append(out[j.Video], api.RunningChunk{Chunk: j.Chunk, Node: cmp.Or(j.Machine, r.Conf.Node.Name),
			Percent: 100 * float64(j.Done) / float64(max(j.Total, 1))})
	}
	return out, err
}
