package statistics

import (
	"bytes"
	"testing"
)

func FuzzRowsRoundTrip(f *testing.F) {
	many := sketch(nil)
	for i := range 2000 {
		many = many.join(sketchOf("", string(rune(i))))
	}
	whole := sums{totalName: {plays: 2000, seconds: 1 << 40, viewers: many}, "region/eu": {plays: 1, viewers: sketchOf("", "ada")}}.encode()
	f.Add(whole)
	f.Add(whole[:len(whole)-1])
	f.Fuzz(func(t *testing.T, raw []byte) {
		first, second := sums{}, sums{}
		if first.loadRow(raw) != nil {
			return
		}
		if err := second.loadRow(first.encode()); err != nil || !bytes.Equal(first.encode(), second.encode()) || first.total() != second.total() {
			t.Errorf("%v became %v: %v", first, second, err)
		}
	})
}
