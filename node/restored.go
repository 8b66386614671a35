package node

import (
	"context"

	"github.com/streamgate/streamgate/node/passive"
)

// guardRestored decides whether this origin is a passive copy, before it contacts anybody else.
func (b *Base) guardRestored(ctx context.Context, p *Parts) (err error) {
	if !b.Conf.ServesCreators() {
		return nil
	}

	if b.Restored, err = passive.Open(ctx, b.Conf, b.IsRestart, b.Log); err != nil {
		return err
	}
	p.AddService("restored copy", func(ctx context.Context) error { return b.Restored.Run(ctx, b.Restart) })
	p.AddCheck(b.Restored.Check)
	return nil
}
