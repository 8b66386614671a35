package origin

import (
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/test/harness/hardfork"
)

// crowd returns enough wallets for a batch, and no more than fit into one.
func crowd(round int) (wallets []model.Wallet) {
	for i := range 16 {
		wallets = append(wallets, model.Wallet{2, byte(round), byte(i)})
	}
	return wallets
}

// giveAll returns when all gifts have arrived, or the process is dead.
func (p *process) giveAll(contract model.Address, wallets []model.Wallet) {
	p.t.Helper()
	_, err := p.passes.Holders.Give(contract, wallets, 0)
	p.unlessDead(err)
	p.await("the gifts", func() bool { return p.dead() || p.get(contract).Given.Waiting == 0 })
	for _, w := range wallets {
		if n := p.passesOf(contract, w); !p.dead() && n != 1 {
			p.t.Errorf("wallet %s has %d passes", w, n)
		}
	}
}

func TestBatchIsPaidOnceWhereverTheOriginDies(t *testing.T) {
	if hardfork.Amsterdam() {
		t.Skip("the gifts would take several batches")
	}
	w := newPaying(t)
	p := w.start(immortal)
	contract := p.collection(passes.NewCollection{})
	p.giveAll(contract, crowd(0))
	p.stop()
	// The steps: accept, record, broadcast, note as sent, book the cost, note as done.
	w.dieAtEachStep(6, 1, func(p *process, round int) { p.giveAll(contract, crowd(round)) })
}

// backUp returns a copy of the passes. The Ledger's records are left out, as if they had expired since.
func (w *paying) backUp() *kv.DB {
	backup := newRows(w.t)
	for _, bucket := range []string{"passes", "pass_records"} {
		succeed(w.t, w.db.Bucket(bucket).Scan(nil, nil, func(key, value []byte) (bool, error) {
			return true, backup.Bucket(bucket).Put(key, value)
		}))
	}
	return backup
}

func TestRestoredDatabaseMintsNoBatchAgain(t *testing.T) {
	w := newPaying(t)
	p := w.start(immortal)
	contract, wallets := p.collection(passes.NewCollection{}), crowd(0)
	p.stop()
	p = w.start(1) // it dies once it has accepted the gifts
	p.giveAll(contract, wallets)
	p.stop()
	backup := w.backUp()
	p = w.start(immortal)
	p.giveAll(contract, wallets)
	succeed(t, p.passes.Holders.TakeBack(t.Context(), contract, 3, model.Wallet{}))
	w.await("the burn", func() bool { return w.passesOf(contract, wallets[2]) == 0 })
	p.stop()

	w.db = backup
	p, before := w.start(immortal), w.books()
	p.await("the gifts", func() bool { return p.get(contract).Given.Done == len(wallets) })
	w.paidFor(before, 0)
}

func TestRestoredDatabaseDoesNotMintARefundedPassAgain(t *testing.T) {
	w := newPaying(t)
	contract := w.claimed(0)
	backup, p := w.backUp(), w.start(immortal)
	p.claim(contract, "1", model.Wallet{1})
	p.cancel(contract, "1")
	p.awaitOrder(contract, "1", passes.OrderCancelled)
	p.stop()

	w.db = backup
	p, before := w.start(immortal), w.books()
	p.claim(contract, "1", model.Wallet{1})
	w.paidFor(before, 0)
}
