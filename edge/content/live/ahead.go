package live

import (
	"context"
	"sync"
	"time"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// partsAhead is how many parts are fetched beyond the newest one that a viewer has requested. Players request one
	// at a time, which would leave the link idle for a round trip after each.
	partsAhead = 4
	// aheadTime is how long such a fetch continues without a viewer.
	aheadTime = 3 * time.Second
)

// Blobs fetches the parts that come without their bytes; *cache.Cache implements it.
type Blobs interface {
	Open(ctx context.Context, b model.Blob) (cache.Object, cache.Outcome, error)
}

// demand has the parts of a show that viewers will request next. The zero value has none.
type demand struct {
	mu     sync.Mutex      // guards wanted
	wanted map[int]idRange // by rendition
}

// idRange has the ids after one, up to and including another.
type idRange struct{ after, last int }

// Requested reports that a viewer wants a part of rendition r that has a Blob. The next parts are fetched as soon as
// they exist. A rendition that nobody watches therefore takes nothing of a slow link.
func (s *Shows) Requested(id model.VideoID, r, part int) {
	known, ok := s.followed.Load(id)
	if !ok {
		return
	}

	f := known.(*follower)
	f.demand.add(r, part)
	s.fetchAhead(f)
}

// fetchAhead begins to fetch the wanted parts of the newest view.
func (s *Shows) fetchAhead(f *follower) {
	head := f.view.Load().Head
	if head == nil {
		return
	}

	for _, part := range f.demand.take(head) {
		at := upstream.InShow{Show: f.id, IsPart: true, Rendition: part.rendition, Part: part.ID}
		ctx, cancel := context.WithCancel(At(context.Background(), at))
		time.AfterFunc(aheadTime, cancel)
		_, _, _ = s.blobs.Open(cache.Prefetching(ctx), *part.Blob) // the viewer's own request reports errors
	}
}

func (d *demand) add(r, part int) {
	d.mu.Lock()
	defer d.mu.Unlock()

	if d.wanted == nil {
		d.wanted = map[int]idRange{}
	}
	old := d.wanted[r]
	d.wanted[r] = idRange{after: max(old.after, part), last: max(old.last, part+partsAhead)}
}

type wantedPart struct {
	*hls.Part
	rendition int
}

// take returns the wanted parts that exist and have blobs, each only once.
func (d *demand) take(head *hls.Head) (out []wantedPart) {
	d.mu.Lock()
	defer d.mu.Unlock()

	for r, parts := range head.Parts {
		for _, p := range parts {
			ids := d.wanted[r]
			if p.Blob != nil && p.ID > ids.after && p.ID <= ids.last {
				out = append(out, wantedPart{p, r})
				d.wanted[r] = idRange{after: p.ID, last: ids.last}
			}
		}
	}
	return out
}
