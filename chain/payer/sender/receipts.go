package sender

import (
	"cmp"
	"context"
	"math/big"
	"slices"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/chain/rpc/provider"
	"github.com/streamgate/streamgate/internal/model"
)

// receipt has the fields of a receipt that all chains agree on.
type receipt struct {
	BlockNumber       hexutil.Uint64
	BlockHash         *model.Hash // some nodes have receipts without one for the block that they are building
	Status            hexutil.Uint64
	GasUsed           hexutil.Uint64
	EffectiveGasPrice *hexutil.Big
	L1Fee             *hexutil.Big // what OP Stack chains and Scroll charge besides gas
	Logs              []struct{ Topics []common.Hash }
}

// attemptReceipt is an attempt of a payment, with its receipt if it has one.
type attemptReceipt struct {
	payment *payment
	tx      *types.Transaction
	receipt *receipt
}

// collectReceipts asks for the receipts of some payments whose nonces are used, each in one step of a round. It
// reports whether more are due.
func (s *Sender) collectReceipts(ctx context.Context) (more bool, err error) {
	due := slices.DeleteFunc(s.inPhase(nonceUsed), func(p *payment) bool { return p.askedInRound == s.round })
	if len(due) == 0 || s.roundIsDue {
		return false, nil
	}
	// The newest come first: after a restart, the older ones are done already, and only need to be confirmed.
	slices.Reverse(due)
	slices.SortStableFunc(due, func(a, b *payment) int { return cmp.Compare(a.askedInRound, b.askedInRound) })
	var attempts []attemptReceipt
	for len(due) > 0 && len(attempts) < callsPerStep {
		p := due[0]
		due = due[1:]
		p.askedInRound = s.round
		for _, tx := range p.attempts {
			attempts = append(attempts, attemptReceipt{payment: p, tx: tx})
		}
	}
	err = s.askReceipts(ctx, attempts)
	// If two nodes take turns behind one address, every round's request may reach the one that lags.
	if err == nil && !slices.ContainsFunc(attempts, func(a attemptReceipt) bool { return a.receipt != nil }) {
		err = s.askReceipts(ctx, attempts)
	}
	if err != nil {
		return false, err
	}
	for _, a := range attempts {
		if a.receipt == nil || a.receipt.BlockHash == nil {
			continue
		}
		// After a reorg, a node may still have the receipt from the old block.
		canonical, err := s.isCanonical(ctx, uint64(a.receipt.BlockNumber), *a.receipt.BlockHash)
		if err == nil && canonical {
			err = s.settle(a)
		}
		if err != nil {
			return false, err
		}
	}
	return len(due) > 0, nil
}

func (s *Sender) askReceipts(ctx context.Context, attempts []attemptReceipt) error {
	return s.cfg.Providers.Do(ctx, func(c provider.Client) error {
		requests := make([]rpc.Request, len(attempts))
		for i, a := range attempts {
			requests[i] = rpc.Request{Method: "eth_getTransactionReceipt", Args: []any{a.tx.Hash()}, Result: &attempts[i].receipt}
		}
		if err := c.AskAll(ctx, requests); err != nil {
			return err
		}
		answered := false
		for i, r := range requests {
			if r.Error == nil {
				answered = true
			} else {
				attempts[i].receipt = nil
			}
		}
		if answered { // a geth that is still indexing fails only for the transactions that it does not find
			return nil
		}
		return requests[0].Error
	})
}

// settle gives a payment the outcome of its mined attempt.
func (s *Sender) settle(a attemptReceipt) error {
	s.refreshFundsSoon()
	out, p := a.outcome(), a.payment
	if out.State == model.PaymentVoid {
		return s.end(p, out)
	}
	if err := p.log.Changed(out); err != nil {
		return err
	}
	s.enter(p, mined)
	p.outcome = out
	return nil
}

func (a attemptReceipt) outcome() model.Outcome {
	r, hash := a.receipt, a.tx.Hash()
	cost := a.tx.Cost()
	if r.EffectiveGasPrice != nil {
		cost.Mul(r.EffectiveGasPrice.ToInt(), new(big.Int).SetUint64(uint64(r.GasUsed)))
	}
	if r.L1Fee != nil {
		cost.Add(cost, r.L1Fee.ToInt())
	}
	isDeployment := a.tx.To() != nil && *a.tx.To() == common.Address(chains.Factory())
	out := model.Outcome{State: model.PaymentMined, Cost: cost, Transfers: r.transfers()}
	switch {
	case uint64(r.Status) != types.ReceiptStatusSuccessful:
		out = void(cost, "transaction %s reverted in block %d", hash, r.BlockNumber)
	case isFiller(a.tx):
		out = void(cost, "the transaction held up others, so an empty one took its place")
	case len(r.Logs) == 0 && !isDeployment: // all our calls emit events, unless a reorg has removed their contract
		out = void(cost, "transaction %s had no effect", hash)
	}
	out.Transaction, out.Block, out.BlockHash = hash.Hex(), uint64(r.BlockNumber), *r.BlockHash
	return out
}

// transfers returns the ERC-721 transfers of a receipt.
func (r *receipt) transfers() (out []model.PassTransfer) {
	transfer := crypto.Keccak256Hash([]byte("Transfer(address,address,uint256)"))
	for _, l := range r.Logs {
		if len(l.Topics) == 4 && l.Topics[0] == transfer {
			from, to := common.BytesToAddress(l.Topics[1][:]), common.BytesToAddress(l.Topics[2][:])
			out = append(out, model.PassTransfer{ID: l.Topics[3].Big().String(), From: model.Wallet(from), To: model.Wallet(to)})
		}
	}
	return out
}
