package payments

import (
	"context"
	"fmt"
	"math/big"
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/params"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// awaitDetail waits until an order says why it waits.
func (w *world) awaitDetail(id, part string) {
	w.t.Helper()
	wait.Eventually(w.t, "order "+id+" says "+part, func(ctx context.Context) error {
		all, err := w.orders(ctx)
		if err == nil && !strings.Contains(all[id].Detail, part) {
			err = fmt.Errorf("%+v", all[id])
		}
		return err
	})
}

// spendDownToTheReserve leaves the account a little money, and gives passes until the origin stops.
func (w *world) spendDownToTheReserve() {
	w.t.Helper()
	w.chain.Fund(w.operator.address, gwei(14_000_000))
	w.chain.Mine()
	wallets := w.giveMany()
	if arrived := w.awaitStop(wallets, "insufficient funds"); arrived == 0 || arrived == len(wallets) {
		w.t.Fatalf("%d of %d gifts have arrived", arrived, len(wallets))
	}
}

func TestHundredRefundsHoldWhenOtherPaymentsHaveRunOutOfMoney(t *testing.T) {
	w := newWorld(t, setup{maxPending: 16})
	orders := w.links("", 100)
	w.rush(orders)
	w.arrived(orders)
	w.spendDownToTheReserve()
	for _, o := range orders {
		w.inBackground(func() error { return w.cancel(o.ID) })
	}
	w.awaitOrders(orders, "cancelled")
	for _, o := range orders {
		w.wantOwner(o, common.Address{})
	}
}

func TestRefundHoldsWhenTheDailyLimitIsUsedUp(t *testing.T) {
	w := newWorld(t, setup{})
	refunded := w.claimed("1", ada)
	w.allowOnly(gwei(3_000_000))
	wallets := w.giveMany()
	// Batches shrink to what is left, so little of the limit stays unused.
	if arrived := w.awaitLimit(wallets); arrived < 25 || arrived == len(wallets) {
		t.Errorf("%d of %d gifts have arrived", arrived, len(wallets))
	}
	w.wantWithinLimit()
	w.cancelled(refunded)
}

func TestRefundDoesNotWaitForARenewalOrAMoveWithoutBudget(t *testing.T) {
	w := newWorld(t, setup{})
	renewed, moved := w.claimed("renewed", ada), w.claimed("moved", bob)
	w.allowOnly(gwei(1))
	w.cluster.Passes(t, "renew", w.pass, renewed.Token)
	_, err := w.useLink(":replace", moved.ID, eve)
	w.must(err)
	for _, o := range []order{renewed, moved} {
		w.awaitDetail(o.ID, "daily budget")
		w.cancelled(o)
	}
}

func TestBurnGoesFirstWhenThePoolIsFull(t *testing.T) {
	w := newWorld(t, setup{maxPending: 1})
	refunded := w.claimed("refunded", ada)
	w.chain.Pause()
	estimated := w.saw("eth_estimateGas")
	w.rush(w.links("", 8))
	wait.Until(t, "the claims wait for the pool", func() bool { return w.saw("eth_estimateGas") >= estimated+8 })
	w.must(w.cancel(refunded.ID))
	burn := fmt.Sprintf("%x", bindings.NewAccessPass().PackRevoke(refunded.tokenID()))
	// Its estimates have the call as a value of its own. Only a transaction has it within other bytes.
	wait.Until(t, "the burn is offered to the node", func() bool { return w.saw(burn) > w.saw("0x"+burn) })
	w.chain.Mine()
	w.awaitPending(1)
	w.chain.Mine()
	w.wantOwner(refunded, common.Address{})
}

func TestMoveBurnsNothingThatItCannotMintAgain(t *testing.T) {
	t.Parallel()
	type lack struct {
		cause, mend func(*world)
		detail      string
	}
	setMinter := func(pack func([32]byte, common.Address) []byte) func(*world) {
		return func(w *world) { w.asOperator(pack(minterRole, w.operator.address)) }
	}
	fund := func(wei *big.Int) func(*world) {
		return func(w *world) {
			w.chain.Fund(w.operator.address, wei)
			w.chain.Mine()
		}
	}
	// A burn may cost about 110,000 gwei, a minting 240,000, and 11,256,000 are kept for burns.
	for name, c := range map[string]lack{
		"the account covers only a burn":          {fund(gwei(130_000)), fund(big.NewInt(params.Ether)), "insufficient funds"},
		"it covers only the reserve and the burn": {fund(gwei(11_400_000)), fund(big.NewInt(params.Ether)), "insufficient funds"},
		"the limit covers only the burn": {func(w *world) { w.allowOnly(gwei(150_000)) },
			func(w *world) { w.allowOnly(gwei(1_000_000)) }, "daily budget"},
		"the key may burn, but not mint": {setMinter(bindings.NewAccessPass().PackRevokeRole), func(w *world) {
			setMinter(bindings.NewAccessPass().PackGrantRole)(w)
			_, err := w.useLink(":replace", "1", bob)
			w.must(err)
		}, `"minter"`},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, setup{})
			o := w.claimed("1", ada)
			c.cause(w)
			_, err := w.useLink(":replace", "1", bob)
			w.must(err)
			w.awaitDetail("1", c.detail)
			if isParked := c.detail == "daily budget"; !isParked { // no budget keeps a pass with a thief
				w.wantOwner(o, ada)
			} else if owner := w.ownerOf(o); owner[0] != 0xde {
				t.Errorf("the pass is with %s", owner)
			}
			c.mend(w)
			wait.Until(t, "the pass has moved", func() bool { return w.ownerOf(o) == bob })
		})
	}
}

func TestMoveIsFinishedAlthoughMoneyAndBudgetRunOutAfterItsBurn(t *testing.T) {
	w := newWorld(t, setup{})
	o := w.claimed("1", ada)
	var link order
	w.must(w.post("/v1/passes/"+w.pass+"/claim_links:replace", map[string]string{"order_id": "1"}, &link))
	w.awaitEvent(model.PassMoved) // out of ada's wallet

	w.chain.Pause()
	w.must(w.post("/v1/claims", map[string]string{"secret": link.secret(), "wallet": bob.Hex()}, nil))
	w.awaitPending(1)
	w.allowOnly(gwei(1))
	w.chain.Fund(w.operator.address, gwei(1_000_000))
	w.chain.Resume()
	w.awaitOrder("1", "claimed")
	w.wantOwner(o, bob)
}
