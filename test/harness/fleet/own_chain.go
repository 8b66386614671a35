package fleet

import (
	"context"

	"github.com/streamgate/streamgate/test/harness"
)

// StartChain starts only the chain, for a benchmark that starts its own nodes. It mints a pass for each wallet and deploys
// the contract of CrowdGate. The caller stops the result, also after an error.
func StartChain(ctx context.Context, bin, logs string, wallets []harness.Wallet) (*Chain, error) {
	c := &Chain{}
	if err := c.start(ctx, bin, logs, wallets); err != nil {
		return c, err
	}
	return c, c.deployCrowd(ctx)
}

// Stop ends a chain of StartChain.
func (c *Chain) Stop() { c.close() }
