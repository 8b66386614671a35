package origin

import (
	"context"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// tools are ffmpeg and its sandbox, which have run once.
type tools struct {
	box   *sandbox.Box
	build string // of ffmpeg
}

// testTools makes the sandbox. After a move, it is the one of this process: testing it again would take most of the time in
// which edges wait for the origin.
func (r *role) testTools(ctx context.Context) (err error) {
	metrics, kept := sandbox.NewMetrics(r.Metrics), &r.migration.shared.tools
	if r.tools, *kept = *kept, (tools{}); r.tools.box != nil {
		r.tools.box = r.tools.box.With(metrics)
		return nil
	}
	if r.tools.box, err = sandbox.New(ctx, metrics); err != nil {
		return err
	}
	r.Log.Info("ffmpeg runs in a sandbox", zap.String("isolation", string(r.tools.box.Isolation())), zap.NamedError("reason", r.tools.box.Why()))
	r.tools.build, err = encode.Build(ctx, r.tools.box)
	return err
}
