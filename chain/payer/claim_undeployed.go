package payer

import (
	"context"
	"slices"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/payer/sender"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

const (
	// maxDeployingGas limits a claim that also deploys its wallet. With what the Sender adds for Amsterdam's prices, it
	// covers a Safe with five owners there (docs/chains.md).
	maxDeployingGas = 2_500_000
	// diagnosisGas lets every transaction within that limit run to its end.
	diagnosisGas = 2 * maxDeployingGas
)

// deployAndClaim sends one transaction that calls a wallet's factory and then the sale. It reverts unless the claim
// succeeds.
//
// The viewer chooses the factory and its call data, and the operator's key is the admin of every collection. So the
// key must never make that call itself. Multicall3 makes it, which anybody can use and which therefore has no rights.
func (p *Payer) deployAndClaim(
	ctx context.Context, at model.BlockRef, wallet sig.Wrapped, sale model.Address, claim []byte, log model.PaymentLog,
) error {
	code, err := p.codeAt(ctx, at, chains.Multicall())
	if err != nil {
		return err
	}
	if !slices.Contains(p.cfg.Chain.MulticallCode, evm.Keccak256(code)) {
		return errDeployItYourself("this site cannot set it up on this chain")
	}
	calls := []bindings.MulticallCall3{
		// Somebody else may deploy the wallet first, and some factories revert then.
		{Target: common.Address(wallet.Factory), CallData: wallet.Deployment, AllowFailure: true},
		{Target: common.Address(sale), CallData: claim},
	}
	data := bindings.NewMulticall().PackAggregate3(calls)
	err = p.Send(ctx, sender.Call{To: chains.Multicall(), Data: data, At: at, MaxGas: maxDeployingGas}, log)
	if err != nil && fault.KindOf(err) == fault.Conflict {
		return p.diagnose(ctx, at, calls)
	}
	return err
}

// diagnose returns why the calls of deployAndClaim were refused. Multicall3 drops the reason when it reverts.
func (p *Payer) diagnose(ctx context.Context, at model.BlockRef, calls []bindings.MulticallCall3) error {
	const op = "chain/payer.diagnose"
	calls[1].AllowFailure = true
	multicall := bindings.NewMulticall()
	raw, err := p.Read(rpc.WithCostly(ctx), at, map[string]any{"from": p.Account(), "to": chains.Multicall(),
		"data": hexutil.Bytes(multicall.PackAggregate3(calls)), "gas": hexutil.Uint64(diagnosisGas)})
	if err != nil {
		// A factory can use up the gas of this call too. That must not pass for an outage, which is retried.
		return errDeployItYourself("this site could not set it up")
	}
	results, err := multicall.UnpackAggregate3(raw)
	if err != nil || len(results) != len(calls) {
		return fault.New(op, fault.Unavailable, "Multicall3 gave a malformed answer in block %d", at.Number)
	}
	deployment, claim := results[0], results[1]
	if claim.Success {
		return errDeployItYourself("setting it up costs more than this site pays")
	}
	if reason := operator.DecodeRevert(claim.ReturnData); deployment.Success && reason != "" {
		return fault.New(op, fault.Conflict, "the contract refused: %s", reason)
	}
	return errDeployItYourself("this site could not set it up")
}

func errDeployItYourself(why string) error {
	return fault.New("chain/payer.Claim", fault.Conflict, "your wallet is not active on this chain yet, and %s: "+
		"send any transaction from it and claim again, or use another wallet", why)
}
