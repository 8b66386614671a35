package openingnight

import (
	"context"
	"encoding/hex"
	"fmt"
	"math/big"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/params"

	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// The chain is like Base, and the providers sell their entry-level plan.
const (
	blockTime      = 2 * time.Second
	confirmations  = 1
	poolSlots      = 16
	callsPerSecond = 25
	providerDelay  = 60 * time.Millisecond
)

// venue is what the operator runs: an origin that is also the watcher, three edges, and two providers. Timeouts and
// limits on viewers have their defaults.
type venue struct {
	*harness.Deployment
	t         *testing.T
	api       *client.Client
	origin    *harness.Node
	edges     []*harness.Node
	chain     *rpctest.Chain
	providers [2]*rpctest.Proxy
}

func openVenue(t *testing.T) *venue {
	v := &venue{t: t}
	v.chain = rpctest.NewChain(t, rpctest.ChainConfig{Node: rpctest.Anvil(t), BlockTime: blockTime, MaxPending: poolSlots})
	chain := v.rentProviders()
	v.Deployment = harness.Deploy(t)
	v.Chains = []conf.Chain{chain}
	v.keepLogs()
	v.origin = v.add("origin-1", model.OriginRole, model.WatcherRole)
	v.Origin = v.origin.Base
	v.sponsorPasses()
	var err error
	v.origin.Config.Origin.RTMPAddr, err = v.Addr(netlab.Loopback)
	v.must(err)
	for i := range 3 {
		edge := v.add(fmt.Sprint("edge-", i+1), model.EdgeRole)
		v.edges = append(v.edges, edge)
	}
	v.shareLogins()
	v.must(v.Start(t.Context()))
	v.api = v.Creator(t)
	return v
}

func (v *venue) must(err error) {
	v.t.Helper()
	if err != nil {
		v.t.Fatal(err)
	}
}

func (v *venue) eventually(what string, ask func(context.Context) error) {
	v.t.Helper()
	wait.Eventually(v.t, what, ask)
}

func (v *venue) rentProviders() conf.Chain {
	chain := conf.Chain{ID: harness.ChainID, BlockTime: blockTime, Confirmations: new(uint64(confirmations)),
		Budgets: []model.CallBudget{{PerSecond: callsPerSecond}}}
	for i := range v.providers {
		p := rpctest.New(v.t, v.chain.URL())
		p.Set(rpctest.Fault{PerSecond: callsPerSecond, Delay: providerDelay})
		v.providers[i] = p
		chain.RPC = append(chain.RPC, p.URL(), strings.Replace(p.URL(), "http", "ws", 1))
	}
	return chain
}

func (v *venue) keepLogs() {
	root, err := harness.Root()
	v.must(err)
	v.Logs = filepath.Join(root, "test", "artifacts", "opening-night")
	v.must(os.RemoveAll(v.Logs))
	v.must(os.MkdirAll(v.Logs, 0o755))
}

// add adds a node under the name localhost, because passkeys need a name.
func (v *venue) add(name string, roles ...model.Role) *harness.Node {
	n, err := v.Add(name, netlab.Loopback, roles...)
	v.must(err)
	v.must(v.Certify(n, "localhost", "127.0.0.1"))
	n.Base = strings.Replace(n.Base, "127.0.0.1", "localhost", 1)
	c := &n.Config
	c.Origin.PublicURL, c.Edge.PublicURL = n.Base, n.Base
	c.Cluster.Profile = conf.Default().Cluster.Profile
	return n
}

// shareLogins makes every edge accept the others' logins.
func (v *venue) shareLogins() {
	var domains []string
	v.Edges = nil
	for _, edge := range v.edges {
		v.Edges = append(v.Edges, edge.Base)
		domains = append(domains, strings.TrimPrefix(edge.Base, "https://"))
	}
	for _, n := range v.Nodes {
		n.Config.Edge.Domains, n.Config.Origin.LoginDomains = domains, domains
	}
}

func (v *venue) sponsorPasses() {
	key, err := crypto.GenerateKey()
	v.must(err)
	v.chain.Fund(crypto.PubkeyToAddress(key.PublicKey), big.NewInt(params.Ether))
	claims := &v.origin.Config.Origin.Claims
	claims.KeyFile = v.Path("claims.key")
	claims.DailyLimits = []string{fmt.Sprint(harness.ChainID, " 0.2")}
	v.must(os.WriteFile(claims.KeyFile, []byte(hex.EncodeToString(crypto.FromECDSA(key))), 0o600))
}

// loseProvider makes the watcher's provider accept requests and never answer, which takes longest to notice.
func (v *venue) loseProvider() {
	var inUse int
	v.eventually("the watcher is subscribed at one provider", func(context.Context) error {
		first, second := v.providers[0].Sockets(), v.providers[1].Sockets()
		if (first > 0) == (second > 0) {
			return fmt.Errorf("they have %d and %d sockets", first, second)
		}
		inUse = min(second, 1)
		return nil
	})
	v.providers[inUse].Set(rpctest.Fault{Frozen: true})
}

// loseEdge makes an edge vanish like a machine without power: it answers nothing, and closes no connection.
func (v *venue) loseEdge(edge *harness.Node) {
	v.must(edge.Freeze())
	v.t.Cleanup(edge.Kill)
}
