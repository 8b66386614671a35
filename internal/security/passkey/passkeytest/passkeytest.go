// Package passkeytest has a passkey in software, together with the browser around it.
package passkeytest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
)

// Passkey signs what it is asked to. Its methods panic if the system has no random numbers.
type Passkey struct{ passkey.Signer }

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// New makes a passkey.
func New() Passkey {
	private := must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
	return Passkey{must(passkey.NewSigner(must(private.Bytes())))}
}

// Assert signs a hash for a page of an origin. Each edit changes what is signed.
func (p Passkey) Assert(origin string, hash model.Hash, edits ...func(*passkey.Assertion)) passkey.Assertion {
	a := passkey.NewAssertion("", origin, hash)
	a.Key = p.Key
	for _, edit := range edits {
		edit(&a)
	}

	signed := must(p.Sign(a))
	signed.Key = a.Key
	return signed
}
