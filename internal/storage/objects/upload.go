package objects

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/streamgate/streamgate/internal/fault"
)

// partBytes is the size above which an object is sent in parts, and the size of a part. S3 accepts
// up to maxParts parts.
const (
	partBytes = 64 << 20
	maxParts  = 10_000
)

// Put implements Store. The server checks the SHA-256 sum of what it receives, because it is part of
// the request's signature.
func (b *bucket) Put(ctx context.Context, name string, body io.ReaderAt, size int64, sum []byte) error {
	const op = "internal/storage/objects.Put"
	if err := checkName(op, name); err != nil {
		return err
	}
	if size > partBytes {
		return b.putParts(ctx, name, body, size, sum)
	}
	sum, err := sumOf(op, name, body, size, sum)
	if err != nil {
		return err
	}
	_, err = try(ctx, b, op, func() (minio.UploadInfo, error) {
		ctx, cancel := context.WithTimeout(ctx, uploadTimeout(size))
		defer cancel()
		return b.client.PutObject(ctx, b.bucket, b.prefix+name, io.NewSectionReader(body, 0, size), size, "", hex.EncodeToString(sum),
			minio.PutObjectOptions{DisableContentSha256: true}) // or an http endpoint gets sums of chunks instead
	})
	return err
}

func uploadTimeout(size int64) time.Duration {
	return answerTimeout + time.Duration(size/slowest)*time.Second
}

// putParts sends a large object. A failed part is sent again without the others.
func (b *bucket) putParts(ctx context.Context, name string, body io.ReaderAt, size int64, want []byte) (err error) {
	const op = "internal/storage/objects.Put"
	key := b.prefix + name
	id, err := try(ctx, b, op, func() (string, error) {
		return b.client.NewMultipartUpload(ctx, b.bucket, key, minio.PutObjectOptions{})
	})
	if err != nil {
		return err
	}
	defer func() {
		if err != nil { // or the parts would cost money for ever
			late, cancel := context.WithTimeout(context.WithoutCancel(ctx), answerTimeout)
			defer cancel()
			_ = b.client.AbortMultipartUpload(late, b.bucket, key, id)
		}
	}()
	length := max(partBytes, (size/maxParts+1<<20)&^(1<<20-1))
	whole := sha256.New()
	var parts []minio.CompletePart
	var read int64
	for at := int64(0); at < size; at += length {
		part := io.NewSectionReader(body, at, min(length, size-at))
		h := sha256.New()
		n, err := io.Copy(io.MultiWriter(h, whole), part)
		if err != nil {
			return fault.Wrap(op, err)
		}
		if read += n; n < part.Size() {
			return checkSum(op, name, read, size, nil, nil)
		}
		sent, err := try(ctx, b, op, func() (minio.ObjectPart, error) {
			ctx, cancel := context.WithTimeout(ctx, uploadTimeout(n))
			defer cancel()
			return b.client.PutObjectPart(ctx, b.bucket, key, id, len(parts)+1, io.NewSectionReader(body, at, n), n,
				minio.PutObjectPartOptions{Sha256Hex: hex.EncodeToString(h.Sum(nil)), DisableContentSha256: true})
		})
		if err != nil {
			return err
		}
		parts = append(parts, minio.CompletePart{PartNumber: sent.PartNumber, ETag: sent.ETag})
	}
	if err := checkSum(op, name, read, size, whole.Sum(nil), want); err != nil {
		return err
	}
	_, err = try(ctx, b, op, func() (minio.UploadInfo, error) {
		info, err := b.client.CompleteMultipartUpload(ctx, b.bucket, key, id, parts, minio.PutObjectOptions{})
		if err != nil && minio.ToErrorResponse(err).Code == "NoSuchUpload" { // perhaps only the answer was lost
			if there, herr := b.client.StatObject(ctx, b.bucket, key, minio.StatObjectOptions{}); herr == nil && there.Size == size {
				return info, nil
			}
		}
		return info, err
	})
	return err
}
