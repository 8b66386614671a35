// Package lifecycle starts the long-running parts of a process in order, and stops them in reverse
// order when the process ends or a part fails.
package lifecycle

import (
	"context"
	"fmt"
	"sync"
	"time"

	"go.uber.org/zap"
)

// Group has the parts of a process. Add a part after those that it depends on: Run starts them in
// that order and stops them in reverse.
type Group struct {
	log   *zap.Logger
	grace time.Duration
	parts []part
}

type part struct {
	name string
	run  func(context.Context) error
}

// NewGroup makes an empty group. Grace is how long each part may take to stop.
func NewGroup(log *zap.Logger, grace time.Duration) *Group {
	return &Group{log: log.Named("life"), grace: grace}
}

// Go adds a part that runs until its context ends.
func (g *Group) Go(name string, run func(context.Context) error) {
	g.parts = append(g.parts, part{name, run})
}

// OnStop adds a function to call after all parts added later have stopped, such as closing a
// database.
func (g *Group) OnStop(name string, stop func() error) {
	g.Go(name, func(ctx context.Context) error {
		<-ctx.Done()
		return stop()
	})
}

// Run runs all parts until ctx ends or one of them returns, then stops the others in reverse order.
// It returns the first failure, nil if ctx ended.
func (g *Group) Run(ctx context.Context) error {
	ended := make(chan error, len(g.parts))
	running := make([]func() bool, 0, len(g.parts))
	for _, p := range g.parts {
		running = append(running, g.start(p, ended))
	}
	var first error
	select {
	case <-ctx.Done():
	case first = <-ended:
	}
	for i := len(running) - 1; i >= 0; i-- {
		if !running[i]() {
			g.log.Error("part did not stop in time", zap.String("part", g.parts[i].name), zap.Duration("took", g.grace))
		}
	}
	return first
}

// start runs p. Stop cancels it and reports whether it ended in time.
func (g *Group) start(p part, ended chan<- error) (stop func() bool) {
	ctx, cancel := context.WithCancel(context.Background())
	var done sync.WaitGroup
	done.Go(func() {
		err := p.run(ctx)
		switch {
		case err != nil:
			ended <- fmt.Errorf("%s: %w", p.name, err)
		case ctx.Err() == nil:
			ended <- fmt.Errorf("%s: stopped unexpectedly", p.name)
		}
	})
	return func() bool {
		cancel()
		stopped := make(chan struct{})
		go func() { done.Wait(); close(stopped) }() // ends with the part
		select {
		case <-stopped:
			return true
		case <-time.After(g.grace):
			return false
		}
	}
}
