package passkey

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"math/big"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

const (
	word = 32
	// typeField is in the client data of assertions, but not of registrations.
	typeField = `"type":"webauthn.get"`
	// The authenticator data begin with the hash of the domain, the flags and a counter (WebAuthn, 6.1).
	flagsAt, minAuthenticatorBytes = 32, 37

	userPresent, userVerified, mayBackUp, backedUp = 0x01, 0x04, 0x08, 0x10
)

// Assertion is what a passkey has signed.
type Assertion struct {
	Key               Key
	R, S              [word]byte
	AuthenticatorData []byte
	ClientData        []byte     // JSON that the browser wrote
	Other             model.Hash // the second hash that the challenge covers
}

// Challenge returns what a passkey signs for two hashes, as the client data have it.
func Challenge(a, b model.Hash) string {
	if bytes.Compare(a[:], b[:]) > 0 {
		a, b = b, a
	}
	sum := evm.Keccak256(a[:], b[:])
	return base64.RawURLEncoding.EncodeToString(sum[:])
}

// Digest returns what the key's signature is over.
func (a Assertion) Digest() []byte {
	client := sha256.Sum256(a.ClientData)
	sum := sha256.Sum256(slices.Concat(a.AuthenticatorData, client[:]))
	return sum[:]
}

// Verify returns the assertion in a signature, if the account's contract accepts it for a hash.
func Verify(account model.Wallet, hash model.Hash, signature []byte) (Assertion, bool) {
	a, ok := decode(signature)
	if !ok || a.Key.Account() != account || len(a.AuthenticatorData) < minAuthenticatorBytes {
		return a, false
	}
	_, challenge, _ := strings.Cut(string(a.ClientData), challengeField)
	flags, r, s := a.AuthenticatorData[flagsAt], new(big.Int).SetBytes(a.R[:]), new(big.Int).SetBytes(a.S[:])
	public, err := a.Key.public()
	return a, err == nil &&
		bytes.Contains(a.ClientData, []byte(typeField)) && strings.HasPrefix(challenge, Challenge(hash, a.Other)+`"`) &&
		flags&userPresent != 0 && flags&userVerified != 0 && flags&(mayBackUp|backedUp) != backedUp &&
		new(big.Int).Lsh(s, 1).Cmp(public.Params().N) < 0 && ecdsa.Verify(public, a.Digest(), r, s)
}

// Signed reports whether a voucher is the valid login of a passkey, which needs no further check.
func Signed(v model.Voucher) bool {
	_, ok := Verify(v.Wallet, v.Hash, v.Signature)
	return ok
}

// ForDomain reports whether a signature holds an assertion by a passkey of a domain. It works for every encoding that a
// contract may accept, because all must contain the authenticator data. It checks nothing else.
func ForDomain(signature []byte, domain string) bool {
	hash := sha256.Sum256([]byte(domain))
	return domain != "" && bytes.Contains(signature, hash[:])
}

// MadeAt reports whether the browser says that a top-level page of an origin asked for the assertion. Neither the
// viewer nor the contract sees what is signed, so anything but a login must check this.
func (a Assertion) MadeAt(origin string) bool {
	var client struct {
		Origin      string `json:"origin"`
		CrossOrigin bool   `json:"crossOrigin"`
	}
	return json.Unmarshal(a.ClientData, &client) == nil && origin != "" && client.Origin == origin && !client.CrossOrigin
}
