package objects

import (
	"context"
	"errors"
	"io/fs"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// fetchTimeout bounds a request for temporary credentials. Requests to the bucket wait for it.
	fetchTimeout = 5 * time.Second
	// refreshPause is the time between two attempts to replace credentials that have not expired.
	refreshPause = 30 * time.Second
	// assumedLifetime applies to credentials that come without an expiry.
	assumedLifetime = time.Hour
)

// credentialsFor chooses the credentials in the order of Amazon's SDKs: a file, a key in variables, web identity, a
// container endpoint. It also returns their description. Unlike those SDKs, it never falls back to instance metadata.
// The transport becomes that of the source.
func credentialsFor(at location, cfg Config, transport *http.Transport) (credentials.Provider, string, error) {
	const op = "internal/storage/objects.Open"
	if cfg.AccessKey != "" {
		keys := credentials.Value{AccessKeyID: cfg.AccessKey, SecretAccessKey: cfg.SecretKey, SignerType: credentials.SignatureV4}
		return &credentials.Static{Value: keys}, "the studio", nil
	}
	if cfg.CredentialsFile != "" {
		file := &credentialsFile{credentials.FileAWSCredentials{Filename: cfg.CredentialsFile}}
		if _, err := file.Retrieve(); err != nil {
			return nil, "", fault.New(op, fault.Invalid, "%s", fault.Detail(err))
		}
		return file, cfg.CredentialsFile, nil
	}
	static := &credentials.EnvAWS{}
	switch v, _ := static.Retrieve(); { // never fails
	case v.AccessKeyID != "" && v.SecretAccessKey != "":
		return static, "AWS_ACCESS_KEY_ID", nil
	case v.AccessKeyID != "" || v.SecretAccessKey != "":
		return nil, "", fault.New(op, fault.Invalid, "no credentials for bucket %q: set both AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or neither", at.bucket)
	}
	source, err := sourceFor(at, cfg.Env)
	if err != nil {
		return nil, "", err
	}
	transport.DisableKeepAlives = true // requests are many minutes apart
	if !source.sts {
		transport.Proxy = nil // the agent is local
	}
	client := &http.Client{Transport: transport,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }} // the operator did not name its target
	return &temporary{source: source, client: client, now: time.Now, log: cfg.Log.Named("objects")}, source.String(), nil
}

// credentialsFile is a file in the format of ~/.aws/credentials. The library reads it again for each request, so it can be
// replaced while the node runs.
type credentialsFile struct{ credentials.FileAWSCredentials }

// Retrieve implements credentials.Provider.
func (f *credentialsFile) Retrieve() (credentials.Value, error) {
	return f.RetrieveWithCredContext(nil)
}

// RetrieveWithCredContext implements credentials.Provider.
func (f *credentialsFile) RetrieveWithCredContext(cc *credentials.CredContext) (credentials.Value, error) {
	v, err := f.FileAWSCredentials.RetrieveWithCredContext(cc)
	if err == nil && v.AccessKeyID != "" && v.SecretAccessKey != "" {
		return v, nil
	}
	why := "no access key"
	if unread, ok := errors.AsType[*fs.PathError](err); ok {
		why = unread.Error()
	} else if err != nil {
		why, _, _ = strings.Cut(err.Error(), ": ") // the rest can quote a line with the secret
	}
	return v, hidden("internal/storage/objects.credentials", fault.New("", fault.Invalid,
		"%s: want a section [default] with aws_access_key_id and aws_secret_access_key (%s)", f.Filename, why))
}

// temporary caches the credentials of a source, and replaces them after three quarters of their lifetime. If that fails,
// they stay in use until they expire.
type temporary struct {
	source source
	client *http.Client
	now    func() time.Time
	log    *zap.Logger

	mu       sync.Mutex // guards the fields below
	value    credentials.Value
	refresh  time.Time
	rejected time.Time // when the server's rejection last caused a refresh
}

// IsExpired implements credentials.Provider.
func (t *temporary) IsExpired() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return !t.now().Before(t.refresh)
}

// Retrieve implements credentials.Provider.
func (t *temporary) Retrieve() (credentials.Value, error) { return t.RetrieveWithCredContext(nil) }

// RetrieveWithCredContext implements credentials.Provider. The library makes one call at a time, for all waiting requests.
func (t *temporary) RetrieveWithCredContext(*credentials.CredContext) (credentials.Value, error) {
	ctx, cancel := context.WithTimeout(context.Background(), fetchTimeout)
	defer cancel()
	fresh, err := t.source.fetch(ctx, t.client)
	t.mu.Lock()
	defer t.mu.Unlock()
	now := t.now()
	if err == nil && fresh.Expiration.IsZero() {
		fresh.Expiration = now.Add(assumedLifetime)
	}
	if err == nil && !fresh.Expiration.After(now) {
		err = fault.New("", fault.Unavailable, "the credentials from %s expired at %s: check this machine's clock", t.source, fresh.Expiration.UTC().Format(time.RFC3339))
	}
	left := t.value.Expiration.Sub(now)
	switch {
	case err == nil:
		t.value, t.refresh = fresh, now.Add(fresh.Expiration.Sub(now)/4*3)
	case left > 0:
		t.log.Warn("temporary credentials not refreshed: using the current ones", zap.Error(err), zap.Time("expires", t.value.Expiration))
		t.refresh = now.Add(min(refreshPause, left/2))
	default:
		return credentials.Value{}, hidden("internal/storage/objects.credentials", err)
	}
	return t.value, nil
}

// renew reports whether a request may have failed because the server takes the credentials for expired, and has them
// replaced before the next request.
func (t *temporary) renew(err error) bool {
	switch minio.ToErrorResponse(err).Code {
	case "ExpiredToken", "InvalidToken", "TokenRefreshRequired", "InvalidAccessKeyId", "400 Bad Request": // a response to HEAD has no code
	default:
		return false
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if now := t.now(); now.Sub(t.rejected) >= refreshPause {
		t.refresh, t.rejected = now, now
	}
	return true
}
