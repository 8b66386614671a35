package postgres

import (
	"bytes"
	"time"

	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// firstPage and maxPage are how many rows a query reads: one for a look-up, more when the caller goes on.
	firstPage, maxPage = 1, 1024
	// maxPageBytes limits the values of a page.
	maxPageBytes = 4 << 20
)

// row is a kv.Row.
type row struct {
	key    []byte
	format byte
	value  []byte // nil if it was not read
	size   int64
	until  *time.Time // nil for ever
	txn    *txn
}

func (r *row) Key() []byte  { return r.key }
func (r *row) Format() byte { return r.format }
func (r *row) Size() int64  { return r.size }

// Expires implements kv.Row.
func (r *row) Expires() time.Time {
	if r.until == nil {
		return time.Time{}
	}
	return *r.until
}

// Value implements kv.Row.
func (r *row) Value(fn func([]byte) error) error {
	if r.value == nil && r.size > 0 {
		ctx, cancel := r.txn.query()
		defer cancel()
		err := r.txn.conn.QueryRow(ctx, r.txn.qualify(`SELECT value FROM {schema}.streamgate_rows WHERE key = $1`), r.key).Scan(&r.value)
		if err != nil {
			return raw(err)
		}
	}
	return fn(r.value)
}

// rows is a kv.Rows that reads pages of growing size.
type rows struct {
	txn    *txn
	prefix []byte
	end    []byte // first key after the prefix, nil for none
	values bool
	page   []*row
	at     int
	size   int  // of the next page
	last   bool // the page is the last one
	err    error
}

// Rows implements kv.Reader.
func (t *txn) Rows(prefix []byte, values bool) kv.Rows {
	return &rows{txn: t, prefix: prefix, end: after(prefix), values: values}
}

// after returns the first key behind all keys with a prefix, nil if there is none.
func after(prefix []byte) []byte {
	end := bytes.Clone(prefix)
	for i := len(end) - 1; i >= 0; i-- {
		if end[i] < 0xff {
			end[i]++
			return end[:i+1]
		}
	}
	return nil
}

// Seek implements kv.Rows.
func (r *rows) Seek(key []byte) {
	if bytes.Compare(key, r.prefix) < 0 {
		key = r.prefix
	}
	r.size = firstPage
	if r.values {
		r.size = 64
	}
	r.read(key, true)
}

// read reads the page that begins at a key, or after it.
func (r *rows) read(from []byte, inclusive bool) {
	r.page, r.at, r.last = r.page[:0], 0, false
	compare, what := ">", "NULL::bytea"
	if inclusive {
		compare = ">="
	}
	if r.values || r.size == firstPage {
		what = "value"
	}
	query := `SELECT key, format, octet_length(value), expires, ` + what + ` FROM {schema}.streamgate_rows
		WHERE key ` + compare + ` $1 AND ($2::bytea IS NULL OR key < $2) AND (expires IS NULL OR expires > now()) ORDER BY key LIMIT $3`
	ctx, cancel := r.txn.query()
	defer cancel()
	found, err := r.txn.conn.Query(ctx, r.txn.qualify(query), from, r.end, r.size)
	if err != nil {
		r.err = raw(err)
		return
	}
	defer found.Close()
	bytes := 0
	for found.Next() {
		one := &row{txn: r.txn}
		if err := found.Scan(&one.key, &one.format, &one.size, &one.until, &one.value); err != nil {
			r.err = raw(err)
			return
		}
		r.page = append(r.page, one)
		bytes += len(one.value)
	}
	if r.err = raw(found.Err()); r.err != nil {
		r.page = r.page[:0]
		return
	}
	r.last = len(r.page) < r.size
	if r.size = min(r.size*8, maxPage); bytes > 0 {
		r.size = max(1, min(r.size, maxPageBytes/(bytes/len(r.page)+1)))
	}
}

// Next implements kv.Rows.
func (r *rows) Next() {
	if r.at++; r.at < len(r.page) || r.last || r.err != nil || len(r.page) == 0 {
		return
	}
	r.read(r.page[len(r.page)-1].key, false)
}

// Row implements kv.Rows.
func (r *rows) Row() kv.Row {
	if r.err != nil || r.at >= len(r.page) {
		return nil
	}
	return r.page[r.at]
}

// Err implements kv.Rows.
func (r *rows) Err() error { return r.err }

// Close implements kv.Rows.
func (r *rows) Close() {}
