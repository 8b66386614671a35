package sig

import (
	"crypto/ecdsa"
	"encoding/hex"

	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Key is a throwaway account that signs messages as a wallet does.
type Key struct{ private *ecdsa.PrivateKey }

// NewKey makes a random Key.
func NewKey() (Key, error) {
	private, err := crypto.GenerateKey()
	return Key{private}, fault.Wrap("chain/login/sig.NewKey", err)
}

// Address returns the address of the account.
func (k Key) Address() model.Address {
	return model.Address(crypto.PubkeyToAddress(k.private.PublicKey))
}

// Sign returns the signature of a text (EIP-191), as 0x and hex digits.
func (k Key) Sign(text string) (string, error) {
	hash := Hash(text)
	signature, err := crypto.Sign(hash[:], k.private)
	if err != nil {
		return "", fault.Wrap("chain/login/sig.Sign", err)
	}
	signature[keyBytes-1] += 27
	return "0x" + hex.EncodeToString(signature), nil
}
