package postgres_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/kv/kvtest"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// open opens a database for a node, which leads when open returns.
func open(t *testing.T, url, node string, lease time.Duration) (*kv.DB, *postgres.Engine) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	e, err := postgres.Open(ctx, postgres.Config{URL: url, Node: node, Address: node + ":9000", LeaseTime: lease, Log: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	if err := e.Lead(ctx, nil); err != nil {
		t.Fatal(err)
	}
	return kv.UseEngine(e, zap.NewNop()), e
}

func TestPostgres(t *testing.T) {
	server := pgtest.Start(t)
	kvtest.Run(t, func(t *testing.T) *kv.DB {
		db, _ := open(t, server.Database(t), "origin-1", 0)
		t.Cleanup(func() {
			if err := db.Close(); err != nil {
				t.Error(err)
			}
		})
		return db
	})
}

func TestNoNodeWritesToANewDatabaseBeforeItLeads(t *testing.T) {
	server := pgtest.Start(t)
	e, err := postgres.Open(t.Context(), postgres.Config{URL: server.URL, Node: "origin-1", Log: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	db := kv.UseEngine(e, zap.NewNop())
	defer db.Close()
	if err := db.Bucket("b").Put([]byte("k"), nil); err == nil {
		t.Error("a node that does not lead can write")
	}
	if err := e.Check(t.Context()); err == nil {
		t.Error("a node that does not lead passes the check")
	}
	if err := e.Clean(t.Context()); err == nil {
		t.Error("a node that does not lead can delete expired rows")
	}
	if err := e.Lead(t.Context(), nil); err != nil || !e.Leads() {
		t.Errorf("leads %v, %v", e.Leads(), err)
	}
}

func TestLeaderHandsOverWhenItStops(t *testing.T) {
	server := pgtest.Start(t)
	first, _ := open(t, server.URL, "origin-1", 0)
	key := []byte("k")
	if err := first.Bucket("b").Put(key, []byte("first")); err != nil {
		t.Fatal(err)
	}
	e, err := postgres.Open(t.Context(), postgres.Config{URL: server.URL, Node: "origin-2", Log: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	next := kv.UseEngine(e, zap.NewNop())
	defer next.Close()
	if v, err := next.Bucket("b").Get(key); string(v) != "first" {
		t.Errorf("a node that waits reads %q, %v", v, err)
	}
	if err := next.Bucket("b").Put(key, nil); err == nil {
		t.Error("a node that waits can write")
	}
	leaders := make(chan postgres.Leader, 10)
	leads := make(chan error, 1)
	go func() { leads <- e.Lead(t.Context(), func(l postgres.Leader) { leaders <- l }) }()
	if l := <-leaders; l != (postgres.Leader{Node: "origin-1", Address: "origin-1:9000"}) {
		t.Errorf("the leader is %+v", l)
	}
	if err := first.Close(); err != nil {
		t.Error(err)
	}
	if err := <-leads; err != nil {
		t.Fatal(err)
	}
	if err := next.Bucket("b").Put(key, []byte("second")); err != nil {
		t.Error(err)
	}
}

// A process that is frozen cannot renew its lease, and does not know that when it goes on.
func TestFormerLeaderCannotWrite(t *testing.T) {
	server := pgtest.Start(t)
	first, lease := open(t, server.URL, "origin-1", time.Hour)
	defer first.Close()
	if out, err := server.Query(t, "UPDATE streamgate_lease SET until = now()"); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	if err := lease.Check(t.Context()); err != nil {
		t.Errorf("before another node leads: %v", err)
	}
	second, _ := open(t, server.URL, "origin-2", time.Hour)
	defer second.Close()
	if err := lease.Check(t.Context()); err == nil || fault.KindOf(err) != fault.Unavailable {
		t.Errorf("the former leader passes the check: %v", err)
	}
	if err := first.Bucket("b").Put([]byte("k"), []byte("late")); err == nil || fault.KindOf(err) != fault.Unavailable {
		t.Errorf("the former leader writes: %v", err)
	}
	<-lease.Lost()
}

func TestLeaderFrozenInATransactionIsReplaced(t *testing.T) {
	server := pgtest.Start(t)
	first, lease := open(t, server.URL, "origin-1", time.Second)
	defer first.Close()
	frozen, thaw, done := make(chan struct{}), make(chan struct{}), make(chan error, 1)
	go func() {
		done <- lease.Update(func(w kv.Writer) error {
			close(frozen)
			<-thaw
			return w.Put([]byte("k"), []byte("late"), 1, time.Time{})
		})
	}()
	<-frozen
	lease.StopRenewing()
	e, err := postgres.Open(t.Context(), postgres.Config{URL: server.URL, Node: "origin-2", Log: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	second := kv.UseEngine(e, zap.NewNop())
	defer second.Close()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	begun := time.Now()
	if err := e.Lead(ctx, nil); err != nil {
		t.Errorf("the next node does not lead: %v", err)
	}
	tier.Within(t, "replacing the frozen leader", time.Since(begun), 15*time.Second)
	close(thaw)
	if err := <-done; fault.KindOf(err) != fault.Unavailable {
		t.Errorf("the former leader writes: %v", err)
	}
}

func TestLeaderSurvivesARestartOfTheServer(t *testing.T) {
	server := pgtest.Start(t)
	db, _ := open(t, server.URL, "origin-1", 0)
	defer db.Close()
	b := db.Bucket("b")
	if err := b.Put([]byte("k"), []byte("1")); err != nil {
		t.Fatal(err)
	}
	server.Kill(t)
	if err := b.Put([]byte("k"), []byte("2")); err == nil || fault.KindOf(err) != fault.Unavailable || db.WriteError() == nil {
		t.Errorf("without a server: %v, write error %v", err, db.WriteError())
	}
	server.Run(t)
	if v, err := b.Get([]byte("k")); string(v) != "1" {
		t.Errorf("after a crash of the server: %q, %v", v, err)
	}
	if err := b.Put([]byte("k"), []byte("3")); err != nil || db.WriteError() != nil {
		t.Errorf("after a crash of the server: %v, write error %v", err, db.WriteError())
	}
}

func TestRenewedRowIsNotDeletedAsExpired(t *testing.T) {
	server := pgtest.Start(t)
	db, e := open(t, server.URL, "origin-1", time.Hour)
	defer db.Close()
	b, key := db.Bucket("b"), []byte("k")
	if err := b.PutTTL(key, []byte("1"), -time.Hour); err != nil {
		t.Fatal(err)
	}
	// Another transaction renews the row, says so with a lock, and commits when Clean waits for it.
	renewed := make(chan string, 1)
	go func() {
		out, err := server.Query(t, `DO $$ BEGIN
			UPDATE streamgate_rows SET expires = NULL;
			PERFORM pg_advisory_xact_lock(1);
			FOR i IN 1..3000 LOOP
				EXIT WHEN EXISTS (SELECT FROM pg_locks WHERE NOT granted);
				PERFORM pg_sleep(0.01);
			END LOOP;
		END $$`)
		renewed <- fmt.Sprint(string(out), err)
	}()
	for late := time.Now().Add(time.Minute); ; {
		out, err := server.Query(t, "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'")
		if err != nil || time.Now().After(late) {
			t.Fatalf("%s, %v", out, err)
		}
		if strings.TrimSpace(string(out)) == "1" {
			break
		}
	}
	if err := e.Clean(t.Context()); err != nil {
		t.Error(err)
	}
	if out := <-renewed; !strings.HasPrefix(out, "DO") {
		t.Error(out)
	}
	if v, err := b.Get(key); string(v) != "1" {
		t.Errorf("the renewed row is %q, %v", v, err)
	}
}

func TestMalformedConnectionStringsStaySecret(t *testing.T) {
	for _, c := range []struct{ url, want string }{
		{"postgres://user:hid/den@127.0.0.1/x", "USER:PASSWORD"},
		{"postgres://user:hid%zzden@127.0.0.1/x", "USER:PASSWORD"},
		{"postgres://user:hid:@d%en@127.0.0.1/x", "USER:PASSWORD"},
		{"host=127.0.0.1 password='hid\\'den", "USER:PASSWORD"},
		{"postgres://user:hidden@127.0.0.1/x?connect_timeout=soon", "connect_timeout"},
		{"postgres://127.0.0.1/x?password=hidden&target_session_attrs=any-thing", "target_session_attrs"},
	} {
		_, err := postgres.Open(t.Context(), postgres.Config{URL: c.url, Node: "origin-1", Log: zap.NewNop()})
		if err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "hid") || strings.Contains(err.Error(), "en@") {
			t.Errorf("%s: %v", c.url, err)
		}
	}
}
