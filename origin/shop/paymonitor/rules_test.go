package paymonitor_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/paystatus"
	"github.com/streamgate/streamgate/origin/shop/paymonitor"
)

var now = time.Date(2027, 1, 1, 12, 0, 0, 0, time.UTC)

func coins(text string) paystatus.Wei {
	n, _ := evm.ParseCoins(text)
	return paystatus.Wei{N: n}
}

// healthy has a balance that overflows 64 bits, and a share for 750 passes a day.
func healthy() paystatus.Status {
	return paystatus.Status{Chain: 8453, Account: "0xPayer", StartedAt: now.Add(-time.Minute),
		Funds: paystatus.Funds{Balance: coins("20"), Reserve: coins("0.01"), PassCost: coins("0.0001"), ReadAt: now},
		Budget: paystatus.Budget{DailyLimit: coins("0.1"), Spent: coins("0"), ClaimsShare: coins("0.075"),
			ClaimsLeft: coins("0.075")}}
}

func waited(step string, d time.Duration) paystatus.Wait {
	return paystatus.Wait{Since: now.Add(-d), Step: step, Detail: "why"}
}

func TestWarnings(t *testing.T) {
	type status = paystatus.Status
	for name, c := range map[string]struct {
		change func(*status)
		codes  string // with ! if urgent
		says   string
	}{
		"all is well": {func(*status) {}, "", ""},
		"less than a day above the reserve": {func(s *status) { s.Balance = coins("0.06") },
			"account-low", "about 500 passes: then buyers must wait for a top-up; send more than 0.05 ETH to 0xPayer"},
		"payments stop a little above the reserve": {func(s *status) { s.Balance = coins("0.0102") },
			"account-empty!", "buyers get no passes until"},
		"nothing is left for burns": {func(s *status) { s.Balance, s.OpenLinks = coins("0"), 1 },
			"account-empty!", "refunded buyers can still watch"},
		"a balance that is not read yet is not empty": {func(s *status) { s.Funds, s.OpenLinks = paystatus.Funds{}, 9 }, "", ""},
		"it is never read": {func(s *status) { s.Funds, s.StartedAt = paystatus.Funds{}, now.Add(-time.Hour) },
			"balance-unknown", "for 60 minutes"},
		"a good balance is stale": {func(s *status) { s.ReadAt = now.Add(-11 * time.Minute) }, "balance-unknown", ""},
		"a chain without fees":    {func(s *status) { s.PassCost, s.OpenLinks = coins("0"), 9999 }, "", ""},
		"the budget is low":       {func(s *status) { s.ClaimsLeft = coins("0.01") }, "budget-low", "only about 100 passes"},
		"no claim fits into the rest": {func(s *status) { s.ClaimsLeft = coins("0.0002") },
			"budget-used-up", "until 00:00 UTC"},
		"a short queue": {func(s *status) { s.OldestBuyer, s.OldestBurn = waited("claim", time.Minute), waited("take_back", 0) },
			"", ""},
		"a burn waits": {func(s *status) { s.OldestBurn = waited("take_back", 3*time.Hour); s.Oldest = s.OldestBurn },
			"burn-waits!", "can still watch: taking a pass back has waited for 3 hours (why)"},
		"gifts wait for tomorrow": {func(s *status) { s.ClaimsLeft, s.Oldest = coins("0"), waited("gift", 9*time.Hour) },
			"budget-used-up", ""},
		"older gifts do not hide a buyer": {func(s *status) {
			s.ClaimsLeft, s.Oldest, s.OldestBuyer = coins("0"), waited("gift", 9*time.Hour), waited("claim", 6*time.Minute)
		}, "budget-used-up buyer-waits!", "a claim has waited for 6 minutes"},
		"gifts wait for days": {func(s *status) { s.ClaimsLeft, s.Oldest = coins("0"), waited("gift", 26*time.Hour) },
			"budget-used-up step-waits", ""},
		"a step waits despite a budget": {func(s *status) { s.Oldest = waited("deploy", 2*time.Hour) }, "step-waits", ""},
		"the links fit into a day":      {func(s *status) { s.OpenLinks = 749 }, "", ""},
		"they do not": {func(s *status) { s.OpenLinks = 1500 },
			"too-many-links", "about 750 passes a day: further buyers must wait; raise origin.claims.daily_limits above 0.2 ETH"},
		"the account does not cover them": {func(s *status) { s.OpenLinks, s.Balance = 700, coins("0.06") },
			"account-low too-many-links", "covers about 500 passes: further buyers must wait; send more than 0.05 ETH"},
	} {
		s := healthy()
		c.change(&s)
		var codes, texts []string
		for _, w := range (paymonitor.Rules{Status: s}).Check(now) {
			codes = append(codes, string(w.Code)+map[bool]string{true: "!"}[w.Urgent])
			texts = append(texts, w.Says+"; "+w.Fix)
		}
		if strings.Join(codes, " ") != c.codes || !strings.Contains(fmt.Sprint(texts), c.says) {
			t.Errorf("%s: %v %q\nwant %s, with %q", name, codes, texts, c.codes, c.says)
		}
	}
}
