package main

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/edge/content/live"
	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

// showViewers do at each edge what a player's requests for both renditions would.
type showViewers struct {
	c       *cluster
	show    model.VideoID
	ctx     context.Context
	cancel  context.CancelFunc
	playing sync.WaitGroup

	mu      sync.Mutex // guards the rest
	since   time.Time
	arrived map[upstream.InShow][]time.Time // at each edge, the earliest first
}

func (c *cluster) watchShow(show model.VideoID, edges []*edge) *showViewers {
	v := &showViewers{c: c, show: show, arrived: map[upstream.InShow][]time.Time{}}
	v.ctx, v.cancel = context.WithCancel(c.ctx)
	v.add(edges)
	return v
}

func (v *showViewers) add(edges []*edge) {
	for _, e := range edges {
		for rendition := range 2 {
			v.playing.Go(func() {
				if err := v.play(e, rendition); v.ctx.Err() == nil {
					v.c.fail(fmt.Errorf("the show at %s: %w", e.base.Conf.Node.Name, err))
				}
			})
		}
	}
}

// play fetches one part after another, from the first that is new.
func (v *showViewers) play(e *edge, rendition int) error {
	at := upstream.InShow{Show: v.show, IsPart: true, Rendition: rendition, Part: -1}
	for v.ctx.Err() == nil {
		view, err := e.parts.Shows.View(v.ctx, v.show)
		if err != nil {
			return err
		}
		if view.Interrupted || rendition >= len(view.Parts) {
			return fmt.Errorf("it has %d renditions; interrupted: %t", len(view.Parts), view.Interrupted)
		}

		if at.Part < 0 {
			at.Part = view.NextID(rendition)
		}
		for ; at.Part < view.NextID(rendition); at.Part++ {
			if err := v.fetch(e, at, view.Part(rendition, at.Part)); err != nil {
				return err
			}
		}

		select {
		case <-view.Outdated:
		case <-v.ctx.Done():
		}
	}
	return nil
}

func (v *showViewers) fetch(e *edge, at upstream.InShow, part *hls.Part) error {
	if part == nil {
		return fmt.Errorf("part %d is missing", at.Part)
	}
	if part.Blob != nil {
		e.parts.Shows.Requested(at.Show, at.Rendition, at.Part)
		o, _, err := e.parts.ShowBlobs.Open(live.At(v.ctx, at), *part.Blob)
		if err != nil {
			return err
		}
		if _, err := o.Bytes(v.ctx); err != nil {
			return err
		}
	}

	v.mu.Lock()
	defer v.mu.Unlock()
	v.arrived[at] = append(v.arrived[at], time.Now())
	return nil
}

// reset leaves the parts that have arrived so far out of delays.
func (v *showViewers) reset() {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.since = time.Now()
}

// delays returns how long after the first edge each other one had a part, in ms.
func (v *showViewers) delays() (ms []float64) {
	v.c.check(nil)
	v.mu.Lock()
	defer v.mu.Unlock()

	for _, times := range v.arrived {
		if times[len(times)-1].Before(v.since) {
			continue
		}
		for _, at := range times[1:] {
			ms = append(ms, at.Sub(times[0]).Seconds()*1000)
		}
	}
	slices.Sort(ms)
	return ms
}

// stop returns the delays.
func (v *showViewers) stop() []float64 {
	defer v.playing.Wait()
	defer v.cancel()
	return v.delays()
}
