package operator

import (
	"context"
	"time"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// PayForMint mints a pass for a wallet, which expires unless the time is zero. The key needs the minter role.
func (o *Operator) PayForMint(
	ctx context.Context, contract, to model.Address, id string, expires time.Time, p Payment,
) (Outcome, error) {
	n, err := tokenID(id)
	if err != nil {
		return Outcome{}, err
	}
	pass := bindings.NewAccessPass()
	data := pass.PackMint(common.Address(to), n)
	if !expires.IsZero() {
		data = pass.PackMintUntil(common.Address(to), n, unixSeconds(expires))
	}
	return o.payForCall(ctx, "chain/operator.PayForMint", contract, data, p)
}

// PayForRenewal extends a pass from its expiry, or from now if that has passed. The key needs the renewer role.
func (o *Operator) PayForRenewal(
	ctx context.Context, contract model.Address, id string, by time.Duration, p Payment,
) (Outcome, error) {
	n, err := tokenID(id)
	if err != nil {
		return Outcome{}, err
	}
	data := bindings.NewAccessPass().PackRenewSubscription(n, uint64(by/time.Second))
	return o.payForCall(ctx, "chain/operator.PayForRenewal", contract, data, p)
}

// PayForBurn burns a pass, whoever owns it. The key needs the revoker role.
func (o *Operator) PayForBurn(ctx context.Context, contract model.Address, id string, p Payment) (Outcome, error) {
	n, err := tokenID(id)
	if err != nil {
		return Outcome{}, err
	}
	return o.payForCall(ctx, "chain/operator.PayForBurn", contract, bindings.NewAccessPass().PackRevoke(n), p)
}

// PayForMinter grants or revokes an account's minter role, unless that would change nothing. The key needs the
// admin role.
func (o *Operator) PayForMinter(
	ctx context.Context, contract, account model.Address, grant bool, p Payment,
) (Outcome, error) {
	const op = "chain/operator.PayForMinter"
	if has, err := o.HasRole(ctx, contract, "minter", account); err != nil || has == grant {
		return Outcome{}, retryable(op, err)
	}
	role, _ := roleHash("minter") // a known name
	pack := bindings.NewAccessPass().PackRevokeRole
	if grant {
		pack = bindings.NewAccessPass().PackGrantRole
	}
	return o.payForCall(ctx, op, contract, pack(role, common.Address(account)), p)
}

func (o *Operator) payForCall(
	ctx context.Context, op string, contract model.Address, data []byte, p Payment,
) (Outcome, error) {
	to := common.Address(contract)
	// After a reorg the contract may be missing, and a call to it would succeed without effect.
	if code, err := o.codeAt(ctx, to); err != nil {
		return Outcome{}, retryable(op, err)
	} else if len(code) == 0 {
		return Outcome{}, fault.New(op, fault.Unavailable, "the contract %s is not on chain %d yet", to, o.chain)
	}
	return o.pay(ctx, op, to, data, maxMintGas, p)
}
