package postgres

import (
	"bytes"

	"github.com/jackc/pgx/v5"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// Look-ups are single statements without a transaction around them, because each is a snapshot by itself. So they cost
// one round trip instead of three.

const unexpired = `(expires IS NULL OR expires > now())`

// ViewRow implements kv.Engine.
func (e *Engine) ViewRow(key []byte, fn func(kv.Row) error) error {
	found := false
	err := e.ViewRows([][]byte{key}, func(_ int, r kv.Row) error {
		found = true
		return fn(r)
	})
	if err == nil && !found {
		return fault.New("internal/storage/kv/postgres.ViewRow", fault.NotFound, "no such row")
	}
	return err
}

// ViewRows implements kv.Engine.
func (e *Engine) ViewRows(keys [][]byte, fn func(i int, r kv.Row) error) error {
	if len(keys) == 0 {
		return nil
	}
	query, argument := `SELECT 1::bigint, key, format, expires, value FROM {schema}.streamgate_rows WHERE key = $1 AND `+unexpired, any(keys[0])
	if len(keys) > 1 {
		query, argument = `SELECT k.n, r.key, format, expires, value FROM unnest($1::bytea[]) WITH ORDINALITY AS k (key, n) JOIN {schema}.streamgate_rows r ON r.key = k.key WHERE `+unexpired, keys
	}
	return e.query(query, func(rows pgx.Rows) error {
		var n int
		r := &row{}
		if err := rows.Scan(&n, &r.key, &r.format, &r.until, &r.value); err != nil {
			return raw(err)
		}
		r.size = int64(len(r.value))
		return fn(n-1, r)
	}, argument)
}

// ViewFolders implements kv.Engine. PostgreSQL jumps from folder to folder itself.
func (e *Engine) ViewFolders(prefix []byte, fn func(name []byte)) error {
	const query = `WITH RECURSIVE folder (key) AS (
		(SELECT r.key FROM {schema}.streamgate_rows r WHERE r.key >= $1 AND ($2::bytea IS NULL OR r.key < $2) ORDER BY r.key LIMIT 1)
		UNION ALL
		SELECT (SELECT r.key FROM {schema}.streamgate_rows r
			WHERE r.key >= CASE position('\x2f'::bytea IN substring(f.key FROM length($1) + 1))
				WHEN 0 THEN f.key || '\x00'::bytea
				ELSE substring(f.key FOR length($1) + position('\x2f'::bytea IN substring(f.key FROM length($1) + 1)) - 1) || '\x30'::bytea END
			AND ($2::bytea IS NULL OR r.key < $2) ORDER BY r.key LIMIT 1)
		FROM folder f WHERE f.key IS NOT NULL
	) SELECT key FROM folder WHERE key IS NOT NULL`
	return e.query(query, func(rows pgx.Rows) error {
		var key []byte
		if err := rows.Scan(&key); err != nil {
			return raw(err)
		}
		if name, _, is := bytes.Cut(key[len(prefix):], []byte{'/'}); is {
			fn(name)
		}
		return nil
	}, prefix, after(prefix))
}

// query calls fn for each row of a result. Errors of fn stay as they are.
func (e *Engine) query(query string, fn func(pgx.Rows) error, args ...any) error {
	ctx, cancel, err := e.transaction()
	if err != nil {
		return err
	}
	defer cancel()
	c, err := e.acquire(ctx)
	if err != nil {
		return explain(err)
	}
	defer c.Release()
	rows, err := c.Query(ctx, e.qualify(query), args...)
	if err != nil {
		return explain(err)
	}
	defer rows.Close()
	for rows.Next() {
		if err := fn(rows); err != nil {
			return err
		}
	}
	return explain(rows.Err())
}
