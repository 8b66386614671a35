package passkey

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"math/big"

	"github.com/streamgate/streamgate/internal/model"
)

// Signer is a passkey in software, together with the browser around it. Neither Verify nor the contract can tell it
// from one in an authenticator.
type Signer struct {
	Key
	private *ecdsa.PrivateKey
}

// NewSigner takes a private key of 32 bytes. It fails for about one in 2^32 random ones, which are not in the curve's range.
func NewSigner(secret []byte) (Signer, error) {
	private, err := ecdsa.ParseRawPrivateKey(elliptic.P256(), secret)
	if err != nil {
		return Signer{}, err
	}

	public, err := private.PublicKey.Bytes()
	if err != nil {
		return Signer{}, err
	}
	return Signer{Key(public[1:]), private}, nil
}

// NewAssertion returns what a passkey of a domain would sign for a hash, on the page of an origin.
func NewAssertion(domain, origin string, hash model.Hash) Assertion {
	domainHash := sha256.Sum256([]byte(domain))
	return Assertion{
		AuthenticatorData: append(domainHash[:], userPresent|userVerified, 0, 0, 0, 0),
		ClientData: fmt.Appendf(nil, `{%s,%s%s","origin":%q,"crossOrigin":false}`,
			typeField, challengeField, Challenge(hash, model.Hash{}), origin),
	}
}

// Sign adds the key and its signature to an assertion.
func (k Signer) Sign(a Assertion) (Assertion, error) {
	r, s, err := ecdsa.Sign(rand.Reader, k.private, a.Digest())
	if err != nil {
		return a, err
	}

	// The contract accepts only the lower of the two valid values.
	if mirrored := new(big.Int).Sub(k.private.Params().N, s); mirrored.Cmp(s) < 0 {
		s = mirrored
	}

	a.Key = k.Key
	r.FillBytes(a.R[:])
	s.FillBytes(a.S[:])
	return a, nil
}
