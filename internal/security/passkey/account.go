// Package passkey checks the signatures of passkey accounts (contracts/src/PasskeyAccount.sol) without a chain.
//
// An account's address follows from its public key, and its code cannot change. So a signature that this package
// accepts is valid at every block of every chain. It accepts only the encoding that our pages produce; callers ask
// the contract about any other.
package passkey

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"encoding/hex"
	"errors"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// The addresses of the factory, which the CREATE2 deployer makes with a zero salt, and of the code that accounts
// clone. web/player/src/passkey/signature.ts has them too.
const (
	factory        = "933249871A2D14dE4214a03685eb359BCdD96cC2"
	implementation = "AD6B38Da4CF629c6f7f9785b6f5FaAE867297Ac0"
	create         = "634bc7db" // the selector of the factory's function
)

// Key is a P-256 public key: x, then y.
type Key [64]byte

// Account returns the address of the key's account.
func (k Key) Account() model.Wallet {
	clone := unhex("61006d3d81600a3d39f3363d3d373d3d3d363d73" + implementation + "5af43d82803e903d91602b57fd5bf3")
	code := evm.Keccak256(clone, k[:]) // ERC-1167, with the key appended
	sum := evm.Keccak256([]byte{0xff}, unhex(factory), make([]byte, word), code[:])
	return model.Wallet(sum[12:])
}

func (k Key) public() (*ecdsa.PublicKey, error) {
	return ecdsa.ParseUncompressedPublicKey(elliptic.P256(), append([]byte{4}, k[:]...))
}

// MarshalText writes the key in hex, after 0x.
func (k Key) MarshalText() ([]byte, error) { return hex.AppendEncode([]byte("0x"), k[:]), nil }

// UnmarshalText refuses what is not a point of the curve, because nobody could sign for its account.
func (k *Key) UnmarshalText(text []byte) error {
	raw, err := hex.DecodeString(strings.TrimPrefix(string(text), "0x"))
	if err != nil || len(raw) != len(k) {
		return errors.New("want a P-256 public key: 0x and 128 hex digits")
	}
	*k = Key(raw)
	_, err = k.public()
	return err
}

func unhex(constant string) []byte {
	b, err := hex.DecodeString(constant)
	if err != nil {
		panic(err)
	}
	return b
}
