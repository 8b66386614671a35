package devchain

import (
	"context"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/consensus/misc/eip1559"
	"github.com/ethereum/go-ethereum/core"
	"github.com/ethereum/go-ethereum/core/txpool"
	"github.com/holiman/uint256"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// forkTries bounds how often Fork empties the transaction pool. Geth forks only with an
// empty pool, and a new transaction may arrive in between.
const forkTries = 10

// settleWithin bounds how long Commit waits for the pool, which takes well under a
// millisecond on an idle machine.
const settleWithin = 200 * time.Millisecond

// task is a function that the sealing goroutine runs for another goroutine. The simulated beacon
// has no lock, so only the sealing goroutine may use it.
type task struct {
	run  func() error
	done chan error
}

// do runs fn on the sealing goroutine. It returns an error as soon as the chain begins to stop:
// the server then waits for the calls in progress, and those may be waiting in do.
func (c *Chain) do(fn func() error) error {
	t := task{fn, make(chan error, 1)}
	select {
	case c.tasks <- t:
		return <-t.done
	case <-c.stopping:
		return fault.New("chain/devchain", fault.Unavailable, "chain has stopped")
	}
}

// seal seals blocks and runs tasks until ctx ends.
func (c *Chain) seal(ctx context.Context) {
	defer close(c.done)
	defer c.shutDown()
	pending, unsubscribe := c.newTransactions()
	defer unsubscribe()
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case t := <-c.tasks:
			t.done <- t.run()
		case <-pending:
		case <-timer.C:
		}
		timer.Reset(c.step())
	}
}

// newTransactions returns a channel that receives a value after transactions arrived in the pool.
// The pool announces them from the goroutine that also runs the resets for which sealing waits. If
// nobody received them, both would block forever, so a separate goroutine always receives.
func (c *Chain) newTransactions() (arrived <-chan struct{}, unsubscribe func()) {
	txs, out, done := make(chan core.NewTxsEvent), make(chan struct{}, 1), make(chan struct{})
	sub := c.eth.TxPool().SubscribeTransactions(txs, true)
	go func() { // ends with unsubscribe
		defer close(done)
		for {
			select {
			case <-txs:
				select {
				case out <- struct{}{}:
				default:
				}
			case <-sub.Err():
				return
			}
		}
	}()
	return out, func() {
		sub.Unsubscribe()
		<-done
	}
}

// step seals a block if one is due. It returns how long to wait before the next call.
func (c *Chain) step() time.Duration {
	if c.cfg.Manual {
		return idleEvery
	}
	if wait := c.pace.wait(time.Now(), c.waiting()); wait > 0 {
		return wait
	}
	if _, err := c.commit(); err != nil {
		c.cfg.Log.Error("no block sealed", zap.Error(err))
		return idleEvery
	}
	return 0
}

// waiting reports whether the next block would have a transaction. Transactions that offer less
// than the base fee do not count, because idle blocks lower the fee. Those with blobs do not count
// either: they go into the next idle block.
func (c *Chain) waiting() bool {
	chain := c.eth.BlockChain()
	fee := eip1559.CalcBaseFee(chain.Config(), chain.CurrentBlock())
	txs, _ := c.eth.TxPool().Pending(txpool.PendingFilter{MinTip: uint256.NewInt(minTip), BaseFee: uint256.MustFromBig(fee)})
	return len(txs) > 0
}

// commit seals a block. Only the sealing goroutine may call it.
func (c *Chain) commit() (model.BlockRef, error) {
	before := c.eth.BlockChain().CurrentBlock().Hash()
	if c.beacon.Commit() == before {
		return model.BlockRef{}, fault.New("chain/devchain.commit", fault.Internal, "the beacon sealed no block after %s", before)
	}
	if err := c.save(); err != nil {
		return model.BlockRef{}, fault.As("chain/devchain.commit", fault.Unavailable, err)
	}
	// The pool processes a new block in the background. Until it is done, it still has the block's
	// transactions, and a transaction that arrives meanwhile may miss the next block.
	if err := c.eth.TxPool().Sync(); err != nil {
		return model.BlockRef{}, fault.As("chain/devchain.commit", fault.Unavailable, err)
	}
	head := c.head()
	c.pace.add(head.Time, time.Now())
	return head, nil
}

// Commit seals a block now, whatever the clock says, and returns it. The block has every valid
// transaction that the chain accepted before the call.
func (c *Chain) Commit() (model.BlockRef, error) {
	var ref model.BlockRef
	err := c.do(func() (err error) {
		c.settle()
		ref, err = c.commit()
		return err
	})
	return ref, err
}

// settle waits until the pool has sorted the transactions it accepted. A transaction whose nonce
// is too high stays unsorted, and then settle waits for settleWithin.
func (c *Chain) settle() {
	for begun := time.Now(); time.Since(begun) < settleWithin; time.Sleep(time.Millisecond) {
		if _, unsorted := c.eth.TxPool().Stats(); unsorted == 0 {
			return
		}
	}
}

// Fork drops the last depth blocks with their transactions, and all pending transactions. It
// returns the new head. The next block reuses a number and has a later time. Unless Config.Manual
// is set, the chain may seal a block between a call of Head and the fork.
func (c *Chain) Fork(depth uint64) (model.BlockRef, error) {
	var ref model.BlockRef
	err := c.do(func() error {
		chain := c.eth.BlockChain()
		at := chain.CurrentBlock().Number.Uint64()
		if depth == 0 || depth > at {
			return fault.New("chain/devchain.Fork", fault.Invalid, "depth %d at block %d", depth, at)
		}
		err := c.forkTo(chain.GetCanonicalHash(at - depth))
		ref = c.head()
		return err
	})
	return ref, err
}

func (c *Chain) forkTo(block common.Hash) error {
	var err error
	for range forkTries {
		c.beacon.Rollback()
		if err = c.beacon.Fork(block); err == nil {
			c.beacon.Rollback() // the pool has the dropped transactions again
			return nil
		}
	}
	return fault.As("chain/devchain.Fork", fault.Conflict, err)
}

// Head returns the newest block. It waits for a block that is being sealed, because clients can
// read the block's receipts some microseconds before it becomes the head.
func (c *Chain) Head() model.BlockRef {
	_ = c.do(func() error { return nil }) // fails only if the chain has stopped
	return c.head()
}

// head is Head for the sealing goroutine.
func (c *Chain) head() model.BlockRef {
	h := c.eth.BlockChain().CurrentBlock()
	return model.BlockRef{Chain: c.cfg.ChainID, Number: h.Number.Uint64(), Hash: model.Hash(h.Hash()), Time: time.Unix(int64(h.Time), 0)}
}

// devAPI serves the JSON-RPC methods that control the chain, such as dev_commit.
type devAPI struct{ c *Chain }

// Commit seals a block now.
func (a *devAPI) Commit() (model.BlockRef, error) { return a.c.Commit() }

// Fork drops the last depth blocks.
func (a *devAPI) Fork(depth uint64) (model.BlockRef, error) { return a.c.Fork(depth) }

// SkipTo moves the chain's time forward, to so many seconds since 1970.
func (a *devAPI) SkipTo(seconds int64) error { return a.c.SkipTo(time.Unix(seconds, 0)) }

// SetBlockTime changes Config.BlockTime.
func (a *devAPI) SetBlockTime(seconds uint16) error {
	return a.c.do(func() error {
		a.c.pace.blockTime = time.Duration(seconds) * time.Second
		return nil
	})
}
