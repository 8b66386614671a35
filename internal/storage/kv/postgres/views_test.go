package postgres_test

import (
	"context"
	"encoding/binary"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/test/harness/pgtest"
)

// connect opens a connection like an operator's.
func connect(t *testing.T, url string) *pgconn.PgConn {
	t.Helper()
	c, err := pgconn.Connect(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close(context.Background()) })
	return c
}

// rows returns the result of the last command as psql -At prints it.
func rows(t *testing.T, c *pgconn.PgConn, sql string) string {
	t.Helper()
	results, err := c.Exec(context.Background(), sql).ReadAll()
	if err != nil {
		t.Fatalf("%s: %v", sql, err)
	}
	var lines []string
	for _, row := range results[len(results)-1].Rows {
		fields := make([]string, len(row))
		for i, f := range row {
			fields[i] = string(f)
		}
		lines = append(lines, strings.Join(fields, "|"))
	}
	return strings.Join(lines, "\n")
}

func run(t *testing.T, c *pgconn.PgConn, sql string) { t.Helper(); rows(t, c, sql) }

func as(user, url string) string { return strings.Replace(url, "//test@", "//"+user+"@", 1) }

var viewNames = []string{"streamgate_videos", "streamgate_events", "streamgate_audit"}

// oddRows are one good row for each view, and rows that must not break it. Package node/origin compares the views with
// what an origin writes.
func oddRows() (all []kv.StoredRow) {
	for bucket, key := range map[string]func(n byte) []byte{
		"catalog_videos": func(n byte) []byte { return []byte{'a' + n} },
		"event":          func(n byte) []byte { return binary.BigEndian.AppendUint64(nil, 1e18+uint64(n)*1e9) },
		"catalog_audit":  func(n byte) []byte { return binary.BigEndian.AppendUint64(nil, ^uint64(n)) },
	} {
		add := func(key []byte, value string, format byte, expires time.Time) {
			all = append(all, kv.StoredRow{Key: append([]byte(bucket+"\x00"), key...), Value: []byte(value), Format: format, Expires: expires})
		}
		const text = `"nul\u0000 \\u0000 Ü"`
		add(key(0), `{"title":`+text+`,"name":`+text+`,"upload":"secret","data":{"rule":"r","receipt":"secret"}}`, 0, time.Now().Add(time.Hour))
		add(key(1), `{"title":"newer","name":"newer"}`, 2, time.Time{})
		add(key(2), `{"title":"expired","name":"expired"}`, 1, time.Now().Add(-time.Hour))
		add(key(3), `{"time":"2026-13-45T00:00:00Z","created_at":7,"version":"x","listed":3,"source":{"duration":1e99},"data":5}`, 1, time.Time{})
		add(key(4), `{"title":"cut`, 1, time.Time{})
		add(key(5), "\xff\x00", 1, time.Time{})
		add(key(6), `[{"title":"\ud800"}]`, 1, time.Time{})
		add([]byte("\xff\x00 a key of another form"), ``, 1, time.Time{})
		add(nil, `7`, 1, time.Time{})
	}
	return append(all, kv.StoredRow{Key: []byte("event_key\x00k"), Value: []byte(`{"title":"secret","name":"secret"}`)})
}

