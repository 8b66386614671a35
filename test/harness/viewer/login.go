package viewer

import (
	"context"
	"net/http"
	"strings"

	"github.com/ethereum/go-ethereum/accounts"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// Wallet is an account with its private key, in the form that `streamgate demo --json` prints.
type Wallet struct {
	Name    string   `json:"name"`
	Address string   `json:"address"` // with its checksum
	Key     string   `json:"key"`     // in hex, with or without 0x
	Holds   []string `json:"holds"`
}

// NewWallet creates a wallet with a random key.
func NewWallet(name string) (Wallet, error) {
	k, err := operator.NewKey()
	if err != nil {
		return Wallet{}, err
	}
	return WalletOf(name, k), nil
}

// WalletOf returns the wallet of a key.
func WalletOf(name string, k operator.Key) Wallet {
	return Wallet{Name: name, Address: evm.Checksum(k.Address()), Key: k.Hex()}
}

// Sign signs text as a wallet does (EIP-191) and returns the signature in hex.
func (w Wallet) Sign(text string) (string, error) {
	key, err := crypto.HexToECDSA(strings.TrimPrefix(w.Key, "0x"))
	if err != nil {
		return "", err
	}
	sig, err := crypto.Sign(accounts.TextHash([]byte(text)), key)
	if err != nil {
		return "", err
	}
	sig[crypto.RecoveryIDOffset] += 27
	return hexutil.Encode(sig), nil
}

// Challenge is the response of /v1/auth/nonce.
type Challenge struct {
	Message string `json:"message"`
	Nonce   string `json:"nonce"`
}

// Challenge requests the login message for an address.
func (c Client) Challenge(ctx context.Context, edge, address string) (Challenge, error) {
	var ch Challenge
	in := map[string]any{"address": address, "chain_id": c.ChainID}
	err := c.Call(ctx, http.MethodPost, edge+"/v1/auth/nonce", "", in, http.StatusOK, &ch)
	return ch, err
}

// Verify exchanges a signed login message for a bearer token, which every edge accepts.
func (c Client) Verify(ctx context.Context, edge, message, signature string) (string, error) {
	var out struct {
		Token string `json:"token"`
	}
	in := map[string]string{"message": message, "signature": signature}
	err := c.Call(ctx, http.MethodPost, edge+"/v1/auth/verify", "", in, http.StatusOK, &out)
	return out.Token, err
}

// Login signs a wallet in and returns the bearer token.
func (c Client) Login(ctx context.Context, edge string, w Wallet) (string, error) {
	ch, err := c.Challenge(ctx, edge, w.Address)
	if err != nil {
		return "", err
	}
	signature, err := w.Sign(ch.Message)
	if err != nil {
		return "", err
	}
	return c.Verify(ctx, edge, ch.Message, signature)
}
