// Package label stores what creators add to the chain's facts: names for wallets, and pictures for passes.
package label

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"unicode/utf8"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/memo"
	"github.com/streamgate/streamgate/internal/walletlist"
)

const (
	maxNames      = 1_000_000
	maxKnownNames = 300_000 // in memory, for the list of customers
	maxPictures   = 2_000   // twice the limit on collections, because creators' own contracts can have one too
)

// Store has the names and the pictures. Safe for concurrent use.
type Store struct {
	names, pictures *boundedRows
	known           *memo.Mirror[model.Wallet, string] // of names
}

// boundedRows is a bucket with a limit on its rows.
type boundedRows struct {
	*kv.Bucket
	what  string
	limit int

	mu      sync.Mutex // guards the rest, and orders writes
	count   int
	counted bool
}

// NewStore does not access the database, which must have no other Store.
func NewStore(db *kv.DB) *Store {
	l := &Store{
		names:    &boundedRows{Bucket: db.Bucket("pass_names"), what: "names", limit: maxNames},
		pictures: &boundedRows{Bucket: db.Bucket("pass_pictures"), what: "pictures", limit: maxPictures},
	}
	l.known = memo.NewMirror(maxKnownNames, l.names.read)
	return l
}

// read returns the rows that exist.
func (b *boundedRows) read(keys []model.Address) (map[model.Address]string, error) {
	refs, out := make([]kv.Ref, len(keys)), map[model.Address]string{}
	for i := range keys {
		refs[i] = kv.Ref{Bucket: b.Bucket, Key: keys[i][:]}
	}
	err := b.Read(refs, func(i int, value []byte, err error) error {
		out[keys[i]] = string(value)
		return err
	})
	return out, err
}

// write sets all rows or none. An empty value deletes its row.
func (b *boundedRows) write(rows map[model.Address]string) error {
	const op = "origin/shop/label.Store"
	if len(rows) == 0 {
		return nil
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.counted {
		b.count = 0
		if err := b.Sizes(func([]byte, int64) { b.count++ }); err != nil {
			return fault.Wrap(op, err)
		}
		b.counted = true
	}
	old, err := b.read(slices.Collect(maps.Keys(rows)))
	if err != nil {
		return fault.Wrap(op, err)
	}
	count := b.count - len(old)
	for _, value := range rows {
		if value != "" {
			count++
		}
	}
	if count > max(b.limit, b.count) {
		return fault.New(op, fault.Conflict, "the limit of %d %s is reached", b.limit, b.what)
	}
	err = b.Update(func(t *kv.Txn) (err error) {
		for key, value := range rows {
			if value == "" {
				err = cmp.Or(err, t.Delete(b.Bucket, key[:]))
			} else {
				err = cmp.Or(err, t.Put(b.Bucket, key[:], []byte(value)))
			}
		}
		return err
	})
	b.count, b.counted = count, err == nil
	return fault.Wrap(op, err)
}

// TidyName returns a person's name on one line. It fails with Invalid if the name is too long.
func TidyName(name string) (string, error) {
	name = walletlist.Plain(name)
	if n := utf8.RuneCountInString(name); n > walletlist.MaxName {
		return "", fault.At("origin/shop/label", fault.Invalid, "/name",
			"the name has %d characters, limit %d", n, walletlist.MaxName)
	}
	return name, nil
}

// Names returns the names of those wallets that have one.
func (l *Store) Names(wallets ...model.Wallet) (map[model.Wallet]string, error) {
	names, err := l.known.Get(wallets)
	maps.DeleteFunc(names, func(_ model.Wallet, name string) bool { return name == "" })
	return names, err
}

// SetNames stores up to passes.MaxWallets names that TidyName returned. An empty one erases the wallet's name.
func (l *Store) SetNames(names map[model.Wallet]string) error {
	defer l.known.Forget(slices.Collect(maps.Keys(names))...)
	return l.names.write(names)
}

// Picture returns the JPEG of a pass; NotFound if it has none.
func (l *Store) Picture(contract model.Address) ([]byte, error) {
	jpeg, err := l.pictures.Get(contract[:])
	if fault.KindOf(err) == fault.NotFound {
		return nil, fault.New("origin/shop/label.Picture", fault.NotFound, "the pass has no picture")
	}
	return jpeg, err
}

// HasPicture reports whether a pass has a picture that can be read now.
func (l *Store) HasPicture(contract model.Address) bool {
	has, _ := l.pictures.Has(contract[:])
	return has
}

// SetPicture stores the JPEG of a pass, or removes it if that is empty.
func (l *Store) SetPicture(contract model.Address, jpeg []byte) error {
	return l.pictures.write(map[model.Address]string{contract: string(jpeg)})
}
