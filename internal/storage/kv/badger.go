package kv

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv/inspect"
)

// A bulk database stores only tiny values with its keys, and has small tables: 30,000 keys fill
// six. At fifteen tables, writes would stall.
const (
	bulkTable = 1 << 20
	bulkValue = 64
)

// badgerEngine is the embedded Engine.
type badgerEngine struct {
	db      *badger.DB
	witness *inspect.Witness // nil unless commits are synced
	log     *zap.Logger

	// commits is held exclusively while a prefix is dropped. Badger fails a commit meanwhile, or deadlocks with it.
	commits sync.RWMutex
	churn   atomic.Int64 // bytes that may have become garbage since Run has last looked
}

func openBadger(cfg Config, log *zap.Logger) (*badgerEngine, error) {
	opts := badger.DefaultOptions(cfg.Dir).
		WithSyncWrites(cfg.Sync).
		WithLogger(badgerLog{log.Named("badger").Sugar()}).
		WithBlockCacheSize(cfg.CacheBytes).
		WithMemTableSize(memtable(cfg.CommitBytes)).
		WithValueThreshold(4 << 10).
		WithValueLogFileSize(logFileSize(cfg.Dir)).
		WithCompression(options.None). // most values are encrypted and do not compress
		WithNumCompactors(2).          // the minimum; each polls for work 20 times a second
		WithMetricsEnabled(false)
	if cfg.CommitBytes != 0 {
		opts = opts.WithNumMemtables(2) // they are large
	}
	if cfg.Bulk {
		opts = opts.WithMemTableSize(bulkTable).WithNumMemtables(2).WithValueThreshold(bulkValue).
			WithValueLogFileSize(maxLogFile).WithBlockCacheSize(0).WithNumCompactors(0).WithDetectConflicts(false)
	}
	if cfg.Dir == "" {
		opts = opts.WithInMemory(true).WithValueThreshold(maxMemoryValue)
	}

	var err error
	switch {
	case cfg.Bulk:
		err = checkTables(cfg.Dir)
	case cfg.Dir != "":
		err = prepare(cfg.Dir, log)
	}
	if err != nil {
		return nil, err
	}

	db, err := badger.Open(opts)
	if err != nil {
		return nil, fault.As("internal/storage/kv.Open", fault.Unavailable, fmt.Errorf("folder %q: %w", cfg.Dir, err))
	}

	engine := &badgerEngine{db: db, log: log}
	if cfg.Sync && cfg.Dir != "" {
		engine.witness, err = inspect.NewWitness(cfg.Dir, db.MaxVersion())
		if err != nil {
			return nil, fault.As("internal/storage/kv.Open", fault.Unavailable, errors.Join(err, db.Close()))
		}
	}
	return engine, nil
}

// memtable returns the memtable size for transactions of up to commit bytes. Badger limits them to
// 15 % of the memtable.
func memtable(commit int64) int64 { return max(16<<20, commit*100/15) }

// View implements Engine.
func (b *badgerEngine) View(fn func(Reader) error) error {
	return b.db.View(func(t *badger.Txn) error { return fn((*badgerTxn)(t)) })
}

// ViewAll implements Engine.
func (b *badgerEngine) ViewAll(fn func(Reader) error) error { return b.View(fn) }

// Update implements Engine.
func (b *badgerEngine) Update(fn func(Writer) error) error {
	if b.db.IsClosed() {
		return badger.ErrDBClosed
	}

	t := b.db.NewTransaction(true)
	defer t.Discard()
	w := badgerWriter{badgerTxn: (*badgerTxn)(t)}
	if err := fn(&w); err != nil {
		return err
	}

	b.commits.RLock()
	defer b.commits.RUnlock()
	err := t.Commit()
	if errors.Is(err, badger.ErrConflict) {
		return ErrConflict
	}

	if err == nil && w.hasWritten {
		b.witness.Committed()
		b.churn.Add(w.churn)
	}
	return err
}

// Close implements Engine.
func (b *badgerEngine) Close() error {
	_ = b.witness.Close() // it buffers nothing, and Badger deletes its file
	return b.db.Close()
}

// badgerTxn is a Reader.
type badgerTxn badger.Txn

// Get implements Reader.
func (t *badgerTxn) Get(key []byte) (Row, error) {
	item, err := (*badger.Txn)(t).Get(key)
	switch {
	case errors.Is(err, badger.ErrKeyNotFound):
		return nil, fault.As("internal/storage/kv.Get", fault.NotFound, err)
	case err != nil:
		return nil, err
	}
	return badgerRow{item}, nil
}

// badgerWriter is a Writer.
type badgerWriter struct {
	*badgerTxn
	hasWritten bool // otherwise its commit gets no version
	churn      int64
}

// Put implements Writer.
func (w *badgerWriter) Put(key, value []byte, format byte, expires time.Time) error {
	e := badger.NewEntry(key, value).WithMeta(format)
	if !expires.IsZero() {
		e.ExpiresAt = uint64(expires.Unix()) + 1 // rounded up: a nonce that expired early could be used twice
	}
	w.churn += int64(len(key) + len(value)) // it may replace as much
	return w.wrote((*badger.Txn)(w.badgerTxn).SetEntry(e))
}

// Delete implements Writer.
func (w *badgerWriter) Delete(key []byte) error {
	w.churn += minWaste // the value may have any size
	return w.wrote((*badger.Txn)(w.badgerTxn).Delete(key))
}

// wrote notes the outcome of a write, and classifies its error.
func (w *badgerWriter) wrote(err error) error {
	w.hasWritten = w.hasWritten || err == nil
	if errors.Is(err, badger.ErrTxnTooBig) {
		return fault.As("internal/storage/kv.Update", fault.TooLarge, err)
	}
	return err
}

// Rows implements Reader.
func (t *badgerTxn) Rows(prefix []byte, values bool) Rows {
	opts := badger.DefaultIteratorOptions
	opts.PrefetchValues = values
	opts.Prefix = prefix
	return badgerRows{(*badger.Txn)(t).NewIterator(opts)}
}

type badgerRows struct{ *badger.Iterator }

// Row implements Rows.
func (r badgerRows) Row() Row {
	if !r.Valid() {
		return nil
	}
	return badgerRow{r.Item()}
}

// Err implements Rows.
func (r badgerRows) Err() error { return nil }

type badgerRow struct{ *badger.Item }

// Format returns Badger's user byte. It is 0 in rows of the first release.
func (r badgerRow) Format() byte { return r.UserMeta() }

// Expires implements Row.
func (r badgerRow) Expires() time.Time {
	if at := r.ExpiresAt(); at != 0 {
		return time.Unix(int64(at), 0)
	}
	return time.Time{}
}

// Size implements Row.
func (r badgerRow) Size() int64 { return r.ValueSize() }

// badgerLog logs Badger's messages, with info lowered to debug.
type badgerLog struct{ log *zap.SugaredLogger }

func (l badgerLog) Errorf(f string, a ...any) { l.log.Errorf(f, a...) }
func (l badgerLog) Infof(f string, a ...any)  { l.log.Debugf(f, a...) }
func (l badgerLog) Debugf(f string, a ...any) { l.log.Debugf(f, a...) }

// Warningf also lowers the statistics of the block cache, which Badger repeats every minute, even while it is idle.
func (l badgerLog) Warningf(f string, a ...any) {
	if strings.Contains(f, "might be too small") || strings.HasPrefix(f, "Cache life expectancy") {
		l.log.Debugf(f, a...)
		return
	}
	l.log.Warnf(f, a...)
}
