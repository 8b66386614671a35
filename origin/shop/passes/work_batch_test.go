package passes_test

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// withCollection runs a test with a deployed collection, whose batches have up to 10 passes.
func withCollection(t *testing.T, c *chain, daily int64, test func(*testing.T, *passes.Service, model.Address)) {
	synctest.Test(t, func(t *testing.T) {
		c.owners = map[string]model.Wallet{}
		s, stop := run(t, c, &rows{all: map[string][]byte{}}, daily)
		defer stop()
		made, _ := s.Collections.Create(passes.NewCollection{Name: "Crew"})
		synctest.Wait()
		c.sent = 0
		test(t, s, made.Contract)
	})
}

func TestTransactionsForACrowd(t *testing.T) {
	for name, c := range map[string]struct {
		mostInBatch, want int
	}{
		"full batches":                     {mostInBatch: 10, want: 4},
		"the node rejects the larger ones": {mostInBatch: 2, want: 22},
		"no batches can be set up":         {want: 40},
	} {
		node := &chain{mostInBatch: c.mostInBatch}
		withCollection(t, node, 1000, func(t *testing.T, s *passes.Service, contract model.Address) {
			_, _ = s.Holders.Give(contract, crowd(0, 40), 0)
			time.Sleep(time.Minute)
			synctest.Wait()
			if got := s.Collections.List()[0].Given; got != (passes.Given{Done: 40}) || len(node.owners) != 40 || node.sent != c.want {
				t.Errorf("%s: %+v after %d transactions, want %d", name, got, node.sent, c.want)
			}
		})
	}
}

func TestPassesThatTrickleInShareTransactions(t *testing.T) {
	node := &chain{mostInBatch: 10}
	withCollection(t, node, 1000, func(t *testing.T, s *passes.Service, contract model.Address) {
		_, _ = s.Holders.Give(contract, crowd(0, 20), 0)
		time.Sleep(time.Minute)
		for i := range 25 {
			_, _ = s.Holders.Give(contract, crowd(20+i, 21+i), 0)
			time.Sleep(190 * time.Millisecond)
		}
		time.Sleep(time.Second)
		synctest.Wait()
		if len(node.owners) != 45 || node.sent != 2+6 { // the first at once, and then one a second
			t.Errorf("%d passes in %d transactions", len(node.owners), node.sent)
		}
	})
}

// claimAll claims so many links, one after another, and returns the wait that each buyer is then shown.
func claimAll(t *testing.T, s *passes.Service, contract model.Address, n int) (waits []time.Duration) {
	var secrets []string
	for i, wallet := range crowd(0, n) {
		made, err := s.Orders.Links(contract, account.Maker{}, passes.NewOrder{ID: fmt.Sprint(i)})
		if err == nil {
			err = s.Claims.Claim(made[0].Secret, passes.Recipient{Wallet: wallet})
		}
		if err != nil {
			t.Fatal(err)
		}
		secrets = append(secrets, made[0].Secret)
		time.Sleep(time.Millisecond)
	}
	time.Sleep(5 * time.Second)
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	for _, secret := range secrets {
		_, o, _ := s.Claims.Look(ended, secret)
		waits = append(waits, o.Wait)
	}
	return waits
}

func TestExpectedWaitGrowsWithThePlaceInTheQueue(t *testing.T) {
	node := &chain{mostInBatch: 10}
	withCollection(t, node, 100_000, func(t *testing.T, s *passes.Service, contract model.Address) {
		node.late = true
		waits := claimAll(t, s, contract, 200)
		// 15 are sent alone and 60 in batches. Each later round takes 60 more.
		if got := fmt.Sprint(waits[0], waits[100], waits[199]); got != "4s 8s 16s" {
			t.Errorf("the first, the middle and the last wait %s", got)
		}
		if p := s.Payments.Status().Chains[0]; p.Waiting != 200 || p.Oldest.Step != "claim" || time.Since(p.Oldest.Since) != 5200*time.Millisecond {
			t.Errorf("%+v", p)
		}
	})
}

func TestBuyerIsNotToldOfTomorrowBecauseOfAReservation(t *testing.T) {
	node := &chain{}
	withCollection(t, node, 20, func(t *testing.T, s *passes.Service, contract model.Address) {
		node.late = true
		if wait := claimAll(t, s, contract, 2)[1]; wait == 0 || wait > time.Minute {
			t.Errorf("the wait is %v", wait)
		}
		for range 2 {
			node.mineLate()
			time.Sleep(time.Minute)
		}
		if got := s.Collections.List()[0].Given; got != (passes.Given{Done: 2}) {
			t.Errorf("%+v", got)
		}
	})
}

func TestBuyerWithoutBudgetIsToldOfTomorrow(t *testing.T) {
	withCollection(t, &chain{}, 12, func(t *testing.T, s *passes.Service, contract model.Address) {
		if wait := claimAll(t, s, contract, 1)[0]; wait.Round(time.Minute) != 24*time.Hour { // fake time begins at midnight
			t.Errorf("the wait is %v", wait)
		}
	})
}
