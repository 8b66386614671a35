// Package postgres stores the rows of a kv.DB in PostgreSQL. No other package imports its client.
//
// All rows are in one table, ordered by their keys. One node at a time is the leader: it holds the
// lease, and each transaction checks that, so a node that lost the lease cannot write any more.
// Others wait in Lead.
package postgres

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// queryTimeout bounds a transaction with all its queries, and each query of ViewAll.
	queryTimeout = 20 * time.Second
	// connectTimeout bounds a new connection to one server.
	connectTimeout = 3 * time.Second
	// cleanEvery is how often expired rows are deleted, cleanBatch how many at a time.
	cleanEvery = time.Minute
	cleanBatch = 5000
)

// Config configures an Engine.
type Config struct {
	// URL is a connection string: postgres://user:password@host:port/database?sslmode=verify-full. It may
	// name several hosts, of which the one that accepts writes is used.
	URL string
	// Node is this node's name, and Address where other nodes reach it while it leads.
	Node, Address string
	// Log is required.
	Log *zap.Logger
	// LeaseTime is how long a silent node goes on leading, 0 for 5 s.
	LeaseTime time.Duration
	// Patient lets Open succeed while PostgreSQL does not answer. Lead then waits for it.
	Patient bool
	// May, if not nil, is asked before this node takes the lease: can it do the work of the leader?
	May func(context.Context) bool
}

// Engine is a kv.Engine over PostgreSQL 13 or later.
type Engine struct {
	cfg         Config
	conf        *pgxpool.Config
	connections atomic.Pointer[connections]

	tables atomic.Bool   // they exist
	epoch  atomic.Int64  // of the lease; 0, which no lease has, before this node leads
	lost   chan struct{} // closes when the lease is lost
	losing sync.Once
	answer answer
	limit  time.Duration // of a query: queryTimeout, except in tests

	stop    context.CancelFunc // ends the renewal of the lease
	renewal sync.WaitGroup
}

// schema creates what is missing. Two processes may run it at the same time.
const schema = `
SELECT pg_advisory_xact_lock(7355608);
CREATE TABLE IF NOT EXISTS streamgate_rows (
	key bytea PRIMARY KEY,
	format smallint NOT NULL,
	value bytea NOT NULL,
	expires timestamptz
);
CREATE INDEX IF NOT EXISTS streamgate_rows_expires ON streamgate_rows (expires) WHERE expires IS NOT NULL;
CREATE TABLE IF NOT EXISTS streamgate_lease (
	one boolean PRIMARY KEY DEFAULT true CHECK (one),
	epoch bigint NOT NULL,
	node text NOT NULL,
	address text NOT NULL,
	until timestamptz NOT NULL
);
INSERT INTO streamgate_lease (epoch, node, address, until) VALUES (1, '', '', '-infinity') ON CONFLICT DO NOTHING;
`

// Open connects and creates the tables if they are missing. Before it can write, the engine must Lead.
func Open(ctx context.Context, cfg Config) (*Engine, error) {
	const op = "internal/storage/kv/postgres.Open"
	if cfg.Log == nil || cfg.Node == "" {
		return nil, fault.New(op, fault.Invalid, "Node or Log is missing")
	}
	if cfg.LeaseTime == 0 {
		cfg.LeaseTime = defaultLease
	}
	conf, err := pgxpool.ParseConfig(cfg.URL)
	if err != nil {
		return nil, fault.New(op, fault.Invalid, "the connection string of PostgreSQL is malformed: %s", malformed(err))
	}
	if conf.ConnConfig.ConnectTimeout == 0 {
		conf.ConnConfig.ConnectTimeout = connectTimeout
	}
	if len(conf.ConnConfig.Fallbacks) > 0 && conf.ConnConfig.ValidateConnect == nil {
		conf.ConnConfig.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsReadWrite // of several servers, the one that takes writes
	}
	conf.ConnConfig.RuntimeParams["application_name"] = "streamgate " + cfg.Node
	conf.ConnConfig.RuntimeParams["idle_in_transaction_session_timeout"] = "30s" // a frozen process must not hold locks
	e := &Engine{cfg: cfg, conf: conf, lost: make(chan struct{}), limit: queryTimeout, stop: func() {}}
	e.answer.renew()
	open, err := connect(ctx, conf)
	if err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	e.connections.Store(open)
	if err := e.createTables(ctx); err != nil && !(cfg.Patient && Passes(err)) {
		return nil, fault.Wrap(op, errors.Join(err, e.Close()))
	}
	return e, nil
}

