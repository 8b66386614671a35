package memo

import (
	"maps"
	"testing"
)

func TestMirrorKeepsNothingThatAWriteHasOvertaken(t *testing.T) {
	rows, loads := map[int]string{1: "Ada"}, 0
	var m *Mirror[int, string]
	m = NewMirror(10, func([]int) (map[int]string, error) {
		read := maps.Clone(rows)
		loads++
		if loads == 1 { // she is erased during the first load
			delete(rows, 1)
			m.Forget(1)
		}
		return read, nil
	})
	for i, want := range []string{"Ada", "", ""} {
		if got, err := m.Get([]int{1}); err != nil || got[1] != want {
			t.Errorf("read %d: %q, %v", i, got[1], err)
		}
	}
	if loads != 2 {
		t.Errorf("%d loads", loads)
	}
}
