package operator

import (
	"context"
	"math/big"
	"strconv"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// EndSale ends a sale permanently. The key must be that of the sale's creator.
func (o *Operator) EndSale(ctx context.Context, contract model.Address) (model.BlockRef, error) {
	return o.transact(ctx, "operator.EndSale", contract, sale.EndData(), nil)
}

// CollectSale sends the money of a sale to an account. The key must be that of the sale's creator.
func (o *Operator) CollectSale(ctx context.Context, contract, to model.Address) (model.BlockRef, error) {
	return o.transact(ctx, "operator.CollectSale", contract, sale.CollectData(to), nil)
}

// IsSale reports whether an address has the code of a sale.
func (o *Operator) IsSale(ctx context.Context, a model.Address) (bool, error) {
	code, err := o.codeAt(ctx, common.Address(a))
	_, isSale := sale.KindOf(code)
	return isSale, err
}

// Sale returns the state of a sale for a wallet. The error is NotFound if there is none.
func (o *Operator) Sale(ctx context.Context, contract model.Address, w model.Wallet) (model.Sale, error) {
	const op = "chain/operator.Sale"
	code, err := o.codeAt(ctx, common.Address(contract))
	if err != nil {
		return model.Sale{}, err
	}
	kind, isSale := sale.KindOf(code)
	if !isSale {
		return model.Sale{}, fault.New(op, fault.NotFound, "the contract at %s on chain %d is not a sale of this release", common.Address(contract), o.chain)
	}
	out, err := o.call(ctx, contract, kind.StateCall(w))
	if err != nil {
		return model.Sale{}, err
	}
	s, err := kind.State(out)
	if err != nil {
		return model.Sale{}, fault.Wrap(op, err)
	}
	s.SaleRef = model.SaleRef{Chain: o.chain, Contract: contract}
	for account, into := range map[model.Address]*string{contract: &s.Balance, w: &s.Coins} {
		n, err := o.Balance(ctx, account)
		if err != nil {
			return s, err
		}
		*into = n.String()
	}
	if !s.IsForToken() {
		return s, nil
	}
	s.Balance = ""
	err = o.readToken(ctx, &s, w)
	return s, err
}

// Currency returns what an ERC-20 contract says about itself.
func (o *Operator) Currency(ctx context.Context, token model.Address) (model.Currency, error) {
	var s model.Sale
	s.TokenPrice.Token = token
	err := o.readToken(ctx, &s, model.Wallet{})
	return s.TokenPrice.Currency, err
}

// readToken completes a sale with what its token says.
func (o *Operator) readToken(ctx context.Context, s *model.Sale, w model.Wallet) error {
	reader := sale.NewTokenReader(s, w)
	for _, read := range reader.Reads() {
		result, err := o.call(ctx, s.TokenPrice.Token, read.Data)
		if err == nil {
			read.Take(result)
		} else if fault.KindOf(err) == fault.Unavailable {
			return err
		}
	}
	if !reader.Finish() {
		return fault.New("chain/operator.readToken", fault.NotFound, "%s on chain %d is not a token that tells its decimals",
			common.Address(s.TokenPrice.Token), o.chain)
	}
	return nil
}

// Balance returns the coins of an account in wei.
func (o *Operator) Balance(ctx context.Context, account model.Address) (*big.Int, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	n, err := o.client.BalanceAt(ctx, common.Address(account), nil)
	return n, o.callError("operator.Balance", "balance of "+common.Address(account).Hex(), err)
}

// maxEqualSales limits the sales with the same terms that DeploySale looks through.
const maxEqualSales = 1000

// DeploySale deploys the creation code of a sale. If a sale with the same terms exists that has
// neither sold a pass nor ended, it returns that one, so repeating an interrupted call deploys
// nothing. A chain without the CREATE2 deployer gets a new sale each time.
func (o *Operator) DeploySale(ctx context.Context, code []byte) (Deployment, error) {
	if has, err := o.hasFactory(ctx); err != nil {
		return Deployment{}, err
	} else if !has {
		return o.Create(ctx, code)
	}
	for n := range maxEqualSales {
		d, err := o.CreateAt(ctx, Salt("sale "+strconv.Itoa(n)), code)
		if err != nil || !d.There {
			return d, err
		}
		if s, err := o.Sale(ctx, d.Contract, model.Wallet{}); err != nil || s.Sold == 0 && !s.Ended {
			return d, err
		}
	}
	return Deployment{}, fault.New("chain/operator.DeploySale", fault.TooMany, "%d sales have these terms: change one, such as --first-id", maxEqualSales)
}
