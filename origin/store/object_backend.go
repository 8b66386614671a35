package store

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/hex"
	"sync"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
)

const (
	// inlineBytes is the size up to which a value is in its row. Larger ones are objects.
	inlineBytes = 4 << 10
	// putsAtOnce and deletesAtOnce are how many objects a batch stores at the same time, and deletes in
	// one request.
	putsAtOnce, deletesAtOnce = 8, 1000
	// readTimeout bounds the read of a value, writeTimeout a batch.
	readTimeout, writeTimeout = 30 * time.Second, 5 * time.Minute
	// unusedAfter is the age at which an object without a row counts as left over. Its row is written
	// right after it.
	unusedAfter = 24 * time.Hour
	// sweepEvery is how often Run looks for such objects.
	sweepEvery = 24 * time.Hour
	// sweepAgain is the pause after a failure.
	sweepAgain = 10 * time.Minute
)

// The first byte of a row says where the value is.
const (
	inline   = 0 // behind this byte
	asObject = 1 // in an object; the size follows
)

// objectBackend keeps rows in another Backend, and large values as objects.
type objectBackend struct {
	rows    Backend
	objects objects.Store
	log     *zap.Logger
	owner   *owner       // nil if nobody else can use the objects
	mu      sync.RWMutex // locked for reading by writes, and for writing while objects are deleted
}

// Objects is a Backend that keeps large values as objects. Run deletes objects that a crash left behind.
type Objects interface {
	Backend
	Run(ctx context.Context) error
}

// NewObjects makes a backend from rows and a place for large values. Nothing else may use the rows.
func NewObjects(rows Backend, large objects.Store, log *zap.Logger) Objects {
	return &objectBackend{rows: rows, objects: large, log: log}
}

const objectPrefix = "blocks/"

// objectName returns the name of a key's object. Names spread evenly over folders.
func objectName(key []byte) string {
	name := hex.EncodeToString(key)
	return objectPrefix + name[max(0, len(name)-2):] + "/" + name
}

// keyOf returns the key of an object, nil if the name is none of ours.
func keyOf(name string) []byte {
	if len(name) < len(objectPrefix)+3 {
		return nil
	}
	key, err := hex.DecodeString(name[len(objectPrefix)+3:])
	if err != nil || objectName(key) != name {
		return nil
	}
	return key
}

// View implements Backend.
func (o *objectBackend) View(key []byte, fn func(value []byte) error) error {
	size := int64(-1)
	err := o.rows.View(key, func(row []byte) error {
		var value []byte
		var err error
		if value, size, err = parseRow(row); err != nil || size >= 0 {
			return err
		}
		return fn(value)
	})
	if err != nil || size < 0 {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), readTimeout)
	defer cancel()
	value, err := objects.ReadAll(ctx, o.objects, objectName(key), size)
	if err != nil {
		if k := fault.KindOf(err); k == fault.NotFound || k == fault.TooLarge { // the row exists, so this is damage
			err = fault.As("origin/store.View", fault.Corrupt, err)
		}
		return err
	}
	if int64(len(value)) != size {
		return fault.New("origin/store.View", fault.Corrupt, "%s has %d bytes, want %d", objectName(key), len(value), size)
	}
	return fn(value)
}

// parseRow returns the value in a row, or the size of its object; size is -1 without one.
func parseRow(row []byte) (value []byte, size int64, err error) {
	switch {
	case len(row) > 0 && row[0] == inline:
		return row[1:], -1, nil
	case len(row) == 9 && row[0] == asObject:
		return nil, int64(binary.BigEndian.Uint64(row[1:])), nil
	}
	return nil, -1, fault.New("origin/store.parseRow", fault.Corrupt, "a row of %d bytes is neither a value nor the size of an object", len(row))
}

// Has implements Backend.
func (o *objectBackend) Has(key []byte) (bool, error) { return o.rows.Has(key) }

// Size implements Backend.
func (o *objectBackend) Size(key []byte) (n int64, err error) {
	err = o.rows.View(key, func(row []byte) error {
		value, size, err := parseRow(row)
		if n = size; size < 0 {
			n = int64(len(value))
		}
		return err
	})
	return n, err
}

