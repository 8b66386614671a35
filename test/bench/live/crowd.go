package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"

	"github.com/quic-go/quic-go/http3"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

const (
	// inTime is the buffer that our player has left when a part is announced.
	inTime      = 500 * time.Millisecond
	mostViewers = 5000
	mostRatio   = 1.2
)

// audience is a number of viewers who request what our player does.
type audience struct {
	mu        sync.Mutex        // guards the fields below
	announced map[int]time.Time // when the first viewer heard of each part
	took      []time.Duration   // from then until a viewer had it
	bytes     int64
}

// cost is the CPU time during a step, in percent of a core.
type cost struct{ origin, ffmpeg, watcher, edge float64 }

func (s *stage) crowd(ctx context.Context) error {
	var viewers sync.WaitGroup
	defer viewers.Wait()
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	a := &audience{announced: map[int]time.Time{}}
	w := table("viewers", "Mbit/s", "part arrives, p99", "% of a core: origin", "its ffmpeg", "watcher", "edge")
	var costs []cost
	carried := 0
growing:
	for n := 1; n <= mostViewers; carried, n = n, max(50, n*3/2) {
		for i := carried; i < n; i++ {
			transport := &http3.Transport{TLSClientConfig: s.TLS()}
			c := viewer.Client{HTTP: &http.Client{Transport: transport}}.Patient()
			session, err := fleet.Open(ctx, c, s.near, s.logins[2+i%(holders-2)], s.show)
			if viewer.Status(err) == http.StatusServiceUnavailable {
				fmt.Fprintf(w, "the edge admits no more than %d\n", i)
				break growing
			} else if err != nil {
				return errors.Join(err, context.Cause(ctx), w.Flush())
			}
			viewers.Go(func() { end(session.Follow(ctx, func(fleet.Event) {})) })
			viewers.Go(func() { end(errors.Join(a.follow(ctx, c, session), transport.Close())) })
		}
		_ = pause(ctx, 3*time.Second) // the next one reports the end of ctx
		a.take()
		c, err := s.measure(ctx, n)
		took, bytes := a.take()
		late := stats.Quantile(took, 0.99)
		if err != nil && late <= inTime || len(took) == 0 { // a viewer who is far behind may fail
			return errors.Join(fmt.Errorf("%d viewers got %d parts", n, len(took)), err, context.Cause(ctx), w.Flush())
		}
		fmt.Fprintf(w, "%d\t%.0f\t%v\t%.2f\t%.1f\t%.2f\t%.1f\n", n, float64(bytes)*8e-6/s.step.Seconds(),
			late.Round(time.Millisecond), c.origin, c.ffmpeg, c.watcher, c.edge)
		if late > inTime {
			break
		}
		costs = append(costs, c)
	}
	if err := w.Flush(); err != nil || len(costs) < 2 {
		return errors.Join(err, errors.New("the machine carries no crowd"))
	}
	ratio := costs[len(costs)-1].origin / costs[0].origin
	aim(ratio <= mostRatio, "%d viewers cost the origin %.2f times as much as one (at most %v)", carried, ratio, mostRatio)
	return nil
}

// measure returns the cost of the next step.
func (s *stage) measure(ctx context.Context, viewers int) (c cost, err error) {
	into := map[int]*float64{s.origin.PID(): &c.origin, s.watcher.PID(): &c.watcher, s.near.PID(): &c.edge}
	for _, pid := range s.origin.Descendants() {
		into[pid] = &c.ffmpeg
	}
	add := func(sign float64) error {
		for pid, sum := range into {
			used, err := harness.CPU(pid)
			if err != nil {
				return err
			}
			*sum += sign * 100 * used.Seconds() / s.step.Seconds()
		}
		return nil
	}
	var profiles errgroup.Group
	for _, n := range []*harness.Node{s.origin, s.near} {
		if file := fmt.Sprintf("%s/%s-%d.pprof", logs, n.Name, viewers); s.profiles {
			profiles.Go(func() error {
				return n.Profile(ctx, fmt.Sprintf("profile?seconds=%.0f", s.step.Seconds()), file, s.step+time.Minute)
			})
		}
	}
	err = errors.Join(add(-1), pause(ctx, s.step), add(1), profiles.Wait())
	return c, err
}

// follow requests each playlist, key and part, until one fails.
func (a *audience) follow(ctx context.Context, c viewer.Client, session *fleet.Session) error {
	known, err := c.Head(ctx, session.Session, viewer.Head{})
	for err == nil {
		var head viewer.Head
		if head, err = c.Head(ctx, session.Session, known); err == nil && head.Key != known.Key {
			err = c.Served(ctx, session.URL(head.Key))
		}
		for part, heard := known.Next, time.Now(); part < head.Next && err == nil; part++ {
			var size int64
			size, _, err = session.Fetch(ctx, viewer.PartFile(part))
			a.got(part, heard, size)
		}
		known = head
	}
	return err
}

func (a *audience) got(part int, heard time.Time, size int64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if first, ok := a.announced[part]; !ok || heard.Before(first) {
		a.announced[part] = heard
	}
	a.took, a.bytes = append(a.took, time.Since(a.announced[part])), a.bytes+size
}

// take returns what has arrived since the last call.
func (a *audience) take() (took []time.Duration, bytes int64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	took, bytes, a.took, a.bytes = a.took, a.bytes, nil, 0
	return took, bytes
}
