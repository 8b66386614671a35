// Package passkeytest has a passkey in software, together with the browser around it.
package passkeytest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"fmt"
	"math/big"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
)

// Passkey signs what it is asked to. Its methods panic if the system has no random numbers.
type Passkey struct {
	passkey.Key
	private *ecdsa.PrivateKey
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// New makes a passkey.
func New() Passkey {
	private := must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
	return Passkey{passkey.Key(must(private.PublicKey.Bytes())[1:]), private}
}

// Assert signs a hash for a page of an origin. Each edit changes what is signed.
func (p Passkey) Assert(origin string, hash model.Hash, edits ...func(*passkey.Assertion)) passkey.Assertion {
	a := passkey.Assertion{Key: p.Key, AuthenticatorData: append(make([]byte, 32), 0x05, 0, 0, 0, 0)}
	a.ClientData = fmt.Appendf(nil, `{"type":"webauthn.get","challenge":%q,"origin":%q,"crossOrigin":false}`,
		passkey.Challenge(hash, a.Other), origin)
	for _, edit := range edits {
		edit(&a)
	}
	r, s, err := ecdsa.Sign(rand.Reader, p.private, a.Digest())
	must(r, err).FillBytes(a.R[:])
	if mirrored := new(big.Int).Sub(p.private.Params().N, s); mirrored.Cmp(s) < 0 {
		s = mirrored
	}
	s.FillBytes(a.S[:])
	return a
}
