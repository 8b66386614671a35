package sponsor_test

import (
	"cmp"
	"context"
	"crypto/sha256"
	"math/big"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

const passkeyDomain = "yard.example"

var usdc = model.Address{0xd0}

func (w *fakes) Buy(ctx context.Context, c model.SignedClaim, _ model.Hash, log model.PaymentLog) error {
	return w.Claim(ctx, c, log)
}

func (w *fakes) Sponsored() []model.SponsoredCurrency {
	return []model.SponsoredCurrency{{Chain: sale.Chain, Token: usdc, MinPrice: "1000000"}}
}

func selling(token model.Address, amount string) *fakes {
	price := model.TokenPrice{Amount: amount, Currency: model.Currency{Token: token}}
	return &fakes{state: model.Sale{SaleRef: sale, TokenPrice: price, Open: true}}
}

// purchase returns the final state of a wallet's purchase. It needs a bubble.
func purchase(t *testing.T, s *sponsor.Sponsor, wallet byte, signature []byte) model.ClaimStatus {
	t.Helper()
	status, err := s.Claim(t.Context(), film, model.SignedClaim{SaleRef: sale, Wallet: model.Wallet{wallet}, Signature: signature, Client: "office"})
	if err != nil {
		t.Fatal(err)
	}
	synctest.Wait()
	if status, err = s.Status(status.ID); err != nil {
		t.Fatal(err)
	}
	return status
}

func TestAPurchaseHasNotFailedWhileItMayBeMined(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := rows{}
		w := selling(new(fakes).Sponsored()[0].Token, "9000000")
		w.silent = true
		s := begin(t, w, store, 100, 9, 9)
		first := purchase(t, s, 1, nil)

		time.Sleep(10 * time.Minute)
		if now, err := s.Status(first.ID); err != nil || now.State != model.ClaimSent {
			t.Errorf("after a long wait: %+v, %v", now, err)
		}

		restarted := begin(t, w, store, 100, 9, 9)
		if again := purchase(t, restarted, 1, nil); again.ID != first.ID || again.State != model.ClaimSent || w.paid != 1 {
			t.Errorf("sent again after a restart: %+v, %d transactions", again, w.paid)
		}
	})
}

func TestOnlyWalletsPurchasesInListedTokensAboveTheMinimumArePaidFor(t *testing.T) {
	ofPasskey := sha256.Sum256([]byte(passkeyDomain))
	for name, c := range map[string]struct {
		chain     *fakes
		signature []byte
		refusal   string
	}{
		"the minimum":       {selling(usdc, "1000000"), nil, ""},
		"a unit less":       {selling(usdc, "999999"), nil, "does not pay the network fee"},
		"an unlisted token": {selling(model.Address{0xd1}, "9000000"), nil, "does not pay the network fee"},
		"a passkey":         {selling(usdc, "9000000"), append([]byte("before"), ofPasskey[:]...), "a passkey cannot pay"},
	} {
		synctest.Test(t, func(t *testing.T) {
			got := purchase(t, begin(t, c.chain, rows{}, 1000, 9, 9), 1, c.signature)
			isPaid := c.refusal == ""
			if (got.State == model.ClaimDone) != isPaid || (c.chain.paid == 1) != isPaid || !strings.Contains(got.Detail, c.refusal) {
				t.Errorf("%s: %+v, %d transactions", name, got, c.chain.paid)
			}
		})
	}
}

func TestBuyersAreNotHeldToTheLimitsOfFreeClaims(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		// Free claims would get 25 wei, and one claim for each address. Each purchase reserves 10 wei, and costs 4.
		w := selling(usdc, "9000000")
		ledger := newLedger(t, w, rows{}, 100)
		s := beginWith(t, w, ledger, 1, 1)
		for wallet := range byte(18) {
			if got := purchase(t, s, wallet, nil); (got.State == model.ClaimDone) != (wallet < 17) {
				t.Fatalf("purchase %d: %+v", wallet, got)
			}
		}
		if left := ledger.Budget(sale.Chain).ClaimsLeft; left.Cmp(big.NewInt(75-17*4)) != 0 {
			t.Errorf("%v wei are left for claims", left)
		}
	})
}

func TestClaimsAboveTheLimitOfTheirNetworkWaitForTheOthers(t *testing.T) {
	const accepted = 101 // one runs, and the queue is full
	for name, c := range map[string]struct {
		chain   *fakes
		delay   time.Duration // of the first block
		paid    int
		refusal string
	}{
		"purchases":     {selling(usdc, "9000000"), time.Second, accepted, ""},
		"a stuck chain": {selling(usdc, "9000000"), 4 * time.Minute, 1, "try again in a minute"},
		"free claims":   {&fakes{state: model.Sale{Price: "0", Open: true}}, time.Second, 1, "try again tomorrow"},
	} {
		synctest.Test(t, func(t *testing.T) {
			c.chain.hold = make(chan struct{})
			s := begin(t, c.chain, rows{}, 1000, 1, 1)
			var lastID string
			for wallet := range byte(accepted + 1) {
				status, err := s.Claim(t.Context(), film, model.SignedClaim{SaleRef: sale, Wallet: model.Wallet{wallet}, Client: "office"})
				if (err == nil) != (wallet < accepted) {
					t.Errorf("%s: claim %d: %v", name, wallet, err)
				}
				lastID = cmp.Or(status.ID, lastID)
			}

			time.Sleep(c.delay)
			close(c.chain.hold)
			synctest.Wait()
			if last, _ := s.Status(lastID); c.chain.paid != c.paid || !strings.Contains(last.Detail, c.refusal) {
				t.Errorf("%s: %d were paid for, and the last is %+v", name, c.chain.paid, last)
			}
		})
	}
}
