package edge

import (
	"context"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/gctune"
	"github.com/streamgate/streamgate/internal/machine"
)

// tuneHeap gives the heap a minimum size and huge pages, unless the operator has tuned it.
func (r *role) tuneHeap() {
	floor := gctune.Floor(machine.Memory())
	if floor == 0 || conf.GCTuned() {
		return
	}
	if !conf.HugePagesOff() {
		if err := gctune.UseHugePages(2 * floor); err != nil { // also for stacks, and for growth during a collection
			r.Log.Info("no huge pages for the heap, so viewers cost a little more CPU time", zap.Error(err))
		}
	}
	r.parts.AddService("heap floor", func(ctx context.Context) error { return gctune.Run(ctx, floor) })
}
