package postgres_test

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// within repeats ask until it returns nil. The limit applies to runs that judge times.
func within(t *testing.T, limit time.Duration, what string, ask func() error) {
	t.Helper()
	begun := time.Now()
	wait.Eventually(t, what, func(context.Context) error { return ask() })
	tier.Within(t, what, time.Since(begun), limit)
}

func TestLeaderThatIsCutOffKnowsWhenItsLeaseHasRunOut(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	link := server.NewLink(t)
	first, lease := open(t, link.URL, "origin-1", 2*time.Second)
	defer first.Close()
	b := first.Bucket("b")
	if err := b.Put([]byte("k"), []byte("1")); err != nil || !lease.Holds() {
		t.Fatalf("%v, holds the lease %t", err, lease.Holds())
	}
	lease.StepDown()
	if !lease.Leads() {
		t.Fatal("a leader stepped down although its lease lasts")
	}
	link.Cut()
	stuck := make(chan error, 1)
	go func() { stuck <- b.Put([]byte("k"), []byte("late")) }()
	second, _ := open(t, server.URL, "origin-2", 2*time.Second)
	defer second.Close()
	if lease.Holds() {
		t.Error("another node leads, and the former leader believes in its lease")
	}
	if err := <-stuck; fault.KindOf(err) != fault.Unavailable {
		t.Errorf("a write under way: %v", err)
	}
	within(t, 10*time.Second, "calls fail at once", func() error {
		begun := time.Now()
		_, err := b.Get([]byte("k"))
		if err == nil || tier.Timed() && time.Since(begun) > 100*time.Millisecond {
			return errors.Join(err, errors.New("a read takes "+time.Since(begun).String()))
		}
		return nil
	})
	if err := lease.Trouble(); err == nil || !strings.Contains(err.Error(), "PostgreSQL does not answer") {
		t.Errorf("trouble: %v", err)
	}
	lease.StepDown()
	<-lease.Lost()
}

// If no other node could take over either, nothing has to start again.
func TestLeaderGoesOnAfterPostgresWasAway(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	link := server.NewLink(t)
	db, lease := open(t, link.URL, "origin-1", 2*time.Second)
	defer db.Close()
	b := db.Bucket("b")
	link.Cut()
	within(t, 10*time.Second, "the lease runs out", func() error {
		if lease.Holds() || lease.Trouble() == nil {
			return errors.New("it lasts")
		}
		return nil
	})
	link.Mend()
	within(t, 10*time.Second, "writes go on", func() error { return b.Put([]byte("k"), []byte("2")) })
	if !lease.Leads() || !lease.Holds() || lease.Trouble() != nil {
		t.Errorf("leads %t, holds the lease %t, trouble %v", lease.Leads(), lease.Holds(), lease.Trouble())
	}
}

// A server that has lost its power does not close its connections.
func TestLeaderGoesOnOverNewConnections(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	link := server.NewLink(t)
	db, lease := open(t, link.URL, "origin-1", 2*time.Second)
	defer db.Close()
	b := db.Bucket("b")
	link.Strand()
	within(t, 10*time.Second, "writes go on", func() error { return b.Put([]byte("k"), []byte("2")) })
	if !lease.Leads() {
		t.Error("the leader has changed")
	}
}

func TestSlowPostgresKeepsItsLeader(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	link := server.NewLink(t)
	db, lease := open(t, link.URL, "origin-1", 2*time.Second)
	defer db.Close()
	link.Slow(100 * time.Millisecond)
	// Transactions take all connections for longer than a lease.
	busy := make(chan error)
	for range 8 {
		go func() {
			busy <- lease.View(func(kv.Reader) error {
				time.Sleep(2500 * time.Millisecond)
				return nil
			})
		}()
	}
	for range 8 {
		if err := <-busy; err != nil {
			t.Error(err)
		}
	}
	if !lease.Holds() {
		t.Error("the lease ran out")
	}
	if err := db.Bucket("b").Put([]byte("k"), nil); err != nil {
		t.Error(err)
	}
}

func readOnly(t *testing.T, server *pgtest.Server, value string) {
	t.Helper()
	for _, sql := range []string{"ALTER SYSTEM SET default_transaction_read_only = " + value, "SELECT pg_reload_conf()"} {
		if out, err := server.Query(t, sql); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
	}
}

func noticesReadOnly(t *testing.T, lease *postgres.Engine) {
	t.Helper()
	within(t, 10*time.Second, "the leader notices", func() error {
		if err := lease.Trouble(); err == nil || !strings.Contains(err.Error(), "read-only") {
			return errors.New("no trouble")
		}
		return nil
	})
}

