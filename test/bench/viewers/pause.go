package main

import (
	"context"
	"fmt"
	"time"
)

// pauseAfter is how long all viewers watch before the edge is stopped.
const pauseAfter = 10 * time.Second

// pause stops the edge for the time in options.pause, as the host of a virtual machine may do. The lines of
// progress show how soon it catches up.
func (a *audience) pause(ctx context.Context, from time.Time) error {
	if a.o.pause == 0 || !until(ctx, from.Add(pauseAfter)) {
		return nil
	}
	say("pausing the edge for %v", a.o.pause)
	if err := a.edge.Freeze(); err != nil {
		return fmt.Errorf("stop the edge: %w", err)
	}
	until(ctx, time.Now().Add(a.o.pause))
	if err := a.edge.Thaw(); err != nil {
		return fmt.Errorf("resume the edge: %w", err)
	}
	return nil
}