// createTables creates the tables unless they exist.
func (e *Engine) createTables(ctx context.Context) error {
	if e.tables.Load() {
		return nil
	}
	within, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	err := pgx.BeginFunc(within, e.connections.Load().lease, func(t pgx.Tx) error {
		_, err := t.Exec(within, schema, pgx.QueryExecModeSimpleProtocol)
		return err
	})
	e.tables.Store(err == nil)
	if ctx.Err() == nil {
		e.note(err)
	}
	return explain(err)
}

// malformed says why a connection string is rejected, without any part of it that can belong to the password.
func malformed(err error) string {
	const want = "want postgres://USER:PASSWORD@HOST/DATABASE?sslmode=verify-full, with special characters of the password as in URLs, such as %2F for /"
	text := err.Error() // cannot parse `postgres://…`: reason
	if at := strings.LastIndex(text, "`: "); at >= 0 && !strings.HasPrefix(text[at:], "`: failed to parse") {
		return text[at+len("`: "):] + ": " + want
	}
	return want
}

// readOnly is PostgreSQL's code for a write to a server that accepts none.
const readOnly = "25006"

// Passes reports whether an error can pass without a change of the settings.
func Passes(err error) bool {
	var pg *pgconn.PgError
	return !errors.As(err, &pg) || slices.Contains([]string{readOnly, "53100", "53300", "57P01", "57P02", "57P03"}, pg.Code)
}

// explain turns errors of PostgreSQL into faults that say what to do.
func explain(err error) error {
	var f *fault.Error
	if err == nil || errors.As(err, &f) {
		return err
	}
	failed := func(advice string) error { // err has addresses and the names of the user and the database
		return fault.Hide("internal/storage/kv/postgres", fault.Unavailable, "the cluster's database failed: try again", fmt.Errorf("%s: %w", advice, err))
	}
	var pg *pgconn.PgError
	if !errors.As(err, &pg) {
		if errors.Is(err, pgconn.ErrReadOnlyConnection) {
			return failed("no server of the connection string accepts writes")
		}
		return failed("PostgreSQL does not answer")
	}
	advice := map[string]string{
		"53100":  "the disk of PostgreSQL is full: free some space there",
		"53300":  "PostgreSQL has no free connection: raise max_connections",
		readOnly: "this PostgreSQL server is read-only, such as a standby: name the primary, or all servers, in the connection string",
		"28P01":  "PostgreSQL rejects the password: check the connection string",
		"42501":  "the PostgreSQL user lacks permission: it must own the database's tables",
		"57P03":  "PostgreSQL is starting or stopping",
	}[pg.Code]
	if advice == "" {
		advice = "PostgreSQL failed"
	}
	return failed(advice)
}

// Run deletes expired rows until ctx ends.
func (e *Engine) Run(ctx context.Context) error {
	tick := time.NewTicker(cleanEvery)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
			if err := e.clean(ctx); err != nil && ctx.Err() == nil {
				e.cfg.Log.Warn("expired rows not deleted", zap.Error(err))
			}
		}
	}
}

// clean deletes expired rows. Like every write, it fails once another node leads.
func (e *Engine) clean(ctx context.Context) error {
	for {
		var deleted int64
		within, cancel := context.WithTimeout(ctx, queryTimeout)
		err := e.fenced(within, "READ COMMITTED", func(t *txn) error {
			// If a row is renewed meanwhile, PostgreSQL checks only the outer condition again.
			tag, err := t.conn.Exec(within, `DELETE FROM streamgate_rows WHERE expires <= now() AND key IN (SELECT key FROM streamgate_rows WHERE expires <= now() LIMIT $1)`, cleanBatch)
			deleted = tag.RowsAffected()
			return err
		})
		cancel()
		if err != nil || deleted < cleanBatch {
			return explain(err)
		}
	}
}

// Close gives the lease back and closes all connections. It may be called again.
func (e *Engine) Close() error {
	ctx, cancel := context.WithTimeout(context.Background(), connectTimeout)
	defer cancel()
	e.stop()
	e.renewal.Wait()
	led := e.Holds()
	err := e.release(ctx)
	closed := make(chan struct{})
	go func() { // ends with the transactions; for connections that are cut off, pgx takes up to 15 s
		defer close(closed)
		e.connections.Load().close()
	}()
	if led && err == nil {
		<-closed
	} else {
		e.interrupt() // transactions, which must fail
	}
	return err
}
