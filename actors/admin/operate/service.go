package operate

import (
	"context"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// Service answers operators on every node.
type Service struct {
	kit    kit.Kit
	report func() model.NodeStatus
	log    *zap.Logger
	extra  func(*ask.Request) bool
	// progress is nil for a node that does not report it.
	progress func() Progress
}

// NewService makes a Service, which answers while Run is running. Its actor calls report, which must
// not block.
func NewService(k kit.Kit, report func() model.NodeStatus, log *zap.Logger) *Service {
	return &Service{kit: k, report: report, log: log.Named("operate"), extra: func(*ask.Request) bool { return false }}
}

// With lets f answer the requests of another package, from any node. f returns whether it answered. Call With
// before Run.
func (s *Service) With(f func(*ask.Request) bool) *Service {
	s.extra = f
	return s
}

// WithProgress reports how far a drain is. Progress must not block. Call WithProgress before Run.
func (s *Service) WithProgress(progress func() Progress) *Service {
	s.progress = progress
	return s
}

// Run answers until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	pid, err := s.kit.Spawn(kit.Operate, func() actor.Actor { return actor.ReceiveFunc(s.receive) })
	if err != nil {
		return fault.Wrap("actors/admin/operate.Run", err)
	}
	<-ctx.Done()
	s.kit.Stop(pid)
	return nil
}

// receive is called by the actor system, one message at a time.
func (s *Service) receive(c actor.Context) {
	const op = "actors/admin/operate.receive"
	r, ok := ask.Receive(c)
	if !ok {
		return
	}
	if s.extra(r) {
		return
	}
	if !r.From.Has(model.OriginRole) { // operators use an origin
		if _, ok := r.Message.(*v1.StatusRequest); ok { // see ClockOffsets
			r.Answer(&v1.StatusReply{NowUnixNanos: time.Now().UnixNano()})
			return
		}
		r.Forbid(op)
		return
	}
	switch r.Message.(type) {
	case *v1.StatusRequest:
		out := toWire(s.report())
		if s.progress != nil && out.GetDraining() {
			p := s.progress()
			out.Drain = &v1.DrainProgress{Players: uint64(p.Players), Done: p.Done, Reason: p.Reason}
		}
		out.NowUnixNanos = time.Now().UnixNano()
		r.Answer(out)
	default:
		r.Refuse(op)
	}
}
