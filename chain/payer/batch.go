package payer

import (
	"context"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/payer/sender"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func minterCode() []byte { return common.FromHex(bindings.PassMinterMetaData.Bin) }

// Minter returns the address of the PassMinter, which is the same on every chain.
func Minter() model.Address { return operator.AddressOf(model.Hash{}, minterCode()) }

// DeployMinter deploys the PassMinter for a collection, unless it exists. The error is Conflict if the key could not
// use it there.
func (p *Payer) DeployMinter(ctx context.Context, pass model.Address, log model.PaymentLog) error {
	at, err := p.Head(ctx)
	if err != nil {
		return err
	}
	if err := p.checkRole(ctx, at, pass, "minter"); err != nil {
		return err
	}
	granted, err := p.hasRole(ctx, at, pass, "minter", Minter())
	if err == nil && !granted {
		err = p.checkRole(ctx, at, pass, "admin")
	}
	if err != nil {
		return err
	}
	return p.Deploy(ctx, model.Hash{}, minterCode(), log)
}

// GrantMinter gives the PassMinter a collection's minter role, unless it has that.
func (p *Payer) GrantMinter(ctx context.Context, pass model.Address, log model.PaymentLog) error {
	return p.SetMinter(ctx, pass, Minter(), true, log)
}

// Mintable reports which passes of a batch MintAll would mint. The error is Conflict if it would refuse them all, as
// when the PassMinter or its role is missing.
func (p *Payer) Mintable(ctx context.Context, b model.PassBatch) ([]bool, error) {
	data, err := batchData(b)
	if err != nil {
		return nil, err
	}
	result, err := p.Read(ctx, b.Block, map[string]any{"from": p.Account(), "to": Minter(), "data": hexutil.Bytes(data)})
	if err != nil {
		return nil, err
	}
	mintable, err := bindings.NewPassMinter().UnpackMintAll(result)
	if err != nil || len(mintable) != len(b.Passes) {
		return nil, fault.New("chain/payer.Mintable", fault.Conflict, "chain %d has no minter at %s", p.Chain(), Minter())
	}
	return mintable, nil
}

// MintAll mints a batch in one transaction. The transfers of its outcome tell which passes it has minted.
func (p *Payer) MintAll(ctx context.Context, b model.PassBatch, log model.PaymentLog) error {
	data, err := batchData(b)
	if err != nil {
		return err
	}
	return p.Send(ctx, sender.Call{To: Minter(), Data: data, At: b.Block}, log)
}

func batchData(b model.PassBatch) ([]byte, error) {
	all := make([]bindings.PassMinterMinting, len(b.Passes))
	for i, one := range b.Passes {
		id, err := operator.TokenID(one.ID)
		if err != nil {
			return nil, err
		}
		all[i] = bindings.PassMinterMinting{To: common.Address(one.Owner), TokenId: id}
		if !one.Expires.IsZero() {
			all[i].Expires = uint64(max(one.Expires.Unix(), 1))
		}
	}
	return bindings.NewPassMinter().PackMintAll(common.Address(b.Contract), all), nil
}
