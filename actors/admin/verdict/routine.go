package verdict

import (
	"context"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
)

// routineEvery is the time between two routine plays of an observer, whatever the size of the cluster.
const routineEvery = 5 * time.Second

// PlayRoutinely plays at the edges in service, in turn, until ctx ends. The plays measure availability and decide nothing.
// InService lists the edges to which viewers are sent.
func (o *Observer) PlayRoutinely(ctx context.Context, inService func() []model.Node) error {
	good, bad := o.Metrics.plays.WithLabelValues("good"), o.Metrics.plays.WithLabelValues("bad")
	var wg sync.WaitGroup // playTimeout bounds how many overlap
	defer wg.Wait()
	// Each play counts for the same time, so slow failures must not delay the next one.
	for turn := 0; pause(ctx, routineEvery); turn++ {
		had, err := o.Record.hadEdges(len(o.Members.View().With(model.EdgeRole)) > 0)
		if err != nil {
			o.Log.Debug("trial record not written", zap.Error(err)) // the disk has its own health check
		}
		edges := inService()
		if len(edges) == 0 && had {
			bad.Inc()
		}
		if len(edges) == 0 {
			continue
		}
		wg.Go(func() {
			n := edges[turn%len(edges)]
			played := o.playOnce(ctx, n)
			now, here := o.Members.View().Node(n.Name)
			switch {
			case played:
				good.Inc()
			case ctx.Err() == nil && !(here && now.Draining): // an edge may stop once it has sent its viewers elsewhere
				bad.Inc()
			}
		})
	}
	return nil
}

// playOnce reports whether a viewer could have watched at an edge.
func (o *Observer) playOnce(ctx context.Context, n model.Node) bool {
	// UDP may be blocked for this node alone, and viewers fall back to HTTP/2.
	requests, reached := o.at(ctx, n, o.route(n.Name).ever&http2)
	o.update(n.Name, func(r *route) { r.ever, r.last = r.ever|reached, reached })
	good := len(requests) > 0
	for _, q := range requests {
		if q.Wrong {
			o.Log.Error("edge gave a wrong answer to a trial play", zap.String("peer", string(n.Name)), zap.String("reason", q.Problem))
		}
		good = good && (q.Problem == "" || q.Step == "connect" && q.Protocol == "h3")
	}
	return good && (o.PublicFails == nil || !o.PublicFails(ctx, n)) // a play goes around a load balancer
}
