package worker

import (
	"context"
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cenkalti/backoff/v7"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/workers/dispatch"
)

const (
	// reports is how many a lease has time for.
	reports = 4
	// goodbyeTime is how long a worker may take to tell why it does not finish a chunk.
	goodbyeTime = 2 * time.Second
)

// errEnded is the cause of the end of a run that the origin no longer waits for.
var errEnded = errors.New("the lease has ended")

// progress of a run, for its reports.
type progress struct {
	done, total atomic.Int64
	sent        atomic.Int64
	source      atomic.Pointer[source] // nil until there is room for it
}

func (p *progress) report() dispatch.Report {
	r := dispatch.Report{Done: int(p.done.Load()), Total: int(p.total.Load()), Moved: p.sent.Load()}
	if s := p.source.Load(); s != nil {
		r.Moved += s.got.Load()
	}
	return r
}

// run makes a chunk and sends it. An error means that this machine failed to.
func (w *Worker) run(ctx context.Context, t *task) error {
	leased, end := context.WithCancelCause(ctx)
	at := &progress{}
	var reporter sync.WaitGroup
	reporter.Go(func() { w.report(leased, t, at, end) })
	err := w.chunk(leased, t, at)
	lost := context.Cause(leased) == errEnded
	end(nil)
	reporter.Wait()
	log := w.log.With(zap.String("origin", t.origin), zap.Int("chunk", t.Chunk.Number))
	switch {
	case err == nil:
		w.metrics.chunks.WithLabelValues("done").Inc()
		return nil
	case lost || fault.KindOf(err) == fault.NotFound:
		w.metrics.chunks.WithLabelValues("returned").Inc()
		log.Info("origin cancelled the chunk")
		return nil
	case ctx.Err() != nil:
		err = fault.New("origin/workers/worker.run", fault.Unavailable, "the worker is stopping")
		w.metrics.chunks.WithLabelValues("returned").Inc()
	default:
		w.metrics.chunks.WithLabelValues("failed").Inc()
		log.Warn("chunk failed", zap.Error(err))
	}
	last, cancel := context.WithTimeout(context.WithoutCancel(ctx), goodbyeTime)
	defer cancel()
	if told := w.calls.fail(last, t, err); told != nil {
		log.Info("chunk failure not reported to the origin", zap.Error(told)) // its lease ends soon
	}
	return err
}

// report renews the lease until ctx ends. It ends the run if the origin does not wait for it any more, or has not answered for
// so long that the lease has ended.
func (w *Worker) report(ctx context.Context, t *task, at *progress, end context.CancelCauseFunc) {
	lease := time.Duration(t.Seconds * float64(time.Second))
	tick := time.NewTicker(lease / reports)
	defer tick.Stop()
	renewed := time.Now()
	for {
		sent := time.Now()
		err := w.calls.report(ctx, t, at.report())
		switch {
		case err == nil:
			renewed = sent
		case fault.KindOf(err) == fault.NotFound || time.Since(renewed) > lease:
			end(errEnded)
			return
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

// chunk makes the chunk and sends it.
func (w *Worker) chunk(ctx context.Context, t *task, at *progress) error {
	const op = "origin/workers/worker.chunk"
	if !valid(t) {
		return fault.New(op, fault.Internal, "the origin sent an invalid task")
	}
	src, err := w.cache.take(t.Source, t.Bytes)
	if err != nil {
		return fault.Wrap(op, err)
	}
	defer src.release()
	at.source.Store(src)
	end, err := src.begin(ctx, t.Chunk.Number)
	if err != nil {
		return fault.Wrap(op, err)
	}
	defer end()
	job := encode.Job{Source: src.file(), Dir: src.chunks(), Plan: t.Plan, Chunk: t.Chunk}
	if err := w.transcode(ctx, t, src, job, at); err != nil {
		return fault.Wrap(op, err)
	}
	defer func() { src.keep(job, at.sent.Load()) }()
	pauses := backoff.ExponentialBackOff{InitialInterval: minRest, Multiplier: 2, MaxInterval: maxRest}
	for {
		err := w.calls.send(ctx, t, job, &at.sent)
		if err == nil || ctx.Err() != nil || fault.KindOf(err) != fault.Unavailable {
			return fault.Wrap(op, err)
		}
		sleep(ctx, pauses.NextBackOff()) // the lease may outlive the connection, or the origin's disk is full
	}
}

// transcode fetches what the chunk reads of the source, and makes the chunk. If that fails, it tries again with the whole source,
// so that the origin gets no other error than its own ffmpeg would give.
func (w *Worker) transcode(ctx context.Context, t *task, src *source, j encode.Job, at *progress) error {
	const op = "origin/workers/worker.transcode"
	open := func(ctx context.Context, want span[int64]) (io.ReadCloser, error) {
		return w.calls.source(ctx, t, want)
	}
	tell := func(p encode.Progress) {
		at.done.Store(int64(p.Done))
		at.total.Store(int64(p.Total))
	}
	conf := encode.Config{Preset: t.Preset, Threads: t.Threads}
	if p := newPartial(w.box, src, t, open, w.cfg.Whole); p != nil {
		enc, err := encode.New(w.options(conf), p)
		if err == nil {
			err = p.show(ctx, span[int]{0, 1}) // every run reads the beginning
		}
		if err != nil {
			return fault.Wrap(op, err)
		}
		for err = errMissing; errors.Is(err, errMissing); {
			err = enc.RunChunk(ctx, j, tell)
		}
		if err == nil || ctx.Err() != nil || fault.KindOf(err) == fault.NotFound {
			return fault.Wrap(op, err)
		}
		w.log.Info("chunk needs the whole source", zap.Int("chunk", t.Chunk.Number), zap.NamedError("reason", err))
	}
	if err := src.fetch(ctx, src.whole(), open); err != nil {
		return fault.Wrap(op, err)
	}
	enc, err := w.encoder(conf)
	if err != nil {
		return fault.Wrap(op, err)
	}
	return fault.Wrap(op, enc.RunChunk(ctx, j, tell))
}

// valid reports whether the names in a task can be those of folders here.
func valid(t *task) bool {
	for _, r := range t.Plan.Renditions {
		if !model.ValidNodeName(model.NodeName(r.Name)) {
			return false
		}
	}
	return t.Bytes > 0
}
