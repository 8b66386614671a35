package origins

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/s3test"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// site is a cluster of origins that share a database and a bucket, an edge and a worker. Each part is on a machine of its own.
type site struct {
	*harness.Deployment // Nodes has the origins first, then the edge and a worker
	t                   *testing.T
	database            *pgtest.Server
	bucket              *s3test.Server
	front               *balancer      // where creators call the origins
	engines             [2]netlab.Host // of the database and the bucket
}

// origins is how many nodes are origins.
const origins = 3

// start starts three origins, an edge and a worker. LOGS names a directory that keeps their logs.
// Through returns the connection string for the origins.
func start(t *testing.T, through func(*pgtest.Server) string) *site {
	t.Helper()
	s := &site{Deployment: harness.Deploy(t), t: t}
	s.Logs = cmp.Or(os.Getenv("LOGS"), s.Logs)
	s.require(netlab.Start())
	s.engines = [2]netlab.Host{s.machine("database", 31), s.machine("bucket", 32)}
	s.database, s.bucket = pgtest.StartOn(t, s.engines[0]), s3test.StartOn(t, s.engines[1])
	s.require(os.WriteFile(s.Path("database"), []byte(through(s.database)+"\n"), 0o600))
	add := func(name string, roles ...model.Role) {
		_, err := s.Add(name, s.machine(name, 11+len(s.Nodes)), roles...)
		s.require(err)
	}
	for i := range origins {
		add(fmt.Sprint("origin-", i+1), model.OriginRole)
	}
	add("edge-1", model.EdgeRole, model.WatcherRole)
	add("worker-1", model.WorkerRole)
	s.worker().Config.Worker.Slots = 1
	chain, err := harness.StartChain(t.Context(), s.Bin, s.edge().Program.Host, s.Data)
	s.require(err)
	t.Cleanup(chain.Close)
	watched := chain.Config()
	watched.RPC = []string{chain.Local()} // the edge is the watcher
	s.front = balance(s)
	s.Origin = s.front.url()
	content := s.bucket.Bucket(t)
	for _, n := range s.Nodes {
		s.require(os.RemoveAll(n.Log)) // LOGS may hold those of another run
		s.require(s.Certify(n, n.Program.Host.Addr, netlab.Driver))
		c := &n.Config
		c.Chains, c.Origin.PublicURL, c.Origin.DatabaseFile = []conf.Chain{watched}, s.Origin, s.Path("database")
		c.Origin.Content.URL, c.Origin.Content.CredentialsFile = content, s.bucket.Credentials
		t.Cleanup(func() { s.stop(n) }) // before the database and the bucket
	}
	s.require(s.Start(t.Context()))
	return s
}

func (s *site) edge() *harness.Node   { return s.Nodes[origins] }
func (s *site) worker() *harness.Node { return s.Nodes[origins+1] }

// require ends the test on an error.
func (s *site) require(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *site) machine(name string, number int) netlab.Host {
	s.t.Helper()
	h, err := netlab.New(name, number)
	s.require(err)
	return h
}

// stop shuts a node down.
func (s *site) stop(n *harness.Node) { must(s, n.Stop()) }

// within repeats ask until it returns nil, and fails the test if that takes longer than the limit.
func (s *site) within(limit time.Duration, what string, ask func(context.Context) error) {
	s.t.Helper()
	s.require(wait.Within(s.t.Context(), limit, what, ask))
}

// leader returns the origin that holds the lease, nil if there is none.
func (s *site) leader() *harness.Node {
	out, err := s.database.Query(s.t, "SELECT node FROM streamgate_lease WHERE until > now()")
	if err != nil {
		return nil
	}
	for _, p := range s.Nodes {
		if p.Name == strings.TrimSpace(string(out)) {
			return p
		}
	}
	return nil
}
