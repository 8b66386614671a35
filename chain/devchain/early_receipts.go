package devchain

import (
	"context"
	"encoding/json"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/consensus/misc/eip1559"
	"github.com/ethereum/go-ethereum/core"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/core/vm"
)

// SetEarlyReceipts is dev_setEarlyReceipts. It gives pending transactions a receipt, as Base's Flashblocks do: with the
// number of the next block and a block hash of zero, while "latest" does not show their effects yet.
func (a *devAPI) SetEarlyReceipts(isOn bool) { a.c.hasEarlyReceipts.Store(isOn) }

// earlyReceipt executes a pending transaction on top of the head. It returns nil if that is not possible yet.
func (c *Chain) earlyReceipt(ctx context.Context, hash common.Hash) (map[string]any, error) {
	tx := c.eth.TxPool().Get(hash)
	if tx == nil {
		return nil, nil
	}

	chain := c.eth.BlockChain()
	parent := chain.CurrentBlock()
	state, err := chain.StateAt(parent.Root, parent.Number, parent.Time)
	if err != nil {
		return nil, err
	}

	next := types.CopyHeader(parent)
	next.ParentHash = parent.Hash()
	next.Number.Add(parent.Number, common.Big1)
	next.Time++
	next.BaseFee = eip1559.CalcBaseFee(chain.Config(), parent)

	state.SetTxContext(hash, 0, 1)
	machine := vm.NewEVM(core.NewEVMBlockContext(next, chain, &next.Coinbase), state, chain.Config(), vm.Config{})
	receipt, _, _ := core.ApplyTransaction(ctx, machine, core.NewGasPool(next.GasLimit), state, next, tx)
	if receipt == nil { // it waits for an earlier nonce, or for lower fees
		return nil, nil
	}

	tip := tx.EffectiveGasTipValue(next.BaseFee)
	receipt.EffectiveGasPrice = tip.Add(tip, next.BaseFee)
	return withoutBlockHash(receipt)
}

// withoutBlockHash returns the JSON members of a receipt whose block is not sealed.
func withoutBlockHash(receipt *types.Receipt) (members map[string]any, _ error) {
	receipt.BlockHash = common.Hash{}
	receipt.Logs = append([]*types.Log{}, receipt.Logs...) // never null
	for _, log := range receipt.Logs {
		log.BlockHash = common.Hash{}
	}

	text, err := json.Marshal(receipt)
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(text, &members)
	return members, err
}
