package operator

import (
	"fmt"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Planned is the error of a dry run (Options.DryRun): the transaction and its cost. Find it with
// errors.As.
type Planned struct {
	Chain    model.ChainID
	From, To model.Address // To is the contract that is called, or created by a plain deployment
	Nonce    uint64
	Gas      uint64
	// In wei, as decimal numbers: the most per gas, the tip in it, and the most in total.
	FeePerGas, TipPerGas, AtMost string
}

// Error describes the transaction.
func (p *Planned) Error() string {
	return fmt.Sprintf("would call %v on chain %d: %d gas at up to %s wei, at most %s wei in total", p.To, p.Chain, p.Gas, p.FeePerGas, p.AtMost)
}

func (o *Operator) dryRun(tx *types.DynamicFeeTx) error {
	to := crypto.CreateAddress(common.Address(o.Address()), tx.Nonce)
	if tx.To != nil {
		to = *tx.To
	}
	return fault.As("chain/operator.send", fault.Conflict, &Planned{Chain: o.chain, From: o.Address(), To: model.Address(to), Nonce: tx.Nonce, Gas: tx.Gas,
		FeePerGas: tx.GasFeeCap.String(), TipPerGas: tx.GasTipCap.String(), AtMost: types.NewTx(tx).Cost().String()})
}
