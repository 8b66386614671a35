package contract

import (
	"context"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/model"
)

// deployCollection deploys a collection of passes, unless an earlier run has.
func (op *account) deployCollection(ctx context.Context, what cli.Deploy) (operator.Deployment, error) {
	if err := checkPayee(ctx, op.Operator, "--owner", what.Profile.Owner); err != nil {
		return operator.Deployment{}, err
	}

	if what.Admin.IsZero() {
		what.Admin = op.Address()
	}
	older := operator.AccessPassCode(what.Name, what.Symbol, what.Admin)
	if what.WithoutProfile {
		return op.deployCode(ctx, what.Salt, older)
	}
	c := operator.Collection{Name: what.Name, Symbol: what.Symbol, Admin: what.Admin, Profile: what.Profile}
	if what.Salt == "" {
		return op.CreateCollection(ctx, c)
	}
	salt := operator.Salt(what.Salt)
	if what.Profile == (model.PassProfile{}) {
		// A script that ran this command with release 0.4 must find the same collection.
		at := operator.AddressOf(salt, older)
		if exists, err := op.Exists(ctx, at); err != nil || exists {
			return operator.Deployment{Contract: at, There: exists}, err
		}
	}
	return op.DeployCollection(ctx, salt, c)
}

// deployCode deploys by CREATE2 if there is a salt.
func (op *account) deployCode(ctx context.Context, salt string, code []byte) (operator.Deployment, error) {
	if salt == "" {
		return op.Create(ctx, code)
	}
	return op.CreateAt(ctx, operator.Salt(salt), code)
}

// Profile implements cli.Contracts.
func (Verbs) Profile(ctx context.Context, rpc string, contract model.Address) (model.PassProfile, error) {
	op, err := open(ctx, cli.TxOptions{RPC: rpc})
	if err != nil {
		return model.PassProfile{}, err
	}
	defer op.Close()
	return op.Profile(ctx, contract)
}

// SetProfile implements cli.Contracts.
func (Verbs) SetProfile(ctx context.Context, d cli.TxOptions, contract model.Address, p model.PassProfile) (cli.TxResult, error) {
	return send(ctx, d, contract, func(op *operator.Operator) (model.BlockRef, error) {
		if err := checkPayee(ctx, op, "--owner", p.Owner); err != nil {
			return model.BlockRef{}, err
		}
		return op.SetProfile(ctx, contract, p)
	})
}
