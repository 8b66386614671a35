// Package audience counts which parts of each video are watched, for how long on which class of device,
// how soon playback starts and how well it plays. It counts requests and player reports, not people:
// it stores no sessions, wallets, addresses or user agents.
package audience

import (
	"context"
	"slices"
	"sort"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// reportInterval is how often the counts go to the origins.
	reportInterval = time.Minute
	maxVideos      = 10_000
	// maxSegments limits the segments in one report.
	maxSegments = 1000
)

// Counter counts. The zero value is not usable, but nil is: it counts nothing. Safe for concurrent use.
type Counter struct {
	mu     sync.RWMutex
	videos map[model.VideoID]*counts
}

type counts struct {
	segments []atomic.Uint32
	startups []atomic.Uint32
	stalls   atomic.Uint32
	watched  [len(model.DeviceClasses)]atomic.Int64 // nanoseconds

	mu         sync.Mutex // guards experience
	experience model.Experience
}

// New makes a Counter.
func New() *Counter { return &Counter{videos: map[model.VideoID]*counts{}} }

// with calls do with the counts of a video that has a number of segments.
func (c *Counter) with(id model.VideoID, segments int, do func(*counts)) {
	if c == nil {
		return
	}
	c.mu.RLock()
	v := c.videos[id]
	if v != nil && len(v.segments) >= segments {
		do(v)
		c.mu.RUnlock()
		return
	}
	c.mu.RUnlock()
	c.mu.Lock()
	defer c.mu.Unlock()
	if v = c.videos[id]; v == nil {
		if len(c.videos) >= maxVideos {
			return
		}
		v = &counts{startups: make([]atomic.Uint32, len(model.StartupBounds)+1)}
		c.videos[id] = v
	}
	if len(v.segments) < segments {
		grown := make([]atomic.Uint32, segments)
		for i := range v.segments {
			grown[i].Store(v.segments[i].Load())
		}
		v.segments = grown
	}
	do(v)
}

// Segment counts a viewer who plays a segment. It runs for every media request, and allocates only for
// the first one of a video in a minute.
func (c *Counter) Segment(id model.VideoID, number, segments int) {
	c.with(id, segments, func(v *counts) {
		if number < len(v.segments) {
			v.segments[number].Add(1)
		}
	})
}

// Watched counts the length of a segment as watch time. The device is one of model.DeviceClasses.
func (c *Counter) Watched(id model.VideoID, device model.DeviceClass, length time.Duration) {
	c.with(id, 0, func(v *counts) { v.watched[slices.Index(model.DeviceClasses[:], device)].Add(int64(length)) })
}

// Started counts a start of playback that took some milliseconds.
func (c *Counter) Started(id model.VideoID, ms float64) {
	c.with(id, 0, func(v *counts) { v.startups[sort.SearchFloat64s(model.StartupBounds, ms)].Add(1) })
}

// Stalled counts a stall.
func (c *Counter) Stalled(id model.VideoID) { c.with(id, 0, func(v *counts) { v.stalls.Add(1) }) }

// Experienced adds what a player reports.
func (c *Counter) Experienced(id model.VideoID, e model.Experience) {
	c.with(id, 0, func(v *counts) {
		v.mu.Lock()
		defer v.mu.Unlock()
		v.experience.Add(e)
	})
}

// Run reports the counts once a minute until ctx ends, then the rest.
func (c *Counter) Run(ctx context.Context, report func(model.Report)) error {
	tick := time.NewTicker(reportInterval)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			c.Report(report)
		case <-ctx.Done():
			c.Report(report)
			return nil
		}
	}
}

// Report reports the counts since the last call.
func (c *Counter) Report(report func(model.Report)) {
	c.mu.Lock()
	videos := c.videos
	c.videos = make(map[model.VideoID]*counts, len(videos))
	c.mu.Unlock()
	for id, v := range videos {
		for _, part := range v.parts() {
			report(model.Report{Type: model.ViewingCounted, Time: time.Now(), Video: id, Counted: &part})
		}
	}
}

// parts returns the counts, without the segments at both ends that nobody watched.
func (v *counts) parts() (out []model.Counted) {
	rest := model.Counted{Stalls: v.stalls.Load(), Experience: v.experience, WatchMS: map[model.DeviceClass]uint64{}}
	for i, device := range model.DeviceClasses {
		if ms := time.Duration(v.watched[i].Load()).Milliseconds(); ms > 0 {
			rest.WatchMS[device] = uint64(ms)
		}
	}
	started := false
	for i := range v.startups {
		rest.Startups = append(rest.Startups, v.startups[i].Load())
		started = started || v.startups[i].Load() > 0
	}
	if !started {
		rest.Startups = nil
	}
	for first := 0; first < len(v.segments); first += maxSegments {
		part := model.Counted{First: first, WatchMS: map[model.DeviceClass]uint64{}}
		for i := first; i < min(first+maxSegments, len(v.segments)); i++ {
			n := v.segments[i].Load()
			if n == 0 && len(part.Segments) == 0 {
				part.First++
				continue
			}
			part.Segments = append(part.Segments, n)
		}
		for len(part.Segments) > 0 && part.Segments[len(part.Segments)-1] == 0 {
			part.Segments = part.Segments[:len(part.Segments)-1]
		}
		if len(part.Segments) > 0 {
			out = append(out, part)
		}
	}
	if len(out) > 0 {
		rest.First, rest.Segments = out[0].First, out[0].Segments
		out[0] = rest
	} else if started || rest.Stalls > 0 || len(rest.WatchMS) > 0 || !rest.Experience.IsZero() {
		out = append(out, rest)
	}
	return out
}
