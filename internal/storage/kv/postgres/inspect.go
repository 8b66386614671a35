package postgres

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// inspectTimeout bounds Inspect.
	inspectTimeout = 5 * time.Second
	// oldestVersion is PostgreSQL 13, as server_version_num has it.
	oldestVersion = 130000
	// farAway is the round trip above which an edge's request for many keys can time out.
	farAway = 5 * time.Millisecond
	// pings is how often Inspect measures the round trip.
	pings = 5
)

// Report says whether an origin can use a database.
type Report struct {
	Version   string        // of the server, such as 15.14
	RoundTrip time.Duration // the shortest of a few
	Tables    bool          // StreamGate's tables exist
	Leader    string        // the node that holds the lease, empty if none does
	Problems  []Problem
}

// Problem is a fault of a database, and how to mend it.
type Problem struct {
	Fatal     bool // an origin cannot run; otherwise it is a warning
	Says, Fix string
}

// facts are what the server says about itself and about the user's rights. Names are quoted for SQL.
type facts struct {
	version                          int
	user, schema                     string // schema is empty if the user may use none of its search_path
	readOnly, mayCreate, views, owns bool
	tables                           int
}

const factsQuery = `SELECT current_setting('server_version'), current_setting('server_version_num')::integer,
	quote_ident(current_user), coalesce(quote_ident(current_schema()), ''), current_setting('transaction_read_only') = 'on',
	coalesce(has_schema_privilege(current_schema(), 'CREATE'), false), ` + hasViews + `, count(*),
	coalesce(bool_and(has_table_privilege(c.oid, 'SELECT') AND has_table_privilege(c.oid, 'INSERT') AND has_table_privilege(c.oid, 'UPDATE')
		AND has_table_privilege(c.oid, 'DELETE')), true)
	FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
	WHERE n.nspname = current_schema() AND c.relname IN ('streamgate_rows', 'streamgate_lease')`

// Inspect checks the database of a connection string. It changes nothing and does not take the lease, so it is safe beside
// running origins. It fails if it cannot connect; fault.Detail then says what to do.
func Inspect(ctx context.Context, url string) (r Report, err error) {
	const op = "internal/storage/kv/postgres.Inspect"
	conf, err := configure(url, "doctor")
	if err != nil {
		return r, fault.Wrap(op, err)
	}
	ctx, cancel := context.WithTimeout(ctx, inspectTimeout)
	defer cancel()
	c, err := pgx.ConnectConfig(ctx, conf.ConnConfig)
	if err != nil {
		return r, fault.Wrap(op, explain(err))
	}
	defer c.Close(ctx)
	err = r.read(ctx, c)
	return r, fault.Wrap(op, explain(err))
}

func (r *Report) read(ctx context.Context, c *pgx.Conn) error {
	var f facts
	// In a transaction, which a pooler in statement mode refuses.
	err := pgx.BeginTxFunc(ctx, c, pgx.TxOptions{BeginQuery: "BEGIN; " + limitIdle(inspectTimeout)}, func(t pgx.Tx) error {
		return t.QueryRow(ctx, factsQuery).Scan(&r.Version, &f.version, &f.user, &f.schema, &f.readOnly, &f.mayCreate, &f.views, &f.tables, &f.owns)
	})
	if err != nil {
		return err
	}
	r.Version, _, _ = strings.Cut(r.Version, " ")
	if r.Tables = f.tables == 2; r.Tables && f.owns {
		if err := c.QueryRow(ctx, `SELECT coalesce((SELECT node FROM streamgate_lease WHERE until > now()), '')`).Scan(&r.Leader); err != nil {
			return err
		}
	}
	r.RoundTrip = inspectTimeout
	for range pings {
		sent := time.Now()
		if err := c.Ping(ctx); err != nil {
			return err
		}
		r.RoundTrip = min(r.RoundTrip, time.Since(sent))
	}
	r.judge(f)
	return nil
}

// judge lists the problems.
func (r *Report) judge(f facts) {
	add := func(fatal bool, says, fix string) { r.Problems = append(r.Problems, Problem{fatal, says, fix}) }
	grant := fmt.Sprintf("as the database's owner, run: GRANT CREATE ON SCHEMA %s TO %s", f.schema, f.user)
	if f.version < oldestVersion {
		add(true, "PostgreSQL "+r.Version+" is too old", "upgrade it to release 13 or later")
	}
	if f.readOnly {
		add(true, "the server is read-only, such as a standby", "name the primary, or all servers, in the connection string")
	}
	switch {
	case f.schema == "":
		add(true, "user "+f.user+" may use no schema of its search_path", "as the database's owner, run: GRANT USAGE, CREATE ON SCHEMA public TO "+f.user)
	case !f.owns:
		add(true, "user "+f.user+" may not read and write StreamGate's tables",
			fmt.Sprintf("as a superuser, run: ALTER TABLE streamgate_rows OWNER TO %[1]s; ALTER TABLE streamgate_lease OWNER TO %[1]s", f.user))
	case !r.Tables && !f.mayCreate:
		add(true, "user "+f.user+" may not create tables in schema "+f.schema, grant)
	case !f.views && !f.mayCreate:
		add(false, "the SQL views are missing, and user "+f.user+" may not create them", grant)
	}
	if r.RoundTrip > farAway {
		add(false, fmt.Sprintf("a round trip takes %v, so edges may time out waiting for keys", r.RoundTrip.Round(100*time.Microsecond)),
			"run the origins in the database's region, ideally within 1 ms of it")
	}
}
