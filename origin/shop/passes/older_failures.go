package passes

import (
	"strings"

	"github.com/streamgate/streamgate/internal/model"
)

// Releases up to 0.4 gave up on some steps that the contract had not refused. They are reopened at the start, and
// recognised by their details.
const (
	overFixedGas    = " gas, limit "           // the estimate was above a fixed amount
	laggingEstimate = "ERC721NonexistentToken" // of a burn, by a node that did not have the minting yet
)

// reopenOlderFailures reopens those steps of a collection.
func (c *collection) reopenOlderFailures() {
	if c.State == Failed && strings.Contains(c.Detail, overFixedGas) {
		c.State, c.Detail = Waiting, ""
	}
	for _, p := range c.passes {
		if p.State == Failed && !p.leaving() && strings.Contains(p.Detail, overFixedGas) {
			p.State, p.Detail = Waiting, ""
		}
		last := p.last()
		mayHavePassed := strings.Contains(last.Detail, overFixedGas) || strings.Contains(last.Detail, laggingEstimate)
		if last.Kind == takeBack && last.State == Failed && mayHavePassed {
			p.Changes[len(p.Changes)-1].reopen(false)
		}
	}
	c.recheckConflicts()
}

// recheckConflicts reopens the gifts that failed on an existing token without anybody looking who has it, as
// an older release leaves them. It skips wallets that were given another pass.
func (c *collection) recheckConflicts() {
	has := map[model.Wallet]bool{}
	for _, p := range c.passes {
		has[p.Wallet] = has[p.Wallet] || p.State != Failed
	}
	for n := int64(1); n <= c.numbered; n++ {
		if p := c.passes[n]; p.State == Failed && !has[p.Wallet] && strings.Contains(p.Detail, "ERC721InvalidSender") {
			p.State, p.Detail, has[p.Wallet] = Waiting, "", true
		}
	}
}
