package kv

import (
	"context"
	"errors"
	"time"

	"go.uber.org/zap"
)

// Engine stores the rows of a DB in the order of their keys. Badger is the embedded one; see
// UseEngine for others, and package kvtest for the suite that specifies them.
type Engine interface {
	// View calls fn with a snapshot, which is only valid inside fn.
	View(fn func(Reader) error) error
	// ViewAll is View for reading a whole database, which can take hours.
	ViewAll(fn func(Reader) error) error
	// ViewRow calls fn with a row, which is only valid inside fn. It fails with NotFound if there is none.
	ViewRow(key []byte, fn func(Row) error) error
	// ViewRows calls fn with the rows of a snapshot that exist, and the places of their keys, in any order.
	ViewRows(keys [][]byte, fn func(i int, r Row) error) error
	// ViewFolders calls fn with the different names between a prefix and the next slash in the keys.
	ViewFolders(prefix []byte, fn func(name []byte)) error
	// Update calls fn and commits all its writes, or none. It fails with ErrConflict if another
	// transaction changed what fn has read.
	Update(fn func(Writer) error) error
	// Run does the upkeep of the database until ctx ends.
	Run(ctx context.Context) error
	Close() error
}

// ErrConflict says that a transaction can be repeated.
var ErrConflict = errors.New("another transaction changed a row that this one read")

// Reader reads rows.
type Reader interface {
	// Get returns a row, NotFound if there is none.
	Get(key []byte) (Row, error)
	// Rows finds rows whose keys have the prefix. With values, it reads ahead.
	Rows(prefix []byte, values bool) Rows
}

// Writer is a Reader that also sees its own writes, except in Rows.
type Writer interface {
	Reader
	// Put sets a row, which expires at a time unless that is zero. The caller does not change key and
	// value until the transaction has ended.
	Put(key, value []byte, format byte, expires time.Time) error
	Delete(key []byte) error
}

// Row is a row of a snapshot. It is valid until the next row is read.
type Row interface {
	Key() []byte
	Format() byte
	Size() int64        // of the value; an estimate for large ones
	Expires() time.Time // zero for never
	// Value calls fn with the value, which fn must not keep.
	Value(fn func([]byte) error) error
}

// Rows walks over rows in ascending order. Close it.
type Rows interface {
	Seek(key []byte)
	Next()
	// Row returns the current row, nil after the last one.
	Row() Row
	// Err returns why Row is nil, if not because of the end.
	Err() error
	Close()
}

// UseEngine returns a database over an engine. Close closes the engine.
func UseEngine(e Engine, log *zap.Logger) *DB {
	return &DB{engine: e, log: log, writes: newWrites()}
}
