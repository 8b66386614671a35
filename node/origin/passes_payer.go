package origin

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/access/passes"
	"github.com/streamgate/streamgate/origin/access/sponsor"
)

// passPayer implements origin/access/passes.Payer for one chain.
type passPayer struct{ *payer }

func (p passPayer) Account() model.Address { return p.key.Address() }

func (p passPayer) PassCode(name, symbol string) []byte {
	return operator.AccessPassCode(name, symbol, p.key.Address())
}

func (passPayer) SaleCode(pass model.Address, t passes.Terms, now time.Time) ([]byte, error) {
	return saleCode(pass, t, now)
}

func (passPayer) FactoryCode() []byte { return operator.PasskeyFactoryCode() }

func (passPayer) AddressOf(salt model.Hash, code []byte) model.Address {
	return operator.AddressOf(salt, code)
}

func (p passPayer) Deploy(
	ctx context.Context, salt model.Hash, code []byte, pay sponsor.Payment,
) (sponsor.Outcome, error) {
	return p.send(ctx, func(o *operator.Operator) (operator.Outcome, error) {
		return o.PayForDeployment(ctx, salt, code, operator.Payment(pay))
	})
}

func (p passPayer) SetMinter(
	ctx context.Context, pass, account model.Address, grant bool, pay sponsor.Payment,
) (sponsor.Outcome, error) {
	return p.send(ctx, func(o *operator.Operator) (operator.Outcome, error) {
		return o.PayForMinter(ctx, pass, account, grant, operator.Payment(pay))
	})
}

func (p passPayer) Mint(
	ctx context.Context, pass model.Address, id string, as model.PassState, pay sponsor.Payment,
) (sponsor.Outcome, error) {
	return p.send(ctx, func(o *operator.Operator) (operator.Outcome, error) {
		return o.PayForMint(ctx, pass, as.Owner, id, as.Expires, operator.Payment(pay))
	})
}

func (p passPayer) Renew(
	ctx context.Context, pass model.Address, id string, by time.Duration, pay sponsor.Payment,
) (sponsor.Outcome, error) {
	return p.send(ctx, func(o *operator.Operator) (operator.Outcome, error) {
		return o.PayForRenewal(ctx, pass, id, by, operator.Payment(pay))
	})
}

func (p passPayer) Burn(
	ctx context.Context, pass model.Address, id string, pay sponsor.Payment,
) (sponsor.Outcome, error) {
	return p.send(ctx, func(o *operator.Operator) (operator.Outcome, error) {
		return o.PayForBurn(ctx, pass, id, operator.Payment(pay))
	})
}

func (p passPayer) States(
	ctx context.Context, pass model.Address, ids ...string,
) ([]model.PassState, model.BlockRef, error) {
	o, err := p.connect(ctx)
	if err != nil {
		return nil, model.BlockRef{}, err
	}
	return o.PassStates(ctx, pass, ids...)
}

func (p passPayer) Recipient(ctx context.Context, pass model.Address, id string) (model.Wallet, error) {
	o, err := p.connect(ctx)
	if err != nil {
		return model.Wallet{}, err
	}
	return o.Recipient(ctx, pass, id)
}

func (p passPayer) BurntFrom(ctx context.Context, transaction string) (model.Wallet, error) {
	o, err := p.connect(ctx)
	if err != nil {
		return model.Wallet{}, err
	}
	return o.BurntFrom(ctx, transaction)
}

func (p passPayer) IsAdmin(ctx context.Context, pass, account model.Address) (bool, error) {
	o, err := p.connect(ctx)
	if err != nil {
		return false, err
	}
	admin, err := o.HasRole(ctx, pass, "admin", account)
	return admin, fault.As("node/origin.IsAdmin", fault.Unavailable, err)
}

func (p passPayer) Sale(ctx context.Context, contract, wallet model.Address) (model.Sale, error) {
	seen, err := p.payer.Sale(ctx, contract, wallet)
	if fault.KindOf(err) != fault.NotFound { // a failed read says nothing about the sale
		err = fault.As("node/origin.Sale", fault.Unavailable, err)
	}
	return seen, err
}
