// Package transcode runs the chunks of videos on the slots of this node, and on those that other
// machines offer. A slot runs one ffmpeg at a time.
//
// Scheduling is round-robin among creators, and among each creator's videos. A failed run is retried
// with backoff, up to three runs in total, on this node if it has slots. If another machine disconnects,
// its chunk is rescheduled at once. A run without progress for two minutes is stopped and counts as
// failed. A chunk never runs twice at the same time. The Runner does the encoding, and the caller
// persists finished chunks across restarts. Chunks of AV1 run last, and give up their slot to any other.
package transcode

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit/task"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxSlots bounds the slots of a node. Each run takes half a gigabyte of memory.
const maxSlots = 64

// Runner makes one chunk. It must return soon after ctx ends, and may be called again for a finished
// chunk. Errors of kind Invalid, Unsupported and TooLarge are not retried. It may call progress from
// any goroutine.
type Runner interface {
	RunChunk(ctx context.Context, video model.VideoID, plan model.Plan, chunk model.Chunk, progress func(done, total int)) error
}

// Config configures a Pool.
type Config struct {
	Slots int // runs at a time on this node; 0 leaves all chunks to other machines
	// Work estimates the CPU time for a chunk. It may be nil.
	Work func(model.Plan, model.Chunk) time.Duration
}

// Job is a chunk to make. Actors call its functions, which must not block. Neither is called after the
// video was cancelled and the run has ended.
type Job struct {
	Video    model.VideoID
	Creator  string
	Plan     model.Plan
	Chunk    model.Chunk
	Progress func(done, total int) // may be nil
	Done     func(error)           // called once, with nil if the chunk was made
}

// Status is the state of a job.
type Status struct {
	Video   model.VideoID
	Chunk   int
	State   string // queued, running, resting (before a retry) or stopping
	Attempt int
	Done    int // of Total, in the Runner's units
	Total   int
	Machine model.NodeName // that runs it; empty for this node
	Since   time.Time      // start of the run; zero if it does not run
}

// Offer is a slot of another machine, for one chunk.
type Offer struct {
	Machine    model.NodeName
	MaxSource  int64  // largest source in bytes that it takes, besides those of chunks that it makes
	AV1Encoder string // its encode.AV1Encoder; empty for none
	// Runner makes the chunk there. Its error is Unavailable if the machine has vanished or cannot work now.
	Runner Runner
}

// Pool queues and runs chunks. Safe for concurrent use.
type Pool struct {
	cfg     Config
	runner  Runner
	root    *actor.RootContext
	log     *zap.Logger
	metrics *Metrics
	tasks   *task.Set
	pid     *actor.PID
	starts  atomic.Uint64 // starts of the actor
	offers  atomic.Uint64 // slots that other machines offered
}

// New starts the pool's actors. Run ends them.
func New(cfg Config, system *actor.ActorSystem, r Runner, log *zap.Logger, m *Metrics) (*Pool, error) {
	const op = "actors/transcode.New"
	if cfg.Slots < 0 || cfg.Slots > maxSlots {
		return nil, fault.At(op, fault.Invalid, "Slots", "%d slots, want 0 to %d", cfg.Slots, maxSlots)
	}
	if system == nil || r == nil || log == nil || m == nil {
		return nil, fault.New(op, fault.Invalid, "all collaborators are required")
	}
	p := &Pool{cfg: cfg, runner: r, root: system.Root, log: log.Named("transcode"), metrics: m, tasks: task.NewSet()}
	props := actor.PropsFromProducer(func() actor.Actor { return newShell(p) },
		actor.WithGuardian(actor.NewOneForOneStrategy(maxPanics, time.Minute, p.panicked)))
	pid, err := p.root.SpawnNamed(props, "transcode")
	if err != nil {
		return nil, fault.As(op, fault.Conflict, err)
	}
	p.pid = pid
	return p, nil
}

// maxPanics is how often a minute the pool's actor restarts after a panic. Callers are told that their
// chunks failed, and submit them again.
const maxPanics = 5

func (p *Pool) panicked(reason any) actor.Directive {
	p.log.Error("pool panicked", zap.Any("reason", reason))
	return actor.RestartDirective
}

// Submit queues a chunk. For a chunk that is queued or running, it only replaces the functions.
func (p *Pool) Submit(j Job) { p.root.Send(p.pid, submit{Job: j}) }

// Offer adds a slot of another machine until it has run a chunk, or is withdrawn before.
func (p *Pool) Offer(o Offer) (withdraw func()) {
	slot := uint64(p.cfg.Slots) + p.offers.Add(1) - 1
	p.root.Send(p.pid, offer{Offer: o, slot: slot})
	return func() { p.root.Send(p.pid, message{event: withdrawn{slot}}) }
}

func (p *Pool) work(plan model.Plan, c model.Chunk) time.Duration {
	if p.cfg.Work == nil {
		return 0
	}
	return p.cfg.Work(plan, c)
}

// Cancel stops and removes all chunks of a video.
func (p *Pool) Cancel(v model.VideoID) { p.root.Send(p.pid, message{event: cancelled{Video: v}}) }

// Jobs lists the unfinished chunks in order of submission.
func (p *Pool) Jobs(ctx context.Context) ([]Status, error) {
	const op = "actors/transcode.Jobs"
	reply := make(chan []Status, 1)
	p.root.Send(p.pid, list{reply: reply})
	select {
	case l := <-reply:
		return l, nil
	case <-ctx.Done():
		return nil, fault.As(op, fault.Unavailable, ctx.Err())
	case <-p.tasks.Context().Done():
		return nil, fault.New(op, fault.Unavailable, "the node is shutting down")
	}
}

// Run waits until ctx ends, then stops all runs and waits for them. The functions of unfinished jobs
// are not called.
func (p *Pool) Run(ctx context.Context) error {
	<-ctx.Done()
	p.tasks.Shut()
	p.root.Stop(p.pid)
	p.tasks.Wait()
	return nil
}
