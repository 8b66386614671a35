package detect

import "math"

// pair is a frame of the copy and the frame of the video that it shows.
type pair struct{ copy, video picture }

// fitSteps limits the steps for each size of the grid.
const fitSteps = 8

// fit improves a view on each grid in turn. A coarse grid finds a view that is far off, and a fine one makes it exact.
func fit(v view, c cover, pairs []pair, grids ...size) view {
	for i, grid := range grids {
		next := fitOn(grid, v, c, pairs)

		// Of a slide with one line, a coarse grid shows too little to hold the view in place.
		isLast := i == len(grids)-1
		if isLast || likenessOn(grids[i+1], next, c, pairs) >= likenessOn(grids[i+1], v, c, pairs) {
			v = next
		}
	}
	return v
}

// likenessOn returns the sum of the pairs' correlations.
func likenessOn(grid size, v view, c cover, pairs []pair) (sum float32) {
	visible := c.around(v, grid)
	for _, p := range pairs {
		sum += dot(p.copy.seen(v, grid).standardized(visible), p.video.seen(whole(), grid).standardized(visible))
	}
	return sum
}

// fitOn improves a view by Gauss–Newton steps.
func fitOn(grid size, v view, c cover, pairs []pair) view {
	const settled = 0.01 // pixels
	wanted := make([]plane, len(pairs))
	for i, p := range pairs {
		wanted[i] = p.video.seen(whole(), grid)
	}

	for range fitSteps {
		next, moved := fitStep(v, c, pairs, wanted)
		if !next.isPlausible() {
			break
		}
		v = next
		if moved*float64(grid.w) < settled {
			break
		}
	}
	return v
}

// fitStep returns a better view, and about how far it has moved, as a share of the picture.
func fitStep(v view, c cover, pairs []pair, wanted []plane) (next view, moved float64) {
	grid := wanted[0].size
	visible := c.around(v, grid)
	equations := newLeastSquares(6)
	for k, p := range pairs {
		got, want := p.copy.seen(v, grid).standardized(visible), wanted[k].standardized(visible)
		// Pixels that differ far more than the others, such as those of a logo or of a player's controls, count little.
		usual := max(2-2*float64(dot(got, want)), 1e-5) / float64(grid.area())
		for i, isVisible := range visible {
			if !isVisible || !visible[i-1] || !visible[i+1] || !visible[i-grid.w] || !visible[i+grid.w] {
				continue
			}
			// The slopes are the video's. With those of the copy, the edges of whatever covers it would pull at the view.
			dx, dy := want.slope(i)
			du, dv := float64(dx)*float64(grid.w), float64(dy)*float64(grid.h)
			u, w := grid.centre(i)
			miss := float64(want.px[i] - got.px[i])
			equations.add(miss, 1/(usual+miss*miss), du, du*u, du*w, dv, dv*u, dv*w)
		}
	}
	d := equations.solve()
	for _, part := range d {
		moved = max(moved, math.Abs(part))
	}
	return v.after(view{x: d[0], xu: 1 + d[1], xv: d[2], y: d[3], yu: d[4], yv: 1 + d[5]}), moved
}

// leastSquares has the normal equations of a linear model: a row for each term, with the right-hand side at its end.
type leastSquares [][]float64

func newLeastSquares(terms int) leastSquares {
	rows := make(leastSquares, terms)
	for i := range rows {
		rows[i] = make([]float64, terms+1)
	}
	return rows
}

func (rows leastSquares) add(observed, weight float64, terms ...float64) {
	for i, a := range terms {
		row := rows[i]
		for k, b := range terms[:i+1] { // solve mirrors them
			row[k] += weight * a * b
		}
		row[len(terms)] += weight * a * observed
	}
}

// solve returns the coefficients, and uses up the equations. A term that the observations say nothing about gets 0.
func (rows leastSquares) solve() []float64 {
	const damping = 1e-9
	n := len(rows)
	for i := range rows {
		for k := range i {
			rows[k][i] = rows[i][k]
		}
		rows[i][i] += damping * (1 + rows[i][i])
	}
	for i, pivot := range rows { // the matrix is positive definite, so no rows need swapping
		for k, row := range rows {
			if k == i {
				continue
			}
			factor := row[i] / pivot[i]
			for c := i; c <= n; c++ {
				row[c] -= factor * pivot[c]
			}
		}
	}
	out := make([]float64, n)
	for i, row := range rows {
		out[i] = row[n] / row[i]
	}
	return out
}
