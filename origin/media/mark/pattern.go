// Package mark draws the invisible patterns of a traced video. origin/media/detect reads them in a copy. Edges choose
// each viewer's variant, so that is in internal/media/variant.
//
// A pattern covers the picture with cells that are one level of luma brighter or darker. The cells are those of a Voronoi
// diagram, with a new size and new places for each segment, so there is no grid that a viewer could know.
package mark

import (
	"math"
	"math/rand/v2"
)

const (
	// pixels is the area of a pattern before it is scaled to the picture.
	pixels = 160 * 90
	// A cell is between these many pixels of that wide. Smaller ones would not survive re-encoding at half the size, and
	// fewer would make a segment's evidence weak.
	minCell, maxCell = 4.5, 6.0
	// neutral is the level that ffmpeg's blend modes grainmerge and grainextract take for no change.
	neutral = 128
)

// Size returns the size of the patterns for a picture. Both sides are even.
func Size(width, height int) (w, h int) {
	scale := math.Sqrt(pixels / float64(width*height))
	even := func(side int) int { return max(2, 2*int(math.Round(float64(side)*scale/2))) }
	return even(width), even(height)
}

// Patterns returns that many frames of yuv420p for a picture.
func Patterns(seed [32]byte, width, height, count int) []byte {
	w, h := Size(width, height)
	random := rand.New(rand.NewChaCha8(seed))
	out := make([]byte, 0, count*w*h*3/2)
	for range count {
		cells := newCells(random, w, h)
		for i := range w * h {
			out = append(out, cells.levelAt(float64(i%w), float64(i/w)))
		}
		for range w * h / 2 { // colours do not change
			out = append(out, neutral)
		}
	}
	return out
}

// site is the point that a cell surrounds, in units of the grid.
type site struct {
	x, y  float64
	level byte
}

// cells has a site at a random place in each square of a shifted grid, and a margin of such squares.
type cells struct {
	side, left, top float64
	columns         int
	sites           []site
}

func newCells(random *rand.Rand, w, h int) cells {
	c := cells{side: minCell + (maxCell-minCell)*random.Float64(), left: 1 + random.Float64(), top: 1 + random.Float64()}
	const margins = 4
	c.columns = int(float64(w)/c.side) + margins
	for i := range c.columns * (int(float64(h)/c.side) + margins) {
		c.sites = append(c.sites, site{x: float64(i%c.columns) + random.Float64(), y: float64(i/c.columns) + random.Float64(),
			level: byte(neutral - 1 + 2*random.IntN(2))})
	}
	return c
}

// levelAt returns the level of the site that is nearest to a pixel.
func (c cells) levelAt(x, y float64) (level byte) {
	x, y = c.left+x/c.side, c.top+y/c.side
	nearest := math.Inf(1)
	for row := int(y) - 1; row <= int(y)+1; row++ {
		for _, s := range c.sites[row*c.columns+int(x)-1:][:3] {
			if d := (s.x-x)*(s.x-x) + (s.y-y)*(s.y-y); d < nearest {
				nearest, level = d, s.level
			}
		}
	}
	return level
}