func TestReadOnlyPostgresIsReadAndThenWritten(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	db, lease := open(t, server.URL, "origin-1", 2*time.Second)
	defer db.Close()
	b := db.Bucket("b")
	if err := b.Put([]byte("k"), []byte("1")); err != nil {
		t.Fatal(err)
	}
	readOnly(t, server, "on")
	noticesReadOnly(t, lease)
	if err := b.Put([]byte("k"), []byte("2")); err == nil || !strings.Contains(err.Error(), "name the primary") {
		t.Errorf("a write: %v", err)
	}
	if v, err := b.Get([]byte("k")); string(v) != "1" {
		t.Errorf("a read: %q, %v", v, err)
	}
	readOnly(t, server, "off")
	within(t, 10*time.Second, "writes go on", func() error { return b.Put([]byte("k"), []byte("2")) })
}

func TestNodeWaitsForPostgres(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	server.Stop(t)
	conf := postgres.Config{URL: server.URL, Node: "origin-1", Log: zap.NewNop()}
	if _, err := postgres.Open(t.Context(), conf); fault.KindOf(err) != fault.Unavailable {
		t.Errorf("without a server: %v", err)
	}
	conf.Patient = true
	e, err := postgres.Open(t.Context(), conf)
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	if e.Trouble() == nil {
		t.Error("no trouble without a server")
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	leads := make(chan error, 1)
	go func() { leads <- e.Lead(ctx, nil) }()
	server.Run(t)
	if err := <-leads; err != nil || !e.Leads() {
		t.Errorf("leads %v, %v", e.Leads(), err)
	}
}

func TestStandbyOfPostgresTakesOver(t *testing.T) {
	t.Parallel()
	primary := pgtest.Start(t)
	standby := primary.Standby(t)
	db, lease := open(t, primary.Both(standby), "origin-1", 2*time.Second)
	defer db.Close()
	b, acked := db.Bucket("b"), 0
	write := func() error {
		err := b.Put(fmt.Appendf(nil, "%d", acked+1), nil)
		if err == nil {
			acked++
		}
		return err
	}
	for range 20 {
		if err := write(); err != nil {
			t.Fatal(err)
		}
	}
	primary.Kill(t)
	if err := write(); err == nil {
		t.Error("a write without a primary")
	}
	standby.Promote(t)
	within(t, 15*time.Second, "writes go on", write)
	for n := range acked {
		if has, err := b.Has(fmt.Appendf(nil, "%d", n+1)); !has || err != nil {
			t.Errorf("write %d of %d is lost: %v", n+1, acked, err)
		}
	}
	if !lease.Leads() {
		t.Error("the leader has changed")
	}
}

func TestFullDiskOfPostgresLosesNothing(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	db, lease := open(t, server.URL, "origin-1", 2*time.Second)
	defer db.Close()
	grow := server.Disk(t, "small", 4)
	if out, err := server.Query(t, "ALTER TABLE streamgate_rows SET TABLESPACE small"); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	b, acked, value := db.Bucket("b"), 0, make([]byte, 100_000)
	write := func() error {
		_, _ = rand.Read(value) // cannot be compressed
		err := b.Put(fmt.Appendf(nil, "%d", acked+1), value)
		if err == nil {
			acked++
		}
		return err
	}
	var err error
	for err == nil && acked < 100 {
		err = write()
	}
	if err == nil || !strings.Contains(err.Error(), "free some space") || db.WriteError() == nil {
		t.Errorf("after %d writes: %v, write error %v", acked, err, db.WriteError())
	}
	if has, err := b.Has([]byte("1")); !has || err != nil || !lease.Holds() {
		t.Errorf("with a full disk: %t, %v, holds the lease %t", has, err, lease.Holds())
	}
	grow(64)
	within(t, 10*time.Second, "writes go on", write)
	for n := range acked {
		if has, err := b.Has(fmt.Appendf(nil, "%d", n+1)); !has || err != nil {
			t.Errorf("write %d of %d is lost: %v", n+1, acked, err)
		}
	}
}

func TestLostTakeoverDoesNotMakeTwoLeaders(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	first, _ := open(t, server.URL, "origin-1", time.Hour)
	defer first.Close()
	if out, err := server.Query(t, "UPDATE streamgate_lease SET epoch = 1, until = '-infinity'"); err != nil { // as before the takeover
		t.Fatalf("%v: %s", err, out)
	}
	second, _ := open(t, server.URL, "origin-2", time.Hour)
	defer second.Close()
	if err := first.Bucket("b").Put([]byte("k"), nil); err == nil {
		t.Error("both nodes write")
	}
}
