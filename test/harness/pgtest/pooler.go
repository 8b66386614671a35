package pgtest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/streamgate/streamgate/test/harness/ports"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// Pooler is a PgBouncer in transaction mode in front of a server.
type Pooler struct {
	URL    string // of the server's first database, through the pooler
	Port   int
	server *Server
	dir    string
	cmd    *exec.Cmd
}

// poolerConf has no setting that helps a client. Round robin gives each transaction another connection than the last, as
// on a busy pooler.
const poolerConf = `[databases]
* = host=%[1]s port=%[2]d
[pgbouncer]
listen_addr = %[1]s
listen_port = %[3]d
unix_socket_dir = %[4]s
logfile = %[4]s/log
auth_type = trust
auth_file = %[4]s/users
pool_mode = transaction
server_round_robin = 1
server_login_retry = 1
`

// NewPooler starts a pooler on the server's machine. It stops at the end of the test.
func (s *Server) NewPooler(t testing.TB) *Pooler {
	t.Helper()
	p := &Pooler{server: s, Port: ports.For(t).Base}
	p.dir, p.URL = filepath.Join(s.dir, fmt.Sprint("pooler-", p.Port)), p.Through(s.URL)
	err := s.write(p.dir, []file{
		{folder: true},
		{path: "users", data: []byte(`"test" ""` + "\n")},
		{path: "pgbouncer.ini", data: fmt.Appendf(nil, poolerConf, s.machine.Addr, s.Port, p.Port, p.dir)},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { p.Stop(t) })
	p.Run(t)
	return p
}

// Through returns the URL at which the pooler serves a database of its server.
func (p *Pooler) Through(url string) string {
	return strings.Replace(url, fmt.Sprintf(":%d/", p.server.Port), fmt.Sprintf(":%d/", p.Port), 1)
}

// Run starts the pooler again after Stop, and waits until it answers.
func (p *Pooler) Run(t testing.TB) {
	t.Helper()
	p.cmd = p.server.command(t, "pgbouncer", "-q", filepath.Join(p.dir, "pgbouncer.ini"))
	if err := p.server.machine.Start(p.cmd); err != nil {
		t.Fatal(err)
	}
	err := wait.For(context.Background(), "PgBouncer starts", func(context.Context) error {
		return p.server.command(t, "pg_isready", "-q", "-h", p.dir, "-p", strconv.Itoa(p.Port), "-U", "test", "-d", "pgbouncer").Run()
	})
	if err != nil {
		log, _ := os.ReadFile(filepath.Join(p.dir, "log")) // there may be none
		t.Fatalf("%v\n%s", err, log)
	}
}

// Stop ends the pooler and its connections at once.
func (p *Pooler) Stop(t testing.TB) {
	t.Helper()
	if p.cmd == nil {
		return
	}
	if err := p.cmd.Process.Signal(syscall.SIGKILL); err != nil {
		t.Error(err)
	}
	_ = p.cmd.Wait() // it was killed
	p.cmd = nil
}
