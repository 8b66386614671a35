package passes_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

func TestLinkLapsesWithItsPaidPeriodUntilAListExtendsThat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, stop := run(t, &chain{owners: map[string]model.Wallet{}}, &rows{all: map[string][]byte{}}, 100)
		defer stop()
		made, _ := s.Collections.Create(passes.NewCollection{Name: "Crew", Lasts: 60})
		list := func() passes.Order {
			links, err := s.Orders.Links(made.Contract, account.Maker{}, passes.NewOrder{ID: "1", PaidUntil: time.Now().Add(time.Hour)})
			if err != nil {
				t.Fatal(err)
			}
			return links[0]
		}
		secret := list().Secret
		claim := func() error {
			return s.Claims.Claim(secret, passes.Recipient{Wallet: model.Wallet{1}})
		}
		time.Sleep(2 * time.Hour)
		if _, o, _ := s.Claims.Look(t.Context(), secret); o.State != passes.OrderEnded || fault.KindOf(claim()) != fault.Conflict {
			t.Errorf("after the period: %+v", o)
		}
		if o := list(); o.Secret != secret || o.State != passes.OrderOpen {
			t.Errorf("after the next payment: %+v", o)
		}
		if err := claim(); err != nil {
			t.Error(err)
		}
	})
}

// A link may have been claimed after the backup that an origin is restored from.
func TestWatchersAreToldTheIDsOfUnclaimedLinksToo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, stop := run(t, &chain{owners: map[string]model.Wallet{}}, &rows{all: map[string][]byte{}}, 100)
		defer stop()
		made, _ := s.Collections.Create(passes.NewCollection{Name: "Crew", Lasts: 60})
		links, err := s.Orders.Links(made.Contract, account.Maker{}, passes.NewOrder{ID: "1"})
		if err != nil {
			t.Fatal(err)
		}
		before := s.Collections.KnownTokens(made.Chain)

		err = s.Claims.Claim(links[0].Secret, passes.Recipient{Wallet: model.Wallet{1}})
		held := s.Holders.In(made.Contract, model.Wallet{1})
		if err != nil || len(held) != 1 {
			t.Fatalf("%+v, %v", held, err)
		}
		for _, known := range [][]model.KnownTokens{before, s.Collections.KnownTokens(made.Chain)} {
			if len(known) != 1 || len(known[0].IDs) != 1 || known[0].IDs[0] != uint64(held[0].Number) {
				t.Errorf("%+v, want the id %d", known, held[0].Number)
			}
		}
	})
}
