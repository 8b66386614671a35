package networks

import (
	"context"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// The source and the chunk each need longer than a lease lasts without a report.
func TestWorkerKeepsItsLeaseWhileVideoFillsTheLink(t *testing.T) {
	w := theWorld(t)
	must(t, w.OriginNode.Stop())
	w.OriginNode.Config.Origin.Workers = 0
	worker, err := w.Add("worker-1", w.EdgeHost, model.WorkerRole)
	must(t, err)
	worker.StopAtEnd(t)
	w.start(t, narrow, w.OriginNode, worker)

	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	file, err := w.NoisyFilm(ctx, "1280x720", 10)
	must(t, err)
	_, err = w.PublishWhole(ctx, file)
	must(t, err)

	m, err := worker.Metrics(ctx)
	must(t, err)
	if done := m[`streamgate_worker_chunks_total{outcome="done"}`]; done == 0 || done != m.Sum("streamgate_worker_chunks_total") {
		t.Errorf("the worker finished %v of %v chunks", done, m.Sum("streamgate_worker_chunks_total"))
	}
	w.checkSockets(t, narrow, w.EdgeHost, w.OriginHost)
}
