package sender

import (
	"context"
	"math/big"
	"time"

	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core/types"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// raisePct is how much more a replacement offers at least. Geth requires 10 %, others 12.5 %.
	raisePct = 13
	// maxOverbid limits replacements to a multiple of what the chain charges. A transaction that is not mined at that
	// price has another problem, and would otherwise grow dearer for ever.
	maxOverbid = 5
	// rememberMinTip is how long a node's minimum applies after a rejection. Nothing tells when it is lowered.
	rememberMinTip = time.Hour
)

// fees are what a transaction offers per gas, in wei. Only the block's base fee and the tip are charged.
type fees struct{ tip, limit *big.Int }

func feesOf(tx *types.Transaction) fees { return fees{tx.GasTipCap(), tx.GasFeeCap()} }

// currentFees returns the fees for a new transaction. Its tip is at least minTip, unless that is nil.
func (s *Sender) currentFees(ctx context.Context, minTip *big.Int) (fees, error) {
	baseFee := s.view.head.baseFee
	if baseFee == nil {
		return fees{}, fault.New("chain/payer/sender", fault.Unsupported, "chain %d has no base fee (EIP-1559)", s.cfg.Chain.ID)
	}
	if s.view.tip == nil {
		var tip hexutil.Big
		if err := s.Ask(ctx, &tip, "eth_maxPriorityFeePerGas"); err != nil {
			return fees{}, err
		}
		s.view.tip = tip.ToInt()
	}

	tip := higher(s.view.tip, s.demandedTip())
	if minTip != nil {
		tip = higher(tip, minTip)
	}
	// Twice the base fee suffices for five full blocks.
	return fees{tip: tip, limit: new(big.Int).Add(tip, times(baseFee, 2))}, nil
}

// demandedTip returns the minimum that a node has lately named in a rejection, or zero.
func (s *Sender) demandedTip() *big.Int {
	if time.Since(s.minTipAt) > rememberMinTip {
		return new(big.Int)
	}
	return s.minTip
}

// coversNextBlock reports whether the fees suffice even if the base fee rises as fast as it can, by an eighth.
func (f fees) coversNextBlock(baseFee *big.Int) bool {
	return times(f.limit, 8).Cmp(times(baseFee, 9)) >= 0
}

// replacement returns the fees of a transaction that replaces one with f: the higher of raisePct more and the
// current fees.
func (f fees) replacement(current fees) fees {
	raise := func(fee *big.Int) *big.Int {
		raised := times(fee, 100+raisePct)
		raised.Div(raised, big.NewInt(100))
		return raised.Add(raised, big.NewInt(1))
	}
	return fees{tip: higher(raise(f.tip), current.tip), limit: higher(raise(f.limit), current.limit)}
}

// overbids reports whether f is so far above the current fees that more would not help.
func (f fees) overbids(current fees) bool {
	return f.tip.Cmp(current.tip) >= 0 && f.limit.Cmp(times(current.limit, maxOverbid)) >= 0
}

func times(n *big.Int, factor int64) *big.Int { return new(big.Int).Mul(n, big.NewInt(factor)) }

func higher(a, b *big.Int) *big.Int {
	if a.Cmp(b) > 0 {
		return a
	}
	return b
}
