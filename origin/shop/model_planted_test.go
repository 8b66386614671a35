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
		"an account's address is not checked": {
			"cards/checkout_admit.go", "return s.checkAddress(ctx, t.Contract, n, purchase)", "return nil", onePurchase},
		"earlier trials are forgotten": {
			"cards/trials.go", "if slices.ContainsFunc(earlier, counts) {", "if slices.ContainsFunc(earlier[:0], counts) {", oneTrial},
		"a notice is a month late": {
			"cards/mail.go", "yearlyLead = 30 * 24 * time.Hour", "yearlyLead = time.Hour", oneNotice},
		"a duplicate is kept": {
			"cards/entitlement/refund.go", "case f.Overlap.IsSure && f.isChargedFor", "case !f.Overlap.IsSure && f.Overlap.Stops && f.isChargedFor", fairCharges},
		"half of the unused time is refunded": {
			"cards/entitlement/refund.go", "return left.Seconds() / length.Seconds()", "return left.Seconds() / length.Seconds() / 2", fairCharges},
		"members pay for no video": {
			"cards/suspend.go", "canWatch := since.IsZero() && !s.isStranded(o)", "canWatch := since.IsZero() || !s.isStranded(o)", fairCharges},
		"a presale is kept without its video": {
			"cards/entitlement/refund.go", "presaleTolerance = 7 * day", "presaleTolerance = 700 * day", fairCharges},
		"a won dispute gives nothing back": {
			"cards/reconcile_delivery.go", "if isOwed {", "if isOwed && left < 0 {", fairCharges},
		"a gift is refunded": {
			"cards/entitlement/overlap.go", "IsSure: isSameWallet}", "IsSure: true}", fairRefunds},
		"a failed refund counts": {
			"cards/earnings/charges.go", "if r.IsSent() {", "if r.Amount > 0 {", exactEarnings},
	} {
		t.Run(name, func(t *testing.T) {
			overlay := f.overlay(t) // even without -plant, this checks that the fault still fits the code
			if *plant {
				f.catch(t, overlay)
			}
		})
	}
}

// catch tries one seed after another, because in some histories the fault breaks another invariant first.
func (f plantedFault) catch(t *testing.T, overlay string) {
	const seeds = 200
	program := filepath.Join(t.TempDir(), "shop.test")
	out, err := exec.CommandContext(t.Context(), "go", "test", "-vet=off", "-c", "-o", program, "-overlay", overlay, ".").CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}

	finding := regexp.MustCompile(`seed \d+ breaks ` + regexp.QuoteMeta(f.breaks) + `.*`)
	for seed := 1; seed <= seeds; seed++ {
		out, err := exec.CommandContext(t.Context(), program, "-test.run", "TestModel$", "-histories", "1", "-seed", fmt.Sprint(seed)).Output()
		if err != nil && finding.Match(out) {
			t.Logf("caught: %s", finding.Find(out))
			return
		}
	}
	t.Errorf("none of %d histories breaks %s", seeds, f.breaks)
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
