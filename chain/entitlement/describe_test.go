package entitlement_test

import (
	"context"
	"math/big"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// sell deploys a sale of the world's pass. Without the minter role it cannot sell.
func (w *world) sell(t *testing.T, terms sale.Terms, minter bool) model.SaleRef {
	t.Helper()
	terms.Pass, terms.Creator = w.pass, w.alice.Address()
	code, err := terms.Code(time.Now())
	if err != nil {
		t.Fatal(err)
	}
	made, err := w.alice.Create(t.Context(), code)
	if err == nil && minter {
		_, err = w.alice.GrantRole(t.Context(), w.pass, "minter", made.Contract)
	}
	if err != nil {
		t.Fatal(err)
	}
	return model.SaleRef{Chain: chainID, Contract: made.Contract}
}

func TestDescribeComparesWhatAWalletHoldsWithEachRule(t *testing.T) {
	w := begin(t)
	w.mint(t, "1")
	w.mint(t, "7")
	free, stopped := w.sell(t, sale.Terms{Supply: 2, PerWallet: 1, FirstID: 100}, true), w.sell(t, sale.Terms{Supply: 2, PerWallet: 1, Price: big.NewInt(5)}, false)
	g := w.rule(0, "2")
	g.Rule = model.Rule{Any: []model.Rule{{Allow: []model.Wallet{w.bob}}, {All: []model.Rule{w.rule(0).Rule, w.rule(0, "2").Rule}}}}
	v := w.decide(t, g, w.alice.Address())
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	before := w.requests(t)
	d, err := w.decider.Describe(ctx, g, w.alice.Address(), v.Blocks, []model.SaleRef{free, stopped, {Chain: chainID, Contract: w.pass}, {Chain: 5, Contract: w.pass}})
	if err != nil || len(d.Rules) != 3 || d.Omitted != 0 {
		t.Fatalf("%+v, %v", d, err)
	}
	if r := d.Rules[0]; r.Rule != "allow" || r.Enough {
		t.Errorf("allow list: %+v", r)
	}
	if r := d.Rules[1]; r.Rule != "erc721" || r.Name != "Pass" || r.Symbol != "PASS" || r.Held != "2" || r.Needed != "1" || !r.Enough {
		t.Errorf("any pass: %+v", r)
	}
	if r := d.Rules[2]; len(r.TokenIDs) != 1 || r.TokenIDs[0] != "2" || r.Held != "2" || r.Enough || r.Reason == "" {
		t.Errorf("pass 2: %+v", r)
	}
	if len(d.Sales) != 2 {
		t.Fatalf("sales %+v, want the two that are sales", d.Sales)
	}
	if s := d.Sales[0]; s.SaleRef != free || s.Pass != w.pass || s.PassName != "Pass" || s.Price != "0" || s.Supply != 2 || !s.Open || s.Balance != "0" || len(s.Coins) < 10 {
		t.Errorf("free sale %+v", s)
	}
	if s := d.Sales[1]; s.Price != "5" || s.Open || s.CanMint {
		t.Errorf("sale without the role %+v", s)
	}
	// One request each: the pass's calls, the states of three contracts and the balances of four accounts.
	if n := w.requests(t) - before; n > 8 {
		t.Errorf("%d eth_calls", n)
	}
}

func TestDescribeWithoutAGateReadsSalesAlone(t *testing.T) {
	w := begin(t)
	ref := w.sell(t, sale.Terms{Supply: 3, PerWallet: 2}, true)
	w.decide(t, w.rule(0), w.bob) // waits for the head
	d, err := w.decider.Describe(t.Context(), model.Gate{Public: true}, w.bob, nil, []model.SaleRef{ref})
	if err != nil || len(d.Rules) != 0 || len(d.Sales) != 1 || d.Sales[0].PassName != "Pass" {
		t.Errorf("%+v, %v", d, err)
	}
}

func TestSalesTakeTwoRoundTripsAtFirstAndThenOne(t *testing.T) {
	w := begin(t)
	var refs []model.SaleRef
	for i := range 8 {
		terms := sale.Terms{Supply: 3, PerWallet: 2, Price: big.NewInt(int64(1 + i))}
		if i%2 == 1 {
			terms.Token = model.Address(common.HexToAddress(chains.DevDollar))
		}
		refs = append(refs, w.sell(t, terms, true))
	}

	for i, want := range []uint64{2, 1} {
		if _, err := w.chain.Commit(); err != nil { // nothing is cached for a new block
			t.Fatal(err)
		}
		wallet := model.Wallet{0xee, byte(i)}
		at := w.decide(t, w.rule(0), wallet).Blocks
		before := w.requests(t)
		d, err := w.decider.Describe(t.Context(), model.Gate{Public: true}, wallet, at, refs)
		if err != nil || len(d.Sales) != len(refs) {
			t.Fatalf("%+v, %v", d, err)
		}

		if got := w.requests(t) - before; got != want {
			t.Errorf("read %d took %d requests, want %d", i+1, got, want)
		}
		if s := d.Sales[1]; s.PassName != "Pass" || s.TokenPrice.Decimals != 6 || s.DomainName == "" || s.Obstacle != model.TooLittle {
			t.Errorf("read %d: %+v", i+1, s)
		}
	}
}

func TestAnUnreadableSaleDiffersFromOneThatIsNotThere(t *testing.T) {
	w := begin(t)
	beforeTheSale := w.decide(t, w.rule(0), w.bob).Blocks
	refs := []model.SaleRef{w.sell(t, sale.Terms{Supply: 3, PerWallet: 2}, true)}
	describeAt := func(at []model.BlockRef) ([]model.Sale, error) {
		d, err := w.decider.Describe(t.Context(), model.Gate{Public: true}, w.bob, at, refs)
		return d.Sales, err
	}

	if sales, err := describeAt(w.decide(t, w.rule(0), w.bob).Blocks); len(sales) != 1 || err != nil {
		t.Fatalf("%+v, %v", sales, err)
	}
	if sales, err := describeAt(beforeTheSale); len(sales) != 0 || err != nil {
		t.Errorf("at a block without the remembered sale: %+v, %v", sales, err)
	}
	if _, err := describeAt([]model.BlockRef{{Chain: chainID, Number: 1, Hash: model.Hash{1}}}); fault.KindOf(err) != fault.Stale {
		t.Errorf("at a block that the provider lacks: %v", err)
	}
}
