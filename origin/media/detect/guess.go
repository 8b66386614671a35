package detect

import "slices"

// box is a rectangle in a picture, whose sides run from 0 to 1.
type box struct{ left, top, right, bottom float64 }

func (b box) mirrored() box { return box{1 - b.right, b.top, 1 - b.left, b.bottom} }

// turnedBack returns the box after its picture is turned anticlockwise by some quarters.
func (b box) turnedBack(quarters int) box {
	for range quarters {
		b = box{b.top, 1 - b.right, b.bottom, 1 - b.left}
	}
	return b
}

// fitting returns the view of a copy that shows one box of the video in another of its own.
func fitting(ofVideo, ofCopy box) view {
	w := (ofCopy.right - ofCopy.left) / (ofVideo.right - ofVideo.left)
	h := (ofCopy.bottom - ofCopy.top) / (ofVideo.bottom - ofVideo.top)
	return view{x: ofCopy.left + (0.5-ofVideo.left)*w, xu: w, y: ofCopy.top + (0.5-ofVideo.top)*h, yv: h}
}

// guesses returns views to start from, given some frames of the video and of the copy. They take the copy for turned
// clockwise by some quarters. The first is the whole picture.
func guesses(ofVideo, ofCopy []plane, s shapes, quarters int) []view {
	all, shape := box{0, 0, 1, 1}, s.ratio(quarters)
	moving, lit := boxOf(ofCopy, changes).turnedBack(quarters), boxOf(ofCopy, differsFromCorner).turnedBack(quarters)
	pairs := [][2]box{
		{all, all},
		{all, moving}, {boxOf(ofVideo, changes), moving}, // a player on a page
		{all, lit}, {boxOf(ofVideo, differsFromCorner), lit}, // borders
	}
	fitted := box{0, 0.5 - 0.5/shape, 1, 0.5 + 0.5/shape} // bars or a crop, for another aspect ratio
	pairs = append(pairs, [2]box{all, fitted}, [2]box{all, {0.5 - shape/2, 0, 0.5 + shape/2, 1}})
	const cut = 0.16
	for _, left := range []float64{0, cut / 2, cut} {
		for _, top := range []float64{0, cut / 2, cut} {
			pairs = append(pairs, [2]box{{left, top, left + 1 - cut, top + 1 - cut}, all})
		}
	}
	var out []view
	for _, p := range pairs {
		for _, v := range []view{fitting(p[0], p[1]), fitting(p[0].mirrored(), p[1]).after(view{xu: -1, yv: 1})} {
			v = v.turned(quarters)
			if v.isPlausible() && !slices.Contains(out, v) {
				out = append(out, v)
			}
		}
	}
	if quarters == 0 {
		out = append(out, centred(shape)...)
	}
	return out
}

// centred returns views of a player in the middle of a page. Nothing shows the edges of white slides on a white page.
func centred(shape float64) (out []view) {
	const step = 0.08
	for width := 1 - step; width > 0.45; width -= step {
		height := width / shape
		for top := step / 2; top+height < 1 && top < 0.3; top += step {
			out = append(out, view{x: 0.5, xu: width, y: top + height/2, yv: height})
		}
	}
	return out
}

// noticeable is the difference in levels that compression alone does not cause.
const noticeable = 8

// changes reports whether a pixel differs between frames. One change does not count: that may be a page that loads.
func changes(frames []plane, i int) bool {
	n := 0
	for k := 1; k < len(frames); k++ {
		if d := frames[k].px[i] - frames[k-1].px[i]; d > noticeable || d < -noticeable {
			n++
		}
	}
	return n > 2
}

// differsFromCorner reports whether a pixel is often unlike the top left one, which is taken for a border.
func differsFromCorner(frames []plane, i int) bool {
	n := 0
	for _, f := range frames {
		if d := f.px[i] - f.px[0]; d > noticeable || d < -noticeable {
			n++
		}
	}
	return n > len(frames)/8
}

// boxOf returns the largest rectangle whose rows and columns have many pixels of a kind, or the whole picture.
func boxOf(frames []plane, is func([]plane, int) bool) box {
	s := frames[0].size
	columns, rows := make([]int, s.w), make([]int, s.h)
	for i := range s.area() {
		if is(frames, i) {
			columns[i%s.w]++
			rows[i/s.w]++
		}
	}
	left, right := longestRun(columns)
	top, bottom := longestRun(rows)
	return box{left, top, right, bottom}
}

// longestRun returns where the longest run of high counts begins and ends, from 0 to 1.
func longestRun(counts []int) (from, to float64) {
	high, start := slices.Max(counts)/4, 0
	for i, n := range counts {
		if n < high {
			start = i + 1
		} else if length := float64(i+1-start) / float64(len(counts)); length > to-from {
			from = float64(start) / float64(len(counts))
			to = from + length
		}
	}
	return from, to
}
