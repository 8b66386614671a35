package operator

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/rpc"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// signTimeout is how long a remote signer may take: a person may have to confirm.
const signTimeout = 2 * time.Minute

// codeMethodNotFound is JSON-RPC's error for an unknown method.
const codeMethodNotFound = -32601

// Remote signs with a service that keeps the key. It uses eth_signTransaction, which Web3Signer
// and most key managers support, or Clef's account_signTransaction.
type Remote struct {
	client  *rpc.Client
	account model.Address
}

// NewRemote creates a signer for an account of a service. It needs no Close: only idle
// connections stay open.
func NewRemote(ctx context.Context, url string, account model.Address) (*Remote, error) {
	client, err := rpc.DialContext(ctx, url)
	if err != nil {
		return nil, fault.As("chain/operator.NewRemote", fault.Unavailable, fmt.Errorf("signer %s: %w", url, err))
	}
	return &Remote{client: client, account: account}, nil
}

// Address implements Signer.
func (r *Remote) Address() model.Address { return r.account }

// SignTx implements Signer. It checks that the result is the same transaction, signed by the
// account.
func (r *Remote) SignTx(ctx context.Context, chain model.ChainID, tx *types.Transaction) (*types.Transaction, error) {
	const op = "chain/operator.Remote"
	ctx, cancel := context.WithTimeout(ctx, signTimeout)
	defer cancel()
	ask := map[string]any{
		"type": "0x2", "from": common.Address(r.account), "chainId": hexutil.Uint64(chain), "nonce": hexutil.Uint64(tx.Nonce()),
		"gas": hexutil.Uint64(tx.Gas()), "value": (*hexutil.Big)(tx.Value()), "data": hexutil.Bytes(tx.Data()),
		"maxFeePerGas": (*hexutil.Big)(tx.GasFeeCap()), "maxPriorityFeePerGas": (*hexutil.Big)(tx.GasTipCap()),
	}
	if tx.To() != nil {
		ask["to"] = tx.To()
	}
	var answer json.RawMessage
	err := r.client.CallContext(ctx, &answer, "eth_signTransaction", ask)
	if isMethodMissing(err) {
		err = r.client.CallContext(ctx, &answer, "account_signTransaction", ask)
	}
	if err != nil {
		return nil, r.signingError(err)
	}
	signed, err := decodeSigned(answer)
	if err != nil {
		return nil, fault.New(op, fault.Corrupt, "signer of %s: %w", common.Address(r.account), err)
	}
	by := signerOf(chain)
	if by.Hash(signed) != by.Hash(tx) {
		return nil, fault.New(op, fault.Corrupt, "signer of %s signed a different transaction", common.Address(r.account))
	}
	if from, err := types.Sender(by, signed); err != nil || model.Address(from) != r.account {
		return nil, fault.New(op, fault.Corrupt, "signer used the account %s instead of %s", from, common.Address(r.account))
	}
	return signed, nil
}

// isMethodMissing reports whether a service does not support the method.
func isMethodMissing(err error) bool {
	var answer rpc.Error
	return errors.As(err, &answer) && answer.ErrorCode() == codeMethodNotFound
}

// signingError explains a missing signature: the service refused, or did not answer.
func (r *Remote) signingError(err error) error {
	const op = "chain/operator.Remote"
	if _, ok := errors.AsType[rpc.Error](err); ok {
		return fault.New(op, fault.Conflict, "the signer refused to sign for %s: %w", common.Address(r.account), err)
	}
	return fault.New(op, fault.Unavailable, "the signer does not answer: %w (is --signer its URL?)", err)
}

// decodeSigned decodes the raw transaction, alone or as {"raw": …}.
func decodeSigned(answer json.RawMessage) (*types.Transaction, error) {
	var raw hexutil.Bytes
	if json.Unmarshal(answer, &raw) != nil {
		var both struct {
			Raw hexutil.Bytes `json:"raw"`
		}
		if err := json.Unmarshal(answer, &both); err != nil {
			return nil, fmt.Errorf("result is not a signed transaction: %w", err)
		}
		raw = both.Raw
	}
	tx := new(types.Transaction)
	if err := tx.UnmarshalBinary(raw); err != nil {
		return nil, fmt.Errorf("result is not a signed transaction: %w", err)
	}
	return tx, nil
}
