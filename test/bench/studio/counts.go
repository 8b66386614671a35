package main

import (
	"context"
	"crypto/ecdsa"
	"encoding/json"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"sync"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/ethclient"
	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/devchain"
	"github.com/streamgate/streamgate/chain/entitlement"
	"github.com/streamgate/streamgate/chain/index"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/test/harness/watched"
)

const (
	chainID = 31337
	perTx   = 2_500 // transfers in a block
	gas     = 16_000_000
	// most is how long a count may take.
	most = 3 * time.Second
)

// collection is a dev chain with a collection, and a watcher of it.
type collection struct {
	chain   *devchain.Chain
	flock   common.Address
	indexes *index.Set
	decider *entitlement.Decider
	undo    []func()
}

func (c *collection) close() {
	for _, undo := range slices.Backward(c.undo) {
		undo()
	}
}

// mint makes a collection with a token for each holder.
func (c *collection) mint(ctx context.Context, holders int64) error {
	key, err := crypto.GenerateKey()
	if err != nil {
		return err
	}
	from := crypto.PubkeyToAddress(key.PublicKey)
	if c.chain, err = devchain.Start(ctx, devchain.Config{Addr: "127.0.0.1:0", ChainID: chainID, Fund: []model.Address{model.Address(from)}, Manual: true}); err != nil {
		return err
	}
	c.undo = append(c.undo, func() { _ = c.chain.Close() })
	client, err := ethclient.DialContext(ctx, c.chain.URL())
	if err != nil {
		return err
	}
	defer client.Close()
	code := append(common.FromHex(bindings.FlockMetaData.Bin), bindings.NewFlock().PackConstructor(big.NewInt(holders), big.NewInt(holders))...)
	c.flock = crypto.CreateAddress(from, 0)
	if err := c.seal(ctx, client, key, 0, nil, code); err != nil {
		return err
	}
	nonce := uint64(1)
	for left := holders; left > 0; left -= perTx {
		if err := c.seal(ctx, client, key, nonce, &c.flock, bindings.NewFlock().PackMove(big.NewInt(min(left, perTx)))); err != nil {
			return err
		}
		nonce++
	}
	return nil
}

func (c *collection) seal(ctx context.Context, client *ethclient.Client, key *ecdsa.PrivateKey, nonce uint64, to *common.Address, data []byte) error {
	tx, err := types.SignNewTx(key, types.LatestSignerForChainID(big.NewInt(chainID)), &types.DynamicFeeTx{ChainID: big.NewInt(chainID),
		Nonce: nonce, To: to, Data: data, Gas: gas, GasFeeCap: big.NewInt(1e11), GasTipCap: big.NewInt(1e9)})
	if err == nil {
		err = client.SendTransaction(ctx, tx)
	}
	if err == nil {
		_, err = c.chain.Commit()
	}
	if err != nil {
		return err
	}
	r, err := client.TransactionReceipt(ctx, tx.Hash())
	if err == nil && r.Status != types.ReceiptStatusSuccessful {
		err = errors.New("a transaction failed")
	}
	return err
}

