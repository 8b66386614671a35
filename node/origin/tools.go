package origin

import (
	"context"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// tools are ffmpeg and its sandbox, which have run once.
type tools struct {
	box   *sandbox.Box
	build string // of ffmpeg
}

// newTools makes the sandbox and runs ffmpeg in it.
func newTools(ctx context.Context, metrics *sandbox.Metrics, log *zap.Logger) (tools, error) {
	box, err := sandbox.New(ctx, metrics)
	if err != nil {
		return tools{}, err
	}
	log.Info("ffmpeg runs in a sandbox", zap.String("isolation", string(box.Isolation())), zap.NamedError("reason", box.Why()))
	build, err := encode.Build(ctx, box)
	if err != nil {
		return tools{}, err
	}
	return tools{box, build}, nil
}

// testTools makes the sandbox. After a move or a takeover, this process has one already: testing it again would take much
// of the time in which edges wait for the origin.
func (r *role) testTools(ctx context.Context) (err error) {
	metrics, kept := sandbox.NewMetrics(r.Metrics), &r.migration.shared.tools
	if r.tools, *kept = *kept, (tools{}); r.tools.box != nil {
		r.tools.box = r.tools.box.With(metrics)
		return nil
	}
	r.tools, err = newTools(ctx, metrics, r.Log)
	return err
}

// prepareTools makes a standby test the tools while it waits.
func (s *shared) prepareTools(parts *node.Parts, log *zap.Logger) {
	parts.AddService("test of ffmpeg", func(ctx context.Context) error {
		var err error
		if s.tools, err = newTools(ctx, sandbox.NewMetrics(nil), log); err != nil && ctx.Err() == nil {
			log.Error("this standby cannot run ffmpeg, and will exit if it has to lead", zap.Error(err))
		}
		<-ctx.Done()
		return nil
	})
}
