package passes_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

func TestClaimsKeepToTheirShareOfTheDailyLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &chain{owners: map[string]model.Wallet{}}
		s, stop := run(t, c, &rows{all: map[string][]byte{}}, 100)
		defer stop()
		made, _ := s.Collections.Create(passes.NewCollection{Name: "Crew"})
		for _, w := range crowd(0, 30) {
			links, err := s.Orders.Links(made.Contract, account.Maker{}, passes.NewOrder{ID: w.String()})
			if err == nil {
				err = s.Claims.Claim(links[0].Secret, passes.Recipient{Wallet: w})
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		time.Sleep(time.Hour)
		_, _ = s.Holders.Give(made.Contract, crowd(30, 31), 0)
		time.Sleep(time.Hour)
		// Claims cost 4 each, as long as 10 of their 75 are left. The gift does not wait behind them.
		if got := s.Collections.List()[0].Given; got != (passes.Given{Done: 17 + 1, Waiting: 13}) {
			t.Errorf("on the first day: %+v", got)
		}
		time.Sleep(24 * time.Hour)
		if got := s.Collections.List()[0].Given; got != (passes.Given{Done: 31}) {
			t.Errorf("on the second day: %+v", got)
		}
	})
}

func TestCollectionAboveTheDailyLimitSaysSoAndWaitsForAHigherOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, db := &chain{}, &rows{all: map[string][]byte{}}
		s, stop := run(t, c, db, 9)
		_, _ = s.Collections.Create(passes.NewCollection{Name: "Crew"})
		synctest.Wait()
		if got := s.Collections.List()[0]; got.State != passes.Waiting || got.Detail != sponsor.ErrBudgetTooSmall.Error() {
			t.Errorf("%+v", got)
		}
		stop()
		s, stop = run(t, c, db, 10)
		defer stop()
		synctest.Wait()
		if got := s.Collections.List()[0]; got.State != passes.Done {
			t.Errorf("%+v", got)
		}
	})
}
