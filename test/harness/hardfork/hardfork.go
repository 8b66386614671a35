// Package hardfork lets tests run the dev chain with Amsterdam, the newest hard fork (docs/testing.md).
//
// `make test-chains` runs all tests of chain/ a second time with AMSTERDAM=yes. Tests whose result
// depends on gas use [Each], and so run with and without the fork in every tier.
package hardfork

import (
	"os"
	"testing"
)

// stateGasFactor is how much more a byte of code costs with Amsterdam, rounded up. New accounts and
// storage slots rise by less.
const stateGasFactor = 8

// Amsterdam reports whether the dev chains of this run have the fork.
func Amsterdam() bool { return os.Getenv("AMSTERDAM") == "yes" }

// Each runs a test without the fork and with it. AMSTERDAM=yes leaves out the first.
func Each(t *testing.T, test func(t *testing.T, amsterdam bool)) {
	t.Helper()
	if !Amsterdam() {
		t.Run("osaka", func(t *testing.T) { test(t, false) })
	}
	t.Run("amsterdam", func(t *testing.T) { test(t, true) })
}

// Gas returns the gas limit of a test's transaction that needs at most osakaGas without the fork.
func Gas(amsterdam bool, osakaGas uint64) uint64 {
	if amsterdam {
		return osakaGas * stateGasFactor
	}
	return osakaGas
}
