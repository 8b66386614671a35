package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// The origin's databases.
const (
	embedded   = "embedded"
	postgresql = "postgresql"
)

const (
	// domain is the name that logins are made for. Nothing connects to it.
	domain = "watch.example.org"
	// connections is the origin's pool for PostgreSQL, as docs/capacity.md advises. The default is 4 on two cores.
	connections = 32
	// saleEvery is the time between two transfers of a pass, which the watcher pushes to every edge.
	saleEvery = 5 * time.Second
)

// cluster is the state of one run. Its methods end the test if they fail.
type cluster struct {
	*harness.Deployment
	t               *testing.T
	o               options
	chain           *fleet.Chain
	origin, watcher *harness.Node
	host            netlab.Host    // of the nodes that add makes
	postgres        *pgtest.Server // nil with the embedded database
	videos          []model.VideoID
	edges           []*edge
	arrived         int          // wallets so far
	retries         atomic.Int64 // while the cluster fills
	snapshots       []*snapshot

	ctx   context.Context // of the edges and the sales
	fail  context.CancelCauseFunc
	tasks sync.WaitGroup
}

// check ends the test on an error, and names an earlier failure that may have caused it.
func (c *cluster) check(err error) {
	c.t.Helper()
	if err = errors.Join(context.Cause(c.ctx), err); err != nil {
		say("failed: %v", err) // the test prints it only after stopping 100 edges
		c.t.FailNow()
	}
}

// startCluster starts chain, database, origin and watcher.
func startCluster(t *testing.T, o options, database string) *cluster {
	c := newCluster(t, o, database)
	sellers, err := fleet.NewWallets(1)
	c.check(err)
	c.chain, err = fleet.StartChain(c.ctx, c.Bin, c.Logs, sellers)
	t.Cleanup(c.chain.Stop)
	c.check(err)
	c.Chains = []conf.Chain{c.chain.Config()}
	c.origin, c.watcher = c.add("origin-1", model.OriginRole), c.add("watcher-1", model.WatcherRole)
	if database == postgresql {
		c.postgres = pgtest.Start(t)
		own := &c.origin.Config.Origin
		own.DatabaseFile, own.Content.URL = c.Path("database"), c.Path("content")
		url := c.farAway(c.postgres.URL) + fmt.Sprint("&pool_max_conns=", connections)
		c.check(errors.Join(os.WriteFile(own.DatabaseFile, []byte(url), 0o600), os.Mkdir(own.Content.URL, 0o700)))
	}
	c.check(c.seed())
	c.check(c.Start(c.ctx))
	t.Cleanup(func() {
		c.stopEdges()
		if err := c.origin.Stop(); err != nil { // before its database
			t.Error(err)
		}
	})
	c.background("transfers", func() error { return c.sell(sellers[0]) })
	say("%s: origin and watcher are ready", database)
	return c
}

// newCluster has no nodes yet. name is that of its folder of logs.
func newCluster(t *testing.T, o options, name string) *cluster {
	c := &cluster{Deployment: harness.Deploy(t), t: t, o: o, host: netlab.Loopback}
	c.ctx, c.fail = context.WithCancelCause(t.Context())
	c.Bin, c.Logs = filepath.Join(o.bin, "streamgate"), filepath.Join(o.logs, name)
	c.check(errors.Join(netlab.Isolated(), os.RemoveAll(c.Logs), os.MkdirAll(c.Logs, 0o755), os.Mkdir(c.Path("edges"), 0o700)))
	// Real edges do not share the origin's disk.
	c.check(syscall.Mount("tmpfs", c.Path("edges"), "tmpfs", 0, ""))
	t.Cleanup(func() { _ = syscall.Unmount(c.Path("edges"), syscall.MNT_DETACH) }) // the namespace ends anyway
	return c
}

func (c *cluster) add(name string, role model.Role) *harness.Node {
	n, err := c.Add(name, c.host, role)
	c.check(err)
	n.Config.Cluster.Profile, n.Config.Edge.Domains = "geo", []string{domain}
	return n
}

// background runs a task until the edges stop. Its failure ends the run.
func (c *cluster) background(name string, run func() error) {
	c.tasks.Go(func() {
		if err := run(); err != nil {
			c.fail(fmt.Errorf("%s: %w", name, err))
		}
	})
}

func (c *cluster) stopEdges() {
	c.fail(nil)
	c.tasks.Wait()
}

// sell transfers a pass back and forth.
func (c *cluster) sell(w harness.Wallet) error {
	for n := 0; sleep(c.ctx, saleEvery); n++ {
		transfer := c.chain.Take
		if n%2 == 1 {
			transfer = c.chain.Give
		}
		if _, err := transfer(c.ctx, w); err != nil {
			return err
		}
	}
	return nil
}

// addEdges starts edges until there are total of them, and waits until all are ready.
func (c *cluster) addEdges(total int) {
	for first := len(c.edges); len(c.edges) < total; {
		n := c.add(fmt.Sprint("edge-", len(c.edges)+1), model.EdgeRole)
		c.Nodes = c.Nodes[:len(c.Nodes)-1] // it gets no process
		n.Config.Node.DataDir, n.Config.Log.Level = c.Path("edges/"+n.Name), "error"
		n.Config.Edge.MaxPerWallet = max(n.Config.Edge.MaxPerWallet, c.o.perWallet())
		n.Config.Cluster.Seeds = []string{c.origin.Config.Cluster.GossipAddr}
		if c.watcher != nil {
			n.Config.Cluster.Seeds = append(n.Config.Cluster.Seeds, c.watcher.Config.Cluster.GossipAddr)
		}
		if c.o.show {
			n.Config.Node.Region = regionOf(len(c.edges))
		}
		e := newEdge(reportEvery * time.Duration(len(c.edges)-first+1) / time.Duration(total-first))
		c.edges = append(c.edges, e)
		c.background(n.Name, func() error { return e.run(c.ctx, n.Config) })
		select {
		case <-e.built:
		case <-c.ctx.Done():
			c.check(nil)
		}
	}
	for _, e := range c.edges {
		c.check(wait.For(c.ctx, "the edges are ready", func(context.Context) error { return e.ready(total + len(c.Nodes)) }))
	}
	say("%d edges are ready", total)
}

// sleep returns false if ctx ends first.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
