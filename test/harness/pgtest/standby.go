package pgtest

import (
	"context"
	"fmt"
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// Standby starts a server that follows this one. From now on, a commit waits for both.
func (s *Server) Standby(t testing.TB) *Server {
	t.Helper()
	next := newServer(t, netlab.Loopback)
	if out, err := next.command(t, "pg_basebackup", "-h", s.dir, "-p", fmt.Sprint(s.Port), "-U", "test", "-D", filepath.Join(next.dir, "data"),
		"-R", "-X", "stream", "-c", "fast", "--no-sync").CombinedOutput(); err != nil {
		t.Fatalf("pg_basebackup: %v\n%s", err, out)
	}
	next.listen(t)
	next.Run(t)
	for _, sql := range []string{"ALTER SYSTEM SET synchronous_standby_names = '*'", "SELECT pg_reload_conf()"} {
		if out, err := s.Query(t, sql); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
	}
	err := wait.For(t.Context(), "the standby follows", func(context.Context) error {
		out, err := s.Query(t, "SELECT sync_state FROM pg_stat_replication")
		if err == nil && strings.TrimSpace(string(out)) != "sync" {
			err = fmt.Errorf("state %q", out)
		}
		return err
	})
	if err != nil {
		t.Fatalf("%v\n%s", err, &next.log)
	}
	return next
}

// Promote makes a standby the primary.
func (s *Server) Promote(t testing.TB) {
	t.Helper()
	for _, sql := range []string{"SELECT pg_promote()", "ALTER SYSTEM SET synchronous_standby_names = ''", "SELECT pg_reload_conf()"} {
		if out, err := s.Query(t, sql); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
	}
}

// Both returns a URL that names this server and another one.
func (s *Server) Both(other *Server) string {
	u, err := url.Parse(s.URL)
	if err != nil {
		return err.Error() // URL is well-formed
	}
	return strings.Replace(s.URL, u.Host, fmt.Sprintf("%s,%s:%d", u.Host, other.machine.Addr, other.Port), 1)
}
