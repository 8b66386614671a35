package postgres

import (
	"context"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/streamgate/streamgate/internal/fault"
)

// configure parses a connection string. Name is what pg_stat_activity shows after "streamgate".
func configure(url, name string) (*pgxpool.Config, error) {
	conf, err := pgxpool.ParseConfig(url)
	if err != nil {
		return nil, fault.New("internal/storage/kv/postgres.configure", fault.Invalid, "the connection string of PostgreSQL is malformed: %s", malformed(err))
	}
	c := conf.ConnConfig
	if c.ConnectTimeout == 0 {
		c.ConnectTimeout = connectTimeout
	}
	if len(c.Fallbacks) > 0 && c.ValidateConnect == nil {
		c.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsReadWrite // of several servers, the one that takes writes
	}
	if !strings.Contains(url, "default_query_exec_mode") {
		// Unnamed statements, whose types this side remembers: one round trip each, like prepared ones.
		c.DefaultQueryExecMode = pgx.QueryExecModeCacheDescribe
	}
	c.RuntimeParams["application_name"] = "streamgate " + name // poolers reject most other parameters
	return conf, nil
}

// connections are the open connections to PostgreSQL.
type connections struct {
	all   *pgxpool.Pool // for transactions
	lease *pgxpool.Pool // for the lease alone, which must not wait for transactions
}

// leaseConnections is one, and some that a server which was cut off has not closed yet: pgx waits for that for up to 15 s.
const leaseConnections = 16

// connect makes new pools, which connect when they are used.
func connect(ctx context.Context, conf *pgxpool.Config) (*connections, error) {
	all, err := pgxpool.NewWithConfig(ctx, conf.Copy())
	if err != nil {
		return nil, err
	}
	few := conf.Copy()
	few.MaxConns, few.MinConns, few.MinIdleConns = leaseConnections, 0, 0
	lease, err := pgxpool.NewWithConfig(ctx, few)
	if err != nil {
		all.Close()
		return nil, err
	}
	return &connections{all, lease}, nil
}

// close closes all connections, each when its transaction has ended.
func (c *connections) close() {
	c.lease.Close()
	c.all.Close()
}

// reconnect replaces all connections. The old ones can lead to a server that is cut off or is not the primary any
// more, and would count towards the limit of their pool until pgx gives them up.
func (e *Engine) reconnect() {
	next, err := connect(context.Background(), e.conf)
	if err != nil {
		return // never: the same configuration worked before
	}
	go e.connections.Swap(next).close() // ends with the transactions
}

// acquire waits for a connection for a transaction. If all are replaced meanwhile, it waits for a new one.
func (e *Engine) acquire(ctx context.Context) (*pgxpool.Conn, error) {
	for {
		from := e.connections.Load()
		c, err := from.all.Acquire(ctx)
		if err == nil {
			if err = e.locate(ctx, c); err == nil {
				return c, nil
			}
			c.Release()
			return nil, err
		}
		if ctx.Err() != nil || e.connections.Load() == from {
			return nil, err
		}
	}
}
