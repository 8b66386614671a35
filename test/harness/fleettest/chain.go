package fleettest

import (
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/rpc"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/test/harness"
)

// mintTogether is the number of concurrent transactions.
const mintTogether = 8

// beatEvery is the time between empty blocks.
const beatEvery = 2 * time.Second

// Wallet is a viewer's wallet with its own pass.
type Wallet struct {
	Address model.Address
	Pass    string // token ID
	key     operator.Key
	op      *operator.Operator // created at the first transfer
}

// NewWallets creates n wallets, which get the passes 1 to n.
func NewWallets(n int) ([]*Wallet, error) {
	var out []*Wallet
	for i := range n {
		k, err := operator.NewKey()
		if err != nil {
			return nil, err
		}
		out = append(out, &Wallet{Address: k.Address(), Pass: fmt.Sprint(i + 1), key: k})
	}
	return out, nil
}

// Chain is the dev chain with the contract of the passes.
type Chain struct {
	Heads    *harness.Heads
	stop     context.CancelFunc // stops the block timer
	beating  sync.WaitGroup
	cmd      *exec.Cmd
	creator  *Wallet
	nobody   *Wallet // receives the passes that are taken away
	contract model.Address
	crowd    model.Address // a contract that returns balance 1 for every wallet
}

func (f *Fleet) startChain(ctx context.Context, wallets []*Wallet) (*Chain, error) {
	own, err := NewWallets(2)
	if err != nil {
		return nil, err
	}
	c := &Chain{creator: own[0], nobody: own[1]}
	var fund []string
	for _, w := range append(own, wallets...) {
		fund = append(fund, w.Address.String())
	}
	c.cmd, err = f.run("devchain", filepath.Join(f.cfg.Bin, "streamgate-devchain"), "--addr", rpcAddr, "--chain-id", fmt.Sprint(chainID),
		"--fund", strings.Join(fund, ","), "--max-ahead", "24h")
	if err != nil {
		return c, err
	}
	err = eventually(ctx, "the dev chain", func(ctx context.Context) (err error) {
		c.Heads, err = harness.FollowHeads(ctx, rpcURL)
		return err
	})
	if err != nil {
		return c, err
	}
	for _, w := range own {
		if w.op, err = operator.New(ctx, rpcURL, w.key); err != nil {
			return c, err
		}
	}
	if c.contract, err = c.creator.op.DeployAccessPass(ctx, "Fleet", "FLEET"); err != nil {
		return c, err
	}
	group, minting := errgroup.WithContext(ctx)
	group.SetLimit(mintTogether)
	for _, w := range wallets {
		group.Go(func() error { return c.creator.op.Mint(minting, c.contract, w.Address, w.Pass) })
	}
	if err := group.Wait(); err != nil {
		return c, err
	}
	return c, c.beat(ctx)
}

// beat seals a block at regular intervals. Minting moves chain time far ahead of the clock, and
// then the dev chain seals no blocks by itself. Nodes would treat the old head as stale.
func (c *Chain) beat(ctx context.Context) error {
	client, err := rpc.DialContext(ctx, rpcURL)
	if err != nil {
		return err
	}
	ctx, c.stop = context.WithCancel(context.WithoutCancel(ctx))
	c.beating.Go(func() {
		defer client.Close()
		tick := time.NewTicker(beatEvery)
		defer tick.Stop()
		for {
			select {
			case <-ctx.Done():
				return
			case <-tick.C:
				var raw json.RawMessage
				_ = client.CallContext(ctx, &raw, "dev_commit") // on an error the next tick tries again
			}
		}
	})
	return nil
}

// Take transfers a wallet's pass away and returns the block.
func (c *Chain) Take(ctx context.Context, w *Wallet) (model.BlockRef, error) {
	if w.op == nil {
		op, err := operator.New(ctx, rpcURL, w.key)
		if err != nil {
			return model.BlockRef{}, err
		}
		w.op = op
	}
	return w.op.Transfer(ctx, c.contract, c.nobody.Address, w.Pass)
}

// Give transfers a wallet's pass back and returns the block.
func (c *Chain) Give(ctx context.Context, w *Wallet) (model.BlockRef, error) {
	return c.nobody.op.Transfer(ctx, c.contract, w.Address, w.Pass)
}

// gate requires any pass, without confirmations.
func (c *Chain) gate() json.RawMessage {
	return json.RawMessage(fmt.Sprintf(`{"any":[{"erc721":{"chain":%d,"contract":"%s","min":1}}],"confirmations":{"%d":0},"max_staleness":"30s"}`,
		chainID, evm.Checksum(c.contract), chainID))
}

// one is the bytecode of a contract whose balanceOf returns 1 for every wallet. All other calls
// revert.
const one = "0x601f80600b6000396000f3" + "60003560e01c6370a0823114601457" + "60006000fd" + "5b600160005260206000f3"

// gather deploys that contract.
func (c *Chain) gather(ctx context.Context) error {
	d, err := c.creator.op.Create(ctx, hexutil.MustDecode(one))
	c.crowd = d.Contract
	return err
}

// CrowdGate returns a gate that every wallet satisfies, with the given recheck interval.
func (c *Chain) CrowdGate(recheck time.Duration) json.RawMessage {
	return json.RawMessage(fmt.Sprintf(`{"any":[{"erc721":{"chain":%d,"contract":"%s","min":1}}],"confirmations":{"%d":0},"recheck":"%s"}`,
		chainID, evm.Checksum(c.crowd), chainID, recheck))
}

// PassGate returns a gate that only holders of a pass satisfy.
func (c *Chain) PassGate() json.RawMessage { return c.gate() }

func (c *Chain) close() {
	if c.stop != nil {
		c.stop()
		c.beating.Wait()
	}
	if c.Heads != nil {
		c.Heads.Close()
	}
	if c.cmd != nil {
		_ = c.cmd.Process.Kill() // may have ended already
		_ = c.cmd.Wait()         // always fails after a kill
	}
}
