// Package verdict answers the questions of edges and origins about gates. It parses the gate, has
// chain/entitlement read the chain, and signs a proof for each right that exists.
//
// An origin releases content keys only for such a proof, so an edge cannot grant itself a right.
package verdict

import (
	"context"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/chain/entitlement"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
)

// Reader decides gates by reading chains. *entitlement.Decider implements it.
type Reader interface {
	Decide(ctx context.Context, g model.Gate, w model.Wallet, atLeast []model.BlockRef) (model.Verdict, error)
	Recheck(ctx context.Context, rights []entitlement.Right, atLeast []model.BlockRef) ([]*model.Verdict, error)
	DecideForNewGate(ctx context.Context, g model.Gate, wallets []model.Wallet, atLeast []model.BlockRef) ([]*model.Verdict, error)
	DecideMany(ctx context.Context, g model.Gate, wallets []model.Wallet, at []model.BlockRef) ([]model.Verdict, error)
	DecideGates(ctx context.Context, gates []model.Gate, w model.Wallet) []*entitlement.ListVerdict
	Explain(ctx context.Context, g model.Gate, w model.Wallet, at []model.BlockRef) (model.Explanation, error)
	Check(ctx context.Context, g model.Gate) ([]model.GateFault, error)
	Identify(ctx context.Context, chain model.ChainID, contracts []model.Address, id string) ([]model.ContractFacts, error)
	Describe(ctx context.Context, g model.Gate, w model.Wallet, at []model.BlockRef, sales []model.SaleRef) (model.RefusalDetails, error)
}

// Signer signs proofs of rights. *receipt.Signer implements it.
type Signer interface {
	Prove(gate json.RawMessage, w model.Wallet, login model.Hash, v model.Verdict, recheck time.Duration) (model.Receipt, error)
}

// Logins makes a verdict depend on the login of a contract account too. *erc1271.Checker implements
// it.
type Logins interface {
	ApplyTo(ctx context.Context, verdict model.Verdict, v model.Voucher, edge model.NodeName, atLeast []model.BlockRef) (model.Verdict, error)
}

// Index starts to index the holders of the contracts that a gate names. *index.Set implements it.
type Index interface{ TrackGate(model.Gate) }

// Decider implements actors/query/decide.Decider. All fields are needed. Safe for concurrent use.
type Decider struct {
	Parse  func(json.RawMessage) (model.Gate, error)
	Reader Reader
	Signer Signer
	Logins Logins
	Index  Index
}

// Decide decides for one wallet.
func (d *Decider) Decide(ctx context.Context, raw json.RawMessage, wallet model.Wallet, atLeast []model.BlockRef) (model.Verdict, error) {
	g, v, err := d.decide(ctx, raw, wallet, atLeast)
	if err != nil {
		return model.Verdict{}, err
	}
	return d.prove(raw, g, wallet, model.Hash{}, v)
}

// DecideVouched decides for a contract account, whose contract must also confirm the login unless it is a
// passkey's.
func (d *Decider) DecideVouched(ctx context.Context, raw json.RawMessage, v model.Voucher, edge model.NodeName, atLeast []model.BlockRef) (model.Verdict, error) {
	g, verdict, err := d.decide(ctx, raw, v.Wallet, atLeast)
	if err != nil {
		return model.Verdict{}, err
	}
	if passkey.Signed(v) {
		return d.prove(raw, g, v.Wallet, v.Hash, verdict)
	}
	g.Recheck = min(g.RecheckWithin(), g.MaxStaleness) // as often as sessions ask the contract about the login
	if verdict, err = d.Logins.ApplyTo(ctx, verdict, v, edge, atLeast); err != nil {
		return model.Verdict{}, err
	}
	return d.prove(raw, g, v.Wallet, v.Hash, verdict)
}

func (d *Decider) decide(ctx context.Context, raw json.RawMessage, wallet model.Wallet, atLeast []model.BlockRef) (model.Gate, model.Verdict, error) {
	g, err := d.Parse(raw)
	if err != nil {
		return g, model.Verdict{}, err
	}
	d.Index.TrackGate(g)
	v, err := d.Reader.Decide(ctx, g, wallet, atLeast)
	return g, v, err
}

// prove adds a signed proof to a verdict that grants access; a public gate needs none. login is
// the hash of the message that a contract account signed in with, zero for other wallets.
func (d *Decider) prove(raw json.RawMessage, g model.Gate, w model.Wallet, login model.Hash, v model.Verdict) (model.Verdict, error) {
	if !v.Allowed || g.Public {
		return v, nil
	}
	proof, err := d.Signer.Prove(raw, w, login, v, g.RecheckWithin())
	v.Proof = &proof
	return v, err
}

// Explain explains why a gate admits a wallet or not.
func (d *Decider) Explain(ctx context.Context, raw json.RawMessage, wallet model.Wallet, at []model.BlockRef) (model.Explanation, error) {
	g, err := d.Parse(raw)
	if err != nil {
		return model.Explanation{}, err
	}
	return d.Reader.Explain(ctx, g, wallet, at)
}

// CheckGate lists what is wrong with a gate on its chains.
func (d *Decider) CheckGate(ctx context.Context, raw json.RawMessage) ([]model.GateFault, error) {
	g, err := d.Parse(raw)
	if err != nil {
		return nil, err
	}
	return d.Reader.Check(ctx, g)
}

// Identify says what is at addresses of a chain.
func (d *Decider) Identify(ctx context.Context, chain model.ChainID, contracts []model.Address, id string) ([]model.ContractFacts, error) {
	return d.Reader.Identify(ctx, chain, contracts, id)
}

// Describe says what a wallet holds of the contracts in a gate, and what is on sale. Without a gate it
// only reads sales.
func (d *Decider) Describe(ctx context.Context, raw json.RawMessage, wallet model.Wallet, at []model.BlockRef, sales []model.SaleRef) (model.RefusalDetails, error) {
	g := model.Gate{Public: true}
	if len(raw) > 0 {
		var err error
		if g, err = d.Parse(raw); err != nil {
			return model.RefusalDetails{}, err
		}
	}
	return d.Reader.Describe(ctx, g, wallet, at, sales)
}
