package objects

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/minio/minio-go/v7"

	"github.com/streamgate/streamgate/internal/fault"
)

// deleteBatch is how many objects S3 deletes in one request.
const deleteBatch = 1000

// errUndeletable marks a refused deletion, which says nothing about the server's health.
var errUndeletable = errors.New("a retention rule or a missing permission prevents the deletion")

// Delete implements Store. It names no version, so a bucket with versions keeps the bytes until a lifecycle rule expires
// them. Object Lock allows that, and the key needs no permission to destroy versions.
func (b *bucket) Delete(ctx context.Context, names ...string) error {
	const op = "internal/storage/objects.Delete"
	for _, name := range names {
		if err := checkName(op, name); err != nil {
			return err
		}
	}
	var refused error
	for batch := range slices.Chunk(names, deleteBatch) {
		_, err := try(ctx, b, op, func() (struct{}, error) { return struct{}{}, b.delete(ctx, op, batch) })
		if err != nil && !errors.Is(err, errUndeletable) {
			return err
		}
		refused = cmp.Or(refused, err)
	}
	return refused
}

func (b *bucket) delete(ctx context.Context, op string, names []string) error {
	ctx, cancel := context.WithTimeout(ctx, answerTimeout)
	defer cancel()
	if len(names) == 1 {
		return b.refusal(op, names[0], b.client.RemoveObject(ctx, b.bucket, b.prefix+names[0], minio.RemoveObjectOptions{}))
	}
	results, err := b.client.RemoveObjectsWithIter(ctx, b.bucket, func(yield func(minio.ObjectInfo) bool) {
		for _, name := range names {
			if !yield(minio.ObjectInfo{Key: b.prefix + name}) {
				return
			}
		}
	}, minio.RemoveObjectsOptions{})
	if err != nil {
		return err
	}
	var refused error
	for r := range results {
		err := b.refusal(op, r.ObjectName, r.Err)
		if err != nil && !errors.Is(err, errUndeletable) {
			return err
		}
		refused = cmp.Or(refused, err)
	}
	return cmp.Or(ctx.Err(), refused)
}

// refusal marks the error of one object's deletion if a retry would not help. Other errors pass unchanged.
func (b *bucket) refusal(op, name string, err error) error {
	e, ok := errors.AsType[minio.ErrorResponse](err)
	switch {
	case !ok:
		return err
	case e.Code == minio.NoSuchKey:
		return nil
	case isLocked(e), e.Code == minio.AccessDenied, e.Code == "MethodNotAllowed",
		e.StatusCode == 0 && !isTransient(e.Code): // an entry in the response to a batch has no status
		return hidden(op, fault.New("", fault.Forbidden, "%s keeps %s: %w (%s: %s)", b, name, errUndeletable, e.Code, e.Message))
	}
	return err
}
