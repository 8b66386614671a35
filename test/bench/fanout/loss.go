package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

const (
	// lossBound limits steps that should take milliseconds.
	lossBound = 30 * time.Second
	// probed is the file requested to test whether a session is served.
	probed = viewer.Master
)

// loss holds the times of one loss after the block was seen.
type loss struct {
	decided  time.Duration // decided_at of the last session's receipt, which is written after its grant has ended
	notified time.Duration // revocation event of the last session
	refused  time.Duration // first 403 of the last session, requested after all events have arrived, so that viewers do not compete with edges for the CPU
	doubted  int           // sessions that were suspended first
	missed   int           // sessions that were served after their revocation event, or got no event
}

// listener reads the event streams of sessions.
type listener struct {
	sessions []*fleet.Session
	events   chan event
	stop     context.CancelFunc
	failed   chan error
	ended    sync.WaitGroup
}

type event struct {
	session int
	fleet.Event
}

// listen returns when every session has reported that it is active.
func listen(ctx context.Context, sessions []*fleet.Session) (*listener, error) {
	ctx, stop := context.WithCancel(ctx)
	l := &listener{sessions: sessions, events: make(chan event, 16*len(sessions)), stop: stop, failed: make(chan error, len(sessions))}
	for i, s := range sessions {
		l.ended.Go(func() {
			l.failed <- s.Follow(ctx, func(t fleet.Event) {
				select {
				case l.events <- event{i, t}:
				case <-ctx.Done():
				}
			})
		})
	}
	return l, l.await(ctx, model.Active, nil)
}

// await waits until every session has reported a state, and calls each for every session.
func (l *listener) await(ctx context.Context, state model.SessionState, each func(event)) error {
	there := map[int]bool{}
	for len(there) < len(l.sessions) {
		select {
		case t := <-l.events:
			if each != nil {
				each(t)
			}
			if t.Info.State == state {
				there[t.session] = true
			}
		case err := <-l.failed:
			if err != nil {
				return err
			}
		case <-ctx.Done():
			return fmt.Errorf("%d of %d sessions reported %s: %w", len(there), len(l.sessions), state, context.Cause(ctx))
		}
	}
	return nil
}

// close waits until the streams have ended.
func (l *listener) close() {
	l.stop()
	l.ended.Wait()
}

// probe requests a file of a revoked session until it is refused.
type probe struct {
	at     time.Time
	served int
	err    error
}

func untilRefused(ctx context.Context, s *fleet.Session) (p probe) {
	for {
		status, err := s.Status(ctx, probed)
		switch {
		case err != nil:
			p.err = err
			return p
		case status == http.StatusForbidden:
			p.at = time.Now()
			return p
		}
		p.served++ // any other status is not a final refusal
	}
}

// lose takes a wallet's pass, measures the loss, and returns the pass.
func (b *bench) lose(ctx context.Context, w viewer.Wallet) (l loss, err error) {
	ctx, cancel := context.WithTimeout(ctx, lossBound)
	defer cancel()
	sessions := b.sessions[w.Address]
	streams, err := listen(ctx, sessions)
	defer streams.close()
	if err != nil {
		return l, err
	}
	probes := make(chan probe, len(sessions))
	heard := make(chan error, 1)
	var last, decided time.Time
	go func() { // ends with await, at the latest with ctx
		heard <- streams.await(ctx, model.RevokedState, func(t event) {
			switch t.Info.State {
			case model.RevokedState:
				last = t.At
				if r := t.Info.Receipt; r != nil && r.DecidedAt.After(decided) {
					decided = r.DecidedAt
				}
			case model.Suspended:
				l.doubted++
			}
		})
	}()
	block, err := b.fleet.Chain.Take(ctx, w)
	if err != nil {
		return l, fmt.Errorf("transfer: %w", err)
	}
	seen, err := b.fleet.Chain.Heads.At(ctx, block.Number)
	if err != nil {
		return l, err
	}
	if err := <-heard; err != nil {
		return l, err
	}
	l.notified, l.decided = last.Sub(seen), decided.Sub(seen)
	for _, s := range sessions {
		go func() { probes <- untilRefused(ctx, s) }() // ends with ctx
	}
	for range sessions {
		p := <-probes
		if p.err != nil {
			return l, p.err
		}
		l.refused = max(l.refused, p.at.Sub(seen))
		if p.served > 0 {
			l.missed++
		}
	}
	if _, err := b.fleet.Chain.Give(ctx, w); err != nil {
		return l, fmt.Errorf("transfer back: %w", err)
	}
	return l, streams.await(ctx, model.Active, nil)
}

// bystander is a wallet that keeps its pass and has a session at every edge.
type bystander struct {
	streams *listener
	heard   int // events after the first
}

func (b *bench) standBy(ctx context.Context) (*bystander, error) {
	streams, err := listen(ctx, b.sessions[b.singles[0].Address])
	return &bystander{streams: streams}, err
}

// look counts the events of the bystander's sessions.
func (s *bystander) look() (int, error) {
	for {
		select {
		case <-s.streams.events:
			s.heard++
		case err := <-s.streams.failed:
			return s.heard, errors.Join(errors.New("an event stream of the bystander ended"), err)
		default:
			return s.heard, nil
		}
	}
}
