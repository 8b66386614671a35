package detect

import "math"

// size is that of a picture, in pixels.
type size struct{ w, h int }

func (s size) area() int { return s.w * s.h }

// withArea returns the size of the same shape that has about this many pixels.
func (s size) withArea(pixels int) size {
	scale := math.Sqrt(float64(pixels) / float64(s.area()))
	even := func(side int) int { return max(4, 2*int(math.Round(float64(side)*scale/2))) }
	return size{even(s.w), even(s.h)}
}

// plane has a number for each pixel, row by row.
type plane struct {
	size
	px []float32
}

func newPlane(s size) plane { return plane{s, make([]float32, s.area())} }

// slope returns the gradient at a pixel that is not at the border.
func (p plane) slope(i int) (dx, dy float32) {
	return (p.px[i+1] - p.px[i-1]) / 2, (p.px[i+p.w] - p.px[i-p.w]) / 2
}

// blurred returns the mean of the square around each pixel.
func (p plane) blurred(radius int) plane {
	across, out := newPlane(p.size), newPlane(p.size)
	for y := range p.h {
		blurLine(across.px[y*p.w:], p.px[y*p.w:], p.w, 1, radius)
	}
	for x := range p.w {
		blurLine(out.px[x:], across.px[x:], p.h, p.w, radius)
	}
	return out
}

func blurLine(out, in []float32, n, stride, radius int) {
	var sum float64
	for i := -radius; i < n; i++ {
		if enters := i + radius; enters < n {
			sum += float64(in[enters*stride])
		}
		if leaves := i - radius - 1; leaves >= 0 {
			sum -= float64(in[leaves*stride])
		}
		if i >= 0 {
			out[i*stride] = float32(sum / float64(min(n-1, i+radius)-max(0, i-radius)+1))
		}
	}
}

// flat is the deviation, in levels, below which a picture is blank. It keeps noise from counting as content.
const flat = 2

// standardized returns the picture with the mean 0 and the length 1, counting only visible pixels; nil stands for all.
// The dot product of two such pictures is their correlation.
//
// Extreme levels are tempered first. Otherwise one dark caption or logo would outweigh all the thin text of a slide.
func (p plane) standardized(visible []bool) plane {
	middle, spread := p.levels(visible)
	out := newPlane(p.size)
	var n, sum, squares float64
	for i, level := range p.px {
		if visible == nil || visible[i] {
			d := float64(level) - middle
			v := d * spread / (spread + math.Abs(d))
			out.px[i] = float32(v)
			n, sum, squares = n+1, sum+v, squares+v*v
		}
	}
	if n == 0 {
		return out
	}

	mean, scale := sum/n, 1/math.Sqrt(max(squares-sum*sum/n, flat*flat*n))
	for i, v := range out.px {
		if visible == nil || visible[i] {
			out.px[i] = float32((float64(v) - mean) * scale)
		}
	}
	return out
}

// levels returns the median of the visible pixels, and the distance between their quartiles. On a slide that is nearly
// 0, so it has a minimum.
func (p plane) levels(visible []bool) (middle, spread float64) {
	const leastSpread = 12
	var counts [256]int32
	total := 0
	for i, level := range p.px {
		if visible == nil || visible[i] {
			counts[uint8(level+0.5)]++
			total++
		}
	}

	var quartiles [3]float64
	below, next := 0, 0
	for level, count := range counts {
		below += int(count)
		for ; next < len(quartiles) && 4*below > (next+1)*total; next++ {
			quartiles[next] = float64(level)
		}
	}
	return quartiles[1], max(leastSpread, quartiles[2]-quartiles[0])
}

// compare puts the correlation of a standardized picture with each of some others into out.
func compare(p plane, others []plane, out []float32) {
	for i, other := range others {
		out[i] = dot(p, other)
	}
}

// dot keeps four sums, so that the processor need not wait for each addition.
func dot(a, b plane) float32 {
	var s0, s1, s2, s3 float32
	x, y := a.px, b.px[:len(a.px)]
	for ; len(x) >= 4 && len(y) >= 4; x, y = x[4:], y[4:] {
		s0 += x[0] * y[0]
		s1 += x[1] * y[1]
		s2 += x[2] * y[2]
		s3 += x[3] * y[3]
	}
	for i, v := range x {
		s0 += v * y[i]
	}
	return s0 + s1 + s2 + s3
}

// picture is a grey frame as a summed-area table, which gives the mean of any rectangle in constant time. So it can be
// shrunk by any factor without aliasing.
type picture struct {
	size
	sums []uint32 // of the pixels above and to the left of each corner
}

func newPicture(s size, grey []byte, stride int) picture {
	p := picture{s, make([]uint32, (s.w+1)*(s.h+1))}
	for y := range s.h {
		above, sums := p.sums[y*(s.w+1)+1:][:s.w], p.sums[(y+1)*(s.w+1)+1:][:s.w]
		var row uint32
		for x, v := range grey[y*stride:][:s.w] {
			row += uint32(v)
			sums[x] = above[x] + row
		}
	}
	return p
}

// sumTo returns the sum of all that is above and to the left of a point in the picture.
func (p picture) sumTo(x, y float64) float64 {
	column, row := min(int(x), p.w-1), min(int(y), p.h-1)
	fx, fy := x-float64(column), y-float64(row)
	above, below := p.sums[row*(p.w+1)+column:], p.sums[(row+1)*(p.w+1)+column:]
	return (float64(above[0])*(1-fx)+float64(above[1])*fx)*(1-fy) + (float64(below[0])*(1-fx)+float64(below[1])*fx)*fy
}

// seen returns what a view shows of the picture. Where the view looks beyond it, its border is repeated.
func (p picture) seen(v view, grid size) plane {
	out := newPlane(grid)
	w, h := float64(p.w), float64(p.h)
	dx, dy := v.pixel(grid)
	dx, dy = min(w, dx*w), min(h, dy*h)
	for i := range out.px {
		x, y := v.at(grid.centre(i))
		left, top := min(max(x*w-dx/2, 0), w-dx), min(max(y*h-dy/2, 0), h-dy)
		sum := p.sumTo(left+dx, top+dy) - p.sumTo(left, top+dy) - p.sumTo(left+dx, top) + p.sumTo(left, top)
		out.px[i] = float32(sum / (dx * dy))
	}
	return out
}
