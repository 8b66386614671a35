package detect

import "math"

// A cover is what a copy has over the video: captions, a logo or a webcam. On a slide it has far more contrast than the
// thin text, so it is left out when pictures are compared.

const (
	// A part is covered if it stands out from the copy's background coverFactor times as much as it does in the video,
	// and by coverLevels more. Neither a change of contrast nor a view that is slightly off does that.
	coverFactor, coverLevels = 2, 16
	// maxCover is the share of the picture that may be covered. More means that it shows something else.
	maxCover = 0.35
)

// cover has the covered pixels of a grid. The zero value has none.
type cover struct {
	grid    size
	covered []bool
}

// findCover returns the parts that are covered in any of some frames.
func findCover(v view, pairs []pair, grid size) cover {
	visible := v.visible(grid)
	found := newPlane(grid)
	for _, p := range pairs {
		got, want := contrastOf(p.copy.seen(v, grid), visible), contrastOf(p.video.seen(whole(), grid), visible)
		for i, contrast := range got.px {
			if contrast > coverFactor*want.px[i]+coverLevels {
				found.px[i] = 1
			}
		}
	}

	c, count := cover{grid: grid, covered: make([]bool, grid.area())}, 0
	for i, share := range found.blurred(1).px { // a margin, for its edges
		if share > 0.01 {
			c.covered[i] = true
			count++
		}
	}
	if count == 0 || float64(count) > maxCover*float64(grid.area()) {
		return cover{}
	}
	return c
}

// contrastOf returns how far the surroundings of each pixel are from the picture's usual level.
func contrastOf(p plane, visible []bool) plane {
	usual, _ := p.levels(visible)
	out := newPlane(p.size)
	for i, level := range p.px {
		if visible[i] {
			out.px[i] = float32(math.Abs(float64(level) - usual))
		}
	}
	return out.blurred(1)
}

// around reports for each pixel of a grid whether a view shows it uncovered.
func (c cover) around(v view, grid size) []bool {
	visible := v.visible(grid)
	if c.covered == nil {
		return visible
	}

	for i := range visible {
		u, w := grid.centre(i)
		column, row := int((u+0.5)*float64(c.grid.w)), int((w+0.5)*float64(c.grid.h))
		visible[i] = visible[i] && !c.covered[row*c.grid.w+column]
	}
	return visible
}
