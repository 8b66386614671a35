// Package kv is a node's key-value store with named buckets: an embedded Badger v4, or another
// Engine. Only this package and those below it import Badger.
//
// With Config.Sync, every commit is on disk before the call returns. The catalog and the
// journals depend on that; caches do not use it. All methods are safe for concurrent use.
//
// Every row has a format number, see Bucket.WithFormat.
package kv

import (
	"cmp"
	"context"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

// probeInterval is how often Run tests writing after a write has failed.
const probeInterval = 2 * time.Second

// maxMemoryValue limits values in an in-memory database. It has no value log for larger ones,
// and Badger would panic.
const maxMemoryValue = 1 << 20

// Config of a database.
type Config struct {
	Dir        string // folder; empty for an in-memory database
	Sync       bool   // fsync every commit
	CacheBytes int64  // block cache, 0 for 64 MiB
	// CommitBytes is the approximate maximum size of a transaction, 0 for 2 MiB. The number of
	// rows is limited to a tenth of it. Memory use may grow by twenty times this value.
	CommitBytes int64
	Reserve     int64 // bytes to keep free on the disk, 0 for DefaultReserve
	// Bulk is for tens of thousands of large values that are written once and deleted with the
	// folder. It disables caching, compaction, garbage collection and conflict detection, and
	// needs no Run.
	Bulk bool
	Log  *zap.Logger
}

// DB is an open database. Close it once, after everything that uses it has stopped.
type DB struct {
	engine   Engine
	log      *zap.Logger
	dir      string // empty for a database that is not on this machine's disk
	reserve  int64
	maxValue int                       // bytes; 0 for no limit
	purge    func(prefix []byte) error // nil unless the database is embedded
	*writes
}

// writes says how writing goes.
type writes struct {
	trouble atomic.Pointer[error] // error of the last write
	failed  chan struct{}         // capacity 1; receives when a write fails after a successful one
}

func newWrites() *writes { return &writes{failed: make(chan struct{}, 1)} }

// Open opens or creates the database in cfg.Dir. It fails with Unavailable if another process
// uses the folder or the disk is full, and with Corrupt, having changed nothing, if a file is damaged.
func Open(cfg Config) (*DB, error) {
	log := cfg.Log
	if log == nil {
		log = zap.NewNop()
	}
	if cfg.CacheBytes == 0 {
		cfg.CacheBytes = 64 << 20
	}
	db := &DB{log: log, dir: cfg.Dir, reserve: cmp.Or(cfg.Reserve, DefaultReserve), writes: newWrites()}
	if cfg.Dir == "" {
		db.maxValue = maxMemoryValue
	} else if err := os.MkdirAll(cfg.Dir, 0o700); err != nil {
		return nil, fault.As("internal/storage/kv.Open", fault.Unavailable, err)
	}
	err := db.checkSpace("internal/storage/kv.Open", db.reserve/deleteShare)
	if err != nil {
		return nil, err
	}
	opened, err := openBadger(cfg, log)
	if err != nil {
		return nil, err
	}
	db.engine = opened
	db.purge = opened.purge
	return db, nil
}

// Close flushes and closes the database. Later calls fail.
func (db *DB) Close() error { return fault.Wrap("internal/storage/kv.Close", db.engine.Close()) }

// Run does the engine's upkeep and, after a write has failed, tests when writing works again. It
// runs until ctx ends.
func (db *DB) Run(ctx context.Context) error {
	var upkeep sync.WaitGroup
	defer upkeep.Wait()
	upkeep.Go(func() {
		if err := db.engine.Run(ctx); err != nil && ctx.Err() == nil {
			db.log.Error("upkeep of the database ended", zap.Error(err))
		}
	})
	var again <-chan time.Time
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-db.failed:
			again = time.After(probeInterval)
		case <-again:
			if again = nil; db.WriteError() != nil && db.probe() != nil { // WriteError returns the error
				again = time.After(probeInterval)
			}
		}
	}
}
