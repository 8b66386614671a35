package upgrade

import (
	"context"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/test/harness/viewer"
)

// pace is the time between two segment requests. Segments last 2 s.
const pace = 500 * time.Millisecond

// player plays one session endlessly with its first ticket. If an edge does not answer, it tries
// the other one, as real players do.
type player struct {
	site    *site
	name    string
	session viewer.Session
	edge    int // index of the edge in use

	mu      sync.Mutex // guards the fields below
	seen    time.Time  // time of the last segment
	gap     time.Duration
	trouble error // last error during the longest gap
	refused []error
	played  int
}

// run plays until ctx ends.
func (p *player) run(ctx context.Context) {
	tick := time.NewTicker(pace)
	defer tick.Stop()
	for n := 0; ctx.Err() == nil; {
		err := play(ctx, p.site.Cluster.Viewer(), p.session.At(p.site.Edges[p.edge]), n)
		if ctx.Err() != nil {
			return
		}
		p.note(err)
		if err != nil {
			p.edge = (p.edge + 1) % len(p.site.Edges)
		} else {
			n++
		}
		select {
		case <-ctx.Done():
		case <-tick.C:
		}
	}
}

func (p *player) note(err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if d := time.Since(p.seen); d > p.gap {
		p.gap = d
		if err != nil {
			p.trouble = err
		}
	}
	if err == nil {
		p.seen = time.Now()
		p.played++
	}
	if slices.Contains([]int{http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound}, viewer.Status(err)) {
		p.refused = append(p.refused, err)
	}
}

// playedSince reports whether the player got a segment after a moment.
func (p *player) playedSince(moment time.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.seen.After(moment)
}

// look returns what happened since the last call.
func (p *player) look() (played int, gap time.Duration, refused []error, trouble error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	played, gap, refused, trouble = p.played, max(p.gap, time.Since(p.seen)), p.refused, p.trouble
	p.played, p.gap, p.trouble, p.refused = 0, 0, nil, nil
	return played, gap, refused, trouble
}

// play fetches the playlists and decrypts the n-th segment. The video repeats at its end.
func play(ctx context.Context, c viewer.Client, s viewer.Session, n int) error {
	list, err := c.Playlist(ctx, s)
	if err == nil {
		_, err = c.Play(ctx, s, list.Segments[n%len(list.Segments)])
	}
	return err
}
