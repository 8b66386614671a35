package postgres_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestInspectSaysHowToMendADatabase(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	admin := connect(t, server.URL)
	run(t, admin, `CREATE ROLE app LOGIN; CREATE ROLE other LOGIN; GRANT ALL ON DATABASE postgres TO app; REVOKE CREATE ON SCHEMA public FROM PUBLIC`)
	url := as("app", server.URL)
	// inspect expects one problem, or none, and runs the SQL of its fix.
	inspect := func(url, says string, fatal bool) postgres.Report {
		t.Helper()
		r, err := postgres.Inspect(t.Context(), url)
		if err != nil || r.Version == "" || r.RoundTrip <= 0 {
			t.Fatalf("%+v, %v", r, err)
		}
		found := false
		for _, p := range r.Problems {
			switch {
			case says != "" && strings.Contains(p.Says, says) && p.Fatal == fatal:
				found = true
				if _, sql, ok := strings.Cut(p.Fix, "run: "); ok {
					run(t, admin, sql)
				}
			case !strings.Contains(p.Says, "round trip"): // as on a busy machine
				t.Errorf("%+v", p)
			}
		}
		if says != "" && !found {
			t.Errorf("%+v, want %q", r.Problems, says)
		}
		return r
	}
	inspect(url, "may not create tables", true)
	if r := inspect(url, "", false); r.Tables || rows(t, admin, "SELECT count(*) FROM pg_tables WHERE schemaname = 'public'") != "0" {
		t.Errorf("an empty database has tables: %+v", r)
	}
	inspect(url+"&default_transaction_read_only=on", "read-only", true)
	inspect(server.NewMeter(t, 6*time.Millisecond).Through(url), "round trip", false)
	first, _ := open(t, url, "origin-1", time.Hour)
	if r := inspect(url, "", false); !r.Tables || r.Leader != "origin-1" || r.Renewed { // like the lease in a restored dump
		t.Errorf("%+v", r)
	}
	if err := first.Close(); err != nil {
		t.Error(err)
	}

	// A user who may only use the tables runs an origin, without the views.
	run(t, admin, "DROP VIEW streamgate_audit; REVOKE CREATE ON SCHEMA public FROM app")
	db, e := open(t, url, "origin-1", time.Hour)
	defer db.Close()
	if err := db.Bucket("b").Put([]byte("k"), nil); err != nil {
		t.Error(err)
	}
	inspect(url, "views are missing", false)
	if err := e.CreateViews(t.Context()); err != nil {
		t.Error(err)
	}
	inspect(as("other", server.URL), "may not read and write", true)
	inspect(as("other", server.URL), "", false)

	_, err := postgres.Inspect(t.Context(), strings.Replace(as("app:hidden", server.URL), "/postgres?", "/missing?", 1))
	if fault.KindOf(err) != fault.Unavailable || !strings.Contains(fault.Detail(err), "create it") || strings.Contains(err.Error(), "hidden") {
		t.Errorf("a missing database: %v", err)
	}
}

func TestInspectBeginsWithTheCause(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	pooler := server.NewPooler(t)
	for url, want := range map[string]string{
		strings.Replace(pooler.URL, "/postgres?", "/missing?", 1): "the database does not exist",
		strings.Replace(pooler.URL, "=disable", "=require", 1):    "the server does not offer TLS",
		strings.Replace(server.URL, "=disable", "=require", 1):    "the server does not offer TLS",
		as("nobody", server.URL):                                  "PostgreSQL rejects the user",
	} {
		if _, err := postgres.Inspect(t.Context(), url); err == nil || !strings.HasPrefix(fault.Detail(err), want) {
			t.Errorf("%s: %q, want %q", url, fault.Detail(err), want)
		}
	}
}

func TestInspectSeesALeaderRenew(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	db, _ := open(t, server.URL, "origin-1", 0)
	defer db.Close()
	wait.Eventually(t, "a renewal is seen", func(ctx context.Context) error {
		if r, err := postgres.Inspect(ctx, server.URL); err != nil || r.Leader != "origin-1" || !r.Renewed {
			return fmt.Errorf("%+v, %w", r, err)
		}
		return nil
	})
}
