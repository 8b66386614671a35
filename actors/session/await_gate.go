package session

import (
	"context"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// AwaitGate returns the latest grant of an active grant's session. After an edit, it first waits until the session has been
// decided by the current gate, because no key is given for a proof of another. It fails if the grant or ctx ends.
func (s *Service) AwaitGate(ctx context.Context, g *model.Grant) (*model.Grant, error) {
	const op = "actors/session.AwaitGate"
	latest := g
	if e := s.index.find(g.Session); e != nil {
		if decided := e.gateDecided.Load(); decided != nil {
			select {
			case <-*decided:
			case <-g.Context.Done():
			case <-ctx.Done():
			}
		}
		latest = e.grant.Load()
	}
	switch {
	case g.Context.Err() != nil:
		return nil, fault.Wrap(op, context.Cause(g.Context))
	case latest.Context.Err() != nil: // g is about to end
		return nil, fault.Wrap(op, context.Cause(latest.Context))
	case ctx.Err() != nil:
		return nil, fault.As(op, fault.Unavailable, ctx.Err())
	}
	return latest, nil
}

// awaitsGate reports whether the session plays on although its proof may be of another gate. That ends by suspendAt.
func (s *State) awaitsGate() bool {
	return s.published.State == model.Active && !s.suspendAt.IsZero() && (s.gateChanged || s.gateInDoubt || s.newestVersion > s.version)
}

// setAwaitsGate begins or ends the wait of AwaitGate. Only the session's actor calls it.
func (e *entry) setAwaitsGate(waits bool) {
	switch ch := e.gateDecided.Load(); {
	case waits && ch == nil:
		decided := make(chan struct{})
		e.gateDecided.Store(&decided)
	case !waits && ch != nil:
		e.gateDecided.Store(nil)
		close(*ch)
	}
}
