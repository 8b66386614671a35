package devchain_test

import (
	"testing"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/devchain"
)

func TestEarlyReceiptComesBeforeItsBlock(t *testing.T) {
	w := begin(t, devchain.Config{Manual: true})
	if err := w.client.Client().Call(nil, "dev_setEarlyReceipts", true); err != nil {
		t.Fatal(err)
	}

	tx := w.send(t, &w.from, nil, 1, 100_000)
	early, err := w.client.TransactionReceipt(t.Context(), tx)
	if err != nil || early.Status != 1 || early.BlockHash != (common.Hash{}) || early.BlockNumber.Uint64() != w.Head().Number+1 {
		t.Fatalf("before the block: %+v, %v", early, err)
	}

	block, err := w.Commit()
	if err != nil {
		t.Fatal(err)
	}
	mined, err := w.client.TransactionReceipt(t.Context(), tx)
	if err != nil || mined.BlockHash != common.Hash(block.Hash) || mined.GasUsed != early.GasUsed {
		t.Fatalf("after the block: %+v, %v", mined, err)
	}
}