func TestViews(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	db, _ := open(t, server.URL, "origin-1", time.Hour)
	defer db.Close()
	if err := db.Import(oddRows()); err != nil {
		t.Fatal(err)
	}
	admin := connect(t, server.URL)
	page, err := os.ReadFile("../../../../docs/postgresql.md")
	if err != nil {
		t.Fatal(err)
	}
	examples := regexp.MustCompile("(?s)```sql\n(.*?)```").FindAllStringSubmatch(string(page), -1)
	grant := slices.IndexFunc(examples, func(e []string) bool { return strings.Contains(e[1], "ROLE analyst") })
	run(t, admin, examples[grant][1])
	analyst := connect(t, as("analyst", server.URL))

	t.Run("the manual is right", func(t *testing.T) {
		for _, e := range examples[grant+1:] {
			run(t, analyst, e[1])
		}
		for column := range strings.SplitSeq(rows(t, analyst, "SELECT column_name FROM information_schema.columns WHERE table_schema = 'public'"), "\n") {
			if !strings.Contains(string(page), "`"+column+"`") {
				t.Errorf("the manual lacks the column %s", column)
			}
		}
	})

	t.Run("odd rows have empty columns", func(t *testing.T) {
		for i, column := range []string{"title", "title", "name"} {
			if all := rows(t, analyst, "SELECT * FROM "+viewNames[i]); strings.Contains(all, "secret") {
				t.Errorf("%s shows %s", viewNames[i], all)
			}
			if got := rows(t, analyst, "SELECT count(*), string_agg("+column+", ',') FROM "+viewNames[i]); got != "8|nul\ufffd \\u0000 Ü" {
				t.Errorf("%s has %s", viewNames[i], got)
			}
		}
	})

	t.Run("nobody writes through them", func(t *testing.T) {
		for _, view := range viewNames {
			for _, sql := range []string{"DELETE FROM " + view, "INSERT INTO " + view + " DEFAULT VALUES"} {
				if err := admin.Exec(t.Context(), sql).Close(); err == nil || !strings.Contains(err.Error(), "55000") {
					t.Errorf("%s: %v", sql, err)
				}
			}
		}
	})

	t.Run("readers see no other rows", func(t *testing.T) {
		if err := analyst.Exec(t.Context(), "SELECT FROM streamgate_rows").Close(); err == nil {
			t.Error("a reader of the views can read the table")
		}
		run(t, analyst, `SET enable_indexscan = off; SET enable_bitmapscan = off;
			CREATE FUNCTION pg_temp.own(id text) RETURNS boolean LANGUAGE plpgsql COST 0.001 AS $$ BEGIN
				IF length(id) > 1 AND id NOT LIKE '%another form' THEN RAISE 'saw %', id; END IF; RETURN true; END $$;
			SELECT count(*) FROM streamgate_videos WHERE pg_temp.own(id); RESET ALL`)
	})

	t.Run("filters read one bucket, and parse only what matches", func(t *testing.T) {
		run(t, admin, `INSERT INTO streamgate_rows SELECT E'content\\000'::bytea || int4send(n), 1, '' FROM generate_series(1, 5000) n; ANALYZE streamgate_rows`)
		for _, from := range []string{"streamgate_videos WHERE id = 'a'", "streamgate_audit WHERE number = 3",
			"streamgate_events WHERE received_at BETWEEN to_timestamp(1000000003) AND to_timestamp(1000000003.5)"} {
			plan := rows(t, analyst, "EXPLAIN (ANALYZE, TIMING OFF) SELECT * FROM "+from)
			if strings.Contains(plan, "Seq Scan") || !regexp.MustCompile(`streamgate_json j .*loops=1\)`).MatchString(plan) {
				t.Errorf("%s:\n%s", from, plan)
			}
		}
	})

	t.Run("a start waits for neither writers nor readers", func(t *testing.T) {
		run(t, admin, "DROP VIEW streamgate_audit")
		run(t, admin, "BEGIN; LOCK streamgate_rows IN ROW EXCLUSIVE MODE; SELECT FROM streamgate_videos")
		e, err := postgres.Open(t.Context(), postgres.Config{URL: server.URL, Node: "origin-2", Log: zap.NewNop()})
		if err != nil {
			t.Fatal(err)
		}
		defer e.Close()
		run(t, admin, "COMMIT; BEGIN; LOCK streamgate_rows IN ROW EXCLUSIVE MODE")
		if err := e.CreateViews(t.Context()); err != nil {
			t.Error(err)
		}
		run(t, admin, "COMMIT; SELECT FROM streamgate_audit")
		run(t, analyst, "SELECT FROM streamgate_videos") // grants stay
	})

	t.Run("an upgrade lets them read its formats", func(t *testing.T) {
		now := rows(t, admin, "SELECT pg_get_functiondef('streamgate_json'::regproc)")
		run(t, admin, regexp.MustCompile(`(format IN .*), \d+\)`).ReplaceAllString(now, "$1)"))
		e, err := postgres.Open(t.Context(), postgres.Config{URL: server.URL, Node: "origin-2", Log: zap.NewNop()})
		if err != nil {
			t.Fatal(err)
		}
		defer e.Close()
		if got := rows(t, analyst, fmt.Sprintf("SELECT streamgate_json('%d', '{}')", compat.Reads)); got != "{}" {
			t.Errorf("a row of the newest format is %q", got)
		}
	})

	t.Run("pg_dump copies them", func(t *testing.T) {
		url := server.Database(t)
		server.Copy(t, server.URL, url)
		if got := rows(t, connect(t, as("analyst", url)), "SELECT count(*) FROM streamgate_videos"); got != "8" {
			t.Errorf("%s videos", got)
		}
	})
}
