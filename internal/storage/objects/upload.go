package objects

import (
	"context"
	"crypto/md5"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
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

// uploadTag is the metadata that tells which multipart upload made an object. An ETag cannot: its form depends on the server
// and its encryption.
const uploadTag = "Streamgate-Upload"

// sums are the hashes of a request's body. The server checks both.
type sums struct {
	bytes  int64
	sha256 []byte // part of the signature
	md5    string // for Content-MD5, without which a bucket with Object Lock rejects the request
}

// digest hashes a body, and copies it to also.
func digest(body *io.SectionReader, also io.Writer) (sums, error) {
	strong, weak := sha256.New(), md5.New()
	n, err := io.Copy(io.MultiWriter(strong, weak, also), io.NewSectionReader(body, 0, body.Size()))
	return sums{n, strong.Sum(nil), base64.StdEncoding.EncodeToString(weak.Sum(nil))}, err
}

// Put implements Store.
func (b *bucket) Put(ctx context.Context, name string, body io.ReaderAt, size int64, sum []byte) error {
	const op = "internal/storage/objects.Put"
	if err := checkName(op, name); err != nil {
		return err
	}
	if size > partBytes {
		return b.putParts(ctx, name, body, size, sum)
	}
	got, err := digest(io.NewSectionReader(body, 0, size), io.Discard)
	if err != nil {
		return fault.Wrap(op, err)
	}
	if err := checkSum(op, name, got.bytes, size, got.sha256, sum); err != nil {
		return err
	}
	_, err = try(ctx, b, op, func() (minio.UploadInfo, error) {
		ctx, cancel := context.WithTimeout(ctx, uploadTimeout(size))
		defer cancel()
		return b.client.PutObject(ctx, b.bucket, b.prefix+name, io.NewSectionReader(body, 0, size), size, got.md5, hex.EncodeToString(got.sha256),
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
	key, tag := b.prefix+name, rand.Text()
	id, err := try(ctx, b, op, func() (string, error) {
		return b.client.NewMultipartUpload(ctx, b.bucket, key, minio.PutObjectOptions{UserMetadata: map[string]string{uploadTag: tag}})
	})
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			b.abort(ctx, key, id, answerTimeout)
		}
	}()
	length := max(partBytes, (size/maxParts+1<<20)&^(1<<20-1))
	whole := sha256.New()
	var parts []minio.CompletePart
	var read int64
	for at := int64(0); at < size; at += length {
		part := io.NewSectionReader(body, at, min(length, size-at))
		got, err := digest(part, whole)
		if err != nil {
			return fault.Wrap(op, err)
		}
		if read += got.bytes; got.bytes < part.Size() {
			return checkSum(op, name, read, size, nil, nil)
		}
		sent, err := b.putPart(ctx, key, id, len(parts)+1, part, got)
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
			if there, herr := b.client.StatObject(ctx, b.bucket, key, minio.StatObjectOptions{}); herr == nil && there.Size == size && there.UserMetadata[uploadTag] == tag {
				return info, nil
			}
		}
		return info, err
	})
	return err
}

func (b *bucket) putPart(ctx context.Context, key, id string, number int, body *io.SectionReader, s sums) (minio.ObjectPart, error) {
	return try(ctx, b, "internal/storage/objects.Put", func() (minio.ObjectPart, error) {
		ctx, cancel := context.WithTimeout(ctx, uploadTimeout(s.bytes))
		defer cancel()
		return b.client.PutObjectPart(ctx, b.bucket, key, id, number, io.NewSectionReader(body, 0, s.bytes), s.bytes,
			minio.PutObjectPartOptions{Md5Base64: s.md5, Sha256Hex: hex.EncodeToString(s.sha256), DisableContentSha256: true})
	})
}

// abort discards the parts of an upload, even if ctx has ended. If that fails, only a lifecycle rule frees them.
func (b *bucket) abort(ctx context.Context, key, id string, within time.Duration) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), within)
	defer cancel()
	_ = b.client.AbortMultipartUpload(ctx, b.bucket, key, id)
}