// Write implements Backend. Objects are stored before their rows, and deleted after them, so that each row
// has its object.
func (o *objectBackend) Write(b Batch) error {
	ctx, cancel := context.WithTimeout(context.Background(), writeTimeout)
	defer cancel()
	if err := o.put(ctx, b); err != nil || len(b.Delete) == 0 {
		return err
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.removeObjects(ctx, b.Delete)
}

func (o *objectBackend) put(ctx context.Context, b Batch) error {
	o.mu.RLock()
	defer o.mu.RUnlock()
	rows := Batch{Put: make([]Pair, len(b.Put)), Delete: b.Delete}
	puts, ctx := errgroup.WithContext(ctx)
	puts.SetLimit(putsAtOnce)
	for i, p := range b.Put {
		if len(p.Value) <= inlineBytes {
			rows.Put[i] = Pair{Key: p.Key, Value: append([]byte{inline}, p.Value...)}
			continue
		}
		rows.Put[i] = Pair{Key: p.Key, Value: binary.BigEndian.AppendUint64([]byte{asObject}, uint64(len(p.Value)))}
		puts.Go(func() error {
			return o.objects.Put(ctx, objectName(p.Key), bytes.NewReader(p.Value), int64(len(p.Value)), nil)
		})
	}
	if err := puts.Wait(); err != nil {
		return err
	}
	return o.rows.Write(rows)
}

// removeObjects deletes the objects of keys that have no row. If that fails, Run deletes them later. The
// caller holds o.mu.
func (o *objectBackend) removeObjects(ctx context.Context, keys [][]byte) error {
	var names []string
	for _, key := range keys {
		has, err := o.rows.Has(key)
		if err != nil {
			return err
		}
		if !has && bytes.HasPrefix(key, []byte(blockPrefix)) {
			names = append(names, objectName(key))
		}
	}
	if len(names) == 0 {
		return nil
	}
	if err := o.objects.Delete(ctx, names...); err != nil {
		o.log.Warn("deleted content is still in the bucket; cleanup retries within a day", zap.Int("objects", len(names)), zap.Error(err))
	}
	return nil
}

// Scan implements Backend.
func (o *objectBackend) Scan(prefix, from []byte, fn func(key, value []byte) (bool, error)) error {
	return o.rows.Scan(prefix, from, func(key, row []byte) (bool, error) {
		value, _, err := parseRow(row)
		if err != nil {
			return false, err
		}
		return fn(key, value)
	})
}

// Run deletes objects without a row once a day, until ctx ends. It fails if the bucket belongs to another database.
func (o *objectBackend) Run(ctx context.Context) error {
	for {
		next := sweepEvery
		err := o.sweep(ctx, time.Now().Add(-unusedAfter))
		if fault.KindOf(err) == fault.Conflict {
			return err
		}
		if err != nil && ctx.Err() == nil {
			o.log.Warn("bucket not swept for unreferenced content", zap.Error(err))
			next = sweepAgain
		}
		select {
		case <-time.After(next):
		case <-ctx.Done():
			return nil
		}
	}
}

// sweep deletes objects without a row that were stored before a time.
func (o *objectBackend) sweep(ctx context.Context, before time.Time) error {
	if o.owner != nil {
		if err := o.owner.claim(ctx); err != nil {
			return err
		}
	}
	var unused [][]byte
	remove := func() error {
		o.mu.Lock()
		defer o.mu.Unlock()
		err := o.removeObjects(ctx, unused) // looks again, now that nobody writes
		unused = unused[:0]
		return err
	}
	for object, err := range o.objects.List(ctx, objectPrefix, "") {
		if err != nil {
			return err
		}
		key := keyOf(object.Name)
		if key == nil || !object.Modified.Before(before) {
			continue
		}
		has, err := o.rows.Has(key)
		if err != nil {
			return err
		}
		if has {
			continue
		}
		if unused = append(unused, key); len(unused) == deletesAtOnce {
			if err := remove(); err != nil {
				return err
			}
		}
	}
	return remove()
}
