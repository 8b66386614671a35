package devchain

import (
	"context"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"

	"github.com/streamgate/streamgate/internal/fault"
)

// receiptSource is geth's service that answers eth_getTransactionReceipt.
type receiptSource interface {
	GetTransactionReceipt(ctx context.Context, hash common.Hash) (map[string]any, error)
}

// receiptAPI answers eth_getTransactionReceipt in place of geth's service. Geth can give the receipt
// some microseconds before the block becomes the head. A client that waits for a receipt and then calls
// the new contract would find no code there.
type receiptAPI struct {
	c    *Chain
	geth receiptSource
}

// receipts wraps geth's service. It replaces that one, because it is registered later.
func (c *Chain) receipts() (*receiptAPI, error) {
	for _, api := range c.eth.APIs() {
		if s, ok := api.Service.(receiptSource); ok {
			return &receiptAPI{c, s}, nil
		}
	}
	return nil, fault.New("chain/devchain.receipts", fault.Internal, "geth has no service for transaction receipts")
}

// GetTransactionReceipt returns a receipt once its block is the head or below it, and is on disk if the chain has a folder.
func (a *receiptAPI) GetTransactionReceipt(ctx context.Context, hash common.Hash) (map[string]any, error) {
	receipt, err := a.geth.GetTransactionReceipt(ctx, hash)
	if receipt == nil && a.c.hasEarlyReceipts.Load() {
		return a.c.earlyReceipt(ctx, hash)
	}
	if err != nil || receipt == nil {
		return nil, err
	}
	if n, ok := receipt["blockNumber"].(hexutil.Uint64); a.c.cfg.Dir != "" || ok && uint64(n) > a.c.eth.BlockChain().CurrentBlock().Number.Uint64() {
		a.c.Head() // waits until the block is sealed
	}
	return receipt, nil
}
