package sponsor_test

import (
	"context"
	"math/big"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/access/sponsor"
)

const film = model.VideoID("film")

var sale = model.SaleRef{Chain: 5, Contract: model.Address{7}}

// fakes is a published video with a sale, and a chain on which a claim costs up to 10 wei and in the end 4.
type fakes struct {
	state model.Sale
	err   error
	paid  int
}

func (w *fakes) Facts(_ context.Context, id model.VideoID) (model.PublicVideo, error) {
	if id != film {
		return model.PublicVideo{}, fault.New("test", fault.NotFound, "no video")
	}
	return model.PublicVideo{ID: id, Offer: &model.Offer{Sales: []model.SaleRef{sale}}}, nil
}

func (w *fakes) Sale(context.Context, model.Address, model.Address) (model.Sale, error) {
	return w.state, nil
}

func (w *fakes) Pay(_ context.Context, _ model.SignedClaim, approve func(*big.Int) error, sent func(string)) (*big.Int, uint64, error) {
	if w.err != nil {
		return new(big.Int), 0, w.err
	}
	if err := approve(big.NewInt(10)); err != nil {
		return new(big.Int), 0, err
	}
	sent("0xaa")
	w.paid++
	return big.NewInt(4), 9, nil
}

func begin(t *testing.T, w *fakes, store sponsor.Store, daily int64, perWallet, perAddress int) *sponsor.Sponsor {
	t.Helper()
	budget, err := sponsor.NewBudget(store, map[model.ChainID]*big.Int{5: big.NewInt(daily)})
	if err != nil {
		t.Fatal(err)
	}
	s, err := sponsor.New(sponsor.Config{Payers: map[model.ChainID]sponsor.Payer{5: w}, Budget: budget, PerWallet: perWallet, PerAddress: perAddress}, w, zap.NewNop())
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// rows is a Store in memory.
type rows map[string][]byte

func (r rows) Get(key []byte) ([]byte, error) {
	if v, ok := r[string(key)]; ok {
		return v, nil
	}
	return nil, fault.New("test", fault.NotFound, "no such row")
}

func (r rows) PutTTL(key, value []byte, _ time.Duration) error {
	r[string(key)] = value
	return nil
}

// finish claims for a wallet from an address and returns the final state.
func finish(t *testing.T, s *sponsor.Sponsor, wallet byte, address string) (model.ClaimStatus, error) {
	t.Helper()
	c, err := s.Claim(t.Context(), film, model.SignedClaim{SaleRef: sale, Wallet: model.Wallet{wallet}, Client: address})
	for err == nil && c.State != model.ClaimDone && c.State != model.ClaimFailed {
		time.Sleep(time.Millisecond) // the clock of the test's bubble
		c, err = s.Status(c.ID)
	}
	return c, err
}

func TestTheBudgetOfADayIsNeverExceeded(t *testing.T) {
	store := rows{}
	synctest.Test(t, func(t *testing.T) {
		w := &fakes{state: model.Sale{Price: "0", Open: true}}
		s := begin(t, w, store, 20, 1, 100)
		for i := range byte(5) {
			c, err := finish(t, s, i+1, "a")
			if err != nil {
				t.Fatal(err)
			}
			// Each may cost 10 and costs 4: after three, 12 are spent, and 8 are not enough for another.
			if want := map[bool]model.ClaimState{true: model.ClaimDone, false: model.ClaimFailed}[i < 3]; c.State != want {
				t.Errorf("claim %d: %+v, want %s", i+1, c, want)
			}
		}
		if w.paid != 3 {
			t.Errorf("paid %d times", w.paid)
		}
		if c, _ := finish(t, begin(t, w, store, 20, 1, 100), 9, "a"); c.State != model.ClaimFailed || !strings.Contains(c.Detail, "tomorrow") {
			t.Errorf("after a restart: %+v", c)
		}
		time.Sleep(24 * time.Hour)
		if c, _ := finish(t, s, 9, "a"); c.State != model.ClaimDone || c.Transaction != "0xaa" || c.Block != 9 {
			t.Errorf("the next day: %+v", c)
		}
	})
}

func TestWalletsAndAddressesHaveLimits(t *testing.T) {
	store := rows{}
	synctest.Test(t, func(t *testing.T) {
		w := &fakes{state: model.Sale{Price: "0", Open: true}}
		s := begin(t, w, store, 1000, 1, 2)
		for i, tc := range []struct {
			wallet  byte
			address string
			allowed bool
		}{{1, "a", true}, {1, "b", false}, {2, "a", true}, {3, "a", false}, {3, "b", true}} {
			if _, err := finish(t, s, tc.wallet, tc.address); (err == nil) != tc.allowed || err != nil && fault.KindOf(err) != fault.TooMany {
				t.Errorf("claim %d: %v", i, err)
			}
		}
		w.err = fault.New("chain", fault.Conflict, "not signed by this wallet")
		for range 3 { // costs nothing, so it does not count
			if c, err := finish(t, s, 4, "c"); err != nil || c.State != model.ClaimFailed || c.Detail != "not signed by this wallet" {
				t.Errorf("%+v, %v", c, err)
			}
		}
	})
}

func TestOnlyFreePassesOfTheVideoArePaidFor(t *testing.T) {
	store := rows{}
	synctest.Test(t, func(t *testing.T) {
		w := &fakes{state: model.Sale{Price: "5", Open: true}}
		s := begin(t, w, store, 1000, 9, 9)
		if c, err := finish(t, s, 1, "a"); err != nil || c.State != model.ClaimFailed {
			t.Errorf("priced: %+v, %v", c, err)
		}
		w.state = model.Sale{Price: "0"}
		if c, err := finish(t, s, 1, "a"); err != nil || c.State != model.ClaimFailed {
			t.Errorf("sold out: %+v, %v", c, err)
		}
		if _, err := s.Claim(t.Context(), film, model.SignedClaim{SaleRef: model.SaleRef{Chain: 5, Contract: model.Address{8}}}); fault.KindOf(err) != fault.Invalid {
			t.Errorf("another sale: %v", err)
		}
		if _, err := s.Claim(t.Context(), "other", model.SignedClaim{SaleRef: sale}); fault.KindOf(err) != fault.NotFound {
			t.Errorf("another video: %v", err)
		}
		if _, err := s.Claim(t.Context(), film, model.SignedClaim{SaleRef: model.SaleRef{Chain: 6}}); fault.KindOf(err) != fault.NotFound {
			t.Errorf("another chain: %v", err)
		}
		if w.paid != 0 {
			t.Errorf("paid %d times", w.paid)
		}
	})
}
