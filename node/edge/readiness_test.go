package edge

import (
	"fmt"
	"testing"

	"github.com/streamgate/streamgate/internal/obs/health"
)

func TestStorageOfAnOriginOnTheSameNodeRefusesNoViewer(t *testing.T) {
	for _, c := range []struct {
		isOrigin bool
		codes    []string
		want     string // the error and the warnings
	}{
		{true, []string{"disk-full", "store-failing", "store-failing"}, "<nil> [disk-full store-failing]"},
		{true, []string{"bucket-failing"}, "<nil> [bucket-failing]"},
		{true, []string{"disk-full", "draining"}, "not ready: draining [disk-full]"},
		{false, []string{"database-failing"}, "<nil> [database-failing]"}, // a standby
		{false, []string{"disk-full"}, "not ready: disk-full []"},
	} {
		v := viewerReadiness{isOrigin: c.isOrigin, reasons: func() (out []health.Reason) {
			for _, code := range c.codes {
				out = append(out, health.Reason{Code: code})
			}
			return append(out, health.Reason{Code: "gas-dear", Warning: true})
		}}
		if got := fmt.Sprint(v.ready(), " ", v.warnings()); got != c.want {
			t.Errorf("origin %t, %v: %s, want %s", c.isOrigin, c.codes, got, c.want)
		}
	}
}
