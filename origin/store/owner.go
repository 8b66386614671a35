package store

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/objects"
)

const (
	// OwnerObject names the database to which the content in a bucket belongs. Any other database would delete the
	// content, because none of its videos uses it.
	OwnerObject = "owner"
	ownerBytes  = 4 << 10
	ownerFormat = compat.First
	// claimTimeout bounds a claim, so that an origin starts without its bucket.
	claimTimeout = 30 * time.Second
)

const databaseBucket = "database"

var databaseID = []byte("id")

// Detach gives a copied database an id of its own, so that it cannot use the bucket of the original.
func Detach(copied *kv.DB) error { return copied.Bucket(databaseBucket).Delete(databaseID) }

// owner lets a single database use a bucket.
type owner struct {
	id        string // of the database
	rows      Backend
	objects   objects.Store
	restoring bool
}

// ownerRecord is the content of OwnerObject.
type ownerRecord struct {
	Format   int    `json:"format"`
	Database string `json:"database"`
}

// newOwner reads the id of a database, or gives it one.
func newOwner(db *kv.DB, rows Backend, large objects.Store, restoring bool) (*owner, error) {
	b := db.Bucket(databaseBucket)
	id, err := b.Get(databaseID)
	if err != nil && fault.KindOf(err) == fault.NotFound {
		id = []byte(strings.ToLower(rand.Text()))
		err = b.Put(databaseID, id)
	}
	return &owner{id: string(id), rows: rows, objects: large, restoring: restoring}, err
}

// claim makes the bucket belong to the database. It fails with Conflict if it belongs to another one.
func (o *owner) claim(ctx context.Context) error {
	const op = "origin/store.claim"
	ctx, cancel := context.WithTimeout(ctx, claimTimeout)
	defer cancel()
	raw, err := objects.ReadAll(ctx, o.objects, OwnerObject, ownerBytes)
	if err != nil && fault.KindOf(err) == fault.NotFound {
		if err := o.checkUnowned(ctx); err != nil {
			return err
		}
		if raw, err = json.Marshal(ownerRecord{ownerFormat, o.id}); err != nil {
			return fault.Wrap(op, err)
		}
		return o.objects.Put(ctx, OwnerObject, bytes.NewReader(raw), int64(len(raw)), nil)
	}
	if err != nil {
		return err
	}
	var r ownerRecord
	if err := json.Unmarshal(raw, &r); err != nil {
		return fault.New(op, fault.Corrupt, "object %q of %s: %w", OwnerObject, o.objects, err)
	}
	if r.Database != o.id {
		return fault.At(op, fault.Conflict, "origin.content.url", "the content at %s belongs to another database, and would be lost: choose another bucket or prefix. If that database is gone for good, delete the object %q there", o.objects, OwnerObject)
	}
	return compat.Check("object "+OwnerObject, r.Format, ownerFormat)
}

// checkUnowned fails if a bucket without an owner has content that this database does not know. Buckets of older
// releases have no owner.
func (o *owner) checkUnowned(ctx context.Context) error {
	known := false
	err := o.rows.Scan(nil, nil, func(_, _ []byte) (bool, error) {
		known = true
		return false, nil
	})
	if err != nil || known || o.restoring {
		return err
	}
	for object, err := range o.objects.List(ctx, objectPrefix, "") {
		if err != nil {
			return err
		}
		return fault.At("origin/store.claim", fault.Conflict, "origin.content.url", "%s has content that this database does not know, such as %s: choose another bucket or prefix, or delete the content if no origin uses it", o.objects, object.Name)
	}
	return nil
}
