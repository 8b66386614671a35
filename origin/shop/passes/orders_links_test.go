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
			return s.Claims.Claim(secret, passes.Recipient{Wallet: model.Wallet{1}}, func(account.Maker) bool { return true })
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
