package origin

import (
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey/passkeytest"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

func TestRefundedOrderGetsANewPassThatASecondRefundTakesBack(t *testing.T) {
	w := newPaying(t)
	p := w.start(immortal)
	contract, buyer := p.collection(passes.NewCollection{}), model.Wallet{1, 1}
	const id = "ada@yard.example"
	first := p.claim(contract, id, buyer)
	p.cancel(contract, id)
	p.awaitOrder(contract, id, passes.OrderCancelled)
	again := func() passes.Order {
		made, err := p.passes.Orders.Links(contract, account.Maker{}, passes.NewOrder{ID: id, Again: true})
		succeed(t, err)
		return made[0]
	}
	second := again()
	if second.State != passes.OrderOpen || second.Token == first.Token || again().Secret != second.Secret {
		t.Fatalf("%+v after %+v", second, first)
	}
	if err := p.passes.Claims.Claim(first.Secret, passes.Recipient{Wallet: buyer}); fault.KindOf(err) != fault.NotFound {
		t.Errorf("the first link: %v", err)
	}
	p.stop()

	p = w.start(immortal)
	if got := p.claim(contract, id, buyer); got.Token != second.Token || p.state(contract, second.Token).Owner != buyer {
		t.Errorf("after a restart: %+v", got)
	}
	p.cancel(contract, id)
	p.awaitOrder(contract, id, passes.OrderCancelled)
	all, err := p.passes.Orders.Of(contract)
	if err != nil || len(all) != 2 || all[0].State != passes.OrderCancelled || !p.state(contract, second.Token).Owner.IsZero() {
		t.Errorf("%+v, %v", all, err)
	}
}

func TestListRenewsEachPassOnceHoweverOftenItIsImported(t *testing.T) {
	p := newPaying(t).start(immortal)
	contract := p.collection(passes.NewCollection{Lasts: month})
	paidUntil := time.Now().Add(10 * 24 * time.Hour).UTC().Truncate(time.Second)
	_, err := p.passes.Orders.Links(contract, account.Maker{}, passes.NewOrder{ID: "7", Email: "dated@yard.example", PaidUntil: paidUntil})
	succeed(t, err)
	dated, plain := p.claim(contract, "7", model.Wallet{1, 1}), p.claim(contract, "8", model.Wallet{1, 2})
	// The dev chain's clock runs ahead by a second for each block.
	if got := p.state(contract, dated.Token).Expires; got.Sub(paidUntil).Abs() > time.Hour {
		t.Errorf("the pass ends at %v, want %v", got, paidUntil)
	}
	numberOf := func(id string) int64 {
		n, err := p.passes.Orders.PassOfOrder(contract, id)
		succeed(t, err)
		return n
	}
	nextYear := paidUntil.AddDate(1, 0, 0)
	list := []passes.Renewal{{Number: numberOf("DATED@yard.example"), PaidUntil: nextYear}, {Number: numberOf("8")}}
	want := []time.Time{nextYear, p.state(contract, plain.Token).Expires.Add(month * time.Second)}
	for round, dryRun := range []bool{true, false, false} {
		got, err := p.passes.Holders.RenewList(t.Context(), contract, list, dryRun)
		succeed(t, err)
		for i, r := range got {
			if isRepeat := round == 2; isRepeat != (r.Reason != "") || !isRepeat && !r.Until.Equal(want[i]) {
				t.Errorf("round %d, pass %d: %+v, want %v", round, i, r, want[i])
			}
		}
	}
	for i, o := range []passes.Order{dated, plain} {
		p.await("the renewal", func() bool { return p.state(contract, o.Token).Expires.Equal(want[i]) })
	}
}

func TestSaleRefusesAnAddressThatCouldNotCollect(t *testing.T) {
	p := newPaying(t).start(immortal)
	trial, course := p.collection(passes.NewCollection{}), p.collection(passes.NewCollection{Lasts: month})
	key := passes.Credential{Key: passkeytest.New().Key}
	succeed(t, p.passes.Claims.Claim(p.link(trial, "1").Secret, passes.Recipient{Wallet: key.Key.Account(), Passkey: key}))
	wallet := p.claim(trial, "2", model.Wallet{1, 1}).Wallet
	for creator, want := range map[model.Address]string{
		key.Key.Account(): "passkey", trial: "a pass or a sale", wallet: "",
	} {
		terms := passes.Terms{Creator: creator, Price: "1", Number: 1, PerWallet: 1}
		_, _, err := p.passes.Sales.Sell(t.Context(), course, passes.NewSale{Terms: terms})
		if (err == nil) != (want == "") || err != nil && (fault.FieldOf(err) != "/creator" || !strings.Contains(err.Error(), want)) {
			t.Errorf("%s: %v, want %q", creator, err, want)
		}
	}
}
