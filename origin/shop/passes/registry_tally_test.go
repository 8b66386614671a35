package passes_test

import (
	"context"
	"math/rand/v2"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// actAtRandom makes one request. Many are refused, which must leave the tally right too.
func actAtRandom(ctx context.Context, r *rand.Rand, s *passes.Service, contract model.Address) {
	n := passes.NewOrder{ID: strconv.Itoa(r.IntN(12)), Again: true}
	to := passes.Recipient{Wallet: model.Wallet{1, byte(r.IntN(10))}}
	order, _ := s.Orders.With(contract, n.ID)
	number, _ := strconv.ParseInt(order.Token, 10, 64)

	switch r.IntN(10) {
	case 0:
		_, _ = s.Holders.Give(contract, []model.Wallet{to.Wallet}, r.Int64N(2)*60)
	case 1:
		_, _ = s.Orders.Links(contract, account.Maker{}, n)
	case 2:
		_ = s.Orders.EndLinks(contract, []int64{number})
	case 3:
		_, _ = s.Orders.Replace(contract, account.Maker{}, n.ID)
	case 4:
		_ = s.Orders.StartCancel(contract, n.ID)
	case 5:
		_, _ = s.Checkouts.Fulfil(contract, passes.Paid{NewOrder: n, To: to})
	case 6:
		_ = s.Holders.TakeBack(ctx, contract, r.Int64N(8), model.Wallet{})
	default:
		_ = s.Claims.Claim(order.Secret, to)
	}
}

func TestTallyEqualsARecountAfterRandomRequests(t *testing.T) {
	for seed := range uint64(20) {
		synctest.Test(t, func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			c := &chain{owners: map[string]model.Wallet{"2": {9}, "5": {9}}} // a stranger has the numbers of two gifts
			db := &rows{all: map[string][]byte{}}
			s, stop := run(t, c, db, 1e6)
			defer func() { stop() }()
			made, _ := s.Collections.Create(passes.NewCollection{Name: "Crew"})
			synctest.Wait()

			for step := range 300 {
				c.mu.Lock()
				c.down, c.refuses = r.IntN(4) == 0, r.IntN(6) == 0
				c.mu.Unlock()

				actAtRandom(t.Context(), r, s, made.Contract)
				time.Sleep(time.Second)
				synctest.Wait()
				if err := s.CheckTallies(); err != nil {
					t.Fatalf("seed %d, step %d: %v", seed, step, err)
				}

				if r.IntN(50) == 0 {
					stop()
					s, stop = run(t, c, db, 1e6)
				}
			}
		})
	}
}

func TestGiftsBeyondTheNumberedOnesSurviveARestart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, db := &chain{down: true}, &rows{all: map[string][]byte{}}
		s, stop := run(t, c, db, 100)
		made, _ := s.Collections.Create(passes.NewCollection{Name: "Crew", Supply: 100_000})
		wallets := make([]model.Wallet, 10_002)
		for i := range wallets {
			copy(wallets[i][:], strconv.Itoa(i))
		}
		if _, err := s.Holders.Give(made.Contract, wallets, 0); err != nil {
			t.Error(err)
		}
		stop()

		s, stop = run(t, c, db, 100)
		defer stop()
		holders, _ := s.Holders.Of(made.Contract, nil)
		left := s.Collections.List()[0].Left
		if numbered := len(db.all) - 1; numbered != 10_000 || len(holders) != 10_002 || left != 89_998 {
			t.Errorf("%d numbered gifts, %d holders, %d left", numbered, len(holders), left)
		}
	})
}
