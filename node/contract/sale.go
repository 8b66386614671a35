package contract

import (
	"context"
	"math/big"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// Sell implements cli.Contracts.
func (Verbs) Sell(ctx context.Context, d cli.TxOptions, what cli.Sell) (cli.TxResult, error) {
	op, err := open(ctx, d)
	if err != nil {
		return cli.TxResult{}, err
	}
	defer op.Close()

	if err := checkPayee(ctx, op.Operator, "--creator", what.Creator); err != nil {
		return cli.TxResult{}, err
	}
	if what.Creator.IsZero() {
		what.Creator = op.Address()
	}

	token, price, err := priceOf(ctx, op, what)
	if err != nil {
		return cli.TxResult{}, err
	}
	terms := sale.Terms{Pass: what.Pass, Creator: what.Creator, Token: token, Price: price, Supply: what.Number, PerWallet: what.PerWallet,
		Ends: what.Ends, Lasts: what.Lasts, FirstID: what.FirstID}
	code, err := terms.Code(time.Now())
	if err != nil {
		return cli.TxResult{}, err
	}
	if err := op.CheckGrant(ctx, what.Pass); err != nil {
		if fault.KindOf(err) == fault.Conflict {
			err = fault.New("node/contract.Sell", fault.Conflict, "nothing was sent, because the sale could not mint: "+
				"%s. For a pass that the studio made, use 'streamgate passes sell'", fault.Detail(err))
		}
		return cli.TxResult{}, err
	}

	made, err := op.DeploySale(ctx, code)
	if err == nil {
		if err = allowMinting(ctx, op, what.Pass, &made); err != nil && !d.DryRun {
			err = fault.New("node/contract.Sell", fault.KindOf(err), "the sale is at %s, but it may not mint passes: %s", evm.Checksum(made.Contract), fault.Detail(err))
		}
	}
	out, err := planned(cli.TxResult{Chain: op.Chain(), Contract: evm.Checksum(made.Contract), There: made.There && op.mined == "", Transaction: op.mined}, err)
	if out.Plan != nil && made.Contract.IsZero() {
		out.Contract = out.Plan.To
	}
	if made.Block.Number > 0 {
		out.Block = &made.Block
	}
	return out, err
}

// priceOf returns the token of a sale, which is zero for the chain's coin, and the price in its smallest unit.
func priceOf(ctx context.Context, op *account, what cli.Sell) (token model.Address, price *big.Int, err error) {
	refuse := func(why any) error {
		return fault.At("node/contract.Sell", fault.Invalid, "--price", "--price %q: %v", what.Price, why)
	}
	amount, symbol := evm.SplitPrice(what.Price)
	if symbol == "" {
		wei, ok := evm.ParseCoins(amount)
		if !ok {
			return token, nil, refuse("want an amount of the chain's coin, such as 0.02, or of a token, such as '9 USDC'")
		}
		return token, wei, nil
	}
	if token = what.Token; token.IsZero() {
		listed, err := evm.FindCurrency(chains.Currencies(nil, op.Chain()), symbol)
		if err != nil {
			return token, nil, refuse(err.Error() + ": name another token with --token, or leave the unit out for the chain's coin")
		}
		token = listed.Token
	}
	currency, err := op.Currency(ctx, token)
	if err != nil {
		return token, nil, err
	}
	if !strings.EqualFold(currency.Symbol, symbol) {
		return token, nil, refuse("the token at " + evm.Checksum(token) + " is called " + currency.Symbol)
	}
	if price, err = evm.ParseUnits(amount, currency.Decimals); err != nil {
		return token, nil, refuse(err)
	}
	return token, price, nil
}

// allowMinting grants a sale the minter role, unless an earlier run did.
func allowMinting(ctx context.Context, op *account, pass model.Address, made *operator.Deployment) (err error) {
	if made.There {
		if v, err := op.Verify(ctx, pass, made.Contract); err == nil && slices.Contains(v.Roles, "minter") {
			return nil
		}
	}
	made.Block, err = op.GrantRole(ctx, pass, "minter", made.Contract)
	return err
}

// Sale implements cli.Contracts.
func (Verbs) Sale(ctx context.Context, rpc string, contract model.Address, w model.Wallet) (model.Sale, error) {
	op, err := open(ctx, cli.TxOptions{RPC: rpc})
	if err != nil {
		return model.Sale{}, err
	}
	defer op.Close()
	return op.Sale(ctx, contract, w)
}

// EndSale implements cli.Contracts.
func (Verbs) EndSale(ctx context.Context, d cli.TxOptions, contract model.Address) (cli.TxResult, error) {
	return send(ctx, d, contract, func(op *operator.Operator) (model.BlockRef, error) { return op.EndSale(ctx, contract) })
}

// CollectSale implements cli.Contracts.
func (Verbs) CollectSale(ctx context.Context, d cli.TxOptions, contract, to model.Address) (cli.TxResult, error) {
	return send(ctx, d, contract, func(op *operator.Operator) (model.BlockRef, error) {
		if err := checkPayee(ctx, op, "--to", to); err != nil {
			return model.BlockRef{}, err
		}
		if to.IsZero() {
			to = op.Address()
		}
		return op.CollectSale(ctx, contract, to)
	})
}
