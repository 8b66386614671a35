package devchain

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/obs"
)

// These variables set Config.MaxAhead and Config.BlockTime of a chain that the demo starts.
const (
	maxAheadVariable  = "STREAMGATE_DEVCHAIN_MAX_AHEAD"
	blockTimeVariable = "STREAMGATE_DEVCHAIN_BLOCK_TIME"
)

// ProviderDelayVariable sets Config.ProviderDelay. If it is set, the demo's nodes use the provider's port.
const ProviderDelayVariable = "STREAMGATE_DEVCHAIN_PROVIDER_DELAY"

// stopWithin bounds how long open client connections may delay the end of the process. Each block
// is saved when it is sealed, so stopping early loses nothing.
const stopWithin = time.Second

const usage = `usage: %[1]s [flags]
example: %[1]s --addr 127.0.0.1:8545 --fund 0xf39F…2266

Prints one line of JSON when it is ready; SIGINT or SIGTERM stops it.
`

// Command runs a chain as a process named name: it prints one line of JSON to out
// when the chain is ready and returns soon after ctx ends. An error of kind
// fault.Invalid means wrong flags.
func Command(ctx context.Context, name string, args, environ []string, out, errOut io.Writer) error {
	cfg, err := parse(name, args, environ, errOut)
	if errors.Is(err, flag.ErrHelp) {
		return nil
	}
	if err != nil {
		return err
	}
	if cfg.Log, err = obs.NewLogger("json", "warn"); err != nil {
		return err
	}
	c, err := Start(ctx, cfg)
	if err != nil {
		return err
	}
	if err := json.NewEncoder(out).Encode(map[string]any{"rpc": c.URL(), "chain_id": cfg.ChainID}); err != nil {
		return err
	}
	<-ctx.Done()
	select {
	case <-c.Done():
	case <-time.After(stopWithin):
	}
	return nil
}

// parse reads flags and the environment.
func parse(name string, args, environ []string, errOut io.Writer) (Config, error) {
	const op = "chain/devchain"
	cfg := Config{MaxAhead: DefaultMaxAhead}
	durations := map[string]*time.Duration{
		maxAheadVariable:      &cfg.MaxAhead,
		blockTimeVariable:     &cfg.BlockTime,
		ProviderDelayVariable: &cfg.ProviderDelay,
	}
	for _, kv := range environ {
		variable, text, _ := strings.Cut(kv, "=")
		if durations[variable] == nil || text == "" {
			continue
		}
		d, err := time.ParseDuration(text)
		if err != nil {
			return cfg, fault.New(op, fault.Invalid, "%s %q: want a duration, such as 30s", variable, text)
		}
		*durations[variable] = d
	}

	f := flag.NewFlagSet(name, flag.ContinueOnError)
	f.SetOutput(errOut)
	f.Usage = func() {
		fmt.Fprintf(errOut, usage, name)
		f.PrintDefaults()
	}
	f.StringVar(&cfg.Addr, "addr", "127.0.0.1:8545", "loopback host:port for JSON-RPC over HTTP and WebSocket")
	f.StringVar(&cfg.Dir, "data", "", "folder in which the chain is kept, to continue from it at the next start (default: only in memory)")
	f.BoolVar(&cfg.Amsterdam, "amsterdam", false, "run with the Amsterdam hard fork, which raises the gas cost of new accounts, storage and code")
	id := f.Uint64("chain-id", 31337, "EIP-155 chain id")
	fund := f.String("fund", "", "addresses that start with 10,000 ether, separated by commas")
	f.DurationVar(&cfg.MaxAhead, "max-ahead", cfg.MaxAhead, "how far block times may run ahead of the clock in a burst of transactions ("+maxAheadVariable+")")
	f.DurationVar(&cfg.BlockTime, "block-time", cfg.BlockTime,
		"seal blocks at this interval of 1s or more, instead of at once for each transaction ("+blockTimeVariable+")")
	f.IntVar(&cfg.ProviderPort, "provider-port", 0, "a second port, which answers as late as a distant provider (default: none)")
	f.DurationVar(&cfg.ProviderDelay, "provider-delay", cfg.ProviderDelay, "the round trip on that port ("+ProviderDelayVariable+")")

	if err := f.Parse(args); err != nil {
		return cfg, fault.As(op, fault.Invalid, err)
	}
	if f.NArg() > 0 {
		return cfg, fault.New(op, fault.Invalid, "unexpected argument %q", f.Arg(0))
	}
	cfg.ChainID = model.ChainID(*id)
	for a := range strings.SplitSeq(*fund, ",") {
		if a == "" {
			continue
		}
		account, err := evm.ParseAddress(a)
		if err != nil {
			return cfg, err
		}
		cfg.Fund = append(cfg.Fund, account)
	}
	return cfg, nil
}
