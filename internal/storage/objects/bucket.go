package objects

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"iter"
	"net"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

// Timeouts. A body may take as long as it makes progress.
const (
	connectTimeout = 10 * time.Second
	answerTimeout  = time.Minute
	stallTimeout   = time.Minute
)

// slowest is the transfer rate in bytes a second below which an upload is stopped and repeated.
const slowest = 32 << 10

// bucket stores objects on a server that speaks S3.
type bucket struct {
	location
	client   *minio.Core
	patience time.Duration
	stall    time.Duration // stallTimeout, except in tests
	log      *zap.Logger
	trouble  atomic.Pointer[error] // of the last request, nil if the server answered it
}

func openBucket(at location, cfg Config) (Store, error) {
	const op = "internal/storage/objects.Open"
	keys := credentials.NewEnvAWS()
	if cfg.CredentialsFile != "" {
		keys = credentials.NewFileAWSCredentials(cfg.CredentialsFile, "")
	}
	v, err := keys.GetWithContext(nil)
	if err == nil && (v.AccessKeyID == "" || v.SecretAccessKey == "") {
		err = errors.New("no access key")
	}
	if err != nil {
		if cfg.CredentialsFile != "" {
			return nil, fault.New(op, fault.Invalid, "%s: want a section [default] with aws_access_key_id and aws_secret_access_key (%v)", cfg.CredentialsFile, err)
		}
		return nil, fault.New(op, fault.Invalid, "no credentials for bucket %q: name a file with them, or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY", at.bucket)
	}
	transport := &http.Transport{
		Proxy:                 http.ProxyFromEnvironment,
		DialContext:           (&net.Dialer{Timeout: connectTimeout}).DialContext,
		TLSHandshakeTimeout:   connectTimeout,
		ResponseHeaderTimeout: answerTimeout,
		IdleConnTimeout:       answerTimeout,
		MaxIdleConnsPerHost:   16,
		DisableCompression:    true, // sizes and ranges are those of the stored bytes
	}
	if cfg.CAFile != "" {
		pem, err := os.ReadFile(cfg.CAFile)
		if err != nil {
			return nil, fault.As(op, fault.Invalid, err)
		}
		pool := x509.NewCertPool()
		if !pool.AppendCertsFromPEM(pem) {
			return nil, fault.New(op, fault.Invalid, "%s has no certificate in PEM format", cfg.CAFile)
		}
		transport.TLSClientConfig = &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}
	}
	region := at.region
	if region == "" && at.endpoint != "s3.amazonaws.com" {
		region = "us-east-1" // what servers without regions expect in signatures
	}
	client, err := minio.NewCore(at.endpoint, &minio.Options{Creds: keys, Secure: at.secure, Region: region, Transport: transport,
		MaxRetries: 2}) // the second one is for buckets in another region; try repeats the rest
	if err != nil {
		return nil, fault.As(op, fault.Invalid, err)
	}
	return &bucket{location: at, client: client, patience: cfg.Patience, stall: stallTimeout, log: cfg.Log.Named("objects")}, nil
}

// String implements Store.
func (b *bucket) String() string {
	return "s3://" + b.bucket + "/" + b.prefix + " at " + b.endpoint
}

// Head implements Store.
func (b *bucket) Head(ctx context.Context, name string) (Object, error) {
	const op = "internal/storage/objects.Head"
	if err := checkName(op, name); err != nil {
		return Object{}, err
	}
	return try(ctx, b, op, func() (Object, error) {
		ctx, cancel := context.WithTimeout(ctx, answerTimeout)
		defer cancel()
		info, err := b.client.StatObject(ctx, b.bucket, b.prefix+name, minio.StatObjectOptions{})
		return Object{Name: name, Size: info.Size, Modified: info.LastModified}, err
	})
}

// List implements Store. After a failure it goes on behind the last object.
func (b *bucket) List(ctx context.Context, prefix, after string) iter.Seq2[Object, error] {
	return func(yield func(Object, error) bool) {
		for more := true; more; {
			began := after
			_, err := try(ctx, b, "internal/storage/objects.List", func() (struct{}, error) {
				ctx, cancel := context.WithCancel(ctx)
				defer cancel()
				stalled := time.AfterFunc(b.stall, cancel)
				defer stalled.Stop()
				opts := minio.ListObjectsOptions{Prefix: b.prefix + prefix, Recursive: true}
				if after != "" {
					opts.StartAfter = b.prefix + after
				}
				for info := range b.client.ListObjectsIter(ctx, b.bucket, opts) {
					if info.Err != nil {
						return struct{}{}, info.Err
					}
					name, ok := strings.CutPrefix(info.Key, b.prefix)
					if !ok || !strings.HasPrefix(name, prefix) || checkName("internal/storage/objects.List", name) != nil {
						continue // not stored by Put, such as the folders that consoles make
					}
					after = name
					stalled.Stop() // the caller may take its time
					if more = yield(Object{Name: after, Size: info.Size, Modified: info.LastModified}, nil); !more {
						return struct{}{}, nil
					}
					stalled.Reset(b.stall)
				}
				return struct{}{}, ctx.Err()
			})
			switch {
			case err == nil:
				return
			case fault.KindOf(err) != fault.Unavailable || after == began || ctx.Err() != nil: // no progress since patience began
				yield(Object{}, err)
				return
			}
		}
	}
}

// deleteBatch is how many objects S3 deletes in one request.
const deleteBatch = 1000

// Delete implements Store.
func (b *bucket) Delete(ctx context.Context, names ...string) error {
	const op = "internal/storage/objects.Delete"
	for _, name := range names {
		if err := checkName(op, name); err != nil {
			return err
		}
	}
	for len(names) > 0 {
		batch := names[:min(len(names), deleteBatch)]
		names = names[len(batch):]
		_, err := try(ctx, b, op, func() (struct{}, error) { return struct{}{}, b.delete(ctx, batch) })
		if err != nil {
			return err
		}
	}
	return nil
}

func (b *bucket) delete(ctx context.Context, names []string) error {
	ctx, cancel := context.WithTimeout(ctx, answerTimeout)
	defer cancel()
	if len(names) == 1 {
		return b.client.RemoveObject(ctx, b.bucket, b.prefix+names[0], minio.RemoveObjectOptions{})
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
	for r := range results {
		if r.Err != nil && minio.ToErrorResponse(r.Err).Code != minio.NoSuchKey {
			return r.Err
		}
	}
	return ctx.Err()
}

// Get implements Store. If the connection breaks, the reader goes on with a new one.
func (b *bucket) Get(ctx context.Context, name string, offset, length int64) (io.ReadCloser, error) {
	const op = "internal/storage/objects.Get"
	if err := checkName(op, name); err != nil {
		return nil, err
	}
	if offset < 0 {
		return nil, fault.New(op, fault.Invalid, "offset %d", offset)
	}
	d := &download{ctx: ctx, bucket: b, name: name, at: offset, left: length}
	if length == 0 {
		_, err := b.Head(ctx, name)
		return d, err
	}
	if err := d.open(); err != nil {
		return nil, err
	}
	return d, nil
}
