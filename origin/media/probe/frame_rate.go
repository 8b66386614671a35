package probe

import (
	"math"
	"slices"
)

// rate is a frame rate.
type rate struct{ num, den int }

func (r rate) value() float64 { return float64(r.num) / float64(r.den) }

// grids are the frame rates that the output may have, in ascending order.
func grids() []rate {
	return []rate{{5, 1}, {6, 1}, {8, 1}, {10, 1}, {12, 1}, {15, 1}, {20, 1}, {24000, 1001}, {24, 1}, {25, 1},
		{30000, 1001}, {30, 1}, {48, 1}, {50, 1}, {60000, 1001}, {60, 1}, {100, 1}, {120000, 1001}, {120, 1}}
}

const (
	// stretch is the number of frame intervals that are evaluated together.
	stretch = 12
	// sustained is the share of stretches that must reach a rate for it to count.
	sustained = 0.1
	// skipped is how many frames may be missing in a row. A longer gap means that the picture
	// stands still.
	skipped = 4
	// An interval counts for the frame rate only if it is off by less than one tick of a
	// millisecond clock, in seconds, or by less than this share of a frame. Other intervals are
	// joins between recordings.
	coarse    = 0.0011
	trembling = 0.15
)

// frameTime returns the time between two frames in the moving parts of a video, 0 for a single
// frame. It measures the fastest stretches, so that the output has all of their frames, and
// ignores missing frames.
func frameTime(times []float64) float64 {
	var gaps []float64
	for i := 1; i < len(times); i++ {
		if d := times[i] - times[i-1]; d > 0 {
			gaps = append(gaps, d)
		}
	}
	if len(gaps) == 0 {
		return 0
	}
	parts := slices.Collect(slices.Chunk(gaps, stretch))
	if n := len(parts); n > 1 && len(parts[n-1]) < stretch {
		parts = parts[:n-1]
	}
	usual := make([]float64, len(parts))
	for i, part := range parts {
		usual[i] = median(part)
	}
	sorted := slices.Sorted(slices.Values(usual))
	fast := sorted[int(sustained*float64(len(sorted)))]
	// The mean evens out a coarse or jittery clock. An interval of double length means that one
	// frame is missing.
	var all, steady average
	for i, part := range parts {
		if usual[i] > fast*1.2 {
			continue
		}
		for _, gap := range part {
			n := max(1, math.Round(gap/fast))
			if n > skipped {
				continue
			}
			all.add(gap, n)
			if math.Abs(gap-n*fast) <= max(coarse, trembling*fast) {
				steady.add(gap, n)
			}
		}
	}
	switch {
	case steady.frames > 0.9*all.frames:
		return steady.sum / steady.frames
	case all.frames > 0:
		return all.sum / all.frames
	}
	return fast
}

// average adds up intervals and the number of frames in them.
type average struct{ sum, frames float64 }

func (a *average) add(gap, frames float64) { a.sum, a.frames = a.sum+gap, a.frames+frames }

func median(gaps []float64) float64 {
	sorted := slices.Sorted(slices.Values(gaps))
	return sorted[len(sorted)/2]
}

// outputRate returns the output rate for a frame rate: the nearest one within 1.5 %, else the next faster one. A rate over the
// limit is halved until it fits.
func (p *Prober) outputRate(fps float64) rate {
	limit := float64(p.cfg.MaxRate) * 1.001
	for fps > limit {
		fps /= 2
	}
	all := grids()
	best, off := all[0], math.Inf(1)
	for _, g := range all {
		if d := math.Abs(g.value()/fps - 1); d < off && g.value() <= limit {
			best, off = g, d
		}
	}
	if off < 0.015 {
		return best
	}
	for _, g := range all {
		if g.value() >= fps && g.den == 1 && g.value() <= limit {
			return g
		}
	}
	return best
}
