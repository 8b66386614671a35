package login

import (
	"time"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/internal/model"
)

// Proof is the verified content of a signed sign-in message.
type Proof struct {
	Address   model.Address
	Domain    string // where the viewer signs in
	Nonce     string
	ExpiresAt time.Time // of the nonce
	Login     model.Login
	// Voucher is set when the signature is not by the address's own key. The address's contract
	// must then confirm it.
	Voucher *model.Voucher
	// Signer is the account whose key signed, if it is not Address. It is zero if no key did.
	Signer model.Address
	// OnChain is set when the signature is empty: a contract account approved the message
	// by a transaction.
	OnChain bool
	// Video is set if the message only lets another screen play this video. Code is what that
	// screen shows.
	Video model.VideoID
	Code  string
}

// Verify checks that issuer issued a message, that the message has not expired, and who signed it.
// claim is the one issued with the message, if any. Verify does not ask the account's contract and
// does not consume the nonce.
func Verify(issuer *siwe.Issuer, message, signature, claim string, now time.Time) (Proof, error) {
	m, err := issuer.Check(message, claim, now)
	if err != nil {
		return Proof{}, err
	}
	raw, err := sig.Parse(signature)
	if err != nil {
		return Proof{}, err
	}
	packed, err := Pack(m, raw, claim)
	if err != nil {
		return Proof{}, err
	}
	p := Proof{Address: m.Address, Domain: m.Domain, Nonce: m.Nonce, ExpiresAt: m.ExpirationTime.Time(), Login: packed, OnChain: len(raw) == 0}
	if s, ok := m.Screen(); ok {
		p.Video, p.Code = s.Video, s.Code
	}
	hash := sig.Hash(message)
	if sig.ByKey(m.Address, hash, raw) {
		return p, issuer.CheckKey(m, now)
	}
	p.Signer, _ = sig.Signer(hash, raw)
	p.Voucher = &model.Voucher{Chain: m.ChainID, Wallet: m.Address, Hash: hash, Signature: sig.ForVoucher(m.Address, raw)}
	return p, nil
}
