package seats

import (
	"context"
	"maps"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/placement"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/sharedtick"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// reportEvery is the time between reports, and so how long the effect of a lost message lasts.
	reportEvery = time.Second
	// tickEvery is how often the owner gets a ticked event.
	tickEvery = reportEvery / 4
	// emptyReports is how many empty reports follow after an edge's last seat of an owner is free, in
	// case some get lost.
	emptyReports = 3
	// maxPartSeats bounds the seats of one part of a report: some 150 KiB.
	maxPartSeats = 1_000
)

// repeatPauses are the pauses between extra reports after edges joined or left. Connections to them are
// being set up then, and messages get lost.
func repeatPauses() []time.Duration {
	return []time.Duration{50 * time.Millisecond, 100 * time.Millisecond, 250 * time.Millisecond}
}

// Run counts the seats of the keys that this edge owns, and reports those of its own sessions, until
// ctx ends.
func (s *Seats) Run(ctx context.Context) error {
	pid, err := s.kit.Spawn(kit.Seats, s.actor)
	if err != nil {
		return fault.Wrap("actors/seats.Run", err)
	}
	defer s.kit.Stop(pid)
	tick := sharedtick.Ticker(tickEvery)
	defer tick.Stop()
	members := s.asker.Members()
	var before map[model.NodeName]uint64
	var extraReports []time.Duration
	var due time.Time // of the next report
	for {
		changed := members.Changed()
		edges := incarnations(members.View().With(model.EdgeRole))
		now, moved := time.Now(), false
		if !maps.Equal(before, edges) {
			before, extraReports, moved = edges, repeatPauses(), true
			due = now
		}
		s.kit.System.Root.Send(pid, ticked{})
		if !now.Before(due) {
			due = now.Add(reportEvery)
			all := moved || len(extraReports) > 0
			if !moved && all {
				extraReports = extraReports[1:]
			}
			if len(extraReports) > 0 {
				due = now.Add(extraReports[0])
			}
			s.report(ctx, all)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		case <-time.After(time.Until(due)):
		case <-changed:
		}
	}
}

// incarnations returns the incarnation of each edge.
func incarnations(edges []model.Node) map[model.NodeName]uint64 {
	out := map[model.NodeName]uint64{}
	for _, n := range edges {
		out[n.Name] = n.Incarnation
	}
	return out
}

// report sends each owner the seats and open claims of this edge. With all, which is set when
// edges joined or left, every edge gets a report, even an empty one, because owners then wait for
// the reports of all edges.
func (s *Seats) report(ctx context.Context, all bool) {
	s.freeEnded()
	s.mu.Lock()
	round := s.nextRound()
	members := s.asker.Members()
	edges := members.View().With(model.EdgeRole) // answers to claims are checked against this view or a later one
	held, asked := map[model.NodeName][]*v1.SeatHeld{}, map[model.NodeName][]*v1.SeatHeld{}
	by := func(m map[model.NodeName][]*v1.SeatHeld, seat Seat) {
		if owner, ok := placement.Owner(edges, model.EdgeRole, seat.Key); ok {
			m[owner.Name] = append(m[owner.Name], toWire(seat))
		}
	}
	for _, seat := range s.held {
		seat.Waiting = seat.Waiting && s.sessions.Waits(seat.Session)
		seat.Idle = s.sessions.IsIdle(seat.Session)
		by(held, seat)
	}
	for _, c := range s.claims {
		by(asked, c.seat)
	}
	for n := range held {
		s.reportsOwed[n] = emptyReports
	}
	for n := range asked {
		s.reportsOwed[n] = emptyReports
	}
	owed := maps.Clone(s.reportsOwed)
	for n, left := range s.reportsOwed {
		if s.reportsOwed[n] = left - 1; left <= 1 {
			delete(s.reportsOwed, n)
		}
	}
	s.mu.Unlock()
	view := viewOf(slices.Collect(maps.Keys(incarnations(edges))))
	for _, n := range edges {
		if !all && owed[n.Name] == 0 {
			continue
		}
		for _, part := range parts(held[n.Name], asked[n.Name]) {
			part.Round, part.View, part.Incarnation = round, view, members.Self().Incarnation
			if err := s.asker.Tell(ctx, n, kit.Seats, part); err != nil {
				s.log.Error("seat report not sent", zap.String("peer", string(n.Name)), zap.Error(err))
			}
		}
	}
}

// parts splits a report into messages. An empty report is one message.
func parts(held, asked []*v1.SeatHeld) []*v1.SeatReport {
	var out []*v1.SeatReport
	for chunk := range slices.Chunk(held, maxPartSeats) {
		out = append(out, &v1.SeatReport{Seats: chunk})
	}
	for chunk := range slices.Chunk(asked, maxPartSeats) {
		out = append(out, &v1.SeatReport{Claimed: chunk})
	}
	if len(out) == 0 {
		out = append(out, &v1.SeatReport{})
	}
	for i, p := range out {
		p.Part, p.Last = uint32(i), i == len(out)-1
	}
	return out
}

// freeEnded frees the seats of sessions that have ended. A claim may have been answered after the end
// of its session.
func (s *Seats) freeEnded() {
	s.mu.Lock()
	of := s.sessions
	ids := slices.Collect(maps.Keys(s.held))
	s.mu.Unlock()
	for _, id := range ids {
		if !of.Holds(id) {
			s.Free(id, false)
		}
	}
}
