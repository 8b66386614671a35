package payer

import (
	"context"

	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/chain/payer/sender"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxClaimGas limits a claim, which runs the code of the viewer's wallet. A sale uses some 200,000 gas, and a contract
// account a few hundred thousand more for its signature.
const maxClaimGas = 1_000_000

// Claim carries out a claim that a wallet has signed.
func (p *Payer) Claim(ctx context.Context, c model.SignedClaim, log model.PaymentLog) error {
	data, err := sale.Claim{Sale: c.SaleRef, Wallet: c.Wallet, Deadline: c.Deadline, Signature: c.Signature}.Data()
	if err != nil {
		return fault.As("chain/payer.Claim", fault.Invalid, err)
	}
	at, err := p.Head(ctx)
	if err != nil {
		return err
	}
	return p.Send(ctx, sender.Call{To: c.Contract, Data: data, At: at, MaxGas: maxClaimGas}, log)
}
