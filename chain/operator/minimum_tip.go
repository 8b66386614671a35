package operator

import (
	"context"
	"math/big"
	"regexp"

	"github.com/ethereum/go-ethereum/core/types"

	"github.com/streamgate/streamgate/internal/fault"
)

// namedTip matches the current and the earlier wording of geth, which Polygon's and BNB's nodes share.
var namedTip = regexp.MustCompile(`(?:gas tip cap \d+, minimum needed|tip needed) (\d{1,18})\b`)

// MinimumTip returns the tip in wei that a node demands when it rejects a transaction; nil if the error names none.
// Polygon's nodes demand 25 gwei, even when they suggest less.
func MinimumTip(rejection error) *big.Int {
	if rejection == nil {
		return nil
	}
	match := namedTip.FindStringSubmatch(rejection.Error())
	if match == nil {
		return nil
	}
	tip, _ := new(big.Int).SetString(match[1], 10) // only digits
	return tip
}

// sendWithTip sends a rejected transaction again, with the tip that the node demands.
func (o *Operator) sendWithTip(ctx context.Context, tx types.DynamicFeeTx, tip *big.Int) (*types.Transaction, error) {
	allowed := limitFee(limitFee(tip, o.opts.MaxTip), o.opts.MaxFee)
	if allowed.Cmp(tip) < 0 {
		return nil, fault.New("chain/operator.submit", fault.Conflict,
			"chain %d needs a tip of %s, above the cap of %s: raise --max-tip and --max-fee", o.chain, Gwei(tip), Gwei(allowed))
	}

	forBaseFee := new(big.Int).Sub(tx.GasFeeCap, tx.GasTipCap)
	tx.GasTipCap = tip
	tx.GasFeeCap = limitFee(new(big.Int).Add(forBaseFee, tip), o.opts.MaxFee)
	return o.signAndSend(ctx, &tx)
}
