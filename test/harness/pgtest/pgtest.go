// Package pgtest runs a PostgreSQL server for tests, on a reserved port of loopback or on a machine of package netlab.
package pgtest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/ports"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// Server is a running server.
type Server struct {
	URL       string // of its database, with a superuser
	Port      int
	machine   netlab.Host
	dir       string
	as        *syscall.Credential // nil for the user of the test
	cmd       *exec.Cmd
	log       bytes.Buffer
	databases int
}

// Start starts a new server, which stops at the end of the test. deploy/setup.sh
// installs PostgreSQL.
func Start(t testing.TB) *Server {
	t.Helper()
	return StartOn(t, netlab.Loopback)
}

// StartOn is Start on a machine of the test.
func StartOn(t testing.TB, m netlab.Host) *Server {
	t.Helper()
	tier.Slow(t)
	s := newServer(t, m)
	s.initialise(t)
	if err := s.trust(m.Addr); err != nil {
		t.Fatal(err)
	}
	s.listen(t)
	s.Run(t)
	return s
}

// newServer makes a server without data.
func newServer(t testing.TB, m netlab.Host) *Server {
	t.Helper()
	dir, err := os.MkdirTemp("", "pgtest") // t.TempDir belongs to root alone
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	s := &Server{machine: m, dir: dir}
	if os.Getuid() == 0 { // PostgreSQL does not run as root
		s.as = account(t, "postgres")
		if err := os.Chown(dir, int(s.as.Uid), int(s.as.Gid)); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

// listen reserves a port. The server stops at the end of the test.
func (s *Server) listen(t testing.TB) {
	t.Helper()
	s.Port = ports.For(t).Base
	s.URL = fmt.Sprintf("postgres://test@%s:%d/postgres?sslmode=disable", s.machine.Addr, s.Port)
	t.Cleanup(func() { s.Stop(t) })
}

// trust lets all machines in the network of an address connect without a password.
func (s *Server) trust(addr string) error {
	f, err := os.OpenFile(filepath.Join(s.dir, "data", "pg_hba.conf"), os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(f, "host all all %s/24 trust\n", addr)
	return errors.Join(err, f.Close())
}

// Database creates an empty database and returns its URL.
func (s *Server) Database(t testing.TB) string {
	t.Helper()
	s.databases++
	name := fmt.Sprintf("test%d", s.databases)
	if out, err := s.command(t, "createdb", "-h", s.dir, "-p", strconv.Itoa(s.Port), "-U", "test", name).CombinedOutput(); err != nil {
		t.Fatalf("createdb: %v\n%s", err, out)
	}
	return strings.Replace(s.URL, "/postgres?", "/"+name+"?", 1)
}

// Query runs SQL with psql in the first database. It does not need the network.
func (s *Server) Query(t testing.TB, sql string) ([]byte, error) {
	t.Helper()
	return s.command(t, "psql", "-X", "-A", "-t", "-v", "ON_ERROR_STOP=1", "-h", s.dir, "-p", strconv.Itoa(s.Port), "-U", "test", "-d", "postgres", "-c", sql).CombinedOutput()
}

// Copy copies a database into an empty one with pg_dump and psql. Both are URLs of a server on loopback.
func (s *Server) Copy(t testing.TB, from, to string) {
	t.Helper()
	dump, err := s.command(t, "pg_dump", from).Output()
	if err != nil {
		t.Fatalf("pg_dump: %v", err)
	}
	load := s.command(t, "psql", "-X", "-q", "-v", "ON_ERROR_STOP=1", to)
	load.Stdin = bytes.NewReader(dump)
	if out, err := load.CombinedOutput(); err != nil {
		t.Fatalf("psql: %v\n%s", err, out)
	}
}

func account(t testing.TB, name string) *syscall.Credential {
	t.Helper()
	u, err := user.Lookup(name)
	if err != nil {
		t.Fatalf("%v: run deploy/setup.sh", err)
	}
	uid, _ := strconv.Atoi(u.Uid)
	gid, _ := strconv.Atoi(u.Gid)
	return &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
}

// command finds a program of PostgreSQL or PgBouncer. Debian does not put servers into PATH.
func (s *Server) command(t testing.TB, name string, args ...string) *exec.Cmd {
	t.Helper()
	path, err := exec.LookPath(name)
	for _, folder := range []string{"/usr/lib/postgresql/*/bin/", "/usr/sbin/"} {
		if found, _ := filepath.Glob(folder + name); err != nil && len(found) > 0 {
			path, err = found[len(found)-1], nil
		}
	}
	if err != nil {
		t.Fatalf("%s is missing: run deploy/setup.sh (%v)", name, err)
	}
	cmd := exec.Command(path, args...)
	cmd.Dir, cmd.SysProcAttr = s.dir, &syscall.SysProcAttr{Credential: s.as, Pdeathsig: syscall.SIGINT}
	return cmd
}

// Run starts the server again after Stop or Kill, and waits until it answers.
func (s *Server) Run(t testing.TB) {
	t.Helper()
	s.cmd = s.command(t, "postgres", "-D", filepath.Join(s.dir, "data"), "-p", strconv.Itoa(s.Port), "-h", s.machine.Addr, "-k", s.dir,
		"-c", "fsync=off") // a killed server loses nothing, only a machine without power
	s.log.Reset()
	s.cmd.Stdout, s.cmd.Stderr = &s.log, &s.log
	if err := s.machine.Start(s.cmd); err != nil {
		t.Fatal(err)
	}
	err := wait.For(context.Background(), "PostgreSQL starts", func(context.Context) error {
		return s.command(t, "pg_isready", "-q", "-h", s.dir, "-p", strconv.Itoa(s.Port)).Run()
	})
	if err != nil {
		t.Fatalf("%v\n%s", err, &s.log)
	}
}

// Stop stops the server and closes its connections.
func (s *Server) Stop(t testing.TB) { s.end(t, syscall.SIGINT) }

// Kill ends the server without a warning.
func (s *Server) Kill(t testing.TB) { s.end(t, syscall.SIGQUIT) }

// Freeze stops all processes of the server until Thaw. Its connections stay open.
func (s *Server) Freeze(t testing.TB) { s.signal(t, syscall.SIGSTOP) }

// Thaw ends Freeze.
func (s *Server) Thaw(t testing.TB) { s.signal(t, syscall.SIGCONT) }

func (s *Server) signal(t testing.TB, signal syscall.Signal) {
	t.Helper()
	main := s.cmd.Process.Pid
	if err := syscall.Kill(main, signal); err != nil { // first, so that it starts no more
		t.Fatal(err)
	}
	children, err := os.ReadFile(fmt.Sprintf("/proc/%d/task/%d/children", main, main))
	if err != nil {
		t.Fatal(err)
	}
	for _, child := range strings.Fields(string(children)) {
		if pid, err := strconv.Atoi(child); err == nil {
			_ = syscall.Kill(pid, signal) // it may have ended
		}
	}
}

func (s *Server) end(t testing.TB, signal syscall.Signal) {
	t.Helper()
	if s.cmd == nil {
		return
	}
	if err := s.cmd.Process.Signal(signal); err != nil {
		t.Error(err)
	}
	_ = s.cmd.Wait() // a killed server ends with an error
	s.cmd = nil
}
