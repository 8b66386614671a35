package operator

import (
	"cmp"
	"context"
	"fmt"
	"math/big"
	"sync/atomic"
	"time"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/ethclient"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Limits of a transaction.
const (
	callTimeout  = 10 * time.Second
	mineTimeout  = 5 * time.Minute // then the caller learns that it may still be mined
	minPoll      = 10 * time.Millisecond
	maxPoll      = time.Second
	maxFailures  = 20 // in a row: a new geth answers "indexing is in progress", and providers occasionally drop a call
	gasMarginPct = 20 // above the estimate: the state may change until it is mined
)

// Operator sends transactions of one key on one chain. Safe for concurrent use: it assigns nonces
// one at a time. Do not use two Operators with the same key.
//
// An error is Conflict if the chain refuses, with the contract's reason, and Unavailable if the
// chain cannot be reached.
type Operator struct {
	client   *ethclient.Client
	provider chains.Provider // for errors, which must not have its API key
	signer   Signer
	chain    model.ChainID
	opts     Options

	noLineaEstimate atomic.Bool // the node does not support linea_estimateGas

	sending chan struct{} // held from asking for a nonce until the node has the transaction
	nonces  nonces
}

// New connects to an RPC endpoint. There is no cap on fees, and transactions count as done once
// they are mined.
func New(ctx context.Context, rpcURL string, key Key) (*Operator, error) {
	if key.private == nil {
		return nil, fault.At("chain/operator.New", fault.Invalid, "key", "no private key")
	}
	return NewWith(ctx, rpcURL, key, Options{})
}

// NewWith does the same as New, with any signer and with options.
func NewWith(ctx context.Context, rpcURL string, signer Signer, opts Options) (*Operator, error) {
	const op = "chain/operator.New"
	if opts.BumpAfter <= 0 {
		opts.BumpAfter = defaultBumpAfter
	}
	provider := chains.Provider{HTTP: rpcURL}
	name := cmp.Or(provider.Host(), "endpoint")
	client, err := ethclient.DialContext(ctx, rpcURL)
	if err != nil {
		return nil, fault.As(op, fault.Unavailable, fmt.Errorf("rpc %s: %w", name, provider.HideSecrets(err)))
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	id, err := client.ChainID(ctx)
	if err != nil {
		client.Close()
		return nil, fault.As(op, fault.Unavailable, fmt.Errorf("rpc %s: %w", name, provider.HideSecrets(err)))
	}
	if !id.IsUint64() || id.Sign() == 0 {
		client.Close()
		return nil, fault.New(op, fault.Unsupported, "rpc %s: invalid chain id %v", name, id)
	}
	return &Operator{client: client, provider: provider, signer: signer, chain: model.ChainID(id.Uint64()), opts: opts, sending: make(chan struct{}, 1)}, nil
}

func signerOf(chain model.ChainID) types.Signer {
	return types.LatestSignerForChainID(new(big.Int).SetUint64(uint64(chain)))
}

// Close drops the connection.
func (o *Operator) Close() { o.client.Close() }

// Address returns the operator's account.
func (o *Operator) Address() model.Address { return o.signer.Address() }

// Chain returns the chain that the operator acts on.
func (o *Operator) Chain() model.ChainID { return o.chain }

// call reads a contract at the newest block.
func (o *Operator) call(ctx context.Context, to model.Address, data []byte) ([]byte, error) {
	const op = "chain/operator.call"
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	addr := common.Address(to)
	out, err := o.client.CallContract(ctx, ethereum.CallMsg{To: &addr, Data: data}, nil)
	if err != nil {
		return nil, o.callError(op, "call of "+addr.Hex(), err)
	}
	if len(out) == 0 { // all functions that we call return something
		return nil, fault.New(op, fault.NotFound, "the contract at %s on chain %d is not one of ours", addr.Hex(), o.chain)
	}
	return out, nil
}

// Simulate runs creation code at the newest block, without a transaction, and returns its result.
func (o *Operator) Simulate(ctx context.Context, code []byte) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	out, err := o.client.CallContract(ctx, ethereum.CallMsg{Data: code}, nil)
	return out, o.callError("chain/operator.Simulate", "call", err)
}
