package payer

import (
	"context"
	"slices"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// This file reads what a restored origin needs to adopt a collection. None of it needs the state of an old block.

// NextNonce returns how many of the key's transactions are mined at the newest block, and that block.
func (p *Payer) NextNonce(ctx context.Context) (uint64, model.BlockRef, error) {
	at, err := p.Head(ctx)
	if err != nil {
		return 0, at, err
	}

	var nonce hexutil.Uint64
	err = p.Ask(ctx, &nonce, "eth_getTransactionCount", p.Account(), hexutil.Uint64(at.Number))
	return uint64(nonce), at, err
}

// NonceOf returns the nonce of a signed transaction. It reports false if another key has signed it.
func (p *Payer) NonceOf(raw []byte) (_ uint64, isOurs bool) {
	var tx types.Transaction
	if tx.UnmarshalBinary(raw) != nil {
		return 0, false
	}

	from, err := types.Sender(types.LatestSignerForChainID(tx.ChainId()), &tx)
	return tx.Nonce(), err == nil && model.Address(from) == p.Account()
}

// Describe reads a collection at the newest block. The error is NotFound if the address has no code.
func (p *Payer) Describe(ctx context.Context, contract model.Address) (out model.PassContract, _ error) {
	const op = "chain/payer.Describe"
	at, err := p.Head(ctx)
	if err != nil {
		return out, err
	}
	code, err := p.codeAt(ctx, at, contract)
	if err != nil {
		return out, err
	}
	if len(code) == 0 {
		return out, fault.New(op, fault.NotFound, "chain %d has no contract at %s", at.Chain, common.Address(contract))
	}

	pass := bindings.NewAccessPass()
	var calls []bindings.MulticallCall3
	for _, data := range [][]byte{pass.PackName(), pass.PackSymbol(), operator.ProfileCall()} {
		calls = append(calls, bindings.MulticallCall3{Target: common.Address(contract), AllowFailure: true, CallData: data})
	}
	results, err := p.callAll(ctx, at, calls)
	if err != nil {
		return out, err
	}

	name, badName := pass.UnpackName(results[0].ReturnData)
	symbol, badSymbol := pass.UnpackSymbol(results[1].ReturnData)
	if badName != nil || badSymbol != nil {
		return out, fault.New(op, fault.Conflict, "the contract at %s on chain %d is not a collection", common.Address(contract), at.Chain)
	}
	return model.PassContract{Name: name, Symbol: symbol, Profile: unpackProfile(results[2])}, nil
}

// Deployment reads a transaction. The error is NotFound if no block has it, and Conflict unless it sends the creation
// code of a collection straight to the CREATE2 deployer.
func (p *Payer) Deployment(ctx context.Context, transaction string) (out model.PassDeployment, _ error) {
	const op = "chain/payer.Deployment"
	var tx struct {
		From        common.Address
		To          *common.Address
		Input       hexutil.Bytes
		BlockNumber *hexutil.Uint64
	}
	if err := p.Ask(ctx, &tx, "eth_getTransactionByHash", transaction); err != nil {
		return out, err
	}
	if tx.BlockNumber == nil {
		return out, fault.New(op, fault.NotFound, "the provider of chain %d knows no mined transaction %s", p.Chain(), transaction)
	}

	code := tx.Input[copy(out.Salt[:], tx.Input):]
	collection, isCollection := operator.CollectionOf(code)
	if !isCollection || tx.To == nil || model.Address(*tx.To) != chains.Factory() {
		return out, fault.New(op, fault.Conflict, "transaction %s does not deploy a collection as an origin does", transaction)
	}

	var header *rpc.Header
	if err := p.Ask(ctx, &header, "eth_getBlockByNumber", *tx.BlockNumber, false); err != nil {
		return out, err
	}
	if header == nil {
		return out, fault.New(op, fault.Unavailable, "the provider has not reached block %d", *tx.BlockNumber)
	}

	return model.PassDeployment{Contract: operator.AddressOf(out.Salt, code), Transaction: transaction, Sender: model.Address(tx.From),
		Salt: out.Salt, Code: code, Link: collection.Profile.Link, Time: header.Ref(p.Chain()).Time}, nil
}

// DeploymentOf is Deployment for the transaction of a log.
func (p *Payer) DeploymentOf(ctx context.Context, l model.DeploymentLog) (none model.PassDeployment, _ error) {
	const op = "chain/payer.DeploymentOf"
	var logs []struct{ TransactionHash common.Hash } // which rpc.Log leaves out
	block := hexutil.Uint64(l.Block)
	query := map[string]any{"address": l.Contract, "topics": []any{roleGranted()}, "fromBlock": block, "toBlock": block}
	if err := p.Ask(ctx, &logs, "eth_getLogs", query); err != nil {
		return none, err
	}
	if len(logs) == 0 {
		return none, fault.New(op, fault.NotFound, "a reorg has removed the deployment from block %d", l.Block)
	}

	d, err := p.Deployment(ctx, logs[0].TransactionHash.Hex())
	if err == nil && d.Contract != l.Contract {
		return none, fault.New(op, fault.Conflict, "transaction %s deploys another contract", d.Transaction)
	}
	return d, err
}

func roleGranted() common.Hash {
	return crypto.Keccak256Hash([]byte("RoleGranted(bytes32,address,address)"))
}

// DeploymentLogs searches backwards for the event in which a collection gets its first admin. It returns the newest
// first, and the first block that it has covered. That is above s.Until if the provider refuses every such search.
func (p *Payer) DeploymentLogs(ctx context.Context, s model.DeploymentSearch) (found []model.DeploymentLog, reached uint64, _ error) {
	adminRole, _ := operator.RoleHash("admin") // a known name
	account, deployer := p.Account(), chains.Factory()
	query := search{pass: s.Contract, since: s.Since, head: s.Until, maxPieces: s.MaxRequests, event: roleGranted(),
		filter: []any{common.Hash(adminRole), common.BytesToHash(account[:]), common.BytesToHash(deployer[:])}}
	if !s.Contract.IsZero() {
		query.filter[1] = nil // it may name an earlier key
		query.endsAt = func(rpc.Log) bool { return true }
	}

	logs, reached, err := p.searchLogs(ctx, query)
	for _, l := range slices.Backward(logs) {
		found = append(found, model.DeploymentLog{Contract: l.Address, Block: l.BlockNumber})
	}
	return found, reached, err
}
