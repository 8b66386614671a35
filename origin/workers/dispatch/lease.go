package dispatch

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
)

// maxRun is how long a worker may have a chunk, whatever progress it reports. ffmpeg may run as long (encode.Config.Wall).
// A worker that needs longer to fetch the source keeps what it has for the next chunk.
const maxRun = 4 * time.Hour

// offer is a question that waits for a chunk.
type offer struct {
	s      *Service
	worker model.NodeName
	taken  chan *lease     // gets the lease, or nil if there was nothing to do
	gone   <-chan struct{} // closed when nobody reads taken any more
}

// RunChunk lets the worker make a chunk, and returns when its lease has ended.
func (o *offer) RunChunk(ctx context.Context, j encode.Job, progress func(encode.Progress)) error {
	const op = "origin/workers/dispatch.RunChunk"
	if o.s.cfg.Encoder.Finished(j) {
		select {
		case o.taken <- nil:
		case <-o.gone:
		}
		return nil
	}
	l := o.s.open(o.worker, j, progress)
	defer o.s.close(l)
	select {
	case o.taken <- l:
	case <-o.gone:
		return fault.New(op, fault.Unavailable, "worker %s has stopped waiting for a chunk", o.worker)
	}
	select {
	case err := <-l.ended:
		return fault.Wrap(op, err)
	case <-time.After(maxRun):
		return fault.New(op, fault.Internal, "worker %s has not finished the chunk after %v", o.worker, maxRun)
	case <-ctx.Done():
		return fault.As(op, fault.Unavailable, ctx.Err())
	}
}

// lease is the right of one worker to make one chunk.
type lease struct {
	id       string
	worker   model.NodeName
	job      encode.Job
	progress func(encode.Progress)
	expiry   *time.Timer
	ended    chan error  // gets the first reason for the end
	over     atomic.Bool // set by end, so that requests are refused before the lease is closed

	ctx    context.Context // ends with the lease
	cancel context.CancelFunc
	calls  sync.WaitGroup // requests under way; Service.mu guards its growth

	storing sync.Mutex // held while a result is received; guards stored
	stored  bool

	mu   sync.Mutex // guards last
	last Report
}

// open makes a lease. The caller closes it.
func (s *Service) open(worker model.NodeName, j encode.Job, progress func(encode.Progress)) *lease {
	l := &lease{id: rand.Text(), worker: worker, job: j, progress: progress, ended: make(chan error, 1)}
	l.ctx, l.cancel = context.WithCancel(context.Background())
	l.expiry = time.AfterFunc(s.cfg.Lease/2, func() {
		l.end(fault.New("origin/workers/dispatch.lease", fault.Unavailable, "worker %s stopped reporting", worker))
	})
	s.mu.Lock()
	defer s.mu.Unlock()
	s.leases[l.id] = l
	return l
}

// close ends a lease and waits for its requests, so that the chunk can run elsewhere.
func (s *Service) close(l *lease) {
	s.mu.Lock()
	delete(s.leases, l.id)
	s.mu.Unlock()
	l.expiry.Stop()
	l.cancel()
	l.calls.Wait()
}

// end ends the lease for a reason, nil if the chunk is stored. Only the first one counts.
func (l *lease) end(err error) {
	l.over.Store(true)
	select {
	case l.ended <- err:
	default:
	}
}

// whenEnded calls f if the lease ends before stop is called. Stop waits for f, which may use the response: net/http panics if
// that happens after the request.
func (l *lease) whenEnded(f func()) (stop func()) {
	called := make(chan struct{})
	cancel := context.AfterFunc(l.ctx, func() { defer close(called); f() })
	return func() {
		if !cancel() {
			<-called
		}
	}
}

// renew prolongs the lease. The chunk only makes progress if the report differs from the last one.
func (l *lease) renew(r Report, lease time.Duration) {
	l.expiry.Reset(lease)
	l.mu.Lock()
	moved := r != l.last
	l.last = r
	l.mu.Unlock()
	if moved {
		total := max(r.Total, 0)
		l.progress(encode.Progress{Done: min(max(r.Done, 0), total), Total: total})
	}
}

// task describes the chunk for the worker, without what the creator wrote about the video.
func (l *lease) task(c Config) Task {
	o := c.Encoder.Options()
	p := l.job.Plan
	p.Chunks = []model.Chunk{l.job.Chunk}
	p.Source.Captions, p.Source.Notes = nil, nil
	// An upload has the same name and folder at each origin.
	name := sha256.Sum256([]byte(filepath.Base(filepath.Dir(l.job.Source)) + "/" + filepath.Base(l.job.Source)))
	return Task{Lease: l.id, Seconds: c.Lease.Seconds(), Source: hex.EncodeToString(name[:16]), Bytes: p.Source.SizeBytes, Preset: o.Preset, Threads: o.Threads, Plan: p, Chunk: l.job.Chunk}
}
