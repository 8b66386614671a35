package store

import (
	"bytes"
	"context"
	"encoding/binary"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// tombstonePrefix begins the rows of objects that await deletion: t/<name> -> since when, in Unix seconds.
	tombstonePrefix = "t/"
	// purgeAfter is how long an object outlives its last reference, so that a database which loses the deletion
	// still finds it.
	purgeAfter = 24 * time.Hour
	// batchRows is how many rows a query handles, and how many objects a request deletes: the limit of S3.
	batchRows = 1000
	// purgePause limits deletion to 100 objects a second, so that an operator can stop a mistake.
	purgePause = 10 * time.Second
	// purgeEvery and sweepEvery are how often Run deletes objects, and looks for those without a row.
	purgeEvery, sweepEvery = time.Hour, 24 * time.Hour
	// sweepAgain is the pause after a failure.
	sweepAgain = 10 * time.Minute
)

func tombstoneKey(name string) []byte { return []byte(tombstonePrefix + name) }

// tombstone returns the row that says that an object is unreferenced from now on.
func (o *Objects) tombstone(name string) Pair {
	return Pair{Key: tombstoneKey(name), Value: binary.BigEndian.AppendUint64([]byte{inline}, uint64(o.History.now().Unix()))}
}

// Run runs the History, sweeps the bucket and purges it, until ctx ends. Its errors are those of History.Run.
func (o *Objects) Run(ctx context.Context) error {
	all, running := errgroup.WithContext(ctx)
	all.Go(func() error { return o.History.Run(running) })
	all.Go(func() error { return o.collect(running) })
	return all.Wait()
}

func (o *Objects) collect(ctx context.Context) error {
	if o.CollectAfter != nil {
		select {
		case <-o.CollectAfter:
		case <-ctx.Done():
			return nil
		}
	}
	sweep := func(ctx context.Context) error {
		_, err := o.Sweep(ctx)
		return err
	}
	jobs := []struct {
		run   func(context.Context) error
		every time.Duration
		next  time.Time
	}{{run: sweep, every: sweepEvery}, {run: o.purge, every: purgeEvery}}
	for {
		for i := range jobs {
			j := &jobs[i]
			if !o.History.MayDelete() {
				j.next = time.Time{} // as soon as the hold ends
				continue
			}
			if time.Now().Before(j.next) {
				continue
			}
			j.next = time.Now().Add(j.every)
			if err := j.run(ctx); refused(err) {
				return err
			} else if err != nil && ctx.Err() == nil {
				o.log.Warn("unreferenced content not cleaned up yet", zap.Error(err))
				j.next = time.Now().Add(sweepAgain)
			}
		}
		select {
		case <-time.After(markEvery):
		case <-ctx.Done():
			return nil
		}
	}
}

// purge deletes the objects whose tombstones are old enough. A batch that the bucket rejects does not stop the others.
func (o *Objects) purge(ctx context.Context) (rejected error) {
	var names []string
	for from, first := []byte(tombstonePrefix), true; from != nil || len(names) > 0; {
		if err := ctx.Err(); err != nil {
			return fault.As("origin/store.purge", fault.Unavailable, err)
		}
		if from != nil && len(names) < batchRows {
			var err error
			if names, from, err = o.appendDue(names, from); err != nil {
				return err
			}
			continue
		}
		if !first {
			select {
			case <-time.After(o.pause):
			case <-ctx.Done():
			}
		}
		if err := o.History.Sync(ctx); err != nil || !o.History.MayDelete() {
			return err
		}
		err := o.remove(ctx, names)
		if err != nil && fault.KindOf(err) == fault.Unavailable {
			return err
		}
		if err != nil {
			rejected = fault.As("origin/store.purge", fault.Unavailable, err)
		}
		names, first = nil, false
	}
	return rejected
}

// appendDue reads a page of tombstones and appends the names that are due, up to a batch. Next is nil after the last page.
func (o *Objects) appendDue(names []string, from []byte) (_ []string, next []byte, err error) {
	seen := 0
	err = o.rows.Scan([]byte(tombstonePrefix), from, func(key, row []byte) (bool, error) {
		if seen++; seen > batchRows || len(names) == batchRows {
			next = bytes.Clone(key)
			return false, nil
		}
		if o.due(row) {
			names = append(names, string(key[len(tombstonePrefix):]))
		}
		return true, nil
	})
	return names, next, err
}

// due reports whether a tombstone is old enough.
func (o *Objects) due(row []byte) bool {
	at, ok := dueAt(row, o.History.hold.Load())
	return ok && at.Before(o.History.now())
}

// dueAt returns when the object of a tombstone may be deleted. The delay starts again when a hold ends.
func dueAt(row []byte, last *Hold) (at time.Time, ok bool) {
	if len(row) != 9 {
		return at, false
	}
	if at = time.Unix(int64(binary.BigEndian.Uint64(row[1:])), 0); at.Before(last.released()) {
		at = last.released()
	}
	return at.Add(purgeAfter).UTC(), true
}

// remove deletes objects and their tombstones. It keeps the objects that were stored again meanwhile.
func (o *Objects) remove(ctx context.Context, names []string) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	keys := make([][]byte, 2*len(names))
	for i, name := range names {
		keys[2*i], keys[2*i+1] = tombstoneKey(name), keyOf(name)
	}
	due, used := make([]bool, len(names)), make([]bool, len(names))
	err := o.read(keys, func(i int, row []byte) {
		if i%2 == 0 {
			due[i/2] = o.due(row)
		} else {
			used[i/2] = true
		}
	})
	if err != nil {
		return err
	}
	var doomed []string
	var tombstones Batch
	for i, name := range names {
		if due[i] {
			tombstones.Delete = append(tombstones.Delete, keys[2*i])
		}
		if due[i] && !used[i] {
			doomed = append(doomed, name)
		}
	}
	if len(doomed) > 0 {
		ctx, cancel := context.WithTimeout(ctx, syncTimeout)
		defer cancel()
		// The write fails on a former leader, and notices a database that went back.
		if err := o.History.update(nil); err != nil || !o.History.MayDelete() {
			return err
		}
		if err := o.objects.Delete(ctx, doomed...); err != nil {
			return err
		}
		o.metrics.purged.Add(float64(len(doomed)))
		o.log.Info("unreferenced objects deleted", zap.Int("objects", len(doomed)), zap.String("first", doomed[0]), zap.String("last", doomed[len(doomed)-1]))
	}
	return o.rows.Write(tombstones)
}
