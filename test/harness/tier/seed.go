package tier

import (
	"cmp"
	"os"
	"strconv"
	"testing"
)

// Seed returns the seed for a test that draws random numbers without rapid. It is the same on every run, except
// under test/runner/properties.sh.
func Seed(t testing.TB) uint64 {
	t.Helper()
	seed, err := strconv.ParseUint(cmp.Or(os.Getenv("RAPID_SEED"), "1"), 10, 64)
	if err != nil {
		t.Fatalf("RAPID_SEED: %v", err)
	}

	t.Logf("RAPID_SEED=%d", seed)
	return seed
}
