package session

import (
	"context"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/streamgate/streamgate/internal/model"
)

// OwnershipChanged passes a change of ownership to the sessions that it affects, and to no
// others. The edge's ledger calls it for the changes of each chain in journal order. ctx
// carries the trace that began with the block. It does not block.
func (s *Service) OwnershipChanged(ctx context.Context, c model.OwnershipChange) {
	m := tokenMoved{Change: c, ReceivedAt: time.Now(), Confirmed: s.confirmedAt(c.Block.Chain), Span: trace.SpanContextFromContext(ctx)}
	for _, e := range s.index.affected(c) {
		s.send(e, m)
	}
}

// ownershipChanged asks whether the right still stands. The event alone proves nothing: it
// may be outdated, or come from a branch that the chain has left.
func (s *State) ownershipChanged(now time.Time, e tokenMoved) []effect {
	c := e.Change
	s.noteReceivedToken(c)
	s.holdForChange(c)
	switch {
	case c.Undone:
		s.lowerFloor(c.Block)
	case s.floor.of(c.Block.Chain).Hash == c.Block.Hash && !c.Block.Hash.IsZero():
		// The right was decided at this block, or a watcher is being asked about it: if several
		// tokens move in one block, one question is enough. A change reported a second time, by
		// another watcher, does get a new question if the evidence is of another block: the first
		// answer may have come from a watcher on a different branch.
		return nil
	default:
		s.raiseFloor(c.Block)
	}
	s.cause = &c
	if s.changedAt.IsZero() {
		s.changedAt = e.ReceivedAt
	}
	// A vague change (no token named) affects all sessions that depend on the contract, and most
	// of them lost nothing. Their questions are not urgent.
	return s.askAboutChange(now, !c.Vague(), e.Confirmed)
}

// askAboutChange asks a watcher because of a change. Confirmed is when the chain's head was last
// confirmed: the right may have been lost right after that. So the session is suspended as soon as
// the gate's max_staleness has passed since then, even if Config.Patience has not: a node that
// slept or was cut off must not serve any longer.
func (s *State) askAboutChange(now time.Time, urgent bool, confirmed time.Time) []effect {
	s.newGate = false
	out := s.ask(now, urgent)
	if s.suspendAt.IsZero() {
		return out
	}
	if limit := confirmed.Add(s.gate.MaxStaleness); !confirmed.IsZero() && limit.Before(s.suspendAt) {
		s.suspendAt = limit
	}
	if now.Before(s.suspendAt) {
		return out
	}
	s.unconfirmed, s.suspendAt = true, time.Time{}
	return append(s.settle(now), out...)
}
