package rpctest

import (
	"cmp"
	"errors"
	"fmt"
	"math/big"
	"slices"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
)

// priceBumpPct is how much more a replacement must offer in geth, as both tip and fee cap.
const priceBumpPct = 10

// pool holds transactions by the rules, and with the errors, of geth's pool. Like geth, it accepts a transaction
// behind a gap in the nonces, and one that offers less than the base fee.
type pool struct {
	limit  int                  // transactions of one sender; 0 for no limit
	minTip *big.Int             // nil for none
	txs    []*types.Transaction // in the order of arrival
}

func senderOf(tx *types.Transaction) common.Address {
	from, _ := types.Sender(types.LatestSignerForChainID(tx.ChainId()), tx) // zero has no coins
	return from
}

// of returns a sender's transactions by nonce.
func (p *pool) of(from common.Address) (out []*types.Transaction) {
	for _, tx := range p.txs {
		if senderOf(tx) == from {
			out = append(out, tx)
		}
	}
	slices.SortFunc(out, func(a, b *types.Transaction) int { return cmp.Compare(a.Nonce(), b.Nonce()) })
	return out
}

// nextNonce returns the first nonce from that of the account on for which the pool has no transaction.
func (p *pool) nextNonce(from common.Address, nonce uint64) uint64 {
	for _, tx := range p.of(from) {
		if tx.Nonce() == nonce {
			nonce++
		}
	}
	return nonce
}

// add admits a transaction of an account that has this nonce and balance.
func (p *pool) add(tx *types.Transaction, nonce uint64, balance *big.Int) error {
	var replaced *types.Transaction
	queued := p.of(senderOf(tx))
	cost := tx.Cost()
	for _, other := range queued {
		if other.Nonce() == tx.Nonce() {
			replaced = other
		} else {
			cost.Add(cost, other.Cost())
		}
	}

	switch {
	case p.minTip != nil && tx.GasTipCapIntCmp(p.minTip) < 0:
		return fmt.Errorf("transaction gas price below minimum: gas tip cap %v, minimum needed %v", tx.GasTipCap(), p.minTip)
	case replaced != nil && replaced.Hash() == tx.Hash():
		return errors.New("already known")
	case tx.Nonce() < nonce:
		return fmt.Errorf("nonce too low: next nonce %d, tx nonce %d", nonce, tx.Nonce())
	case cost.Cmp(balance) > 0:
		return fmt.Errorf("insufficient funds for gas * price + value: balance %v, cost %v", balance, cost)
	case replaced != nil && !outbids(tx, replaced):
		return errors.New("replacement transaction underpriced")
	case replaced == nil && p.limit > 0 && len(queued) >= p.limit && tx.Nonce() != nonce:
		return errors.New("txpool is full")
	}
	p.remove(replaced)
	p.txs = append(p.txs, tx)
	return nil
}

func (p *pool) remove(tx *types.Transaction) {
	p.txs = slices.DeleteFunc(p.txs, func(other *types.Transaction) bool { return other == tx })
}

func outbids(tx, old *types.Transaction) bool {
	enough := func(offered, was *big.Int) bool {
		least := new(big.Int).Mul(was, big.NewInt(100+priceBumpPct))
		least.Div(least, big.NewInt(100))
		return offered.Cmp(was) > 0 && offered.Cmp(least) >= 0
	}
	return enough(tx.GasFeeCap(), old.GasFeeCap()) && enough(tx.GasTipCap(), old.GasTipCap())
}

// senders lists who has transactions in the pool, in the order of their arrival.
func (p *pool) senders() (out []common.Address) {
	for _, tx := range p.txs {
		if from := senderOf(tx); !slices.Contains(out, from) {
			out = append(out, from)
		}
	}
	return out
}
