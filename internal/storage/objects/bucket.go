package objects

import (
	"context"
	"crypto/tls"
	"crypto/x509"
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
	client    *minio.Core
	signer    string     // where the credentials come from
	temporary *temporary // nil for credentials that are not refreshed
	patience  time.Duration
	stall     time.Duration // stallTimeout, except in tests
	log       *zap.Logger
	trouble   atomic.Pointer[error]   // of the last request, nil if the server answered it
	full      atomic.Pointer[refusal] // the last one
}

func openBucket(at location, cfg Config) (Store, error) {
	const op = "internal/storage/objects.Open"
	transport := &http.Transport{
		Proxy:                 http.ProxyFromEnvironment,
		DialContext:           (&net.Dialer{Timeout: connectTimeout}).DialContext,
		TLSHandshakeTimeout:   connectTimeout,
		ResponseHeaderTimeout: answerTimeout,
		IdleConnTimeout:       answerTimeout,
		MaxIdleConnsPerHost:   16,
		DisableCompression:    true, // sizes and ranges are those of the stored bytes
	}
	if cfg.Dialer != nil {
		transport.DialContext = cfg.Dialer(connectTimeout, at.secure).DialContext
		transport.Proxy = nil // it would hide the address
	}

	issuer := transport.Clone() // of temporary credentials, which can have a public certificate or the bucket's CA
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
		if system, err := x509.SystemCertPool(); err == nil && system.AppendCertsFromPEM(pem) {
			pool = system
		}
		issuer.TLSClientConfig = &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}
	}
	keys, signer, err := credentialsFor(at, cfg, issuer)
	if err != nil {
		return nil, err
	}
	region := at.region
	if region == "" && at.endpoint != "s3.amazonaws.com" {
		region = "us-east-1" // what servers without regions expect in signatures
	}
	client, err := minio.NewCore(at.endpoint, &minio.Options{Creds: credentials.New(keys), Secure: at.secure, Region: region, Transport: transport,
		MaxRetries: 2}) // the second one is for buckets in another region; try repeats the rest
	if err != nil {
		return nil, fault.As(op, fault.Invalid, err)
	}
	b := &bucket{location: at, client: client, signer: signer, patience: cfg.Patience, stall: stallTimeout, log: cfg.Log.Named("objects")}
	b.temporary, _ = keys.(*temporary)
	return b, nil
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
