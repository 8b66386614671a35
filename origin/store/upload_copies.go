package store

import (
	"context"
	"io"
	"iter"
	"path"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
)

// uploadRecord is the object in an upload's folder without which the upload does not exist.
const uploadRecord = "record"

// Uploads returns the bucket for the copies of uploads. A deleted upload disappears from it at once, but only gets
// tombstones, so it is back if the database loses the commit that made it needless.
//
// Bytes that are deleted from an upload that goes on, as after a wrong checksum, go at once. The database has no say in
// that, and they must never come back.
func (o *Objects) Uploads() objects.Store { return uploadCopies{o.objects, o} }

type uploadCopies struct {
	objects.Store
	backend *Objects
}

// checkLive fails with NotFound if an object has a tombstone.
func (u uploadCopies) checkLive(name string) error {
	dead, err := u.backend.rows.Has(tombstoneKey(name))
	if dead {
		return fault.New("origin/store.Uploads", fault.NotFound, "%s was deleted", name)
	}
	return err
}

// Put implements objects.Store.
func (u uploadCopies) Put(ctx context.Context, name string, body io.ReaderAt, size int64, sum []byte) error {
	dead, err := u.backend.rows.Has(tombstoneKey(name))
	if err != nil {
		return err
	}
	if !dead {
		return u.Store.Put(ctx, name, body, size, sum)
	}
	u.backend.mu.RLock() // or a purge could delete the new object
	defer u.backend.mu.RUnlock()
	if err := u.Store.Put(ctx, name, body, size, sum); err != nil {
		return err
	}
	return u.backend.rows.Write(Batch{Delete: [][]byte{tombstoneKey(name)}})
}

// Get implements objects.Store.
func (u uploadCopies) Get(ctx context.Context, name string, offset, length int64) (io.ReadCloser, error) {
	if err := u.checkLive(name); err != nil {
		return nil, err
	}
	return u.Store.Get(ctx, name, offset, length)
}

// Head implements objects.Store.
func (u uploadCopies) Head(ctx context.Context, name string) (objects.Object, error) {
	if err := u.checkLive(name); err != nil {
		return objects.Object{}, err
	}
	return u.Store.Head(ctx, name)
}

// List implements objects.Store.
func (u uploadCopies) List(ctx context.Context, prefix, after string) iter.Seq2[objects.Object, error] {
	return func(yield func(objects.Object, error) bool) {
		var batch []objects.Object
		flush := func() bool {
			live, err := u.backend.without(batch, &Swept{}, tombstoneKey)
			if batch = batch[:0]; err != nil {
				yield(objects.Object{}, err)
				return false
			}
			return !slices.ContainsFunc(live, func(o objects.Object) bool { return !yield(o, nil) })
		}
		for object, err := range u.Store.List(ctx, prefix, after) {
			if err != nil {
				yield(objects.Object{}, err)
				return
			}
			if batch = append(batch, object); len(batch) == batchRows && !flush() {
				return
			}
		}
		flush()
	}
}

// Delete implements objects.Store.
func (u uploadCopies) Delete(ctx context.Context, names ...string) error {
	var now, later []string
	goesOn := map[string]bool{} // by record
	for _, name := range names {
		record := path.Join(path.Dir(name), uploadRecord)
		if _, known := goesOn[record]; !known && !slices.Contains(names, record) {
			_, err := u.Head(ctx, record)
			if err != nil && fault.KindOf(err) != fault.NotFound {
				return err
			}
			goesOn[record] = err == nil
		}
		if goesOn[record] {
			now = append(now, name)
		} else {
			later = append(later, name)
		}
	}
	for some := range slices.Chunk(later, batchRows) {
		if err := u.backend.bury(some); err != nil {
			return err
		}
	}
	return u.Store.Delete(ctx, now...)
}
