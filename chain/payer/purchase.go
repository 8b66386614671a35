package payer

import (
	"context"
	"slices"

	"github.com/ethereum/go-ethereum/core/types"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/chain/payer/sender"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Buy relays a wallet's authorization to pay a TokenSale. If the wallet is not deployed yet (ERC-6492), the same
// transaction deploys it.
func (p *Payer) Buy(ctx context.Context, c model.SignedClaim, nonce model.Hash, log model.PaymentLog) error {
	const op = "chain/payer.Buy"
	wrapper, wrapped, err := sig.Unwrap(c.Signature)
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	if wrapped {
		c.Signature = wrapper.Signature
	}
	at, err := p.Head(ctx)
	if err != nil {
		return err
	}
	code, err := p.codeAt(ctx, at, c.Wallet)
	if err != nil {
		return err
	}

	for _, signature := range signatureForms(c.Signature, code) {
		data := sale.PurchaseData(c.Wallet, c.Deadline, nonce, signature)
		err = p.Send(ctx, sender.Call{To: c.Contract, Data: data, At: at, MaxGas: maxClaimGas}, log)
		if err == nil || fault.KindOf(err) != fault.Conflict { // a refusal has sent nothing
			return err
		}
	}

	// The wrapper's call is paid for only if the purchase is refused without it.
	if wrapped && len(code) == 0 {
		return p.deployAndClaim(ctx, at, wrapper, c.Contract, sale.PurchaseData(c.Wallet, c.Deadline, nonce, c.Signature), log)
	}
	return err
}

// signatureForms returns the forms of a signature to try for an account with some code. A key's v must be 27 or 28,
// while 0 and 1 may mean something else to a contract. A delegated account (EIP-7702) can sign in either way.
func signatureForms(signature, code []byte) [][]byte {
	if len(signature) != keySignatureBytes || signature[keySignatureBytes-1] >= lowestV {
		return [][]byte{signature}
	}

	ofKey := slices.Clone(signature)
	ofKey[keySignatureBytes-1] += lowestV
	if len(code) == 0 {
		return [][]byte{ofKey}
	}
	if _, isDelegated := types.ParseDelegation(code); isDelegated {
		return [][]byte{ofKey, signature}
	}
	return [][]byte{signature}
}
