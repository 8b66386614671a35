package main

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node"
	edgerole "github.com/streamgate/streamgate/node/edge"
)

// reportEvery is how often an edge reports its statistics.
const reportEvery = time.Minute

// edge is an edge in this process. base and parts are set when built is closed.
type edge struct {
	firstReport time.Duration // edges that start together would otherwise all report at once
	built       chan struct{}
	base        *node.Base
	parts       server.Parts

	mu      sync.Mutex // guards viewers
	viewers []*session // oldest first
}

func newEdge(firstReport time.Duration) *edge {
	return &edge{firstReport: firstReport, built: make(chan struct{})}
}

// run runs the node until ctx ends.
func (e *edge) run(ctx context.Context, c conf.Config) error {
	if err := errors.Join(conf.ApplyVariables(nil, &c), c.Validate()); err != nil {
		return err
	}
	return node.Run(ctx, c, "scale", []node.Role{{Name: model.EdgeRole, Build: e.build}})
}

func (e *edge) build(_ context.Context, b *node.Base) (node.Parts, error) {
	p, err := edgerole.BuildHeadless(b, func(parts server.Parts) { e.parts = parts })
	if err != nil {
		return p, err
	}
	// The first two tune the whole process. Seats connect every edge to every other, which is too much for one machine and
	// costs origin and watcher nothing.
	p.Services = slices.DeleteFunc(p.Services, func(s node.Service) bool {
		return slices.Contains([]string{"heap floor", "huge pages", "seats"}, s.Name)
	})
	i := slices.IndexFunc(p.Services, func(s node.Service) bool { return s.Name == "statistics" })
	if i < 0 {
		return p, errors.New(`the edge has no service "statistics"`)
	}
	report := p.Services[i].Run
	p.Services[i].Run = func(ctx context.Context) error {
		first, cancel := context.WithTimeout(ctx, e.firstReport) // the service reports when it ends
		defer cancel()
		return errors.Join(report(first), report(ctx))
	}
	p.AddService("viewers", e.play)
	e.base = b
	close(e.built)
	return p, nil
}

// ready returns nil if the edge takes viewers and sees a number of nodes.
func (e *edge) ready(nodes int) error {
	if seen := len(e.base.Members.View().Nodes); seen != nodes {
		return fmt.Errorf("%s sees %d of %d nodes", e.base.Conf.Node.Name, seen, nodes)
	}
	return e.parts.Ready()
}

// play does what the viewers' requests for segments would: it uses their sessions, and counts for the statistics.
// Unused sessions would each be reported as idle, and again when allStillWatch looks at them.
func (e *edge) play(ctx context.Context) error {
	for tick := time.Tick(segmentTime); ; {
		select {
		case <-ctx.Done():
			return nil
		case <-tick:
		}
		e.mu.Lock()
		for _, s := range e.viewers {
			e.parts.Sessions.Grant(s.ticket)
			if s.early {
				continue // that was the ping of its event stream
			}
			s.segment = (s.segment + 1) % segments
			e.parts.Audience.Segment(s.video, s.segment, segments)
		}
		e.mu.Unlock()
	}
}

// backlog returns the age of the oldest event that no origin has yet.
func (e *edge) backlog() (age time.Duration, err error) {
	err = e.base.DB.Bucket("event_outbox").Scan(nil, nil, func(key, _ []byte) (bool, error) {
		age = time.Since(time.Unix(0, int64(binary.BigEndian.Uint64(key))))
		return false, nil
	})
	return age, err
}

// work counts what edges have asked of origin and watcher.
type work struct {
	rechecks  float64
	decisions float64            // other than rechecks
	failed    map[string]float64 // by metric and outcome
}

// addWork adds the edge's counters to w.
func (e *edge) addWork(w *work) error {
	families, err := e.base.Metrics.Gather()
	for _, f := range families {
		if f.GetName() == "streamgate_session_decisions_total" {
			for _, m := range f.GetMetric() {
				w.decisions += m.GetCounter().GetValue()
			}
		}
		rechecks := f.GetName() == "streamgate_session_rereads_total"
		if !rechecks && f.GetName() != "streamgate_fill_calls_total" {
			continue
		}
		for _, m := range f.GetMetric() {
			for _, l := range m.GetLabel() {
				switch outcome := l.GetValue(); {
				case l.GetName() != "outcome":
				case rechecks && outcome != "failed":
					w.rechecks += m.GetCounter().GetValue()
				case outcome != "ok":
					w.failed[f.GetName()+" "+outcome] += m.GetCounter().GetValue()
				}
			}
		}
	}
	return err
}
