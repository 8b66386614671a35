package cli

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/cli/kit"
)

func TestCellsAreFormattedForPeople(t *testing.T) {
	for want, v := range map[string]any{"21000000": 21e6, "1.5": 1.5, pass: strings.ToLower(pass), "a,b": []any{"a", "b"}, "-": nil} {
		if got := kit.Cell(v); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
	for want, wei := range map[string]uint64{"0": 0, "1 wei": 1, "0.6013": 601_315_607, "30": 30e9} {
		if got := gwei(wei); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestByteAmounts(t *testing.T) {
	for n, want := range map[int64]string{0: "0 B", 999: "999 B", 1000: "1.0 kB", 999_960: "1.0 MB", 12_345_678: "12.3 MB", 64 << 30: "68.7 GB"} {
		if got := kit.Bytes(n); got != want {
			t.Errorf("%d: %s, want %s", n, got, want)
		}
	}
}
