package objects

import (
	"context"
	"errors"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/cenkalti/backoff/v7"
	"github.com/minio/minio-go/v7"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

// firstPause and longestPause are the waits between two attempts.
const (
	firstPause   = 250 * time.Millisecond
	longestPause = 15 * time.Second
)

// fullFor is how long a bucket counts as full after a refusal. Requests that succeed do not end that: reads and small
// writes can work in a full bucket.
const fullFor = 15 * time.Minute

// ErrFull says that a bucket has reached the quota set at its provider. Such a request is not retried.
var ErrFull = errors.New("the bucket has reached its quota")

// try calls fn until it succeeds, fails for good, or the bucket's patience is over.
func try[T any](ctx context.Context, b *bucket, op string, fn func() (T, error)) (T, error) {
	pauses := backoff.NewExponentialBackOff()
	pauses.InitialInterval, pauses.MaxInterval = firstPause, longestPause
	result, err := backoff.Retry(ctx, func() (T, error) {
		v, err := fn()
		if b.temporary != nil && b.temporary.renew(err) {
			v, err = fn()
		}
		if err = b.fault(op, err); ctx.Err() == nil {
			b.note(err)
		}
		if err != nil && (fault.KindOf(err) != fault.Unavailable || errors.Is(err, ErrFull) || ctx.Err() != nil) {
			return v, backoff.Permanent(err)
		}
		return v, err
	}, backoff.WithBackOff(pauses), backoff.WithMaxElapsedTime(b.patience), backoff.WithNotify(func(err error, wait time.Duration) {
		b.log.Warn("request to the object store failed: retrying", zap.Error(err), zap.Duration("wait", wait))
	}))
	return result, backoff.LastError(err)
}

// refusal is a write that exceeded the bucket's quota.
type refusal struct {
	err error
	at  time.Time
}

// note keeps the outcome of a request for Trouble.
func (b *bucket) note(err error) {
	if errors.Is(err, ErrFull) {
		b.full.Store(&refusal{err, time.Now()})
		err = nil // the server works
	}
	switch fault.KindOf(err) {
	case fault.NotFound, fault.Conflict, fault.Corrupt:
		err = nil // the server works
	}
	if err == nil || errors.Is(err, errUndeletable) {
		b.trouble.Store(nil)
		return
	}
	b.trouble.Store(&err)
}

// Trouble returns why the last request to a bucket failed. If the server answered it, that is nil, or ErrFull for a while
// after a write exceeded the quota. A folder has no trouble.
func Trouble(s Store) error {
	if b, ok := s.(*bucket); ok {
		if err := b.trouble.Load(); err != nil {
			return *err
		}
		if r := b.full.Load(); r != nil && time.Since(r.at) < fullFor {
			return r.err
		}
	}
	return nil
}

// fault adds the location, a Kind and advice to an error of the client. Unavailable can be retried.
func (b *bucket) fault(op string, err error) error {
	var known *fault.Error
	if err == nil || errors.As(err, &known) {
		return err
	}
	return hidden(op, b.explain(err))
}

// hidden keeps the text of an error, which names servers and files, for operators.
func hidden(op string, err error) error {
	if errors.Is(err, ErrFull) {
		return fault.Hide(op, fault.KindOf(err), "the cluster's object store is full: ask the operator to raise its quota", err)
	}
	return fault.Hide(op, fault.KindOf(err), "the cluster's object store failed: try again", err)
}

func (b *bucket) explain(err error) error {
	var e minio.ErrorResponse
	if !errors.As(err, &e) {
		kind := fault.Unavailable // no connection, or one that broke
		var dns *net.DNSError
		if errors.As(err, &dns) && dns.IsNotFound {
			kind = fault.Invalid
		}
		return fault.New("", kind, "%s: %v", b, err)
	}
	if isLocked(e) {
		return fault.New("", fault.Forbidden, "%s: a retention rule protects the object (%s: %s)", b, e.Code, e.Message)
	}
	if isOverQuota(e) {
		return fault.New("", fault.Unavailable, "%s: %w: raise it at the provider (%s: %s)", b, ErrFull, e.Code, e.Message)
	}
	switch e.Code {
	case minio.NoSuchKey, "NotFound":
		return fault.New("", fault.NotFound, "%s has no object %s", b, e.Key)
	case minio.NoSuchBucket:
		return fault.New("", fault.Invalid, "%s: the bucket does not exist: create it, or correct its name", b)
	case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken":
		return fault.New("", fault.Unauthorized, "%s rejects the credentials from %s: check the access key and its secret, and that they have not expired (%s)", b, b.signer, e.Code)
	case minio.AccessDenied, "AllAccessDisabled":
		return fault.New("", fault.Forbidden, "%s: access denied: the key must be allowed to list the bucket and to read, write and delete objects (%s)", b, e.Message)
	case "AuthorizationHeaderMalformed":
		return fault.New("", fault.Invalid, "%s: check the region, which is region=NAME in the bucket's URL (%s)", b, e.Message)
	case "RequestTimeTooSkewed":
		return fault.New("", fault.Invalid, "%s: this machine's clock differs from the server's: %s", b, e.Message)
	case "XAmzContentSHA256Mismatch", "BadDigest", "InvalidDigest":
		return fault.New("", fault.Unavailable, "%s: data was corrupted in transit (%s)", b, e.Code)
	case "InvalidRange":
		return fault.New("", fault.Invalid, "%s: %s is shorter than the range asked for", b, e.Key)
	case minio.PreconditionFailed:
		return fault.New("", fault.Conflict, "%s: %s was replaced concurrently", b, e.Key)
	}
	kind := fault.Internal
	switch {
	case e.StatusCode == 0, e.StatusCode >= http.StatusInternalServerError, e.StatusCode == http.StatusTooManyRequests, e.StatusCode == http.StatusRequestTimeout,
		isTransient(e.Code):
		kind = fault.Unavailable
	}
	return fault.New("", kind, "%s: %s (%s)", b, e.Message, e.Code)
}

func isTransient(code string) bool {
	return strings.HasPrefix(code, "SlowDown") || code == "RequestTimeout" || code == "InternalError" || code == "ServiceUnavailable" || code == "OperationAborted"
}

// isOverQuota recognizes the refusals of Ceph (QuotaExceeded), MinIO (XMinioAdminBucketQuotaExceeded) and Backblaze B2,
// which has no code of its own for it.
func isOverQuota(e minio.ErrorResponse) bool {
	return strings.HasSuffix(e.Code, "QuotaExceeded") || strings.Contains(e.Message, "storage cap exceeded")
}

// isLocked reports whether a server refused to replace or delete an object because of its retention. Servers do not agree
// on a code for that.
func isLocked(e minio.ErrorResponse) bool {
	return strings.HasPrefix(e.Code, "ObjectLocked") || e.Code == "RetentionPolicyNotMet" ||
		strings.Contains(e.Message, "WORM protected") || strings.Contains(e.Message, "protected by object lock")
}
