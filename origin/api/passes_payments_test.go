package api_test

import (
	"fmt"
	"math/big"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/paystatus"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

// fundsReadAt is the same for all origins, whose answers the parity test compares. It never gets stale.
var fundsReadAt = time.Unix(4e9, 0).UTC()

// Funds has 20 ETH, which overflow 64 bits of wei.
func (readOnlyChain) Funds() model.Funds {
	balance := new(big.Int).Mul(big.NewInt(20), big.NewInt(1e18))
	return model.Funds{Balance: balance, Reserve: big.NewInt(1e16), MintCost: big.NewInt(1e14), ReadAt: fundsReadAt}
}

func (readOnlyChain) BlockTime() time.Duration { return 2 * time.Second }

// ledger has a share for 75 claims a day.
func (w *origin) ledger(db *kv.DB) *sponsor.Ledger {
	l, err := sponsor.NewLedger(sponsor.LedgerConfig{Store: sponsor.Bucket{Bucket: db.Bucket("sponsor")},
		Chains: map[model.ChainID]sponsor.Sender{1: nil}, Daily: map[model.ChainID]*big.Int{1: big.NewInt(1e16)},
		Log: zap.NewNop()})
	must(w.t, err)
	return l
}

func (w *origin) payments() paystatus.Status {
	w.t.Helper()
	var report paystatus.Report
	w.want(200, &report, "GET", "/v1/payments", "")
	return report.Chains[0]
}

func TestPaymentsShowTheOldestBuyerBehindOlderGifts(t *testing.T) {
	t.Parallel() // the claim waits for a transaction
	w := open(t, cluster{})
	idle := w.payments()
	if idle.Balance.N.String() != "20000000000000000000" || idle.ClaimsLeft.Coins() != 0.0075 || len(idle.Warnings) > 0 {
		t.Errorf("%+v", idle)
	}
	w.want(202, nil, "POST", crewPath+":give", `{"wallets":["`+bob+`"]}`)
	w.link(`{"order_id":"unused"}`)
	var claim struct {
		Wait int `json:"wait_seconds"`
	}
	w.want(200, &claim, "POST", "/v1/claims", w.link(`{"order_id":"1"}`).claimWith(ada))
	got := w.payments()
	if got.Waiting != 2 || got.OpenLinks != 1 || got.Oldest.Step != "gift" || got.OldestBuyer.Step != "claim" {
		t.Errorf("%+v", got)
	}
	if claim.Wait < 2 {
		t.Errorf("the buyer is to wait %d s, less than a block", claim.Wait)
	}
}

func TestMakingLinksWarnsBeyondADaysShare(t *testing.T) {
	w := open(t, cluster{})
	warningOf := func(path, body string) string {
		var out struct{ Warning string }
		w.want(200, &out, "POST", crewLinks+path, body)
		return out.Warning
	}
	list := func(people int) string {
		var lines strings.Builder
		for i := range people {
			fmt.Fprintf(&lines, "person%d@yard.example\n", i)
		}
		return lines.String()
	}
	for _, step := range []struct{ name, path, body, want string }{
		{"a list that fits", ":import", list(74), ""},
		{"the same list counts once", ":import?dry_run=true", list(74), ""},
		{"a dry run counts new links", ":import?dry_run=true", list(100), "100 unused links would cost about 0.01 ETH"},
		{"it has made none", "", `{"order_id":"person0@yard.example"}`, ""},
		{"a list that does not fit", ":import", list(100), "about 75 passes a day"},
		{"one more link", "", `{"order_id":"1"}`, "Ask the operator to raise origin.claims.daily_limits"},
	} {
		got := warningOf(step.path, step.body)
		if !strings.Contains(got, step.want) || (got == "") != (step.want == "") {
			t.Errorf("%s: %q, want %q", step.name, got, step.want)
		}
	}
	if got := w.payments().Warnings; len(got) != 1 || got[0].Code != paystatus.TooManyLinks {
		t.Errorf("%+v", got)
	}
}
