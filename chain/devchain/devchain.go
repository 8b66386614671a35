// Package devchain runs an EVM chain in this process, for the demo and for tests: go-ethereum with
// its simulated beacon, JSON-RPC over HTTP and WebSocket on one loopback port. The genesis block
// has Multicall3, a deployment proxy, the registries of delegations and of token-bound accounts,
// and a stand-in for USDC.
//
// The chain seals a block as soon as a transaction is pending, otherwise one a second. Fork
// simulates a reorg. Finality is unlike that of real networks: the safe block is the head, the
// finalized block is the last multiple of 32, and after a fork both are wrong until the next block.
//
// The chain is in memory, unless Config.Dir is set. Then a transaction that has a receipt survives a
// restart, also after a crash.
package devchain

import (
	"context"
	"math/big"
	"net"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/eth"
	"github.com/ethereum/go-ethereum/eth/catalyst"
	"github.com/ethereum/go-ethereum/eth/ethconfig"
	"github.com/ethereum/go-ethereum/eth/filters"
	"github.com/ethereum/go-ethereum/node"
	"github.com/ethereum/go-ethereum/p2p"
	"github.com/ethereum/go-ethereum/params"
	"github.com/ethereum/go-ethereum/rpc"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// MulticallAddress is the address of Multicall3 on public chains. The dev chain has a contract
// with the same aggregate3 there.
const MulticallAddress = "0xcA11bde05977b3631167028862bE2a173976CA11"

const (
	gasLimit = 30_000_000
	// amsterdamGasLimit leaves room for a contract of 24 KB, whose code alone costs 37.6 million
	// gas under EIP-8037.
	amsterdamGasLimit = 60_000_000
	// minTip is in wei. Wallets offer a tip of 1 wei on an idle chain; with geth's
	// default minimum their transactions would stay pending.
	minTip = 1
	// DefaultMaxAhead is how far block times may run ahead of the clock. Each block is
	// at least a second later than the one before, so this is also how many blocks a
	// burst of transactions gets at once; then the chain seals one a second.
	DefaultMaxAhead = 3 * time.Second
)

// Config of a chain.
type Config struct {
	Addr     string // loopback host:port; port 0 picks a free one
	ChainID  model.ChainID
	Fund     []model.Address // each starts with 10,000 ether, and as many test dollars
	MaxAhead time.Duration   // 0 for DefaultMaxAhead; tests that ignore block times set an hour
	// BlockTime makes transactions wait for blocks that come by the clock, as on a public chain; 0 seals them at once.
	BlockTime time.Duration
	Dir       string      // folder in which the chain is kept; empty for none. Fund counts at the first start only
	Manual    bool        // seal only on Commit
	Log       *zap.Logger // nil for none
	// Amsterdam activates that hard fork in the genesis block. It raises the cost of new accounts,
	// storage and code (EIP-8037). A chain that is kept in Dir cannot change this later.
	Amsterdam bool
	// ProviderPort is a second port, on which each round trip takes ProviderDelay longer; 0 for none.
	ProviderPort  int
	ProviderDelay time.Duration
}

// Chain is a running chain. Commit, Fork and Close may be called from any goroutine.
type Chain struct {
	cfg      Config
	stack    *node.Node
	eth      *eth.Ethereum
	beacon   *catalyst.SimulatedBeacon // only the sealing goroutine uses it
	pace     pace                      // only the sealing goroutine uses it
	provider provider
	tasks    chan task
	stop     context.CancelFunc
	stopping <-chan struct{} // closed when the chain begins to stop
	done     chan struct{}   // closed when it has stopped

	hasEarlyReceipts atomic.Bool
}

// Start runs a chain until ctx ends or Close is called.
func Start(ctx context.Context, cfg Config) (*Chain, error) {
	const op = "chain/devchain.Start"
	host, portText, err := net.SplitHostPort(cfg.Addr)
	if err != nil {
		return nil, fault.At(op, fault.Invalid, "addr", "%q: want host:port", cfg.Addr)
	}
	port, err := strconv.Atoi(portText)
	if err != nil {
		return nil, fault.At(op, fault.Invalid, "addr", "%q: want a port number", cfg.Addr)
	}
	if ip := net.ParseIP(host); ip == nil || !ip.IsLoopback() {
		return nil, fault.At(op, fault.Invalid, "addr", "%q: want a loopback address, because anybody who reaches this chain controls it", cfg.Addr)
	}
	if cfg.ChainID == 0 {
		return nil, fault.At(op, fault.Invalid, "chain_id", "want an EIP-155 chain id, not 0")
	}
	if cfg.MaxAhead < 0 {
		return nil, fault.At(op, fault.Invalid, "max_ahead", "%v: want 0 or more", cfg.MaxAhead)
	}
	if cfg.MaxAhead == 0 {
		cfg.MaxAhead = DefaultMaxAhead
	}
	if cfg.Log == nil {
		cfg.Log = zap.NewNop()
	}
	c := &Chain{cfg: cfg, tasks: make(chan task), done: make(chan struct{})}
	if err := c.open(host, port); err != nil {
		if c.stack != nil {
			_ = c.stack.Close() // the first error matters more
		}
		return nil, fault.As(op, fault.Unavailable, err)
	}
	c.pace = pace{maxAhead: cfg.MaxAhead, blockTime: cfg.BlockTime, last: c.head().Time, sealed: time.Now()}
	if time.Until(c.pace.last) > cfg.MaxAhead+time.Minute { // an earlier run has skipped time
		c.pace.noteSkip(time.Now())
	}
	ctx, c.stop = context.WithCancel(ctx)
	c.stopping = ctx.Done()
	go c.seal(ctx) // ends with ctx, then closes done

	if cfg.ProviderPort != 0 {
		c.provider.roundTrip.Store(int64(cfg.ProviderDelay))
		if err := c.provider.start(ctx, cfg.ProviderPort, strings.TrimPrefix(c.URL(), "http://")); err != nil {
			_ = c.Close() // never fails
			return nil, err
		}
	}
	return c, nil
}

// open starts the node with HTTP and WebSocket on one port.
func (c *Chain) open(host string, port int) error {
	nc := node.DefaultConfig
	nc.Name, nc.DataDir, nc.IPCPath = "geth", c.cfg.Dir, ""
	nc.P2P = p2p.Config{NoDiscovery: true, NoDial: true, MaxPeers: 0}
	nc.HTTPHost, nc.HTTPPort, nc.WSHost, nc.WSPort = host, port, host, port
	nc.HTTPModules = []string{"eth", "net", "web3", "txpool", "dev"}
	nc.WSModules = nc.HTTPModules
	nc.HTTPTimeouts.ReadHeaderTimeout = 5 * time.Second
	stack, err := node.New(&nc)
	if err != nil {
		return err
	}
	c.stack = stack
	ec := ethconfig.Defaults
	ec.Genesis = c.genesis()
	ec.SyncMode = ethconfig.FullSync
	ec.TxPool.NoLocals = true
	ec.Miner.GasPrice = big.NewInt(minTip)
	ec.Miner.GasCeil = ec.Genesis.GasLimit
	ec.RPCTxFeeCap = 0
	if c.cfg.Dir != "" {
		if err := c.useDisk(&ec); err != nil {
			return err
		}
	}
	if c.eth, err = eth.New(stack, &ec); err != nil {
		return err
	}
	if err := c.restoreHead(); err != nil {
		return err
	}
	system := filters.NewFilterSystem(c.eth.APIBackend, filters.Config{})
	receipts, err := c.receipts()
	if err != nil {
		return err
	}
	stack.RegisterAPIs([]rpc.API{
		{Namespace: "eth", Service: filters.NewFilterAPI(system)},
		{Namespace: "eth", Service: receipts},
		{Namespace: "dev", Service: &devAPI{c}},
		{Namespace: "dev", Service: &c.provider},
	})
	if err := stack.Start(); err != nil {
		return err
	}
	c.beacon, err = catalyst.NewSimulatedBeacon(0, common.Address{}, c.eth)
	return err
}

func (c *Chain) genesis() *core.Genesis {
	cfg := *params.AllDevChainProtocolChanges
	cfg.ChainID = new(big.Int).SetUint64(uint64(c.cfg.ChainID))
	cfg.BogotaTime = nil // an unreleased hard fork with other gas costs
	blockGas := uint64(gasLimit)
	if c.cfg.Amsterdam {
		cfg.AmsterdamTime = new(uint64)
		blockGas = amsterdamGasLimit
	}
	alloc := core.SystemContractAllocs()
	ether := new(big.Int).Mul(big.NewInt(10_000), big.NewInt(params.Ether))
	for _, a := range c.cfg.Fund {
		alloc[common.Address(a)] = types.Account{Balance: ether}
	}
	alloc[common.HexToAddress(MulticallAddress)] = types.Account{Balance: new(big.Int), Code: common.FromHex(bindings.MulticallRuntime)}
	alloc[common.Address(chains.Factory())] = types.Account{Balance: new(big.Int), Code: common.FromHex(chains.FactoryCode)}
	alloc[common.Address(chains.DelegateRegistry(c.cfg.ChainID))] = types.Account{Balance: new(big.Int), Code: common.FromHex(bindings.DelegateRegistryRuntime)}
	alloc[common.Address(chains.AccountRegistry())] = types.Account{Balance: new(big.Int), Code: common.FromHex(bindings.AccountRegistryRuntime)}
	alloc[common.HexToAddress(chains.DevDollar)] = dollar(c.cfg.Fund)
	return &core.Genesis{Config: &cfg, GasLimit: blockGas, Alloc: alloc, Timestamp: uint64(time.Now().Add(-time.Minute).Unix()),
		BaseFee: big.NewInt(params.InitialBaseFee), Difficulty: new(big.Int)}
}

// URL returns the address of JSON-RPC over HTTP. The same port serves WebSocket.
func (c *Chain) URL() string { return c.stack.HTTPEndpoint() }

// WebSocketURL returns the address for subscriptions.
func (c *Chain) WebSocketURL() string { return c.stack.WSEndpoint() }

// Close stops the chain and waits until its port is free. Repeated calls are safe.
func (c *Chain) Close() error {
	c.stop()
	<-c.done
	return nil
}

// Done returns a channel that is closed when the chain has stopped.
func (c *Chain) Done() <-chan struct{} { return c.done }

// shutDown stops the node and its server. The sealing goroutine calls it once.
func (c *Chain) shutDown() {
	if err := c.stack.Close(); err != nil {
		c.cfg.Log.Error("dev chain did not close cleanly", zap.Error(err))
	}
}
