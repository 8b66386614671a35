package detect

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
)

// A slide looks the same for minutes, so its picture tells neither the time nor the speed. The mark does, because each
// segment has another pattern. Only the size of a score counts here, so both variants fit equally well.

const (
	// maxAlike is how many segments a piece is compared with. With the default segments, that is a slide of ten minutes.
	maxAlike = 300
	// asAlike is how much less a key frame may resemble a frame than the best one does, and still be the same slide.
	asAlike = 0.1
	// keysAtOnce is how many segments are in memory while their key frames are decoded.
	keysAtOnce = 16
)

// timingByMark returns the timing with which a piece shows most of the mark, and false if that may be chance.
func (r *reader) timingByMark(ctx context.Context, piece span, p place) (timing, bool, error) {
	nearest, segments, err := r.alikeSegments(piece, p)
	if err != nil {
		return timing{}, false, err
	}
	keys, err := r.video.decodeKeys(ctx, segments)
	if err != nil {
		return timing{}, false, err
	}

	polls, visible := r.video.newPolls(piece), p.visible(r.video.grid)
	for n := piece.first; n < piece.end; n++ {
		at, isDecoded := slices.BinarySearch(segments, nearest[n-piece.first])
		if !isDecoded {
			continue
		}
		f, err := r.copy.frame(n)
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return timing{}, false, err
		}

		plain, _ := keys.parts(at)
		rest := weighedRest(f.seen(p.view, r.video.grid), plain, visible)
		for i, segment := range segments {
			score := math.Abs(keys.scoreOf(rest, i))
			if score < minScore {
				continue
			}
			for _, poll := range polls {
				poll.voteForSegment(n, segment, float32(score))
			}
		}
	}

	var best timing
	most := float32(minScore*(piece.end-piece.first)) / 8 // as if an eighth of the frames were just readable
	for _, poll := range polls {
		if sum := slices.Max(poll.sums); sum > most {
			best, most = poll.timingOf(slices.Index(poll.sums, sum)), sum
		}
	}
	return best, best.speed != 0, nil
}

// alikeSegments returns the segment that each frame resembles most, and in their order all that one could be.
func (r *reader) alikeSegments(piece span, p place) (nearest, segments []int, err error) {
	visible := p.visible(r.video.thumb)
	keys := r.video.standardKeys(visible)
	likenesses := make([]float32, len(keys))
	behind := slices.Repeat([]float32{math.MaxFloat32}, len(keys)) // the best key frame, for the frame where that is least

	for n := piece.first; n < piece.end; n++ {
		f, err := r.copy.frame(n)
		if err != nil {
			return nil, nil, err
		}

		compare(f.seen(p.view, r.video.thumb).standardized(visible), keys, likenesses)
		best := slices.Max(likenesses)
		nearest = append(nearest, slices.Index(likenesses, best))
		for segment, likeness := range likenesses {
			behind[segment] = min(behind[segment], best-likeness)
		}
	}

	for segment := range keys {
		if behind[segment] <= asAlike {
			segments = append(segments, segment)
		}
	}
	slices.SortStableFunc(segments, func(a, b int) int { return cmp.Compare(behind[a], behind[b]) })
	segments = segments[:min(maxAlike, len(segments))]
	slices.Sort(segments)
	return nearest, segments, nil
}

// decodeKeys returns the first frames of some segments, numbered from 0.
func (v *video) decodeKeys(ctx context.Context, segments []int) (stretch, error) {
	keys := stretch{grid: v.grid, end: len(segments)}
	for some := range slices.Chunk(segments, keysAtOnce) {
		s, err := v.decodeBoth(ctx, some, onlyKeys)
		if err != nil {
			return keys, err
		}
		if s.end < len(some) {
			return keys, fault.New("origin/media/detect.decodeKeys", fault.Corrupt, "a segment has no key frame")
		}
		keys.a, keys.b = append(keys.a, s.a...), append(keys.b, s.b...)
	}
	return keys, nil
}
