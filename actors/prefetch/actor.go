package prefetch

import (
	"context"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
)

// message carries an event to an actor.
type message struct{ event }

// IgnoreDeadLetterLogging tells the actor system not to log the message if its actor has retired.
func (message) IgnoreDeadLetterLogging() {}

// manifestLoaded carries the manifest, nil if loading failed. The shell needs it to find the blobs of
// segments.
type manifestLoaded struct{ m *model.Manifest }

// IgnoreDeadLetterLogging tells the actor system not to log the message if its actor has retired.
func (manifestLoaded) IgnoreDeadLetterLogging() {}

// shell is the actor of one video.
type shell struct {
	s     *Prefetcher
	video model.VideoID
	st    *State

	m       *model.Manifest
	cancels map[uint64]context.CancelFunc // of the fetches under way, by number
}

// Receive is called by the actor system, one message at a time.
func (a *shell) Receive(c actor.Context) {
	switch m := c.Message().(type) {
	case *actor.Stopping:
		for _, cancel := range a.cancels {
			cancel()
		}
		a.s.stopped(a.video, c.Self())
	case manifestLoaded:
		if m.m != nil { // after a failed load, the segments that are planned are in the known one
			a.m = m.m
		}
		a.apply(c, loaded{Segments: segmentCounts(m.m)})
	case message:
		if f, ok := m.event.(filled); ok {
			delete(a.cancels, f.ID)
		}
		a.apply(c, m.event)
	}
}

func (a *shell) apply(c actor.Context, e event) {
	for _, ef := range a.st.apply(time.Now(), e) {
		switch ef := ef.(type) {
		case load:
			a.load(c.Self())
		case fill:
			a.fill(c.Self(), ef)
		case keepFallback:
			a.keepFallback(c.Self(), ef.From)
		case cancel:
			if end := a.cancels[ef.ID]; end != nil {
				end()
			}
		case used:
			a.s.metrics.prefetched.WithLabelValues("used").Inc()
		case unneeded:
			a.s.metrics.prefetched.WithLabelValues("wasted").Add(float64(len(ef.Keys)))
			a.s.ports.Hints.Cold(a.blobs(ef.Keys))
		case retire:
			a.s.retire(a.video, c.Self())
		}
	}
}

func (a *shell) load(self *actor.PID) {
	a.s.tasks.Start(func() {
		ctx, cancel := context.WithTimeout(a.s.tasks.Context(), loadTimeout)
		defer cancel()
		m, err := a.s.ports.Manifests.Manifest(ctx, a.video)
		if err != nil {
			a.s.log.Warn("manifest not loaded", zap.String("video", string(a.video)), zap.Error(err))
			m = nil
		}
		a.s.root.Send(self, manifestLoaded{m})
	})
}

func (a *shell) fill(self *actor.PID, ef fill) {
	done := func(ok bool) { a.s.root.Send(self, message{filled{ID: ef.ID, Key: ef.Key, OK: ok}}) }
	blobs := a.blobs([]key{ef.Key})
	if len(blobs) == 0 {
		done(false)
		return
	}
	ctx, cancel := context.WithTimeout(a.s.tasks.Context(), fillTimeout)
	a.cancels[ef.ID] = cancel
	started := a.s.tasks.Start(func() {
		defer cancel()
		var err error
		for _, b := range blobs { // both variants, if the video is traced
			if err = a.s.ports.Filler.Fill(ctx, b); err != nil {
				break
			}
		}
		a.s.metrics.filled(ctx, err)
		done(err == nil)
	})
	if !started {
		cancel() // the node is shutting down
	}
}

func (a *shell) keepFallback(self *actor.PID, from []key) {
	a.s.tasks.Start(func() {
		if err := a.s.keepFallback(a.s.tasks.Context(), a.video, from); err != nil {
			a.s.log.Debug("fallback is incomplete", zap.String("video", string(a.video)), zap.Error(err))
		}
		a.s.root.Send(self, message{fallbackKept{}})
	})
}

// blobs returns the blobs of these segments, without those that are not in the manifest.
func (a *shell) blobs(keys []key) []model.Blob {
	var out []model.Blob
	for _, k := range keys {
		r := a.m.Rendition(k.Rendition)
		if r != nil && k.Number >= 0 && k.Number < len(r.Segments) {
			for _, b := range r.Segments[k.Number].Variants() {
				out = append(out, *b)
			}
		}
	}
	return out
}

func segmentCounts(m *model.Manifest) map[string]int {
	if m == nil {
		return nil
	}
	out := map[string]int{}
	for _, r := range m.AllRenditions() {
		out[r.Name] = len(r.Segments)
	}
	return out
}
