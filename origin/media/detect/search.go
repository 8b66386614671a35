package detect

import (
	"cmp"
	"context"
	"math"
	"slices"
)

const (
	// samples is how many frames show where a picture has borders, and where it moves.
	samples = 48
	// tried is how many of the guessed views are refined.
	tried = 4
	// fitPairs is how many frames a view is fitted to.
	fitPairs = 10
	// minLikeness is the correlation below which two pictures show different things.
	minLikeness = 0.7
	// sureLikeness is the correlation that no other turn of the copy would exceed.
	sureLikeness = 0.85
	// otherSpeed is how much smaller the mismatch must be than at normal speed. In a still picture all speeds are alike.
	otherSpeed = 0.8
)

// place is where a part of a copy is in the video.
type place struct {
	view  view
	cover cover
	timing
	likeness float64 // mean correlation with the video's key frames
}

// visible reports for each pixel of a grid whether the copy shows it uncovered.
func (p place) visible(grid size) []bool { return p.cover.around(p.view, grid) }

// searcher finds the place of one span.
type searcher struct {
	*reader
	span   span
	small  []picture // its frames, at half their size
	counts []poll    // how many of them each timing puts at a key frame
}

func (r *reader) newSearcher(s span) (searcher, error) {
	out := searcher{reader: r, span: s, counts: r.video.newPolls(s)}
	ones := slices.Repeat([]float32{1}, len(r.video.keyThumbs))
	for n := s.first; n < s.end; n++ {
		f, err := r.copy.halfFrame(n)
		if err != nil {
			return out, err
		}

		out.small = append(out.small, f)
		for _, p := range out.counts {
			p.voteForKeys(n, ones)
		}
	}
	return out, nil
}

// search finds the place of some frames. Its likeness is low if they are not of this video.
func (r *reader) search(ctx context.Context, s span) (best place, err error) {
	frames, err := r.samplesAround(s)
	if err != nil {
		return place{}, err
	}

	finder, err := r.newSearcher(s)
	if err != nil {
		return place{}, err
	}

	first := 0
	if r.known != nil {
		first = r.known.view.quarters()
	}
	for n := 0; n < Turns && best.likeness < sureLikeness; n++ {
		p, err := finder.bestOf(ctx, guesses(r.video.keySamples, frames, r.shapes(), (first+n)%Turns))
		if err != nil {
			return place{}, err
		}
		if p.likeness > best.likeness {
			best = p
		}
	}
	return best, nil
}

// bestOf refines the most promising of some views, and returns the best place.
func (s searcher) bestOf(ctx context.Context, views []view) (best place, err error) {
	rough := make([]place, len(views))
	for i, v := range views {
		rough[i] = s.timed(place{view: v}, s.video.keyRough, nil)
		if err := ctx.Err(); err != nil {
			return place{}, err
		}
	}

	// The first is the whole picture. It is always tried, because a cover can make it look worse than any other.
	slices.SortStableFunc(rough[1:], func(a, b place) int { return cmp.Compare(b.likeness, a.likeness) })
	for _, p := range rough[:min(1+tried, len(rough))] {
		for range 2 { // a better view may find another timing, whose frames then improve the view
			if p, err = s.refine(ctx, p); err != nil {
				return place{}, err
			}
		}
		if p.likeness > best.likeness {
			best = p
		}
	}
	return best, nil
}

// samplesAround returns frames from which the views of a span are guessed.
func (r *reader) samplesAround(s span) (frames []plane, err error) {
	const context = 3 * 60 * copyRate // frames before and after: a short piece may hardly move
	for _, n := range (span{max(0, s.first-context), min(r.copy.count(), s.end+context)}).spread(samples) {
		f, err := r.copy.frame(n)
		if err != nil {
			return nil, err
		}
		frames = append(frames, f.seen(whole(), r.copy.withArea(markPixels)))
	}
	return frames, nil
}

func (r *reader) shapes() shapes {
	return shapes{video: size{r.video.rendition.Width, r.video.rendition.Height}, copy: r.copy.size}
}

// refine fits the view of a place to the key frames there, and looks for the timing again.
func (s searcher) refine(ctx context.Context, p place) (place, error) {
	v := s.video
	first := max(0, int(math.Ceil(p.at(s.span.first)/v.segmentSeconds())))
	end := min(len(v.keyThumbs), int(p.at(s.span.end-1)/v.segmentSeconds())+1)
	if p.likeness == 0 || first >= end {
		return place{}, nil
	}

	var pairs []pair
	for _, segment := range (span{first, end}).spread(fitPairs) {
		ofVideo, err := v.keyFrame(ctx, segment)
		if err != nil {
			return p, err
		}
		ofCopy, err := s.copy.frame(p.frameAt(float64(segment) * v.segmentSeconds()))
		if err != nil {
			return p, err
		}
		pairs = append(pairs, pair{ofCopy, ofVideo})
	}

	p.cover = findCover(p.view, pairs, v.thumb)
	p.view = fit(p.view, p.cover, pairs, v.rough, v.thumb, v.grid.withArea(markPixels/4))
	visible := p.visible(v.thumb)
	return s.timed(p, v.standardKeys(visible), visible), nil
}

// timed compares each frame with each of the video's key frames, and returns the place with its best timing.
func (s searcher) timed(p place, keys []plane, visible []bool) place {
	polls, likenesses := s.video.newPolls(s.span), make([]float32, len(keys))
	for i, f := range s.small {
		compare(f.seen(p.view, keys[0].size).standardized(visible), keys, likenesses)
		for _, poll := range polls {
			poll.voteForKeys(s.span.first+i, likenesses)
		}
	}

	p.timing, p.likeness = mostAlike(polls, s.counts)
	return p
}

// mostAlike returns the timing with the highest mean likeness, given the sums and their counts for each speed.
func mostAlike(sums, counts []poll) (best timing, likeness float64) {
	toBeat := 0.0
	for i, p := range sums {
		enough := slices.Max(counts[i].sums) / 2 // the span may reach beyond the video, but a few frames can match by chance
		for slot, sum := range p.sums {
			count := counts[i].sums[slot]
			mean := float64(sum / max(1, count))
			if count >= enough && mean > toBeat {
				best, likeness, toBeat = p.timingOf(slot), mean, mean
			}
		}
		if p.speed == 1 {
			toBeat = 1 - otherSpeed*(1-likeness)
		}
	}
	return best, likeness
}
