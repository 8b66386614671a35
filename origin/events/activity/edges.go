package activity

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Several edges can have the same session, and each drops it when it is idle there. The session has ended when no edge
// has it any more.

// Running reports whether an edge has been running since a time by its own clock, so that it still has the sessions that
// it admitted then. It must not block.
type Running func(edge model.NodeName, since time.Time) bool

// atEdge is an edge's latest decision about a session.
type atEdge struct {
	node    model.NodeName
	decided time.Time
	idle    bool // it does not hear from the viewer
	down    bool // it has stopped or restarted since
}

// arrive notes that the edge of a decision has the session. A decision says nothing about the viewer, who stays idle,
// unless it begins the session anew at an edge that has restarted. The caller holds t.mu.
func (t *Tracker) arrive(s *viewing, e model.Event) {
	idle := slices.ContainsFunc(s.edges, func(at atEdge) bool {
		if at.node != e.Node || !at.idle || at.down {
			return false
		}
		return e.Type != model.AccessGranted || t.running == nil || t.running(at.node, at.decided)
	})
	s.leave(e.Node)
	s.edges = append(s.edges, atEdge{node: e.Node, decided: e.Time, idle: idle})
}

func (s *viewing) setIdle(edge model.NodeName, idle bool) {
	for i := range s.edges {
		if s.edges[i].node == edge {
			s.edges[i].idle = idle
		}
	}
}

func (s *viewing) leave(edge model.NodeName) {
	s.edges = slices.DeleteFunc(s.edges, func(at atEdge) bool { return at.node == edge })
}

// elsewhere reports whether another edge has the session. The caller holds t.mu.
func (t *Tracker) elsewhere(s *viewing, edge model.NodeName) bool {
	return slices.ContainsFunc(s.edges, func(at atEdge) bool {
		return at.node != edge && (t.running == nil || t.running(at.node, at.decided))
	})
}

// isUnused reports whether an event says that its edge dropped a session because it was idle there.
func isUnused(e model.Event) bool {
	var end model.ViewingData
	return e.Type == model.ViewingEnded && json.Unmarshal(e.Data, &end) == nil && end.Reason == model.Unused
}

// Reporter stores what edges report; *event.Stream implements it.
type Reporter interface {
	Report(ctx context.Context, edge model.NodeName, events []model.Event) (unknown []model.VideoID, err error)
}

// Intake passes the reports of edges on to the stream. It records the end of an idle session as viewing.moved while
// another edge has the session, and only the first refusal of a viewer who waits. Safe for concurrent use.
type Intake struct {
	tracker *Tracker
	stream  Reporter
	ending  sync.Mutex // held while idle sessions are recorded, so that two edges do not each leave a session to the other
}

// Intake returns the way into the stream that t follows. Call it before Run.
func (t *Tracker) Intake(stream Reporter, running Running) *Intake {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.running = running
	return &Intake{tracker: t, stream: stream}
}

// Report implements Reporter.
func (in *Intake) Report(ctx context.Context, edge model.NodeName, events []model.Event) (unknown []model.VideoID, err error) {
	events = in.tracker.withoutRepeats(events)
	defer func() { in.tracker.forgetWaits(events, unknown) }()
	if !slices.ContainsFunc(events, isUnused) {
		return in.stream.Report(ctx, edge, events)
	}
	in.ending.Lock()
	defer in.ending.Unlock()
	if err := in.tracker.CatchUp(ctx); err != nil {
		return nil, fault.As("origin/events/activity.Report", fault.Unavailable, err)
	}
	return in.stream.Report(ctx, edge, in.tracker.withMoves(edge, events))
}

// withMoves returns an edge's events, with viewing.moved for the idle sessions that another edge has.
func (t *Tracker) withMoves(edge model.NodeName, events []model.Event) []model.Event {
	t.mu.Lock()
	defer t.mu.Unlock()
	events = slices.Clone(events)
	for i, e := range events {
		if s := t.sessions[e.Session]; s != nil && isUnused(e) && t.elsewhere(s, edge) {
			events[i].Type = model.ViewingMoved
		}
	}
	return events
}
