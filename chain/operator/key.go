// Package operator acts on a chain with a private key: it deploys our
// contracts, mints and transfers passes, and registers videos.
//
// A transaction that stays pending is replaced by one that offers 13 % more, or twice the current base fee if that is
// higher, up to the caps. If the node rejects the tip and names its minimum, as on Polygon, that minimum is sent
// instead, unless it exceeds a cap.
package operator

import (
	"crypto/ecdsa"
	"encoding/hex"
	"strings"

	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Key is a private key. It prints as its address.
type Key struct{ private *ecdsa.PrivateKey }

// NewKey makes a random key.
func NewKey() (Key, error) {
	k, err := crypto.GenerateKey()
	return Key{k}, fault.Wrap("chain/operator.NewKey", err)
}

// KeyFromHex parses 64 hex digits, with or without 0x. Its error never contains the key.
func KeyFromHex(s string) (Key, error) {
	k, err := crypto.HexToECDSA(strings.TrimPrefix(strings.TrimSpace(s), "0x"))
	if err != nil {
		return Key{}, fault.New("chain/operator.KeyFromHex", fault.Invalid, "want 64 hex digits of a private key")
	}
	return Key{k}, nil
}

// Address returns the account of the key.
func (k Key) Address() model.Address {
	return model.Address(crypto.PubkeyToAddress(k.private.PublicKey))
}

// Hex returns the key itself, for files that only its owner can read.
func (k Key) Hex() string { return "0x" + hex.EncodeToString(crypto.FromECDSA(k.private)) }

// String returns the address, so that a key that is logged by mistake does not leak.
func (k Key) String() string { return k.Address().String() }
