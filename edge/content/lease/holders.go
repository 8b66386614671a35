package lease

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/sharedtick"
)

const (
	// maxAsked limits the edges whose leases one edge learns, and maxNamed those to which it refers a viewer.
	maxAsked = 32
	maxNamed = 3
	// askEvery is ample, because no lease begins without an origin.
	askEvery = 5 * time.Second
	// answerWithin keeps an edge of the lost region from holding up the others' answers.
	answerWithin = 2 * time.Second
)

// Videos lists the videos whose keys this edge can serve.
func (s *Store) Videos() []model.VideoID {
	s.mu.Lock()
	defer s.mu.Unlock()

	var out []model.VideoID
	for _, l := range s.leases {
		if l.keys != nil {
			out = append(out, l.video)
		}
	}
	return out
}

// Holders knows, during an outage of the origins, which other edges have the leases that this one lacks. Edges never pass
// keys to each other, so viewers must go there. Set all exported fields, and call Run. Safe for concurrent use.
type Holders struct {
	Outage func() bool
	Own    func() []model.VideoID
	// Edges lists the edges to which viewers can be sent, best first, and Ask calls Store.Videos at one of them.
	Edges func() []model.Node
	Ask   func(context.Context, model.Node) ([]model.VideoID, error)

	known atomic.Pointer[map[model.VideoID][]string] // nil without an outage
}

// Any reports whether Of can return an edge. It takes no lock.
func (h *Holders) Any() bool {
	known := h.known.Load()
	return known != nil && len(*known) > 0
}

// Of returns the public URLs of edges that can play a video, or none if this edge is as good. Do not modify the result.
func (h *Holders) Of(video model.VideoID) []string {
	known := h.known.Load()
	if known == nil {
		return nil
	}
	return (*known)[video]
}

// Run asks the other edges during each outage, until ctx ends.
func (h *Holders) Run(ctx context.Context) error {
	tick := sharedtick.Ticker(time.Second)
	defer tick.Stop()

	var asked time.Time
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}

		switch {
		case !h.Outage():
			h.known.Store(nil)
		case time.Since(asked) >= askEvery:
			asked = time.Now()
			h.refresh(ctx)
		}
	}
}

func (h *Holders) refresh(ctx context.Context) {
	edges := h.Edges()
	edges = edges[:min(len(edges), maxAsked)]

	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	leased := make([][]model.VideoID, len(edges))
	var asking sync.WaitGroup
	for i, edge := range edges {
		asking.Go(func() { leased[i], _ = h.Ask(ctx, edge) }) // one that does not answer gets no viewers
	}
	asking.Wait()

	known := map[model.VideoID][]string{}
	for i, videos := range leased {
		for _, video := range videos[:min(len(videos), maxLeases)] {
			if len(known[video]) < maxNamed {
				known[video] = append(known[video], edges[i].PublicURL)
			}
		}
	}
	for _, video := range h.Own() {
		delete(known, video)
	}
	h.known.Store(&known)
}
