package store

import (
	"context"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/objects"
)

// Bucket is a bucket, or a folder, for the content of videos.
type Bucket struct {
	conf.Content
	Rows     *kv.DB        // lists the content
	Patience time.Duration // how long a request is repeated, 0 for objects.DefaultPatience
	// Restoring takes over content without an owner, which is otherwise that of another database.
	Restoring bool
	// MustClaim fails also if it cannot be found out now whether the bucket belongs to another database.
	MustClaim bool
	Log       *zap.Logger
}

// OpenBucket opens the content in a bucket, and the bucket itself for other uses. It fails with Conflict if the bucket
// belongs to another database. If that cannot be found out now, it fails with MustClaim. Otherwise Objects.Run checks it
// before it deletes anything.
func OpenBucket(ctx context.Context, b Bucket) (Objects, objects.Store, error) {
	const op = "origin.content"
	large, err := objects.Open(objects.Config{URL: b.URL, CredentialsFile: b.CredentialsFile, CAFile: b.CAFile, Env: conf.AWSVariables(), Patience: b.Patience, Log: b.Log})
	if err != nil {
		return nil, nil, fault.Wrap(op, err)
	}
	rows := NewKV(b.Rows, "content")
	o := &objectBackend{rows: rows, objects: large, log: b.Log}
	if o.owner, err = newOwner(b.Rows, rows, large, b.Restoring); err != nil {
		return nil, nil, fault.Wrap(op, err)
	}
	if err := o.owner.claim(ctx); err != nil {
		if k := fault.KindOf(err); b.MustClaim || k == fault.Conflict || k == fault.Unsupported {
			return nil, nil, fault.Wrap(op, err)
		}
		b.Log.Warn("could not check whether another database owns the content bucket", zap.Error(err))
	}
	return o, large, nil
}
