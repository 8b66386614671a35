package conf

import (
	"fmt"
	"math"
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// maxFinalDepth is the largest finality in blocks below the head.
const maxFinalDepth = 100_000

func (v *validator) chains(c *Config) {
	seen := map[model.ChainID]bool{}
	for i, ch := range c.Chains {
		path := fmt.Sprintf("chains[%d]", i)
		v.require(ch.ID != 0, path+".id", "missing, want the EIP-155 chain id")
		v.require(!seen[ch.ID], path+".id", "%d is listed twice", ch.ID)
		seen[ch.ID] = true
		v.chain(ch, path)

		leftToStudio := len(ch.RPC) == 0 && c.HasStudioSetup()
		if c.Has(model.WatcherRole) && !leftToStudio {
			v.providers(ch, path)
		}
	}
	// A watcher without a chain decides gates that only list wallets: on an origin, or invited to a cluster that has none.
	v.require(!c.Has(model.WatcherRole) || len(c.Chains) > 0 || c.Has(model.OriginRole) || len(c.Cluster.Origins) > 0, "chains", "missing, a watcher needs at least one chain")
}

// chain checks the settings of a chain that every node uses.
func (v *validator) chain(ch Chain, path string) {
	v.require(ch.BlockTime >= 0 && ch.BlockTime <= 10*time.Minute, path+".block_time", "%v: want 0 to 10m", ch.BlockTime)
	v.require(ch.Window == 0 || ch.Window >= 8 && ch.Window <= 4096, path+".window", "%d: want 8 to 4096 blocks, or 0 for the chain's default", ch.Window)
	v.require(ch.GasAlertGwei >= 0 && ch.GasAlertGwei <= 1e9, path+".gas_alert_gwei", "%v: want up to 1e9, or 0 for no alert", ch.GasAlertGwei)
	v.require(isFinality(ch.Finality), path+".finality", "%q: want finalized, safe, or a number of blocks from 1 to %d", ch.Finality, maxFinalDepth)
	v.require(ch.Quorum >= 0 && ch.Quorum <= 2, path+".quorum", "%d: want 1, or 2 if two providers must agree", ch.Quorum)
	v.require(ch.CallTimeout == 0 || ch.CallTimeout >= 100*time.Millisecond && ch.CallTimeout <= time.Minute, path+".call_timeout", "%v: want 100ms to 1m, or 0 for the default", ch.CallTimeout)
	for j, b := range ch.Budgets {
		v.require(b.PerSecond >= 0 && !math.IsNaN(b.PerSecond) && !math.IsInf(b.PerSecond, 0), fmt.Sprintf("%s.budgets[%d].per_second", path, j), "%v: want calls a second, or 0 for no limit", b.PerSecond)
	}
	if ch.DelegateRegistry != "" {
		_, err := evm.ParseAddress(ch.DelegateRegistry)
		v.require(err == nil, path+".delegate_registry", "%q: want a contract's address", ch.DelegateRegistry)
	}
}

func isFinality(s string) bool {
	if s == "" || s == "finalized" || s == "safe" {
		return true
	}
	n, err := strconv.ParseUint(s, 10, 32)
	return err == nil && n >= 1 && n <= maxFinalDepth
}

// providers checks the RPC endpoints of a watcher.
func (v *validator) providers(ch Chain, path string) {
	v.require(len(ch.RPC) > 0, path+".rpc", "missing, a watcher needs at least one RPC URL")
	// An http URL and a ws URL of the same host are one provider.
	type kinds struct{ calls, sockets int }
	by, hosts := map[string]*kinds{}, []string{}
	for j, s := range ch.RPC {
		v.url(s, fmt.Sprintf("%s.rpc[%d]", path, j), "http", "https", "ws", "wss")
		u, err := url.Parse(s)
		if err != nil {
			continue
		}
		hosts = append(hosts, u.Host)
		k := by[u.Hostname()]
		if k == nil {
			k = &kinds{}
			by[u.Hostname()] = k
		}
		if u.Scheme == "ws" || u.Scheme == "wss" {
			k.sockets++
		} else {
			k.calls++
		}
	}
	providers := 0
	for _, k := range by {
		providers += max(k.calls, k.sockets)
	}
	v.require(len(ch.RPC) == 0 || ch.Quorum <= providers, path+".quorum", "%d needs as many providers: add another host to rpc (an http and a ws URL of one host are one provider)", ch.Quorum)
	for j, b := range ch.Budgets {
		v.require(b.Host == "" || slices.Contains(hosts, b.Host), fmt.Sprintf("%s.budgets[%d].host", path, j), "%q is not a host of rpc: want one of %q", b.Host, hosts)
	}
}
