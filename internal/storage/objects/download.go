package objects

import (
	"context"
	"io"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/streamgate/streamgate/internal/fault"
)

// reopens is how often a download is opened again without a byte in between.
const reopens = 5

// download reads an object, or a part of it, over as many connections as it takes.
type download struct {
	ctx      context.Context
	bucket   *bucket
	name     string
	at, left int64  // left is negative until the first response
	etag     string // of the first response, so that all bytes are from one version
	body     io.ReadCloser
	stalled  *time.Timer // ends the response if it makes no progress
	end      context.CancelFunc
	failures int
}

// open asks for the rest of the object.
func (d *download) open() error {
	const op = "internal/storage/objects.Get"
	var opts minio.GetObjectOptions
	if d.etag != "" {
		if err := opts.SetMatchETag(d.etag); err != nil {
			return fault.Wrap(op, err)
		}
	}
	var err error
	switch {
	case d.left > 0:
		err = opts.SetRange(d.at, d.at+d.left-1)
	case d.at > 0:
		err = opts.SetRange(d.at, 0)
	}
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	info, err := try(d.ctx, d.bucket, op, func() (minio.ObjectInfo, error) {
		ctx, cancel := context.WithCancel(d.ctx)
		stalled := time.AfterFunc(d.bucket.stall, cancel)
		body, info, _, err := d.bucket.client.GetObject(ctx, d.bucket.bucket, d.bucket.prefix+d.name, opts)
		if err != nil {
			stalled.Stop()
			cancel()
			return info, err
		}
		d.body, d.stalled, d.end = body, stalled, cancel
		return info, nil
	})
	if err != nil {
		return err
	}
	if d.left >= 0 && info.Size != d.left {
		return fault.New(op, fault.Corrupt, "%s: the server sends %d bytes, want %d", d.name, info.Size, d.left)
	}
	d.left, d.etag = info.Size, info.ETag
	return nil
}

// Read implements io.Reader.
func (d *download) Read(p []byte) (int, error) {
	for d.left > 0 {
		if d.body == nil {
			if err := d.open(); err != nil {
				return 0, err
			}
		}
		d.stalled.Reset(d.bucket.stall)
		n, err := d.body.Read(p[:min(int64(len(p)), d.left)])
		d.at, d.left = d.at+int64(n), d.left-int64(n)
		if err != nil {
			_ = d.Close() // the next Read opens it again
		}
		if n > 0 {
			d.failures = 0
			return n, nil
		}
		if d.failures++; d.failures > reopens || d.ctx.Err() != nil {
			return 0, d.bucket.fault("internal/storage/objects.Get", err)
		}
	}
	return 0, io.EOF
}

// Close implements io.Closer.
func (d *download) Close() error {
	if d.body == nil {
		return nil
	}
	d.stalled.Stop()
	d.end()
	err := d.body.Close()
	d.body = nil
	return err
}
