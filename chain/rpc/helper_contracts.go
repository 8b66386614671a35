package rpc

import (
	"context"
	"errors"
	"slices"

	"github.com/ethereum/go-ethereum/common/hexutil"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// ReadMode is the way in which several reads share one eth_call.
type ReadMode uint8

// The modes, the best first.
const (
	Multicall         ReadMode = iota // Multicall3 is deployed, with code that we trust
	InjectedMulticall                 // its code is sent with each call (state override)
	SingleCalls                       // none shared: each read is a call of a batch
)

// String returns the mode's name.
func (t ReadMode) String() string {
	return [...]string{"multicall", "carried multicall", "single calls"}[t]
}

// ReadMode returns how this provider's reads are made.
func (c *Client) ReadMode() ReadMode { return c.readMode }

// chooseReadMode checks the code at Multicall3's address. If that is missing or unknown, it tries
// a state override.
func (c *Client) chooseReadMode(ctx context.Context) error {
	hash, _, err := c.code(ctx, chains.Multicall())
	if err != nil {
		return err
	}
	if slices.Contains(c.chain.MulticallCode, hash) {
		c.readMode = Multicall
		return nil
	}
	c.readMode = SingleCalls
	if len(c.chain.MulticallCode) == 0 {
		return nil // the chain's profile disables Multicall3
	}
	var answer hexutil.Bytes
	msg := map[string]any{"to": chains.Multicall(), "data": hexutil.Bytes(packAggregate3(nil))}
	err = c.call(ctx, &answer, "eth_call", msg, "latest", injectMulticall())
	switch _, bad := unpackAggregate3(answer, 0); {
	case err == nil && bad == nil:
		c.readMode = InjectedMulticall
	case ctx.Err() != nil || IsRefused(err) || errors.Is(err, context.DeadlineExceeded): // the failure says nothing about state overrides
		return err
	}
	return nil
}

// injectMulticall returns the state override that puts Multicall3's code at its address.
func injectMulticall() map[model.Address]any {
	return map[model.Address]any{chains.Multicall(): map[string]string{"code": bindings.MulticallRuntime}}
}

// code returns the hash of an address's code, and whether it has any.
func (c *Client) code(ctx context.Context, at model.Address) (model.Hash, bool, error) {
	var code hexutil.Bytes
	err := c.call(ctx, &code, "eth_getCode", at, "latest")
	return evm.Keccak256(code), len(code) > 0, err
}

// MissingHelpers lists the chain's helper contracts that are not deployed, or whose code is not the one
// that their authors deployed.
func (c *Client) MissingHelpers(ctx context.Context) ([]MissingHelper, error) {
	var out []MissingHelper
	for _, h := range c.chain.Helpers() {
		hash, there, err := c.code(ctx, h.At)
		if err != nil {
			return nil, fault.Wrap("chain/rpc.MissingHelpers", err)
		}
		if !there || len(h.Code) > 0 && !slices.Contains(h.Code, hash) {
			out = append(out, MissingHelper{h, there})
		}
	}
	return out, nil
}

// MissingHelper is a helper contract that cannot be used. Other means that its address has other code.
type MissingHelper struct {
	chains.Helper
	Other bool
}

// Says describes the problem.
func (l MissingHelper) Says() string {
	if l.Other {
		return l.Name + " does not have the expected bytecode, so it is not used"
	}
	return "no " + l.Name + " on this chain"
}
