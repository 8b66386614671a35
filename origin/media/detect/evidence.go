package detect

import (
	"math"
	"slices"
)

const (
	// blockSide is the side of the squares that count as independent witnesses, in pixels of the grid. A cell has five.
	blockSide = 8
	// detailRadius separates the mark from slower changes of brightness.
	detailRadius = 6
	// noiseRadius is the neighbourhood in which a pixel's noise is measured.
	noiseRadius = 2
	// leastNoise is the variance in levels that a pixel always counts as having, for rounding and for the mark itself.
	leastNoise = 0.5
	// leastShare is how much of the mark's strength must be left. On white, the mean of both variants differs from the
	// original by up to 4 % of the mark, which a clean copy of that original would show.
	leastShare = 0.05
)

// evidence is what the frames of one key window say about its variant.
type evidence struct {
	blocks []float64 // positive for A
	full   float64   // the sum of the blocks if the copy had the whole mark of A
	frames int
	noise  float64 // sum over the frames
}

func (e *evidence) merge(other *evidence) {
	if e.blocks == nil {
		e.blocks = make([]float64, len(other.blocks))
	}
	for i, b := range other.blocks {
		e.blocks[i] += b
	}
	e.full += other.full
	e.frames += other.frames
	e.noise += other.noise
}

// score measures how well the blocks agree. One block cannot make it large, whatever it shows.
func (e *evidence) score() float64 {
	var sum, squares float64
	for _, b := range e.blocks {
		sum, squares = sum+b, squares+b*b
	}
	if squares == 0 || math.Abs(sum) < leastShare*e.full {
		return 0
	}
	return sum / math.Sqrt(squares)
}

// weighedRest returns what is left of a frame of the copy for the mark, with the weight of each pixel.
func weighedRest(seen, plain plane, visible []bool) plane {
	rest := unexplained(seen, plain, visible)
	weights := weightsOf(rest, visible)
	rest = detailOf(rest, weights)
	for i, weight := range weights.px {
		rest.px[i] *= weight
	}
	return rest
}

// scoreOf returns the score of a weighedRest for the mark of one frame. It is rougher than weigh, and much quicker.
func (s stretch) scoreOf(rest plane, frame int) float64 {
	a, b := s.grey(s.a, frame), s.grey(s.b, frame)
	e := evidence{blocks: make([]float64, 0, rest.area()/blockSide/blockSide)}
	for top := 0; top+blockSide <= rest.h; top += blockSide {
		for left := 0; left+blockSide <= rest.w; left += blockSide {
			var sum float32
			for row := top; row < top+blockSide; row++ {
				at := row*rest.w + left
				px, ofA, ofB := (*[blockSide]float32)(rest.px[at:]), (*[blockSide]byte)(a[at:]), (*[blockSide]byte)(b[at:])
				for i, v := range px {
					sum += v * float32(int32(ofA[i])-int32(ofB[i]))
				}
			}
			e.blocks = append(e.blocks, float64(sum))
		}
	}
	return e.score()
}

// weigh compares a frame of the copy with that of the video without a mark, and with the mark of variant A.
func weigh(seen, plain, mark plane, visible []bool) *evidence {
	rest := unexplained(seen, plain, visible)
	weights := weightsOf(rest, visible)
	rest, mark = detailOf(rest, weights), detailOf(mark, weights)
	columns := (seen.w + blockSide - 1) / blockSide
	e := &evidence{blocks: make([]float64, columns*((seen.h+blockSide-1)/blockSide)), frames: 1}
	var misses []float32
	for i, weight := range weights.px {
		e.blocks[i/seen.w/blockSide*columns+i%seen.w/blockSide] += float64(weight * rest.px[i] * mark.px[i])
		e.full += float64(weight * mark.px[i] * mark.px[i])
		if i%7 == 0 && visible[i] { // a sample is enough
			misses = append(misses, rest.px[i]*rest.px[i])
		}
	}
	if slices.Sort(misses); len(misses) > 0 {
		e.noise = math.Sqrt(float64(misses[len(misses)/2]))
	}
	return e
}

// unexplained returns what a copy has beyond the plain frame, after a change of its brightness curve, a slight shift,
// and some blurring or sharpening.
func unexplained(seen, plain plane, visible []bool) plane {
	const count = 7
	terms := func(i int) [count]float64 {
		const mid = 128
		level := float64(plain.px[i])/mid - 1
		dx, dy := plain.slope(i)
		around := plain.px[i-1] + plain.px[i+1] + plain.px[i-plain.w] + plain.px[i+plain.w] - 4*plain.px[i]
		return [count]float64{1, level, level * level, level * level * level, float64(dx), float64(dy), float64(around)}
	}
	rest := newPlane(seen.size)
	for range 2 { // the second round gives little weight to what covers the picture
		equations := newLeastSquares(count)
		for i := 0; i < len(visible); i += 3 { // a sample is enough
			if visible[i] {
				t := terms(i)
				equations.add(float64(seen.px[i]), 1/(4+float64(rest.px[i]*rest.px[i])), t[:]...)
			}
		}
		factors := equations.solve()
		for i, isVisible := range visible {
			if !isVisible {
				continue
			}
			expected := 0.0
			for k, t := range terms(i) {
				expected += factors[k] * t
			}
			rest.px[i] = seen.px[i] - float32(expected)
		}
	}
	return rest
}

// weightsOf trusts each pixel as much as its neighbourhood is explained. Edges and motion get little weight.
func weightsOf(rest plane, visible []bool) plane {
	slow, squares := rest.blurred(detailRadius), newPlane(rest.size)
	for i, v := range rest.px {
		squares.px[i] = (v - slow.px[i]) * (v - slow.px[i])
	}
	weights := squares.blurred(noiseRadius)
	for i, variance := range weights.px {
		if weights.px[i] = 0; visible[i] {
			weights.px[i] = 1 / (leastNoise + variance)
		}
	}
	return weights
}

// detailOf subtracts the weighted mean of its surroundings from each pixel.
func detailOf(p, weights plane) plane {
	out := newPlane(p.size)
	for i, v := range p.px {
		out.px[i] = v * weights.px[i]
	}
	sums, totals := out.blurred(detailRadius), weights.blurred(detailRadius)
	for i, v := range p.px {
		if out.px[i] = 0; weights.px[i] > 0 {
			out.px[i] = v - sums.px[i]/max(totals.px[i], 1e-9)
		}
	}
	return out
}
