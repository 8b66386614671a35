package postgres

import (
	"context"
	"errors"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// maxPause is the longest pause after a conflict, so that the same transactions do not meet again.
const maxPause = 10 * time.Millisecond

// View implements kv.Engine.
func (e *Engine) View(fn func(kv.Reader) error) error {
	ctx, cancel, err := e.transaction()
	if err != nil {
		return err
	}
	defer cancel()
	return e.begin(ctx, "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; "+limitIdle(e.idle)+"; SELECT "+anyEpoch, func(t *txn) error { return fn(t) })
}

// Update implements kv.Engine. It sends the writes together when fn has returned.
func (e *Engine) Update(fn func(kv.Writer) error) error {
	ctx, cancel, err := e.transaction()
	if err != nil {
		return err
	}
	defer cancel()
	err = e.fenced(ctx, "SERIALIZABLE", func(t *txn) error {
		t.writes = map[string]*write{}
		if err := fn(t); err != nil {
			return err
		}
		return t.flush()
	})
	if isConflict(err) {
		time.Sleep(rand.N(maxPause))
		return kv.ErrConflict
	}
	return err
}

// fenced runs fn in a transaction that only the leader can begin, and that a takeover waits for.
func (e *Engine) fenced(ctx context.Context, isolation string, fn func(*txn) error) error {
	err := e.begin(ctx, "BEGIN ISOLATION LEVEL "+isolation+"; "+e.lock("ROW SHARE")+"; SELECT epoch FROM {schema}.streamgate_lease", fn)
	if errors.Is(err, errFenced) {
		e.lose()
		return errLost()
	}
	return err
}

// limitIdle returns the command that makes PostgreSQL end a transaction, and so release its locks and its snapshot,
// if this process freezes in it.
func limitIdle(d time.Duration) string {
	return "SET LOCAL idle_in_transaction_session_timeout = " + strconv.FormatInt(d.Milliseconds(), 10)
}

// anyEpoch is the answer for transactions that need no lease.
const anyEpoch = "-1"

// begin runs fn in a transaction. The command begins it and ends with a query, which takes the snapshot
// and returns the epoch of the lease, or anyEpoch. Errors of fn itself stay as they are.
func (e *Engine) begin(ctx context.Context, command string, fn func(*txn) error) error {
	t := &txn{ctx: ctx, limit: e.limit, qualify: e.qualify}
	within, cancel := t.query()
	c, err := e.acquire(within)
	cancel()
	if err != nil {
		return explain(err)
	}
	defer c.Release() // which closes it if the transaction has not ended
	t.conn = c.Conn()
	results, err := t.exec(e.qualify(command))
	if err != nil {
		return raw(err)
	}
	if epoch := string(results[len(results)-1].Rows[0][0]); epoch != anyEpoch && epoch != strconv.FormatInt(e.epoch.Load(), 10) {
		err = errFenced
	} else {
		err = fn(t)
	}
	if err != nil {
		_, _ = t.exec("ROLLBACK")
		return err
	}
	_, err = t.exec("COMMIT")
	return raw(err)
}

func isConflict(err error) bool {
	var pg *pgconn.PgError
	return errors.As(err, &pg) && (pg.Code == "40001" || pg.Code == "40P01") // serialization failure, deadlock
}

// txn is a kv.Writer.
type txn struct {
	ctx     context.Context
	limit   time.Duration // of a query
	conn    *pgx.Conn
	qualify func(query string) string
	writes  map[string]*write // by key; nil for a Reader
}

// query returns the context of one query. That of the transaction can last for hours, and a server that is cut off
// never answers.
func (t *txn) query() (context.Context, context.CancelFunc) {
	return context.WithTimeout(t.ctx, t.limit)
}

func (t *txn) exec(commands string) ([]*pgconn.Result, error) {
	ctx, cancel := t.query()
	defer cancel()
	return t.conn.PgConn().Exec(ctx, commands).ReadAll()
}

// write is a change that waits for the end of the transaction.
type write struct {
	value   []byte
	format  byte
	expires *time.Time
	deleted bool
}

// Get implements kv.Reader.
func (t *txn) Get(key []byte) (kv.Row, error) {
	const op = "internal/storage/kv/postgres.Get"
	if w := t.writes[string(key)]; w != nil {
		if w.deleted {
			return nil, fault.New(op, fault.NotFound, "no such row")
		}
		return &row{key: key, format: w.format, value: w.value, size: int64(len(w.value)), until: w.expires}, nil
	}
	ctx, cancel := t.query()
	defer cancel()
	r := &row{key: key}
	err := t.conn.QueryRow(ctx, t.qualify(`SELECT format, expires, value FROM {schema}.streamgate_rows WHERE key = $1 AND (expires IS NULL OR expires > now())`), key).Scan(&r.format, &r.until, &r.value)
	if errors.Is(err, pgx.ErrNoRows) {
		return nil, fault.New(op, fault.NotFound, "no such row")
	}
	r.size = int64(len(r.value))
	return r, raw(err)
}

// Put implements kv.Writer.
func (t *txn) Put(key, value []byte, format byte, expires time.Time) error {
	w := &write{value: value, format: format}
	if value == nil {
		w.value = []byte{}
	}
	if !expires.IsZero() {
		w.expires = &expires
	}
	t.writes[string(key)] = w
	return nil
}

// Delete implements kv.Writer.
func (t *txn) Delete(key []byte) error {
	t.writes[string(key)] = &write{deleted: true}
	return nil
}

// errFenced says that the lease belongs to another owner.
var errFenced = errors.New("the lease is lost")

// flush sends all writes at once.
func (t *txn) flush() error {
	if len(t.writes) == 0 {
		return nil
	}
	var keys, values, deleted [][]byte
	var formats []int16
	var expires []*time.Time
	for _, key := range slices.Sorted(maps.Keys(t.writes)) { // in one order, or transactions would wait for each other
		w := t.writes[key]
		if w.deleted {
			deleted = append(deleted, []byte(key))
			continue
		}
		keys, values, formats, expires = append(keys, []byte(key)), append(values, w.value), append(formats, int16(w.format)), append(expires, w.expires)
	}
	b := &pgx.Batch{}
	if len(keys) > 0 {
		b.Queue(t.qualify(`INSERT INTO {schema}.streamgate_rows (key, format, value, expires) SELECT * FROM unnest($1::bytea[], $2::smallint[], $3::bytea[], $4::timestamptz[])
			ON CONFLICT (key) DO UPDATE SET format = excluded.format, value = excluded.value, expires = excluded.expires`), keys, formats, values, expires)
	}
	if len(deleted) > 0 {
		b.Queue(t.qualify(`DELETE FROM {schema}.streamgate_rows WHERE key = ANY($1::bytea[])`), deleted)
	}
	return raw(t.conn.SendBatch(t.ctx, b).Close())
}

// raw keeps the errors that Update understands, and explains others.
func raw(err error) error {
	if err == nil || isConflict(err) || errors.Is(err, errFenced) {
		return err
	}
	return explain(err)
}
