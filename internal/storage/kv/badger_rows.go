package kv

import (
	"bytes"

	"github.com/dgraph-io/badger/v4"

	"github.com/streamgate/streamgate/internal/fault"
)

// ViewRow implements Engine.
func (b *badgerEngine) ViewRow(key []byte, fn func(Row) error) error {
	return b.View(func(t Reader) error {
		r, err := t.Get(key)
		if err != nil {
			return err
		}
		return fn(r)
	})
}

// ViewRows implements Engine.
func (b *badgerEngine) ViewRows(keys [][]byte, fn func(i int, r Row) error) error {
	return b.View(func(t Reader) error {
		for i, key := range keys {
			r, err := t.Get(key)
			if err != nil && fault.KindOf(err) == fault.NotFound {
				continue
			}
			if err == nil {
				err = fn(i, r)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// ViewFolders implements Engine.
func (b *badgerEngine) ViewFolders(prefix []byte, fn func(name []byte)) error {
	return b.db.View(func(t *badger.Txn) error {
		opts := badger.DefaultIteratorOptions
		opts.PrefetchValues, opts.Prefix = false, prefix
		rows := t.NewIterator(opts)
		defer rows.Close()
		for rows.Seek(prefix); rows.Valid(); {
			name, _, is := bytes.Cut(rows.Item().Key()[len(prefix):], []byte{'/'})
			if !is {
				rows.Next()
				continue
			}
			fn(name)
			rows.Seek(append(append(bytes.Clone(prefix), name...), '/'+1)) // after all rows of the folder
		}
		return nil
	})
}
