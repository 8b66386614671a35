package shop_test

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var plant = flag.Bool("plant", false, "build the shop with each planted fault, and run the model against it")

// plantedFault replaces some text in a file, and so breaks an invariant.
type plantedFault struct{ file, right, wrong, breaks string }

func TestPlantedFaultsAreCaught(t *testing.T) {
	for name, f := range map[string]plantedFault{
		"a free period is not covered": {
			"cards/entitlement/subscription.go", "case s.Status == Trialing || s.isFree():", "case s.Status == Trialing:", exactAccess},
		"a refund burns a shared token at once": {
			"cards/entitlement/want.go", "out.BurnAt = later(out.Until, h.now)", "out.BurnAt = h.now", separateOrders},
		"a stranger replaces a membership": {
			"cards/entitlement/admit.go", "range h.ordersOf(p.Proven)", "range orders", ownBilling},
	} {
		t.Run(name, func(t *testing.T) {
			overlay := f.overlay(t)
			if !*plant {
				return // it still fits the code
			}

			out, _ := exec.CommandContext(t.Context(), "go", "test", "-vet=off", "-count=1", "-overlay", overlay, ".",
				"-run", "TestModel$", "-failures", "1", "-histories", "200").CombinedOutput() // it is meant to fail
			caught := regexp.MustCompile(`seed \d+ breaks ` + regexp.QuoteMeta(f.breaks) + `.*`).Find(out)
			if caught == nil {
				t.Fatalf("no history breaks %s:\n%s", f.breaks, out)
			}
			t.Logf("caught: %s", caught)
		})
	}
}

// overlay returns the file for go test -overlay.
func (f plantedFault) overlay(t *testing.T) string {
	source, err := os.ReadFile(f.file)
	if err != nil || strings.Count(string(source), f.right) != 1 {
		t.Fatalf("%s must have %q once: %v", f.file, f.right, err)
	}

	write := func(name, text string) string {
		path := filepath.Join(t.TempDir(), name)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	faulty := write("faulty.go", strings.Replace(string(source), f.right, f.wrong, 1))
	return write("overlay.json", fmt.Sprintf(`{"Replace": {%q: %q}}`, f.file, faulty))
}
