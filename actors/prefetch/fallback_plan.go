package prefetch

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// planFallback lists the blobs that let viewers play on for the horizon from these segments, the most urgent first: the
// smallest picture, and the sound that they hear. A newcomer at the beginning comes last.
func planFallback(m *model.Manifest, from []key, horizon time.Duration) []model.Blob {
	p := fallbackPlan{horizon: horizon, due: map[*model.Blob]time.Duration{}}
	p.add(0, &m.Master, m.Captioned, m.Poster)
	if m.AV1 != nil {
		p.add(0, &m.AV1.Master)
	}

	for _, k := range from {
		p.follow(fallbackOf(m, k.Rendition), k.Number, 0)
	}

	p.follow(smallestPicture(m.Renditions), 0, horizon)
	defaultSound := slices.IndexFunc(m.Renditions, func(r model.RenditionContent) bool { return r.Kind == model.AudioRendition })
	if defaultSound >= 0 {
		p.follow(&m.Renditions[defaultSound], 0, horizon)
	}

	slices.SortStableFunc(p.blobs, func(a, b *model.Blob) int { return cmp.Compare(p.due[a], p.due[b]) })
	out := make([]model.Blob, len(p.blobs))
	for i, b := range p.blobs {
		out[i] = *b
	}
	return out
}

type fallbackPlan struct {
	horizon time.Duration
	blobs   []*model.Blob
	due     map[*model.Blob]time.Duration // how soon a viewer would need each
}

func (p *fallbackPlan) add(due time.Duration, blobs ...*model.Blob) {
	for _, b := range blobs {
		if b == nil || b.CID == "" { // a video that is still growing has no playlists
			continue
		}

		earlier, planned := p.due[b]
		if !planned {
			p.blobs = append(p.blobs, b)
		}
		if !planned || due < earlier {
			p.due[b] = due
		}
	}
}

// follow plans for a viewer who begins at a segment after a delay. The rendition may be nil.
func (p *fallbackPlan) follow(r *model.RenditionContent, first int, delay time.Duration) {
	if r == nil {
		return
	}
	p.add(delay, &r.Playlist, &r.Init)

	var played time.Duration
	for n := first; n < len(r.Segments) && played < p.horizon; n++ {
		p.add(delay+played, r.Segments[n].Variants()...)
		played += r.Segments[n].Duration
	}
}

// fallbackOf returns the rendition that replaces one during an outage, nil for one of a replaced file.
func fallbackOf(m *model.Manifest, name string) *model.RenditionContent {
	r := m.Rendition(name)
	switch {
	case r == nil || r.Kind != model.VideoRendition:
		return r
	case m.AV1 != nil && strings.HasPrefix(name, model.AV1Prefix):
		return smallestPicture(m.AV1.Renditions)
	}
	return smallestPicture(m.Renditions)
}

func smallestPicture(ladder []model.RenditionContent) (smallest *model.RenditionContent) {
	for i, r := range ladder {
		if r.Kind == model.VideoRendition && (smallest == nil || r.Height < smallest.Height) {
			smallest = &ladder[i]
		}
	}
	return smallest
}
