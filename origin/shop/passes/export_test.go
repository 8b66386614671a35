package passes

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
)

// CheckTallies fails if the tally of a collection differs from a full recount.
func (s *Service) CheckTallies() error {
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, c := range s.collections {
		recounted := *c
		recounted.tally = newTally()
		recounted.tallyAll()

		c.tally.normalize()
		recounted.tally.normalize()
		if !reflect.DeepEqual(c.tally, recounted.tally) {
			return fmt.Errorf("the tally is\n%+v\nand a recount\n%+v", c.tally, recounted.tally)
		}
	}
	return nil
}

// normalize removes the differences that mean nothing.
func (t *tally) normalize() {
	maps.DeleteFunc(t.freeClaims, func(_ freeClaimant, n int) bool { return n == 0 })
	for _, all := range t.byWallet {
		slices.SortFunc(all, func(a, b *pass) int { return cmp.Compare(a.Number, b.Number) })
	}
}
