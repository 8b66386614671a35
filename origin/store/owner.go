package store

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/objects"
)

const (
	// OwnerObject names the database to which the content in a bucket belongs. Any other database would delete the
	// content, because none of its videos uses it.
	OwnerObject = "owner"
	ownerFormat = compat.First
	// recordBytes limits the objects "owner" and "hold".
	recordBytes = 4 << 10
)

const databaseBucket = "database"

var databaseID = []byte("id")

// Detach gives a copied database an id of its own, so that it cannot use the bucket of the original.
func Detach(copied *kv.DB) error { return copied.Bucket(databaseBucket).Delete(databaseID) }

// ownerRecord is the content of OwnerObject.
type ownerRecord struct {
	Format   int    `json:"format"`
	Database string `json:"database"`
	Mark     string `json:"mark,omitempty"` // see History
}

// place is where content is stored, with the records that say which database may delete it.
type place interface {
	fmt.Stringer
	// get fails with NotFound if there is no such record.
	get(ctx context.Context, name string) ([]byte, error)
	put(ctx context.Context, name string, raw []byte) error
	// accepts fails with Conflict if the content belongs to another database. Owner is nil if there is no record.
	accepts(ctx context.Context, owner *ownerRecord) error
	// claim returns the id of the database for the owner record, and creates it if needed.
	claim() (string, error)
	// needsSweep reports whether only a sweep can show that content without a mark matches the database.
	needsSweep(ctx context.Context) (bool, error)
}

// readRecord returns a JSON record of a place, nil if there is none.
func readRecord[T any](ctx context.Context, p place, name string) (*T, error) {
	raw, err := p.get(ctx, name)
	if err != nil {
		if fault.KindOf(err) == fault.NotFound {
			return nil, nil
		}
		return nil, err
	}
	var record T
	var of struct {
		Format int `json:"format"`
	}
	for _, to := range []any{&of, &record} {
		if err := json.Unmarshal(raw, to); err != nil {
			return nil, fault.New("origin/store.readRecord", fault.Corrupt, "object %q of %s: %w", name, p, err)
		}
	}
	return &record, compat.Check("object "+name, of.Format, ownerFormat)
}

func writeRecord(ctx context.Context, p place, name string, record any) error {
	raw, err := json.Marshal(record)
	if err != nil {
		return fault.Wrap("origin/store.writeRecord", err)
	}
	return p.put(ctx, name, raw)
}

// bucketPlace is a bucket, which a single database may use.
type bucketPlace struct {
	objects.Store
	db        *kv.DB
	restoring bool
}

func (b bucketPlace) get(ctx context.Context, name string) ([]byte, error) {
	raw, err := objects.ReadAll(ctx, b.Store, name, recordBytes)
	return raw, retryable(err)
}

func (b bucketPlace) put(ctx context.Context, name string, raw []byte) error {
	return retryable(b.Put(ctx, name, bytes.NewReader(raw), int64(len(raw)), nil))
}

// retryable keeps an object that was replaced concurrently from looking like a refusal of the database.
func retryable(err error) error {
	if fault.KindOf(err) == fault.Conflict {
		return fault.As("origin/store.bucketPlace", fault.Unavailable, err)
	}
	return err
}

func (b bucketPlace) claim() (string, error) {
	rows := b.db.Bucket(databaseBucket)
	id, err := rows.Get(databaseID)
	if err != nil && fault.KindOf(err) == fault.NotFound {
		id = []byte(strings.ToLower(rand.Text()))
		err = rows.Put(databaseID, id)
	}
	return string(id), err
}

func (b bucketPlace) accepts(ctx context.Context, owner *ownerRecord) error {
	if owner == nil {
		return b.acceptsUnowned(ctx)
	}
	id, err := b.db.Bucket(databaseBucket).Get(databaseID)
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return err
	}
	if err != nil || owner.Database != string(id) {
		return b.errOtherDatabase()
	}
	return nil
}

func (b bucketPlace) errOtherDatabase() error {
	return fault.At("origin/store.claim", fault.Conflict, "origin.content.url", "the content at %s belongs to another database, and would be lost: choose another bucket or prefix. If that database is gone for good, delete the object %q there", b.Store, OwnerObject)
}

// acceptsUnowned fails if a bucket without an owner has content that this database does not know. Buckets of older
// releases have no owner.
func (b bucketPlace) acceptsUnowned(ctx context.Context) error {
	known := false
	err := b.db.Bucket(contentBucket).Scan(nil, nil, func(_, _ []byte) (bool, error) {
		known = true
		return false, nil
	})
	if err != nil || known || b.restoring {
		return err
	}
	return b.checkNoBlocks(ctx)
}

func (b bucketPlace) checkNoBlocks(ctx context.Context) error {
	name, err := b.firstBlock(ctx)
	if err != nil || name == "" {
		return err
	}
	return fault.At("origin/store.claim", fault.Conflict, "origin.content.url", "%s has content that this database does not know, such as %s: use the database that it belongs to, or choose another bucket or prefix", b.Store, name)
}

func (b bucketPlace) needsSweep(ctx context.Context) (bool, error) {
	name, err := b.firstBlock(ctx)
	return name != "", err
}

// firstBlock returns the name of an object with a block, empty if there is none.
func (b bucketPlace) firstBlock(ctx context.Context) (string, error) {
	for object, err := range b.List(ctx, objectPrefix, "") {
		return object.Name, err
	}
	return "", nil
}

// blobsPlace is the database "blobs" in a data folder. The marks alone tie it to "db".
type blobsPlace struct{ rows *kv.Bucket }

func newBlobsPlace(blobs *kv.DB) blobsPlace { return blobsPlace{blobs.Bucket("owner")} }

// String implements fmt.Stringer.
func (blobsPlace) String() string { return "the folder blobs of node.data_dir" }

func (b blobsPlace) get(_ context.Context, name string) ([]byte, error) {
	return b.rows.Get([]byte(name))
}

func (b blobsPlace) put(_ context.Context, name string, raw []byte) error {
	return b.rows.Put([]byte(name), raw)
}

func (blobsPlace) accepts(context.Context, *ownerRecord) error { return nil }
func (blobsPlace) claim() (string, error)                      { return "", nil }
func (blobsPlace) needsSweep(context.Context) (bool, error)    { return false, nil }
