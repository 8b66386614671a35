package node

import (
	"context"
	"os/signal"
	"syscall"
	"time"

	"go.uber.org/zap"
)

const (
	// playerPause is the longest time between two requests of a player that is watching: the
	// longest segment (6 s) and some time for the response.
	playerPause = 10 * time.Second
	// viewersPoll is how often a stopping node counts its viewers.
	viewersPoll = 250 * time.Millisecond
)

// drainOnStop returns a context that ends after ctx, once the viewers have moved to other edges,
// node.drain_on_stop is over or another signal arrives. Call release when the node has stopped.
func (n *node) drainOnStop(ctx context.Context) (stop context.Context, release func()) {
	limit := n.Conf.Node.DrainOnStop
	if limit <= 0 || n.parts.Viewers == nil {
		return ctx, func() {}
	}
	stop, cancel := context.WithCancel(context.WithoutCancel(ctx))
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		defer cancel()
		select {
		case <-ctx.Done():
			n.drain(stop, limit)
		case <-stop.Done(): // a service has failed
		}
	}()
	return stop, func() { cancel(); <-ended }
}

// drain moves the viewers away and returns when the node can stop.
func (n *node) drain(ctx context.Context, limit time.Duration) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	ctx, ignore := signal.NotifyContext(ctx, syscall.SIGINT, syscall.SIGTERM)
	defer ignore()
	start := time.Now()
	l := lastViewers{viewers: n.parts.Viewers, elsewhere: func() bool { return len(n.OtherEdges().ForSession("", "")) > 0 }}
	if n.Conf.Cluster.Zone != "" {
		l.named = n.Conf.DNS.TTL
	}
	n.Log.Info("node draining before it stops; a second signal stops it at once", zap.Int("sessions", l.viewers.Sessions()), zap.Duration("limit", limit))
	n.Drain.Set(true)
	reason := l.wait(ctx)
	n.Log.Info("node has drained", zap.String("reason", reason), zap.Int("requests", l.viewers.Requests()), zap.Duration("took", time.Since(start)))
}

// lastViewers tells when the viewers of a draining node have left it.
type lastViewers struct {
	viewers   *Viewers
	elsewhere func() bool   // whether another edge can take them
	named     time.Duration // how long DNS resolvers may still send viewers here
}

// wait returns when the viewers have left or ctx ends, with the reason.
func (l lastViewers) wait(ctx context.Context) (reason string) {
	start := time.Now()
	pause := playerPause
	if l.viewers.Sessions() == 0 {
		pause = 0
	}
	tick := time.NewTicker(viewersPoll)
	defer tick.Stop()
	for {
		moved := l.viewers.Moved()
		if moved.Before(start) {
			moved = start
		} else {
			pause = playerPause // it may come back for its next segment
		}
		switch {
		case !l.elsewhere():
			return "no other edge can take its viewers"
		case l.viewers.Requests() == 0 && time.Since(moved) >= pause && time.Since(start) >= l.named:
			return "its viewers have left"
		}
		select {
		case <-ctx.Done():
			return "the drain timed out, or a second signal arrived"
		case <-tick.C:
		}
	}
}
