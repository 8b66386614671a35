package main

import (
	"context"
	"errors"
	"time"

	"github.com/streamgate/streamgate/test/harness/wait"
)

// chainRest is the watcher's node.chain_rest. It is short, so that many rests fit into a run.
const chainRest = 2 * time.Second

// measureAfterRest measures sales that follow as soon as the session that woke the chain is admitted.
func (f *farFleet) measureAfterRest(ctx context.Context, d distance, sales int) (distanceRow, error) {
	edge := f.Edges()[0].Base
	token, err := f.Viewer().Login(ctx, edge, f.seller) // once: a sign-in would wake the chain earlier
	if err != nil {
		return distanceRow{}, err
	}

	return f.measureRow(ctx, "after a rest", d, d.E/2, sales, func(ctx context.Context) (sale, error) {
		if err := wait.For(ctx, "the chain's rest", f.rests); err != nil {
			return sale{}, err
		}
		time.Sleep(chainRest) // for the edge to hear of it, and for blocks to catch up on

		session, err := f.Viewer().Open(ctx, edge, token, string(f.Video))
		if err != nil {
			return sale{}, err
		}
		return f.sellAtOnce(ctx, session)
	})
}

func (f *farFleet) rests(ctx context.Context) error {
	metrics, err := f.Watcher.Metrics(ctx)
	if err == nil && metrics.Sum("streamgate_chain_resting") == 0 {
		return errors.New("it is awake")
	}
	return err
}
