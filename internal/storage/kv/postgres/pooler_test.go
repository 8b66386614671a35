package postgres_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/kv/kvtest"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestPostgresThroughPgBouncer(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	pooler := server.NewPooler(t)
	admin := connect(t, server.URL)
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

	t.Run("clients share the server's connections", func(t *testing.T) {
		db, _ := open(t, pooler.URL, "origin-1", 0)
		defer db.Close()
		var clients sync.WaitGroup
		for n := range 8 {
			clients.Go(func() {
				b, key := db.Bucket("b"), []byte{byte(n)}
				for i := range 10 {
					err := b.Put(key, fmt.Append(nil, i))
					if got, read := b.Get(key); err != nil || string(got) != fmt.Sprint(i) {
						t.Errorf("wrote %d (%v), read %q (%v)", i, err, got, read)
					}
				}
			})
		}
		clients.Wait()
		other := connect(t, pooler.URL)
		for range 8 {
			if got := rows(t, other, "SELECT current_setting('idle_in_transaction_session_timeout'), count(*) FROM pg_prepared_statements"); got != "0|0" {
				t.Errorf("the pooler's next client finds this timeout and this many statements: %s", got)
			}
		}
	})

	t.Run("frozen transactions are ended", func(t *testing.T) {
		db, e := open(t, pooler.URL, "origin-1", 500*time.Millisecond)
		defer db.Close()
		e.SetIdleTimeout(50 * time.Millisecond)
		freeze := func() error {
			wait.Eventually(t, "PostgreSQL ends the transaction", func(context.Context) error {
				if rows(t, admin, "SELECT count(*) FROM pg_stat_activity WHERE state = 'idle in transaction'") != "0" {
					return errors.New("it is open")
				}
				return nil
			})
			return nil
		}
		if err := e.View(func(kv.Reader) error { return freeze() }); fault.KindOf(err) != fault.Unavailable {
			t.Errorf("a read: %v", err)
		}
		if err := e.Update(func(kv.Writer) error { return freeze() }); fault.KindOf(err) != fault.Unavailable {
			t.Errorf("a write: %v", err)
		}
	})

	t.Run("only wrong settings end a node", func(t *testing.T) {
		conf := postgres.Config{Node: "origin-1", Log: zap.NewNop(), Patient: true}
		for url, want := range map[string]string{
			pooler.URL + "&statement_timeout=1":                "ALTER ROLE",
			strings.Replace(pooler.URL, "test@", "nobody@", 1): "auth_file",
		} {
			conf.URL = url
			if _, err := postgres.Open(t.Context(), conf); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%s: %v", url, err)
			}
		}
		server.Stop(t)
		conf.URL = pooler.URL
		wait.Eventually(t, "the pooler reports the outage", func(ctx context.Context) error {
			ctx, cancel := context.WithTimeout(ctx, 100*time.Millisecond) // until then it holds queries
			defer cancel()
			_, err := postgres.Inspect(ctx, pooler.URL)
			if err == nil || !strings.Contains(err.Error(), "the pooler has no connection") {
				return fmt.Errorf("got %w", err)
			}
			if !postgres.Passes(err) {
				t.Errorf("a node would exit with %v", err)
			}
			return nil
		})
	})
}

func TestRoundTripsOfEachOperation(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	meter := server.NewMeter(t, 0)
	db, _ := open(t, meter.Through(server.URL), "origin-1", time.Hour)
	defer db.Close()
	b, key := db.Bucket("b"), []byte("k")
	for _, c := range []struct {
		name string
		do   func() error
		want int
	}{
		{"write", func() error { return b.Put(key, key) }, 3},
		{"look-up", func() error { _, err := b.Get(key); return err }, 1},
		{"scan", func() error { return b.Scan(nil, nil, func(_, _ []byte) (bool, error) { return true, nil }) }, 3},
	} {
		least := 100
		for range 5 { // the first use of a statement asks for its types, and an idle connection is tested
			before := meter.Queries()
			if err := c.do(); err != nil {
				t.Fatal(err)
			}
			least = min(least, meter.Queries()-before)
		}
		if least != c.want {
			t.Errorf("a %s takes %d round trips, want %d", c.name, least, c.want)
		}
	}
}
