package payer

import (
	"context"
	"math/big"
	"slices"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/chain/payer/sender"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxClaimGas limits a claim, which runs the code of the viewer's wallet. A sale uses some 200,000 gas, and a
	// contract account a few hundred thousand more for its signature.
	maxClaimGas = 1_000_000
	// A key's signature is r, s and v. The sale wants v to be 27 or 28, but some hardware wallets return 0 or 1.
	keySignatureBytes, lowestV = 65, 27
)

// Claim carries out a claim that a wallet has signed. If the wallet is not deployed yet (ERC-6492), the same
// transaction deploys it.
func (p *Payer) Claim(ctx context.Context, c model.SignedClaim, log model.PaymentLog) error {
	const op = "chain/payer.Claim"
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

	byKey := false
	hasLowV := len(c.Signature) == keySignatureBytes && c.Signature[keySignatureBytes-1] < lowestV
	if hasLowV || wrapped {
		if byKey, err = p.isSignedByKey(ctx, at, c); err != nil {
			return err
		}
	}
	// In a contract's signature, 0 and 1 mean something else: to a Safe, another contract and an approved hash.
	if byKey && hasLowV {
		c.Signature = slices.Clone(c.Signature)
		c.Signature[keySignatureBytes-1] += lowestV
	}
	data, err := sale.Claim{Sale: c.SaleRef, Wallet: c.Wallet, Deadline: c.Deadline, Signature: c.Signature}.Data()
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}

	// The wrapper's call is paid for only if the claim needs it. Some wallets keep wrapping once they are deployed.
	if wrapped && !byKey {
		code, err := p.codeAt(ctx, at, c.Wallet)
		if err != nil {
			return err
		}
		if len(code) == 0 {
			return p.deployAndClaim(ctx, at, wrapper, c.Contract, data, log)
		}
	}
	return p.Send(ctx, sender.Call{To: c.Contract, Data: data, At: at, MaxGas: maxClaimGas}, log)
}

// isSignedByKey reports whether the wallet's own key has signed a claim.
func (p *Payer) isSignedByKey(ctx context.Context, at model.BlockRef, c model.SignedClaim) (bool, error) {
	const op = "chain/payer.isSignedByKey"
	if len(c.Signature) != keySignatureBytes {
		return false, nil
	}
	contract := bindings.NewPassSale()
	data, err := contract.TryPackClaimDigest(common.Address(c.Wallet), big.NewInt(c.Deadline.Unix()))
	if err != nil {
		return false, fault.As(op, fault.Invalid, err)
	}
	result, err := p.call(ctx, at, c.Contract, data)
	if err != nil {
		return false, fault.As(op, fault.Unavailable, err)
	}
	digest, err := contract.UnpackClaimDigest(result)
	if err != nil {
		return false, fault.As(op, fault.Unavailable, err)
	}
	return sig.ByKey(c.Wallet, digest, c.Signature), nil
}
