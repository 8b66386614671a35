package passes

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestCollectionWarnsFromFourFifthsOfALimit(t *testing.T) {
	for name, tc := range map[string]struct {
		supply        uint64
		used, records int
		warning       string
		share         float64
		isFull        bool
	}{
		"just below both":          {used: 79_999, records: 199_999, share: 0.799996},
		"many passes":              {used: 80_000, warning: "80000 of at most 100000 passes", share: 0.8},
		"all passes":               {used: 100_000, warning: "100000 of at most 100000 passes", share: 1, isFull: true},
		"a large supply":           {supply: 90_000, used: 80_000, warning: "80000 of at most 90000 passes", share: 0.8},
		"a small supply, sold out": {supply: 100, used: 100, share: 0.001, isFull: true},
		"many records":             {supply: 100, records: 200_000, warning: "200000 of at most 250000 passes and orders", share: 0.8},
		"all records":              {records: 250_000, warning: "250000 of at most 250000 passes and orders", share: 1, isFull: true},
	} {
		c := Config{}.newCollection(Collection{Supply: tc.supply})
		c.tally.used = tc.used
		for number := range int64(tc.records) {
			c.passes[number] = nil
		}

		warning, _, _ := strings.Cut(c.summary().Warning, " are ")
		share := Collections{&registry{collections: map[model.Address]*collection{{}: c}}}.Fullest()
		err := c.room("", 1)
		if warning != tc.warning || share != tc.share || (err != nil) != tc.isFull {
			t.Errorf("%s: warning %q, share %v, room: %v", name, warning, share, err)
		}
	}
}

func TestLargestSaleStaysInItsRange(t *testing.T) {
	if maxPasses > saleRange {
		t.Error("two sales could mint the same id")
	}
	if SourceOfToken("5100000") != FromSale || SourceOfToken("5100001") != "" {
		t.Error("the range of the last sale does not end at 5100000")
	}
}
