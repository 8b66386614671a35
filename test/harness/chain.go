package harness

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/ethereum/go-ethereum/rpc"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/ports"
)

// ChainID is the ID of the dev chain.
const ChainID = 31337

// Chain is a running dev chain.
type Chain struct {
	*Process
	RPC   string // http://host:port
	ports *ports.Block
}

// StartChain starts the streamgate-devchain that lies next to the streamgate binary bin, and waits until it answers.
// It funds the given addresses and writes devchain.log in the directory logs. The caller closes the result.
func StartChain(ctx context.Context, bin string, host netlab.Host, logs string, fund ...string) (*Chain, error) {
	block, err := ports.Reserve()
	if err != nil {
		return nil, err
	}
	c := &Chain{RPC: "http://" + block.Addr(0), ports: block}
	args := []string{"--addr", block.Addr(0), "--chain-id", fmt.Sprint(ChainID), "--max-ahead", "24h"}
	if len(fund) > 0 {
		args = append(args, "--fund", strings.Join(fund, ","))
	}
	program := Program{Path: filepath.Join(filepath.Dir(bin), "streamgate-devchain"), Host: host}
	if c.Process, err = program.Start(filepath.Join(logs, "devchain.log"), args...); err == nil {
		err = c.Await(ctx, func(ctx context.Context) error { return c.Call(ctx, nil, "eth_chainId") })
	}
	if err == nil && host.Name != "" { // the dev chain listens only on loopback
		c.RPC, err = fmt.Sprintf("http://%s:%d", host.Addr, block.Base), host.Expose(block.Base)
	}
	if err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

// Call calls a JSON-RPC method, such as dev_commit, from the chain's own host. The result may be nil.
func (c *Chain) Call(ctx context.Context, result any, method string, args ...any) error {
	client, err := rpc.DialOptions(ctx, c.Local(), rpc.WithHTTPClient(c.Program.Host.HTTP()))
	if err != nil {
		return err
	}
	defer client.Close()
	return client.CallContext(ctx, result, method, args...)
}

// Local returns the chain's URL for programs on its own host.
func (c *Chain) Local() string { return "http://" + c.ports.Addr(0) }

// Config returns the chain's entry in a node's configuration.
func (c *Chain) Config() conf.Chain {
	return conf.Chain{ID: ChainID, Name: "dev chain", RPC: []string{c.RPC}, BlockTime: time.Second, Window: 96}
}

// Close kills the chain and releases its port.
func (c *Chain) Close() {
	c.Kill()
	c.ports.Release()
}
