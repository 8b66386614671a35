package e2e

import (
	"context"
	"fmt"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// seen waits until every node knows a block. Its receipts are there some milliseconds earlier, and a
// viewer who arrives in between is judged by the block before.
func (d *site) seen(t testing.TB, block uint64) {
	t.Helper()
	wait.Eventually(t, fmt.Sprintf("all nodes know block %d", block), func(ctx context.Context) error {
		var list struct {
			Nodes []nodeFacts `json:"nodes"`
		}
		if err := d.Creator(t).Call(ctx, "GET", "/v1/nodes", nil, &list); err != nil {
			return err
		}
		for _, n := range list.Nodes {
			if n.Status == nil || len(n.Status.Chains) == 0 || n.Status.Chains[0].Head.Number < block {
				return fmt.Errorf("%s: %+v %s", n.Name, n.Status, n.Error)
			}
		}
		return nil
	})
}

// transfer sends the pass and waits until every node knows of it.
func (d *site) transfer(t testing.TB, from, to harness.Wallet) model.BlockRef {
	t.Helper()
	block := d.Transfer(t, from, to)
	d.holder = to
	d.seen(t, block.Number)
	return block
}