// follow starts a watcher with an index, as in a node.
func (c *collection) follow(ctx context.Context) error {
	settings, err := chains.New(chains.Config{ID: chainID, RPC: []string{c.chain.URL()}})
	if err != nil {
		return err
	}
	db, err := kv.Open(kv.Config{CommitBytes: index.CommitBytes})
	if err != nil {
		return err
	}
	c.undo = append(c.undo, func() { _ = db.Close() })
	reg := prometheus.NewRegistry()
	w, err := watched.Start(watched.Config{Chain: settings, Metrics: reg})
	if err != nil {
		return err
	}
	c.undo = append(c.undo, w.Stop)
	x, err := index.New(index.Config{Chain: settings}, w, db, zap.NewNop(), index.NewMetrics(reg))
	if err != nil {
		return err
	}
	if c.decider, err = entitlement.New(w.Watcher); err != nil {
		return err
	}
	c.indexes = index.NewSet(parse, x)
	c.indexes.DecideWith(c.decider)
	running, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	wg.Go(func() { _ = x.Run(running) })
	c.undo = append(c.undo, func() { cancel(); wg.Wait() })
	for head := c.chain.Head().Hash; ; {
		if v := w.View(); v != nil && v.Head.Hash == head {
			return nil
		}
		select {
		case <-w.Changed():
		case <-time.After(10 * time.Millisecond):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func parse(raw json.RawMessage) (model.Gate, error) {
	return gate.Parse(raw, gate.Known{Chains: map[model.ChainID]uint64{chainID: 0}})
}

// counts measures counts of several gates.
func counts(ctx context.Context, holders int64, rounds int) error {
	c := &collection{}
	defer c.close()
	if err := c.mint(ctx, holders); err != nil {
		return err
	}
	if err := c.follow(ctx); err != nil {
		return err
	}
	rule := fmt.Sprintf(`{"erc721":{"chain":%d,"contract":"%s"}}`, chainID, c.flock.Hex())
	began := time.Now()
	first, err := c.count(ctx, rule, true)
	if err != nil {
		return err
	}
	fmt.Printf("%-60s %v\n", fmt.Sprintf("first count of a contract that is not indexed yet, %d holders", first.Wallets), time.Since(began).Round(time.Millisecond))
	if time.Since(began) > most {
		return fmt.Errorf("the first count took %v, more than %v", time.Since(began), most)
	}
	two := fmt.Sprintf(`{"all":[%s,{"any":[{"allow":["%s"]},%s]}],"confirmations":{"%d":1}}`, rule, model.Address{1}, rule, chainID)
	for name, raw := range map[string]string{"one rule": rule, "three rules and a confirmation": two} {
		var took []time.Duration
		var n model.GateCount
		for range rounds {
			began := time.Now()
			if n, err = c.count(ctx, raw, false); err != nil {
				return err
			}
			took = append(took, time.Since(began))
		}
		slices.Sort(took)
		admitted, decided, err := c.decideAll(ctx, raw, n.Blocks, holders)
		if err != nil {
			return err
		}
		fmt.Printf("%-60s median %v, slowest %v; querying the chain took %v\n", "  "+name, took[len(took)/2].Round(100*time.Microsecond), took[len(took)-1].Round(100*time.Microsecond), decided.Round(time.Millisecond))
		if int64(n.Wallets) != admitted || !n.Exact || took[len(took)-1] > most {
			return fmt.Errorf("%s: counted %d (exact: %v) in up to %v, the chain admits %d", name, n.Wallets, n.Exact, took[len(took)-1], admitted)
		}
	}
	return nil
}

// count counts the wallets that pass a gate. It fails if the holders are not indexed yet, unless told to wait.
func (c *collection) count(ctx context.Context, raw string, wait bool) (model.GateCount, error) {
	for {
		n, err := c.indexes.Count(ctx, json.RawMessage(raw))
		if err != nil || !n.Counting {
			return n, err
		}
		if !wait {
			return n, errors.New("the holders have not been read")
		}
		select {
		case <-time.After(5 * time.Millisecond):
		case <-ctx.Done():
			return n, ctx.Err()
		}
	}
}

// decideAll asks the chain about every wallet that ever held a token.
func (c *collection) decideAll(ctx context.Context, raw string, at []model.BlockRef, holders int64) (admitted int64, took time.Duration, err error) {
	g, err := parse(json.RawMessage(raw))
	if err != nil {
		return 0, 0, err
	}
	first := new(big.Int).Lsh(big.NewInt(0xf10c), 144)
	var all []model.Wallet
	for i := range holders {
		all = append(all, model.Wallet(common.BigToAddress(new(big.Int).Add(first, big.NewInt(i)))))
	}
	began := time.Now()
	for some := range slices.Chunk(all, entitlement.MaxWallets) {
		verdicts, err := c.decider.DecideMany(ctx, g, some, at)
		if err != nil {
			return 0, 0, err
		}
		for _, v := range verdicts {
			if v.Allowed {
				admitted++
			}
		}
	}
	return admitted, time.Since(began), nil
}
