package detect

import "math"

// view says where a copy shows each point of the video: an affine map from (u, v), which run from −½ to ½ across the
// video, to (x, y), which run from 0 to 1 across the copy.
type view struct{ x, xu, xv, y, yu, yv float64 }

// whole is the view of a copy that shows the whole video and nothing else.
func whole() view { return view{x: 0.5, xu: 1, y: 0.5, yv: 1} }

func (m view) at(u, v float64) (x, y float64) {
	return m.x + m.xu*u + m.xv*v, m.y + m.yu*u + m.yv*v
}

// after returns the view that first applies a map within the video.
func (m view) after(first view) view {
	x, y := m.at(first.x, first.y)
	return view{
		x: x, xu: m.xu*first.xu + m.xv*first.yu, xv: m.xu*first.xv + m.xv*first.yv,
		y: y, yu: m.yu*first.xu + m.yv*first.yu, yv: m.yu*first.xv + m.yv*first.yv,
	}
}

// isPlausible reports whether the video is neither tiny nor mostly outside the copy. It is false for NaN.
func (m view) isPlausible() bool {
	const smallest, largest = 0.15, 2.5
	w, h := math.Abs(m.xu), math.Abs(m.yv)
	return w > smallest && w < largest && h > smallest && h < largest && m.x > 0 && m.x < 1 && m.y > 0 && m.y < 1 &&
		math.Abs(m.xv)+math.Abs(m.yu) < 1
}

// isDistorted reports whether the video is more stretched or slanted than in ordinary copies. Shape is the video's aspect
// ratio divided by the copy's.
func (m view) isDistorted(shape float64) bool {
	const maxStretch = 1.5 // 4:3 shown as 16:9 is 1.33
	const maxSlant = 0.15  // about 8°
	w, h := math.Abs(m.xu), math.Abs(m.yv)
	stretch := w / h / shape
	slant := (math.Abs(m.xv) + math.Abs(m.yu)) / (w + h)
	return max(stretch, 1/stretch) > maxStretch || slant > maxSlant
}

// visible reports for each pixel of a grid whether the copy shows it. The outermost pixels never count, because borders
// bleed into them.
func (m view) visible(grid size) []bool {
	out := make([]bool, grid.area())
	marginX, marginY := math.Abs(m.xu)/float64(grid.w), math.Abs(m.yv)/float64(grid.h)
	for i := range out {
		x, y := m.at(grid.centre(i))
		column, row := i%grid.w, i/grid.w
		isInner := column > 0 && column < grid.w-1 && row > 0 && row < grid.h-1
		out[i] = isInner && x > marginX && x < 1-marginX && y > marginY && y < 1-marginY
	}
	return out
}

// centre returns the middle of a pixel, as a point of the video.
func (s size) centre(i int) (u, v float64) {
	return (float64(i%s.w)+0.5)/float64(s.w) - 0.5, (float64(i/s.w)+0.5)/float64(s.h) - 0.5
}
