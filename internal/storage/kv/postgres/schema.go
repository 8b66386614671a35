package postgres

import (
	"context"
	_ "embed"

	"go.uber.org/zap"
)

// oneAtATime begins a transaction that changes the schema. Several processes may start at the same time.
const oneAtATime = `SELECT pg_advisory_xact_lock(7355608);`

// schema creates what is missing. IF NOT EXISTS would not do: it needs the right to create tables even if they exist, and
// for an index it first takes a lock that blocks the leader's writes.
const schema = oneAtATime + `
DO $$ BEGIN
	IF NOT EXISTS (SELECT FROM pg_tables WHERE schemaname = current_schema() AND tablename = 'streamgate_rows') THEN
		CREATE TABLE streamgate_rows (
			key bytea PRIMARY KEY,
			format smallint NOT NULL,
			value bytea NOT NULL,
			expires timestamptz
		);
	END IF;
	IF NOT EXISTS (SELECT FROM pg_indexes WHERE schemaname = current_schema() AND indexname = 'streamgate_rows_expires') THEN
		CREATE INDEX streamgate_rows_expires ON streamgate_rows (expires) WHERE expires IS NOT NULL;
	END IF;
	IF NOT EXISTS (SELECT FROM pg_tables WHERE schemaname = current_schema() AND tablename = 'streamgate_lease') THEN
		CREATE TABLE streamgate_lease (
			one boolean PRIMARY KEY DEFAULT true CHECK (one),
			epoch bigint NOT NULL,
			node text NOT NULL,
			address text NOT NULL,
			until timestamptz NOT NULL
		);
	END IF;
END $$;
INSERT INTO streamgate_lease (epoch, node, address, until) VALUES (1, '', '', '-infinity') ON CONFLICT DO NOTHING;
`

// views creates the views of docs/postgresql.md, which are for operators: StreamGate does not read them.
//
//go:embed views.sql
var views string

// hasViews is true if all views exist, and read the newest format that views.sql names.
const hasViews = `(SELECT count(*) = 3 FROM pg_views WHERE schemaname = current_schema()
	AND viewname IN ('streamgate_videos', 'streamgate_events', 'streamgate_audit')
	AND EXISTS (SELECT FROM pg_proc WHERE oid = to_regproc('streamgate_json') AND prosrc ~ 'format IN [^)]* 7[,)]'))`

// createTables creates the tables unless they exist, and then tries the same for the views.
func (e *Engine) createTables(ctx context.Context) error {
	if e.tables.Load() {
		return nil
	}
	err := e.define(ctx, schema)
	e.tables.Store(err == nil)
	if ctx.Err() == nil {
		e.note(err)
	}
	if err != nil {
		return explain(err)
	}
	if err := e.createViews(ctx); err != nil && ctx.Err() == nil {
		e.cfg.Log.Warn("SQL views not created; the leader retries every minute", zap.Error(explain(err)))
	}
	return nil
}

// createViews creates the views unless they exist. It does not wait long for a query that uses one of them.
func (e *Engine) createViews(ctx context.Context) error {
	if e.views.Load() {
		return nil
	}
	err := e.define(ctx, `SET LOCAL lock_timeout = 500;`+oneAtATime+`DO $views$ BEGIN IF NOT `+hasViews+` THEN `+views+` END IF; END $views$`)
	e.views.Store(err == nil)
	return err
}

// define runs commands in one message. That makes them one transaction, which never waits for this process. Names in
// them belong to the schema of the tables.
func (e *Engine) define(ctx context.Context, commands string) error {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	c, err := e.connections.Load().lease.Acquire(ctx)
	if err != nil {
		return err
	}
	defer c.Release()
	if err := e.locate(ctx, c); err != nil {
		return err
	}

	var isReplica bool
	if err := c.QueryRow(ctx, `SELECT pg_is_in_recovery()`).Scan(&isReplica); err != nil {
		return err
	}
	if isReplica {
		return errInRecovery()
	}
	return c.Conn().PgConn().Exec(ctx, e.qualify(`SET TRANSACTION ISOLATION LEVEL READ COMMITTED; SET LOCAL search_path TO {schema};`)+commands).Close()
}
