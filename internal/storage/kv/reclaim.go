package kv

import (
	"context"
	"errors"
	"math"
	"path/filepath"
	"time"

	"github.com/dgraph-io/badger/v4"
	"go.uber.org/zap"
	"golang.org/x/sys/unix"
)

// Badger learns of garbage only in a compaction, and compacts only after many writes. So a quiet database would keep the
// space of deleted values for ever. Run compares the files with the live rows, and forces both steps.

const (
	// reclaimEvery is the least time between two looks. They take at most one part in reclaimShare of the time.
	reclaimEvery = 30 * time.Second
	reclaimShare = 50
	// retryAfter is when garbage is collected again that has stayed, for example because a backup was reading it.
	retryAfter = time.Hour
	// minWaste is the least garbage that is worth a compaction.
	minWaste = 8 << 20
	// gcRatio is the share of garbage at which a value-log file is rewritten.
	gcRatio = 0.15

	// The newest value-log file cannot be collected, so files are small. Each is open and mapped, so they grow with the
	// database.
	minLogFile, maxLogFile = 64 << 20, 256 << 20
	logFilesWanted         = 1000
)

func logFileSize(dir string) int64 {
	total, _ := spaceOf(dir, "*.vlog")
	return min(max(total/logFilesWanted, minLogFile), maxLogFile)
}

// spaceOf returns the disk space of some files, and of the largest. The newest value-log file is sparse.
func spaceOf(dir, pattern string) (total, largest int64) {
	const blockBytes = 512
	names, _ := filepath.Glob(filepath.Join(dir, pattern)) // fails only for a malformed pattern
	for _, name := range names {
		var s unix.Stat_t
		if unix.Stat(name, &s) == nil { // a compaction may have deleted it
			total += s.Blocks * blockBytes
			largest = max(largest, s.Blocks*blockBytes)
		}
	}
	return total, largest
}

// Run gives the space of deleted and replaced values back.
func (b *badgerEngine) Run(ctx context.Context) error {
	if b.db.Opts().InMemory {
		return nil
	}

	b.churn.Add(minWaste) // of earlier runs
	r := reclaimer{badgerEngine: b}
	for pause := reclaimEvery; ; {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(pause):
		}

		scanTime, err := r.look(ctx)
		if err != nil && ctx.Err() == nil {
			b.log.Warn("disk space not reclaimed yet", zap.String("folder", b.db.Opts().Dir), zap.Error(err))
			b.churn.Add(minWaste)
		}
		pause = max(reclaimEvery, reclaimShare*scanTime)
	}
}

// reclaimer is the state of Run.
type reclaimer struct {
	*badgerEngine
	left int64     // waste that the last collection could not free
	at   time.Time // of that collection
}

// look collects garbage if there is enough. It returns how long it took to measure that.
func (r *reclaimer) look(ctx context.Context) (scanTime time.Duration, err error) {
	if r.left > 0 && time.Since(r.at) > retryAfter {
		r.left = 0
	}
	if r.churn.Load() < minWaste {
		return 0, nil
	}
	r.churn.Store(0)

	began := time.Now()
	waste, tables := r.measure(ctx)
	scanTime = time.Since(began)
	r.left = min(r.left, waste)
	if waste-r.left < max(minWaste, tables/10) { // a compaction rewrites all tables
		return scanTime, nil
	}

	if err := r.compact(ctx); err != nil {
		return scanTime, err
	}
	if err := r.collect(ctx, gcRatio); err != nil {
		return scanTime, err
	}
	r.left, _ = r.measure(ctx)
	r.at = time.Now()
	return scanTime, nil
}

// measure returns how much more space the files take than the live rows, and the space of the tables. It reads only keys.
func (b *badgerEngine) measure(ctx context.Context) (waste, tables int64) {
	logs, _ := spaceOf(b.db.Opts().Dir, "*.vlog")
	tables, _ = spaceOf(b.db.Opts().Dir, "*.sst")

	t := b.db.NewTransaction(false)
	defer t.Discard()
	rows := t.NewIterator(badger.IteratorOptions{})
	defer rows.Close()

	waste = logs + tables
	for rows.Rewind(); rows.Valid() && ctx.Err() == nil; rows.Next() {
		waste -= rows.Item().EstimatedSize()
	}
	return waste, tables
}

// compact merges the memtable and all tables, which drops the dead rows and counts them for each value-log file.
func (b *badgerEngine) compact(ctx context.Context) error {
	// Badger writes through memory maps, so it must not run out of space. One step rewrites level 0 and its target.
	need := b.db.Opts().MemTableSize
	for _, level := range b.db.Levels() {
		if level.Level == 0 || level.IsBaseLevel {
			need += level.Size
		}
	}
	free, err := Free(b.db.Opts().Dir)
	if err != nil || ctx.Err() != nil {
		return errors.Join(err, ctx.Err())
	}
	if free < need {
		return errors.New("the disk has no room for a compaction")
	}

	// Only dropping an existing prefix flushes the memtable. The first and the last key make it overlap all tables.
	marker := []byte(ProbeBucket + "\x00compact")
	err = b.Update(func(w Writer) error {
		return errors.Join(w.Delete([]byte{0}), w.Delete([]byte{math.MaxUint8}), w.Put(marker, nil, 0, time.Time{}))
	})
	if err != nil {
		return err
	}
	b.churn.Add(-2 * minWaste) // those deletions make no garbage

	if err := b.drop(marker); err != nil {
		return err
	}
	return b.db.Flatten(1)
}

func (b *badgerEngine) drop(prefix []byte) error {
	b.commits.Lock()
	defer b.commits.Unlock()
	b.witness.Suspend()
	return b.db.DropPrefix(prefix)
}

// collect rewrites the value-log files that have a share of garbage. On a full disk, it takes only those whose live
// values fit.
func (b *badgerEngine) collect(ctx context.Context, ratio float64) error {
	dir := b.db.Opts().Dir
	_, largest := spaceOf(dir, "*.vlog")
	for ctx.Err() == nil {
		free, err := Free(dir)
		if err != nil {
			return err
		}

		mayBeLive := float64(free/2) / float64(largest+1)
		err = b.db.RunValueLogGC(min(max(ratio, 1-mayBeLive), 0.99))
		if errors.Is(err, badger.ErrNoRewrite) {
			return nil
		}
		if err != nil {
			return err
		}
		b.witness.Suspend()
	}
	return ctx.Err()
}

// purge rewrites the tables that have keys with a prefix, and then every value-log file that has garbage.
func (b *badgerEngine) purge(prefix []byte) error {
	if err := b.drop(prefix); err != nil || b.db.Opts().InMemory {
		return err
	}
	return b.collect(context.Background(), math.SmallestNonzeroFloat64)
}
