package contract

import (
	"context"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/entitlement"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/payee"
	"github.com/streamgate/streamgate/internal/model"
)

// checkPayee fails if the address in a flag could never collect money. Zero stands for a flag that is not set.
func checkPayee(ctx context.Context, op *operator.Operator, flag string, a model.Address) error {
	if a.IsZero() || a == op.Address() {
		return nil
	}
	return payee.Check(ctx, payeeChain{op}, flag, a)
}

// payeeChain reads the provider of a command.
type payeeChain struct{ *operator.Operator }

// Currencies implements payee.Chain.
func (c payeeChain) Currencies() []model.Currency { return chains.Currencies(nil, c.Chain()) }

// Identify implements payee.Chain.
func (c payeeChain) Identify(ctx context.Context, a model.Address) (model.ContractFacts, error) {
	kind, err := entitlement.KindOf(a, func(code []byte) ([]byte, error) { return c.Simulate(ctx, code) })
	return model.ContractFacts{Kind: kind}, err
}
