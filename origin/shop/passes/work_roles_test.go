package passes_test

import (
	"context"
	"fmt"
	"math/big"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

// Roles finds nothing missing.
func (c *chain) Roles(_ context.Context, _ model.Address, all ...model.Address) (map[model.Address]model.PassRoles, error) {
	out := map[model.Address]model.PassRoles{}
	for _, contract := range all {
		out[contract] = model.PassRoles{}
	}
	return out, nil
}

// adminless is a chain on which no collection has the second admin at first, and grants fail until they are allowed.
type adminless struct {
	*chain
	allowed       atomic.Bool
	reads, grants atomic.Int32
}

func (a *adminless) Roles(_ context.Context, _ model.Address, all ...model.Address) (map[model.Address]model.PassRoles, error) {
	a.reads.Add(1)
	out := map[model.Address]model.PassRoles{}
	for _, contract := range all {
		out[contract] = model.PassRoles{LacksAdmin: a.grants.Load() == 0}
	}
	return out, nil
}

func (a *adminless) GrantAdmin(_ context.Context, _, _ model.Address, log model.PaymentLog) error {
	if !a.allowed.Load() {
		return fault.New("test", fault.Unavailable, "the account is empty")
	}
	return a.send(log, func() { a.grants.Add(1) })
}

func TestSecondAdminIsRetriedWithoutHoldingUpOtherWork(t *testing.T) {
	const collections = 150
	synctest.Test(t, func(t *testing.T) {
		db, c := &rows{all: map[string][]byte{}}, &adminless{chain: &chain{owners: map[string]model.Wallet{}}}
		earlier, stop := run(t, c.chain, db, 10_000)
		for i := range collections {
			if _, err := earlier.Collections.Create(passes.NewCollection{Name: fmt.Sprint("Crew ", i)}); err != nil {
				t.Fatal(err)
			}
		}
		synctest.Wait()
		stop()

		ledger, err := sponsor.NewLedger(sponsor.LedgerConfig{Store: db, Chains: map[model.ChainID]sponsor.Sender{5: c},
			Daily: map[model.ChainID]*big.Int{5: big.NewInt(10_000)}, Log: zap.NewNop()})
		if err != nil {
			t.Fatal(err)
		}
		s, err := passes.New(passes.Config{Payers: map[model.ChainID]passes.Payer{5: c}, Chains: []model.ChainID{5},
			Limits: sponsor.NewLimits(2, 3),
			Ledger: ledger, Key: []byte("key"), Tell: c.tell, Store: db, Records: db.records, Log: zap.NewNop(),
			Admin: model.Address{0xad}})
		if err != nil {
			t.Fatal(err)
		}
		go func() { _ = s.Run(t.Context()) }() // the bubble waits for it

		time.Sleep(30 * time.Minute) // fake time
		roles := s.Payments.Roles(5)
		if c.reads.Load() != 2 || roles.Read != collections || roles.NoAdmin.Detail != "the account is empty" {
			t.Errorf("after %d reads: %+v", c.reads.Load(), roles)
		}
		made, err := s.Collections.Create(passes.NewCollection{Name: "Meanwhile"})
		synctest.Wait()
		if now, _ := s.Collections.Get(made.Contract); err != nil || now.State != passes.Done {
			t.Errorf("a new collection: %+v, %v", now, err)
		}

		c.allowed.Store(true)
		time.Sleep(2 * time.Minute)
		if roles := s.Payments.Roles(5); c.grants.Load() != collections+1 || roles.NoAdmin.Collections > 0 {
			t.Errorf("after %d grants: %+v", c.grants.Load(), roles)
		}
		time.Sleep(30 * time.Minute)
		if n := c.reads.Load(); n != 2+1+2 {
			t.Errorf("%d reads in an hour", n)
		}
	})
}
