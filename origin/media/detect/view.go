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

// turned returns the view after the copy is turned clockwise by some quarters.
func (m view) turned(quarters int) view {
	for range quarters {
		m = view{x: 1 - m.y, xu: -m.yu, xv: -m.yv, y: m.x, yu: m.xu, yv: m.xv}
	}
	return m
}

// quarters returns how often the copy was turned clockwise. It follows the video's vertical, which a mirror leaves alone.
func (m view) quarters() int {
	return (int(math.Round(math.Atan2(-m.xv, m.yv)/(math.Pi/2))) + Turns) % Turns
}

func (m view) degrees() int { return 90 * m.quarters() }

// upright returns the view after the copy is turned back.
func (m view) upright() view { return m.turned((Turns - m.quarters()) % Turns) }

// pixel returns the share of the copy's width and height that a pixel of a grid takes up.
func (m view) pixel(grid size) (w, h float64) {
	du, dv := 1/float64(grid.w), 1/float64(grid.h)
	return max(math.Abs(m.xu)*du, math.Abs(m.xv)*dv), max(math.Abs(m.yu)*du, math.Abs(m.yv)*dv)
}

// isPlausible reports whether the video is neither tiny nor mostly outside the copy. It is false for NaN.
func (m view) isPlausible() bool {
	const smallest, largest = 0.15, 3.5 // the middle of a film in 16:9, cropped to 9:16, has 3.2
	m = m.upright()
	w, h := math.Abs(m.xu), math.Abs(m.yv)
	return w > smallest && w < largest && h > smallest && h < largest && m.x > 0 && m.x < 1 && m.y > 0 && m.y < 1 &&
		math.Abs(m.xv)+math.Abs(m.yu) < 1
}

// shapes has the sizes of a video and a copy.
type shapes struct{ video, copy size }

// ratio returns the video's aspect ratio divided by that of the copy, after that is turned back by some quarters.
func (s shapes) ratio(quarters int) float64 {
	upright := s.copy
	if quarters%2 == 1 {
		upright = size{s.copy.h, s.copy.w}
	}
	return float64(s.video.w*upright.h) / float64(s.video.h*upright.w)
}

// isDistorted reports whether the video is more stretched or slanted than in ordinary copies.
func (m view) isDistorted(s shapes) bool {
	const maxStretch = 1.5 // 4:3 shown as 16:9 is 1.33
	const maxSlant = 0.15  // about 8°
	ratio := s.ratio(m.quarters())

	m = m.upright()
	w, h := math.Abs(m.xu), math.Abs(m.yv)
	stretch := w / h / ratio
	slant := (math.Abs(m.xv) + math.Abs(m.yu)) / (w + h)
	return max(stretch, 1/stretch) > maxStretch || slant > maxSlant
}

// visible reports for each pixel of a grid whether the copy shows it. The outermost pixels never count, because borders
// bleed into them.
func (m view) visible(grid size) []bool {
	out := make([]bool, grid.area())
	marginX, marginY := m.pixel(grid)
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
