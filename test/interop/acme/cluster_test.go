package acme

import (
	"context"
	"fmt"
	"net/netip"
	"os"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	zone = "video.test"
	// hang bounds each wait. A renewal takes most of a certificate's life.
	hang = 4 * time.Minute
)

// cluster is an origin, two DNS servers and three edges. Each has an address of its own, so all have the same ports.
type cluster struct {
	*harness.Deployment
	t *testing.T
}

// newCluster returns a cluster without nodes, whose logs are in the directory ARTIFACTS.
func newCluster(t *testing.T, program string) cluster {
	c := cluster{harness.Deploy(t), t}
	c.Bin, c.Logs = program, os.Getenv("ARTIFACTS")
	return c
}

// require ends the test on an error.
func (c cluster) require(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

// addr reserves a port at an IP address.
func (c cluster) addr(ip string) string {
	c.t.Helper()
	addr, err := c.Addr(netlab.Host{Addr: ip})
	c.require(err)
	return addr
}

// add configures a node. Its public listeners start with certificates of the cluster's CA.
func (c cluster) add(p *pebble, name, ip string, roles ...model.Role) *harness.Node {
	c.t.Helper()
	n, err := c.Add(name, netlab.Host{Addr: ip}, roles...)
	c.require(err)
	c.require(c.Certify(n, name+"."+zone, "watch."+zone, "localhost"))
	o, public := &n.Config, fmt.Sprint(":", port(n.Config.Edge.Addr))
	o.Node.Region, o.Node.PublicAddresses, o.Cluster.Zone, o.DNS.Addr = "local", []string{ip}, zone, c.addr(ip)
	o.Origin.PublicURL = "https://" + name + "." + zone + public
	o.Edge.PublicURL, o.Edge.Domains = o.Origin.PublicURL, []string{"watch." + zone + public}
	o.Edge.DiskBytes, o.Edge.PerClient = 64<<20, 1<<12
	o.ACME = conf.ACME{Directory: "https://" + p.api + "/dir", Email: "operator@video.test", CAFile: c.CA, HTTPAddr: c.addr(ip)}
	return n
}

func port(addr string) uint16 { return netip.MustParseAddrPort(addr).Port() }

// health returns what a node says about its readiness.
func health(n *harness.Node) string {
	b, err := n.Admin(context.Background(), "/readyz")
	if err != nil {
		return err.Error()
	}
	return string(b)
}

// await waits until ask returns nil.
func (c cluster) await(what string, ask func() error) {
	c.t.Helper()
	c.require(wait.Within(c.t.Context(), hang, what, func(context.Context) error { return ask() }))
}
