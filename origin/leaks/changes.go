package leaks

import (
	"fmt"
	"slices"

	"github.com/streamgate/streamgate/origin/media/detect"
)

// changes are the speeds and turns at which a copy has a readable mark, except the normal ones.
type changes struct {
	speeds []float64
	turns  []int // degrees, clockwise
}

func changesOf(windows []detect.Window) (c changes) {
	for _, w := range windows {
		if _, isRead := w.Variant(); !isRead {
			continue
		}

		if w.Speed != 1 && !slices.Contains(c.speeds, w.Speed) {
			c.speeds = append(c.speeds, w.Speed)
		}
		if w.Turn != 0 && !slices.Contains(c.turns, w.Turn) {
			c.turns = append(c.turns, w.Turn)
		}
	}
	return c
}

// searches returns among how many speeds and turns the copy was found.
func (c changes) searches() int {
	n := 1
	if len(c.speeds) > 0 {
		n *= len(detect.Speeds())
	}
	if len(c.turns) > 0 {
		n *= detect.Turns
	}
	return n
}

func (c changes) notes() (out []string) {
	for _, speed := range c.speeds {
		out = append(out, fmt.Sprintf("The mark was found at %g times the normal speed.", speed))
	}
	for _, degrees := range c.turns {
		out = append(out, fmt.Sprintf("The picture is turned by %d° clockwise.", degrees))
	}
	return out
}
