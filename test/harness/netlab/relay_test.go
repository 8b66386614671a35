package netlab

import (
	"os"
	"slices"
	"testing"
)

func TestRelaySendsFramesWhereTheirReceiverIs(t *testing.T) {
	r := &relay{taps: make([]*os.File, 3), where: map[[6]byte]int{}}
	a, b := [6]byte{1}, [6]byte{2}
	for _, step := range []struct {
		from     int
		dst, src [6]byte
		want     []int
	}{
		{0, b, a, []int{1, 2}}, // b is unknown
		{2, a, b, []int{0}},
		{0, b, a, []int{2}},
		{2, b, a, nil}, // both are there now
	} {
		if got := r.route(step.from, step.dst, step.src); !slices.Equal(got, step.want) {
			t.Errorf("%+v: %v", step, got)
		}
	}
}
