package main

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestLeasesKeepTheirBoundsInEveryPartition(t *testing.T) {
	tier.Slow(t)
	m := outageSize("small")
	if states, wrong, trace := m.explore(); wrong != "" || states < 1000 {
		t.Errorf("%d states: %s\n%s", states, wrong, strings.Join(trace, "\n"))
	}
	for _, m.fault = range outageErrors() {
		if _, wrong, _ := m.explore(); wrong == "" {
			t.Errorf("not detected: %s", m.fault)
		}
	}
}
