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
)

// place is where a part of a copy is in the video.
type place struct {
	view     view
	offset   float64 // seconds to add to a time of the copy
	likeness float64 // mean correlation with the video's key frames
}

// search finds the place of some frames. Its likeness is low if they are not of this video.
func (r *reader) search(ctx context.Context, s span) (place, error) {
	views, err := r.guess(s)
	if err != nil {
		return place{}, err
	}
	rough, err := r.bestOffsets(ctx, s, views, r.video.keyRough, nil)
	if err != nil {
		return place{}, err
	}
	slices.SortStableFunc(rough, func(a, b place) int { return cmp.Compare(b.likeness, a.likeness) })
	var best place
	for _, p := range rough[:min(tried, len(rough))] {
		for range 2 { // a better view may find another offset, whose frames then improve the view
			if p, err = r.refine(ctx, s, p); err != nil {
				return place{}, err
			}
		}
		if p.likeness > best.likeness {
			best = p
		}
	}
	return best, nil
}

// guess returns the views to try for some frames.
func (r *reader) guess(s span) ([]view, error) {
	const context = 3 * 60 * copyRate // frames before and after: a short piece may hardly move
	var frames []plane
	for _, n := range (span{max(0, s.first-context), min(r.copy.count(), s.end+context)}).spread(samples) {
		f, err := r.copy.frame(n)
		if err != nil {
			return nil, err
		}
		frames = append(frames, f.seen(whole(), r.copy.withArea(markPixels)))
	}
	return guesses(r.video.keySamples, frames, r.shape()), nil
}

// shape returns the video's aspect ratio divided by the copy's.
func (r *reader) shape() float64 {
	of := r.video.rendition
	return float64(of.Width*r.copy.h) / float64(of.Height*r.copy.w)
}

// refine fits the view of a place to the key frames there, and looks for the offset again.
func (r *reader) refine(ctx context.Context, s span, p place) (place, error) {
	v := r.video
	first := max(0, int(math.Ceil((timeOf(s.first)+p.offset)/v.segmentSeconds())))
	end := min(len(v.keyThumbs), int((timeOf(s.end-1)+p.offset)/v.segmentSeconds())+1)
	if first >= end {
		return place{view: p.view}, nil
	}
	var pairs []pair
	for _, segment := range (span{first, end}).spread(fitPairs) {
		ofVideo, err := v.keyFrame(ctx, segment)
		if err != nil {
			return p, err
		}
		ofCopy, err := r.copy.frame(int(math.Round((float64(segment)*v.segmentSeconds() - p.offset) * copyRate)))
		if err != nil {
			return p, err
		}
		pairs = append(pairs, pair{ofCopy, ofVideo})
	}
	fitted := fit(p.view, pairs, v.rough, v.thumb, v.grid.withArea(markPixels/4))
	visible := fitted.visible(v.thumb)
	keys := make([]plane, len(v.keyThumbs))
	for i, k := range v.keyThumbs {
		keys[i] = k.standardized(visible)
	}
	found, err := r.bestOffsets(ctx, s, []view{fitted}, keys, visible)
	if err != nil {
		return p, err
	}
	return found[0], nil
}

// bestOffsets compares each frame with each of the video's key frames, and returns the best place for each view.
func (r *reader) bestOffsets(ctx context.Context, s span, views []view, keys []plane, visible []bool) ([]place, error) {
	step := r.video.segmentSeconds() * copyRate // frames of the copy between two key frames
	// Slot i is for the offset at which the last frame of the span is i frames into the video.
	slots := int(math.Round(float64(len(keys)-1)*step)) + s.end - s.first
	sums, counts := make([][]float32, len(views)), make([]int, slots)
	for i := range sums {
		sums[i] = make([]float32, slots)
	}
	for n := s.first; n < s.end; n++ {
		f, err := r.copy.frame(n)
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
		for i, v := range views {
			seen := f.seen(v, keys[0].size).standardized(visible)
			for k, key := range keys {
				slot := int(math.Round(float64(k)*step)) + s.end - 1 - n
				if sums[i][slot] += dot(seen, key); i == 0 {
					counts[slot]++
				}
			}
		}
	}
	out := make([]place, len(views))
	enough := (slices.Max(counts) + 1) / 2 // the span may reach beyond the video, but a few frames can match by chance
	for i, v := range views {
		out[i].view = v
		for slot, sum := range sums[i] {
			if likeness := float64(sum) / float64(max(1, counts[slot])); counts[slot] >= enough && likeness > out[i].likeness {
				out[i].offset, out[i].likeness = timeOf(slot-(s.end-1)), likeness
			}
		}
	}
	return out, nil
}
