package demo

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"
	"sync/atomic"

	"github.com/streamgate/streamgate/chain/devchain"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/process/supervise"
)

// chainID of the dev chain.
const chainID = 31337

// passID is the token that opens the demo's videos.
const passID = "1"

// wallet belongs to one of the demo's viewers.
type wallet struct {
	Name    string   `json:"name"`
	Address string   `json:"address"`
	Key     string   `json:"key"`
	Holds   []string `json:"holds"`
}

// page is what the watch page gets in the demo: wallets that can sign, and where the
// chain is.
type page struct {
	Wallets  []wallet      `json:"wallets"`
	Contract string        `json:"contract"`
	TokenID  string        `json:"token_id"`
	ChainID  model.ChainID `json:"chain_id"`
	RPC      string        `json:"rpc"`                // path on the edge
	Upstream string        `json:"upstream,omitempty"` // where the edge sends it; not shown to the page
}

// RunChain is the process of the dev chain; startChain starts it.
func RunChain(ctx context.Context, args, environ []string, out, errOut io.Writer) error {
	return devchain.Command(ctx, "streamgate devchain", args, environ, out, errOut)
}

// startChain starts the dev chain with funded wallets and waits until it answers.
func (d *demo) startChain(ctx context.Context) error {
	d.say("starting the dev chain on " + d.layout.rpcURL())
	key, err := operator.NewKey()
	if err != nil {
		return err
	}
	if d.payer, err = operator.NewKey(); err != nil {
		return err
	}
	if err := os.WriteFile(d.secrets.path("claims.key"), []byte(d.payer.Hex()), 0o600); err != nil {
		return err
	}
	fund := []string{key.Address().String(), d.payer.Address().String()}
	for _, name := range []string{"alice", "bob"} {
		k, err := operator.NewKey()
		if err != nil {
			return err
		}
		d.wallets = append(d.wallets, wallet{Name: name, Address: evm.Checksum(k.Address()), Key: k.Hex(), Holds: []string{}})
		fund = append(fund, k.Address().String())
	}
	r, w, err := os.Pipe()
	if err != nil {
		return err
	}
	defer r.Close()
	d.spawn(supervise.Config{Name: "devchain", Stdout: w,
		Args: []string{"devchain", "--addr", loopback(d.layout.rpc), "--chain-id", fmt.Sprint(chainID), "--fund", strings.Join(fund, ",")}}, new(atomic.Int32))
	if err := awaitLine(ctx, r); err != nil {
		return fmt.Errorf("not ready: %w%s", err, d.lastLog("devchain"))
	}
	d.operator, err = operator.New(ctx, d.layout.rpcURL(), key)
	return err
}

// awaitLine waits for a line on r.
func awaitLine(ctx context.Context, r io.Reader) error {
	line := make(chan error, 1)
	go func() { // ends with the line, or when the pipe is closed
		_, err := bufio.NewReader(r).ReadString('\n')
		line <- err
	}()
	select {
	case err := <-line:
		return err
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// deploy deploys the contracts, mints the pass, and writes what the watch page gets.
func (d *demo) deploy(ctx context.Context) error {
	var err error
	if d.contract, err = d.operator.DeployAccessPass(ctx, "StreamGate Demo Pass", "PASS"); err != nil {
		return err
	}
	if d.registry, err = d.operator.DeployRegistry(ctx); err != nil {
		return err
	}
	alice := &d.wallets[0]
	address, err := evm.ParseAddress(alice.Address)
	if err != nil {
		return err
	}
	if err := d.operator.Mint(ctx, d.contract, address, passID); err != nil {
		return err
	}
	alice.Holds = []string{passID}
	b, err := json.Marshal(page{Wallets: d.wallets, Contract: evm.Checksum(d.contract), TokenID: passID, ChainID: chainID,
		RPC: "/demo/rpc", Upstream: d.layout.rpcURL()})
	if err != nil {
		return err
	}
	return os.WriteFile(d.secrets.path("demo.json"), b, 0o600)
}

// gateFor is the rule of the demo's videos: hold pass 1.
func gateFor(contract model.Address) json.RawMessage {
	return json.RawMessage(fmt.Sprintf(
		`{"any":[{"erc721":{"chain":%d,"contract":"%s","token_ids":["%s"],"min":1}}],"confirmations":{"%d":0},"max_staleness":"30s"}`,
		chainID, evm.Checksum(contract), passID, chainID))
}
