package session

import (
	"sync"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
)

// spawn starts the actor and adds the session to the index, so that it misses no event from here on.
func (s *Service) spawn(c ticket.Claims, t model.Ticket, file int, device model.DeviceClass, v *voucher, outcome chan<- error) (*entry, error) {
	const op = "actors/session.spawn"
	e := &entry{
		id: c.Session, video: c.Video, file: file, wallet: c.Wallet, voucher: v, login: c.Login, site: c.Site, preview: c.Preview, ticket: t, opened: c.Opened,
	}
	s.use(e)
	e.played.Store(s.ticks.Load())
	jitter := time.Duration(e.id[0]) % 32 * retryMin / 32
	a := &shell{s: s, e: e, device: device, outcome: outcome, st: newState(time.Now(), c.Video, c.Wallet, time.Until(c.Expires), &s.pace, jitter)}
	a.st.adopted, a.st.preview, a.st.renewable = t != "", c.Preview != nil, isRenewable(c.Session)
	for _, b := range c.AtLeast {
		a.st.raiseFloor(b)
	}
	if v != nil {
		a.st.voucher = &voucherState{chain: v.depends}
	}
	pid, err := s.spawner.spawn(s.root, "session/"+string(e.id), a)
	if err != nil {
		return nil, fault.As(op, fault.Internal, err)
	}
	e.pid.Store(pid)
	if err := s.index.add(e, s.cfg.MaxPerWallet, s.cfg.MaxPerEdge); err != nil {
		s.root.Stop(pid)
		<-e.removed()
		return nil, err
	}
	if s.tasks.Context().Err() != nil {
		s.root.Stop(pid)
		return nil, fault.New(op, fault.Unavailable, "the node is shutting down")
	}
	return e, nil
}

// spawner starts session actors. protoactor keeps a Props of 230 bytes for each actor. All sessions
// share one Props here; its producer returns the shell that the caller put into next, before SpawnNamed
// returns.
type spawner struct {
	mu    sync.Mutex // held while an actor is spawned
	next  *shell     // guarded by mu
	props *actor.Props
}

func newSpawner(opts ...actor.PropsOption) *spawner {
	c := &spawner{}
	c.props = actor.PropsFromProducer(func() actor.Actor { return c.next }, opts...)
	return c
}

func (c *spawner) spawn(root *actor.RootContext, name string, a *shell) (*actor.PID, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.next = a
	pid, err := root.SpawnNamed(c.props, name)
	c.next = nil
	return pid, err
}
