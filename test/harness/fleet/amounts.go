package fleet

import (
	"context"
	"encoding/json"
	"fmt"
	"math/big"
	"strings"

	"github.com/ethereum/go-ethereum/accounts/abi/bind/v2"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/ethclient"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// Amounts is an ERC-1155 or ERC-20 contract of which a holder has one unit.
type Amounts struct {
	Gate json.RawMessage // requires that unit

	chain    *Chain
	contract model.Address
	transfer func(from, to common.Address) []byte
}

// DeployTickets deploys an ERC-1155 contract.
func (c *Chain) DeployTickets(ctx context.Context, holder harness.Wallet) (*Amounts, error) {
	tickets, id, one := bindings.NewTickets(), big.NewInt(7), big.NewInt(1)
	a := &Amounts{chain: c, transfer: func(from, to common.Address) []byte {
		return tickets.PackSafeTransferFrom(from, to, id, one, nil)
	}}
	mint := tickets.PackMint(common.HexToAddress(holder.Address), id, one)
	return a, a.deploy(ctx, bindings.TicketsMetaData.Bin, mint, `"erc1155":{"token_id":"7","min":1`)
}

// DeployCoins deploys an ERC-20 contract.
func (c *Chain) DeployCoins(ctx context.Context, holder harness.Wallet) (*Amounts, error) {
	coin, one := bindings.NewCoin(), big.NewInt(1)
	a := &Amounts{chain: c, transfer: func(_, to common.Address) []byte { return coin.PackTransfer(to, one) }}
	mint := coin.PackMint(common.HexToAddress(holder.Address), one)
	return a, a.deploy(ctx, bindings.CoinMetaData.Bin, mint, `"erc20":{"min":"1"`)
}

// deploy deploys a contract and mints. rule is the beginning of the gate's JSON, which lacks chain and contract.
func (a *Amounts) deploy(ctx context.Context, code string, mint []byte, rule string) error {
	d, err := a.chain.creator.Create(ctx, hexutil.MustDecode(code))
	if err != nil {
		return err
	}
	a.contract = d.Contract
	a.Gate = fmt.Appendf(nil, `{%s,"chain":%[2]d,"contract":%q},"confirmations":{"%[2]d":0}}`,
		rule, harness.ChainID, evm.Checksum(a.contract))
	_, err = a.send(ctx, a.chain.nobody, mint)
	return err
}

// Take transfers a wallet's unit away and returns the block.
func (a *Amounts) Take(ctx context.Context, w harness.Wallet) (model.BlockRef, error) {
	return a.move(ctx, w, a.chain.nobody)
}

// Give transfers it back and returns the block.
func (a *Amounts) Give(ctx context.Context, w harness.Wallet) (model.BlockRef, error) {
	return a.move(ctx, a.chain.nobody, w)
}

func (a *Amounts) move(ctx context.Context, from, to harness.Wallet) (model.BlockRef, error) {
	return a.send(ctx, from, a.transfer(common.HexToAddress(from.Address), common.HexToAddress(to.Address)))
}

func (a *Amounts) send(ctx context.Context, from harness.Wallet, data []byte) (model.BlockRef, error) {
	key, err := crypto.HexToECDSA(strings.TrimPrefix(from.Key, "0x"))
	if err != nil {
		return model.BlockRef{}, err
	}
	client, err := ethclient.DialContext(ctx, a.chain.RPC)
	if err != nil {
		return model.BlockRef{}, err
	}
	defer client.Close()
	contract := bindings.NewCoin().Instance(client, common.Address(a.contract)) // the call is packed, so any ABI does
	tx, err := bind.Transact(contract, bind.NewKeyedTransactor(key, big.NewInt(harness.ChainID)), data)
	if err != nil {
		return model.BlockRef{}, err
	}
	var receipt *types.Receipt
	err = wait.For(ctx, "the transfer is mined", func(ctx context.Context) (err error) {
		receipt, err = client.TransactionReceipt(ctx, tx.Hash())
		return err
	})
	if err != nil {
		return model.BlockRef{}, err
	}
	return model.BlockRef{Chain: harness.ChainID, Number: receipt.BlockNumber.Uint64(), Hash: model.Hash(receipt.BlockHash)}, nil
}
