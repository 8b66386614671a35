// Package sig verifies the signatures that accounts sign in with, and encodes the contract call
// that checks those of contract accounts.
//
// There are three kinds. A signature by the account's own key is verified here and stays valid. A
// signature that the account's contract accepts (ERC-1271) can only be checked on the chain, at a
// block. If the account is not deployed yet, the signature also contains the call that deploys it
// (ERC-6492). The key is tried first: an account with an EIP-7702 delegate has code, but can still
// sign with its key, even if that code does not support signatures.
//
// A multisig may also sign on chain, by a transaction that records the message's hash. Its
// signature is then empty, and its contract tells whether the hash is recorded.
package sig

import (
	"encoding/hex"
	"math/big"
	"strings"

	"github.com/ethereum/go-ethereum/accounts"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const keyBytes = 65 // r, s, v

// Hash returns what an account signs for a text (EIP-191).
func Hash(text string) model.Hash { return model.Hash(accounts.TextHash([]byte(text))) }

// Parse decodes 0x and hex digits, at most model.MaxSignatureBytes. The error for anything else is
// Unauthorized. Without digits the signature is empty, for a message signed on chain.
func Parse(signature string) ([]byte, error) {
	const op = "chain/login/sig.Parse"
	if len(signature) > 2+2*model.MaxSignatureBytes {
		return nil, fault.At(op, fault.TooLarge, "signature", "signature has %d characters, limit %d", len(signature), 2+2*model.MaxSignatureBytes)
	}
	digits, ok := strings.CutPrefix(signature, "0x")
	raw, err := hex.DecodeString(digits)
	if !ok || err != nil {
		return nil, fault.New(op, fault.Unauthorized, "signature must be 0x and hex digits")
	}
	return raw, nil
}

// ByKey reports whether the key of address signed the hash.
func ByKey(address model.Address, hash model.Hash, signature []byte) bool {
	signer, ok := Signer(hash, signature)
	return ok && signer == address
}

// Signer returns the account whose key made a signature of the hash. A signature of another hash
// recovers an unrelated address. Signatures with a high s are refused, because otherwise each signature
// would have a second valid form.
func Signer(hash model.Hash, signature []byte) (signer model.Address, ok bool) {
	if len(signature) != keyBytes {
		return signer, false
	}
	r, s, v := signature[:32], signature[32:64], signature[64]
	if v >= 27 {
		v -= 27 // wallets use 27 and 28 for 0 and 1
	}
	if !crypto.ValidateSignatureValues(v, bigOf(r), bigOf(s), true) {
		return signer, false
	}
	key, err := crypto.SigToPub(hash[:], append(append(append([]byte{}, r...), s...), v))
	if err != nil {
		return signer, false
	}
	return model.Address(crypto.PubkeyToAddress(*key)), true
}

func bigOf(b []byte) *big.Int { return new(big.Int).SetBytes(b) }
