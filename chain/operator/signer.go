package operator

import (
	"context"
	"strings"

	"github.com/ethereum/go-ethereum/accounts/keystore"
	"github.com/ethereum/go-ethereum/core/types"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
)

// Signer signs the operator's transactions: a local Key, or a Remote.
type Signer interface {
	Address() model.Address
	// SignTx signs tx for a chain (EIP-155, EIP-1559). It may call another machine.
	SignTx(ctx context.Context, chain model.ChainID, tx *types.Transaction) (*types.Transaction, error)
}

// SignTx implements Signer.
func (k Key) SignTx(_ context.Context, chain model.ChainID, tx *types.Transaction) (*types.Transaction, error) {
	signed, err := types.SignTx(tx, signerOf(chain), k.private)
	return signed, fault.Wrap("chain/operator.SignTx", err)
}

// KeyFromKeystore opens an encrypted key file of geth and most wallets (Web3 Secret Storage). Its
// key derivation takes about a second, by design.
func KeyFromKeystore(path, passwordFile string) (Key, error) {
	const op = "chain/operator.KeyFromKeystore"
	file, err := textfile.ReadFile(path)
	if err != nil {
		return Key{}, fault.As(op, fault.Invalid, err)
	}
	password, err := textfile.ReadFile(passwordFile)
	if err != nil {
		return Key{}, fault.As(op, fault.Invalid, err)
	}
	k, err := keystore.DecryptKey(file, strings.TrimRight(string(password), "\r\n"))
	if err != nil {
		return Key{}, fault.New(op, fault.Invalid, "keystore %s: %w (is %s the right password file?)", path, err, passwordFile)
	}
	return Key{k.PrivateKey}, nil
}
