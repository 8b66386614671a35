package operate

import (
	"context"
	"sync"
	"time"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// ClockOffsets returns how far the clock of each node is ahead of this one's. Any node may ask. It leaves out the nodes
// that do not answer before ctx ends.
func ClockOffsets(ctx context.Context, asker *ask.Asker, nodes []model.Node) map[model.NodeName]time.Duration {
	var mu sync.Mutex // guards offsets
	offsets := map[model.NodeName]time.Duration{}

	var all sync.WaitGroup
	for _, n := range nodes {
		all.Go(func() {
			sent := time.Now()
			r, err := ask.Typed[*v1.StatusReply](ctx, asker, n, kit.Operate, &v1.StatusRequest{})
			if err != nil {
				return
			}
			offset := clockOffset(time.Unix(0, r.GetNowUnixNanos()), sent, time.Now())

			mu.Lock()
			defer mu.Unlock()
			offsets[n.Name] = offset
		})
	}
	all.Wait()
	return offsets
}
