package demo

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/streamgate/streamgate/chain/devchain"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/process/supervise"
)

// chainID of the dev chain.
const chainID = 31337

// The pass that opens the demo's videos.
const (
	passName   = "Wanderer Pass"
	passSymbol = "PASS"
	passID     = "1"
)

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

// newWallets makes the keys of the operator, of the payer for viewers without coins, and of alice and
// bob. It returns their addresses.
func (d *demo) newWallets() (addresses []string, err error) {
	var keys [4]operator.Key
	for i := range keys {
		if keys[i], err = operator.NewKey(); err != nil {
			return nil, err
		}
		addresses = append(addresses, keys[i].Address().String())
	}
	d.state.Operator = keys[0].Hex()
	for i, name := range []string{"alice", "bob"} {
		d.state.Wallets = append(d.state.Wallets, wallet{Name: name, Address: evm.Checksum(keys[2+i].Address()), Key: keys[2+i].Hex()})
	}
	return addresses, os.WriteFile(d.secrets.path("claims.key"), []byte(keys[1].Hex()), 0o600)
}

// startChain starts the dev chain, with funded wallets the first time, and waits until it answers.
func (d *demo) startChain(ctx context.Context) error {
	d.say("starting the dev chain on " + d.layout.rpcURL())
	args := []string{"devchain", "--addr", loopback(d.layout.rpc), "--chain-id", fmt.Sprint(chainID)}
	if d.DataDir != "" {
		args = append(args, "--data", d.path("chain"))
	}
	if d.hasDistantProvider() {
		args = append(args, "--provider-port", fmt.Sprint(d.layout.provider))
	}

	if !d.state.Ready {
		fund, err := d.newWallets()
		if err != nil {
			return err
		}
		args = append(args, "--fund", strings.Join(fund, ","))
	}
	key, err := operator.KeyFromHex(d.state.Operator)
	if err != nil {
		return err
	}
	r, w, err := os.Pipe()
	if err != nil {
		return err
	}
	defer r.Close()
	d.spawn(supervise.Config{Name: "devchain", Stdout: w, Args: args}, new(atomic.Int32))
	if err := awaitLine(ctx, r); err != nil {
		return fmt.Errorf("not ready: %w%s", err, d.lastLog("devchain"))
	}
	d.operator, err = operator.New(ctx, d.layout.rpcURL(), key)
	return err
}

func (d *demo) hasDistantProvider() bool {
	return slices.ContainsFunc(d.Environ, func(v string) bool { return strings.HasPrefix(v, devchain.ProviderDelayVariable+"=") })
}

// providerURL is where the nodes reach the chain.
func (d *demo) providerURL() string {
	if d.hasDistantProvider() {
		return "http://" + loopback(d.layout.provider)
	}
	return d.layout.rpcURL()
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

// deploy deploys the contracts and mints the pass.
func (d *demo) deploy(ctx context.Context) (err error) {
	d.say("deploying the contracts and giving alice the " + passName)
	pass, err := d.operator.CreateCollection(ctx, operator.Collection{Name: passName, Symbol: passSymbol, Admin: d.operator.Address()})
	if err != nil {
		return err
	}
	d.state.Contract = pass.Contract
	if d.state.Registry, err = d.operator.DeployRegistry(ctx); err != nil {
		return err
	}
	alice, err := evm.ParseAddress(d.state.Wallets[0].Address)
	if err != nil {
		return err
	}
	return d.operator.Mint(ctx, d.state.Contract, alice, passID)
}

// setUpPass deploys the first time, finds out who holds the pass, and writes what the watch page gets.
func (d *demo) setUpPass(ctx context.Context) error {
	if !d.state.Ready {
		if err := d.deploy(ctx); err != nil {
			return err
		}
	}
	holder, err := d.operator.OwnerOf(ctx, d.state.Contract, passID)
	if err != nil && fault.KindOf(err) != fault.Conflict { // Conflict: it has been burned or revoked
		return err
	}
	for i := range d.state.Wallets {
		w := &d.state.Wallets[i]
		if w.Holds = []string{}; w.Address == evm.Checksum(holder) {
			w.Holds = []string{passID}
		}
	}
	b, err := json.Marshal(page{Wallets: d.state.Wallets, Contract: evm.Checksum(d.state.Contract), TokenID: passID, ChainID: chainID,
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
