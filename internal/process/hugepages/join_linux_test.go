package hugepages

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// With seven blocks that take 10 ms each, a pass needs three checks.
func TestBlocksAreJoinedAfterMemoryHasGrown(t *testing.T) {
	const burst = 100 * newPages
	for name, c := range map[string]struct {
		faults []int64 // between checks
		want   []int   // blocks visited at each
	}{
		"no new memory":    {[]int64{0, 1, 0}, []int{0, 0, 0}},
		"after a burst":    {[]int64{burst, burst, 0, 0, 0, 0}, []int{0, 0, 3, 3, 1, 0}},
		"between bursts":   {[]int64{burst, 0, growing, 0, 0, 0}, []int{0, 3, 0, 3, 1, 0}},
		"after slow drips": {[]int64{newPages - 2, 1, 1}, []int{0, 0, 3}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var got []int
				j := joiner{blocks: func() []block { return make([]block, 7) },
					visit: func(block) { got[len(got)-1]++; time.Sleep(10 * time.Millisecond) }}
				var all int64
				for _, n := range c.faults {
					got, all = append(got, 0), all+n
					j.check(all)
				}
				if !slices.Equal(got, c.want) {
					t.Errorf("visited %v blocks, want %v", got, c.want)
				}
			})
		})
	}
}
