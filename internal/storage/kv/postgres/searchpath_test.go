package postgres_test

import (
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/kv/kvtest"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/test/harness/pgtest"
)

// leftByDumps is what pg_dump and pg_restore set for their sessions.
const leftByDumps = `SELECT set_config('search_path', '', false); SET statement_timeout = 0; SET lock_timeout = 0;
	SET idle_in_transaction_session_timeout = 0; SET row_security = off; SET check_function_bodies = false; SET IntervalStyle = postgres;
	SET extra_float_digits = 3; SET synchronize_seqscans = off; SET client_min_messages = warning; SET default_tablespace = '';
	SELECT set_config(name, 'view, foreign-table', false) FROM pg_settings WHERE name = 'restrict_nonsystem_relation_kind'`

// pollute leaves settings on more of a pooler's server connections than a test uses at a time.
func pollute(t *testing.T, url, settings string) {
	t.Helper()
	var clients []*pgconn.PgConn
	for range 8 {
		c := connect(t, url)
		run(t, c, "BEGIN; "+settings)
		clients = append(clients, c)
	}
	for _, c := range clients {
		run(t, c, "COMMIT")
	}
}

func TestSearchPathOfPooledConnectionsDoesNotMatter(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	pooler := server.NewPooler(t)
	// start runs an origin and doctor, and returns the schemas that have all tables and views.
	start := func(t *testing.T, url string, admin *pgconn.PgConn) string {
		t.Helper()
		db, e := open(t, url, "origin-1", 0)
		for _, err := range []error{db.Bucket("b").Put([]byte("k"), nil), e.Check(t.Context()), e.Clean(t.Context()), db.Close()} {
			if err != nil {
				t.Error(err)
			}
		}
		r, err := postgres.Inspect(t.Context(), url)
		if err != nil || !r.Tables || len(r.Problems) > 0 && !strings.Contains(r.Problems[0].Says, "round trip") {
			t.Errorf("%+v, %v", r, err)
		}
		return rows(t, admin, `SELECT table_schema FROM information_schema.tables WHERE table_name LIKE 'streamgate%' GROUP BY 1 HAVING count(*) = 5 ORDER BY 1`)
	}

	t.Run("every query", func(t *testing.T) {
		admin := connect(t, server.URL)
		pollute(t, pooler.URL, leftByDumps)
		kvtest.Run(t, func(t *testing.T) *kv.DB {
			db, _ := open(t, pooler.URL, "origin-1", 0)
			t.Cleanup(func() {
				if err := db.Close(); err != nil {
					t.Error(err)
				}
				run(t, admin, "DELETE FROM streamgate_rows")
			})
			return db
		})
	})

	t.Run("a restore through the pooler", func(t *testing.T) {
		url := server.Database(t)
		server.Copy(t, server.URL, pooler.Through(url))
		if got := rows(t, connect(t, pooler.Through(url)), "SELECT current_schema()"); got != "" {
			t.Fatalf("the restore left the schema %q", got)
		}
		if got := start(t, pooler.Through(url), connect(t, url)); got != "public" {
			t.Errorf("tables in %q", got)
		}
	})

	t.Run("the database's default", func(t *testing.T) {
		url := server.Database(t)
		admin := connect(t, url)
		run(t, admin, `CREATE SCHEMA "My Videos"; CREATE SCHEMA other; ALTER DATABASE `+rows(t, admin, "SELECT current_database()")+` SET search_path = "My Videos"`)
		for _, settings := range []string{"SET search_path = other", leftByDumps} {
			pollute(t, pooler.Through(url), settings)
			if got := start(t, pooler.Through(url), admin); got != "My Videos" {
				t.Errorf("tables in %q after %s", got, settings)
			}
		}
	})

	t.Run("the connection string or connect_query", func(t *testing.T) {
		url := server.Database(t)
		admin := connect(t, url)
		run(t, admin, "CREATE SCHEMA one; CREATE SCHEMA two")
		start(t, url+"&search_path=one", admin)
		for _, settings := range []string{"SET search_path = one", leftByDumps} {
			pollute(t, pooler.Through(url), settings)
			if got := start(t, pooler.Through(url), admin); got != "one" {
				t.Errorf("tables in %q after %s", got, settings)
			}
		}
		if got := start(t, url+"&search_path=two", admin); got != "one\ntwo" {
			t.Errorf("tables in %q", got)
		}
	})
}
