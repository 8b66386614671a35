package migrate

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// findAtOnce is how many rows are looked up together.
const findAtOnce = 500

// soon is how much earlier than the other side a database can let a row expire.
const soon = 3 * time.Second

// same reports whether two rows are equal.
func same(a, b kv.StoredRow) bool {
	return a.Format == b.Format && a.Expires.Unix() == b.Expires.Unix() && bytes.Equal(a.Key, b.Key) && bytes.Equal(a.Value, b.Value)
}

// ending reports whether a row that only one side has may be missing at the other because it expires.
func ending(r kv.StoredRow) bool { return !r.Expires.IsZero() && time.Until(r.Expires) < soon }

// difference returns the rows that have to be put and deleted to turn there into here. Both are in order.
func difference(here, there []kv.StoredRow) (put []kv.StoredRow, remove [][]byte) {
	for len(here) > 0 || len(there) > 0 {
		order := 0
		switch {
		case len(here) == 0:
			order = 1
		case len(there) == 0:
			order = -1
		default:
			order = bytes.Compare(here[0].Key, there[0].Key)
		}
		switch {
		case order < 0 && !ending(here[0]), order == 0 && !same(here[0], there[0]):
			put = append(put, here[0])
		case order > 0 && !ending(there[0]):
			remove = append(remove, there[0].Key)
		}
		if order <= 0 {
			here = here[1:]
		}
		if order >= 0 {
			there = there[1:]
		}
	}
	return put, remove
}

// allRows copies the rows of all databases that differ, and returns how many there are.
func (m *move) allRows(ctx context.Context) (total int64, err error) {
	done := map[string]bool{}
	pass := func(db *kv.DB, names []string) error {
		for _, name := range names {
			if done[name] || !m.copies(name) {
				continue
			}
			done[name] = true
			n, err := m.bucket(ctx, db, name, total)
			if err != nil {
				return err
			}
			total += n
		}
		return nil
	}
	for _, db := range m.from.Databases {
		names, err := db.DB.Buckets()
		if err == nil {
			err = pass(db.DB, names)
		}
		if err != nil {
			return total, err
		}
	}
	left, err := m.to.Rows.Buckets() // that were emptied since an earlier run
	if err == nil {
		err = pass(m.from.Databases[0].DB, left)
	}
	return total, err
}

// copies reports whether a bucket is copied as rows. If the content moves, the destination makes its own rows of it, and
// the id to which the bucket belongs.
func (m *move) copies(bucket string) bool {
	ofContent := bucket == contentBucket || bucket == idBucket
	return moves(bucket) && (!ofContent || m.from.ContentMover == nil)
}

// bucket copies the rows of a bucket that differ, and returns how many rows it has.
func (m *move) bucket(ctx context.Context, db *kv.DB, name string, before int64) (total int64, err error) {
	for from, more := []byte(nil), true; more; {
		if err := ctx.Err(); err != nil {
			return total, fault.As("origin/transfer/migrate.bucket", fault.Unavailable, err)
		}
		here, next, err := db.Page(name, from, nil)
		if err != nil {
			return total, err
		}
		if err := m.page(name, from, next, here); err != nil {
			return total, err
		}
		total += int64(len(here))
		m.report(Progress{Step: Rows, Done: before + total})
		from, more = next, next != nil
	}
	return total, nil
}

// page makes the rows of a bucket between two keys the same as here.
func (m *move) page(name string, from, until []byte, here []kv.StoredRow) error {
	for {
		there, next, err := m.to.Rows.Page(name, from, until)
		if err != nil {
			return err
		}
		part := here
		if next != nil { // there are more rows than here
			n, _ := slices.BinarySearchFunc(here, next, func(r kv.StoredRow, key []byte) int { return bytes.Compare(r.Key, key) })
			part, here = here[:n], here[n:]
		}
		if put, remove := difference(part, there); len(put)+len(remove) > 0 {
			if err := m.write(put, remove); err != nil {
				return err
			}
			end := until
			if next != nil {
				end = next
			}
			if there, _, err = m.to.Rows.Page(name, from, end); err != nil {
				return err
			}
			if err := equal(name, part, there); err != nil {
				return err
			}
		}
		if from = next; next == nil {
			return nil
		}
	}
}

func (m *move) write(put []kv.StoredRow, remove [][]byte) error {
	if err := m.to.Rows.Import(put); err != nil {
		return err
	}
	return m.to.Rows.Remove(remove)
}

// equal fails if rows that were just copied differ from what the destination has.
func equal(bucket string, here, there []kv.StoredRow) error {
	if put, remove := difference(here, there); len(put)+len(remove) > 0 {
		return fault.New("origin/transfer/migrate.equal", fault.Corrupt, "%d rows of %q differ from their copies, which were just written", len(put)+len(remove), bucket)
	}
	return nil
}

// changedRows copies the rows that were written since the last call, and returns how many there were.
func (m *move) changedRows(ctx context.Context) (n int, err error) {
	const op = "origin/transfer/migrate.changedRows"
	for _, db := range m.from.Databases {
		keys, ok := db.Mover.Changed()
		if m.anyRow = m.anyRow || !ok; m.anyRow {
			rows, err := m.allRows(ctx)
			m.anyRow = err != nil
			return int(rows), fault.Wrap(op, err)
		}
		keys = slices.DeleteFunc(keys, func(key []byte) bool { return !m.copies(kv.StoredRow{Key: key}.Bucket()) })
		slices.SortFunc(keys, bytes.Compare)
		n += len(keys)
		for len(keys) > 0 {
			some := keys[:min(len(keys), findAtOnce)]
			if err := cmp.Or(ctx.Err(), m.some(db.DB, some)); err != nil {
				db.Mover.Again(keys)
				return n, fault.As(op, cmp.Or(fault.KindOf(err), fault.Unavailable), err)
			}
			keys = keys[len(some):]
		}
	}
	return n, nil
}

// some copies rows by their keys, which are in order.
func (m *move) some(db *kv.DB, keys [][]byte) error {
	here, err := db.Find(keys)
	if err != nil {
		return err
	}
	there, err := m.to.Rows.Find(keys)
	if err != nil {
		return err
	}
	if err := m.write(difference(here, there)); err != nil {
		return err
	}
	if there, err = m.to.Rows.Find(keys); err != nil {
		return err
	}
	return equal(kv.StoredRow{Key: keys[0]}.Bucket(), here, there)
}
