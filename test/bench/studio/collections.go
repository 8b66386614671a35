package main

import (
	"context"
	"crypto/ecdsa"
	"fmt"
	"math/big"
	"strings"

	"github.com/ethereum/go-ethereum/accounts/abi/bind/v2"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/ethclient"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/test/harness"
)

// holdersEach is how many wallets hold a token of each collection.
const holdersEach = 10

// makeCollections deploys the collections that the gates of the stored videos name. Alice pays.
func makeCollections(ctx context.Context, demo *harness.Cluster) error {
	client, err := ethclient.DialContext(ctx, demo.RPC)
	if err != nil {
		return err
	}
	defer client.Close()
	alice, err := crypto.HexToECDSA(strings.TrimPrefix(demo.Wallets[0].Key, "0x"))
	if err != nil {
		return err
	}
	nonce, err := client.NonceAt(ctx, crypto.PubkeyToAddress(alice.PublicKey), nil)
	if err != nil {
		return err
	}
	to := crypto.PubkeyToAddress(deployer.PublicKey)
	last, err := send(ctx, client, alice, nonce, &to, big.NewInt(9e18), nil)
	if err == nil {
		err = mined(ctx, client, last)
	}
	pass := bindings.NewAccessPass()
	for n := 0; n < collections*(1+holdersEach) && err == nil; n++ {
		if n < collections {
			last, err = send(ctx, client, deployer, uint64(n), nil, nil, append(common.FromHex(bindings.AccessPassMetaData.Bin), pass.PackConstructor(fmt.Sprintf("Boat Club %d", n+1), "BOAT", to)...))
			continue
		}
		at := common.HexToAddress(contract(n))
		last, err = send(ctx, client, deployer, uint64(n), &at, nil, pass.PackMint(common.BigToAddress(big.NewInt(int64(n))), big.NewInt(int64(n))))
	}
	if err != nil {
		return err
	}
	return mined(ctx, client, last)
}

func send(ctx context.Context, client *ethclient.Client, key *ecdsa.PrivateKey, nonce uint64, to *common.Address, value *big.Int, data []byte) (common.Hash, error) {
	tx, err := types.SignNewTx(key, types.LatestSignerForChainID(big.NewInt(chainID)), &types.DynamicFeeTx{ChainID: big.NewInt(chainID),
		Nonce: nonce, To: to, Value: value, Data: data, Gas: gas / 3, GasFeeCap: big.NewInt(3e9), GasTipCap: big.NewInt(1e9)})
	if err != nil {
		return common.Hash{}, err
	}
	return tx.Hash(), client.SendTransaction(ctx, tx)
}

// mined waits until a transaction is in a block.
func mined(ctx context.Context, client *ethclient.Client, tx common.Hash) error {
	r, err := bind.WaitMined(ctx, client, tx)
	if err == nil && r.Status != types.ReceiptStatusSuccessful {
		err = fmt.Errorf("transaction %s reverted", tx)
	}
	return err
}
