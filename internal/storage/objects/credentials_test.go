package objects_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/test/harness/s3test"
)

type env = map[string]string

func withoutStaticKey(t *testing.T) {
	for _, name := range []string{"AWS_ACCESS_KEY_ID", "AWS_ACCESS_KEY", "AWS_SECRET_ACCESS_KEY", "AWS_SECRET_KEY", "AWS_SESSION_TOKEN"} {
		t.Setenv(name, "")
	}
}

func writeFile(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// role is a bucket whose credentials come from an issuer on loopback, and last an hour.
type role struct {
	store     objects.Store
	tokenFile string
	logs      *observer.ObservedLogs
	issuer    *httptest.Server
	minutes   atomic.Int64                     // the clock
	fail      atomic.Pointer[http.HandlerFunc] // answers instead of the issuer
	revoked   atomic.Value                     // a session token that the bucket rejects
	signed    atomic.Value                     // key and session token of the last request to the bucket

	mu      sync.Mutex // guards the fields below
	tokens  []string   // that the issuer received
	dialled []string
}

func (r *role) now() time.Time { return time.Unix(2e9+60*r.minutes.Load(), 0).UTC() }

func (r *role) issue(w http.ResponseWriter, req *http.Request) {
	if fail := r.fail.Load(); fail != nil {
		(*fail)(w, req)
		return
	}
	token, answer := req.Header.Get("Authorization"), `{"AccessKeyId":"key-%d","SecretAccessKey":"s3cr3t","Token":"session-%[1]d","Expiration":"%s"}`
	if req.PostFormValue("Action") == "AssumeRoleWithWebIdentity" {
		token = req.PostFormValue("WebIdentityToken")
		answer = `<AssumeRoleWithWebIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/"><AssumeRoleWithWebIdentityResult><Credentials>` +
			`<AccessKeyId>key-%d</AccessKeyId><SecretAccessKey>s3cr3t</SecretAccessKey><SessionToken>session-%[1]d</SessionToken><Expiration>%s</Expiration>` +
			`</Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>`
		if req.PostFormValue("RoleArn") != "arn:aws:iam::1:role/video" || req.PostFormValue("RoleSessionName") != "origin-1" {
			w.WriteHeader(http.StatusBadRequest)
			return
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.tokens = append(r.tokens, token)
	fmt.Fprintf(w, answer, len(r.tokens), r.now().Add(time.Hour).Format(time.RFC3339))
}

// newRole opens the bucket. In the variables, ISSUER and FILE stand for the issuer's URL and the token file. Any other
// address than the issuer's is recorded and not dialled.
func newRole(t *testing.T, variables env) *role {
	t.Helper()
	withoutStaticKey(t)
	r := &role{tokenFile: filepath.Join(t.TempDir(), "token")}
	writeFile(t, r.tokenFile, "t0ken-1\n")
	r.issuer = httptest.NewServer(http.HandlerFunc(r.issue))
	t.Cleanup(r.issuer.Close)
	bucket := s3test.NewFake(t, s3test.Settings{Intercept: func(w http.ResponseWriter, req *http.Request) bool {
		_, key, _ := strings.Cut(req.Header.Get("Authorization"), "Credential=")
		key, _, _ = strings.Cut(key, "/")
		session := req.Header.Get("X-Amz-Security-Token")
		r.signed.Store(key + " " + session)
		if r.revoked.Load() == session {
			s3test.Refuse(w, http.StatusBadRequest, "ExpiredToken")
		}
		return r.revoked.Load() == session
	}})
	core, logs := observer.New(zap.DebugLevel)
	cfg := objects.Config{URL: bucket.URL, Env: env{}, Patience: time.Nanosecond, Log: zap.New(core)}
	for name, value := range variables {
		cfg.Env[name] = strings.NewReplacer("ISSUER", r.issuer.URL, "FILE", r.tokenFile).Replace(value)
	}
	var err error
	if r.store, err = objects.Open(cfg); err != nil {
		t.Fatal(err)
	}
	r.logs = logs
	objects.SetClock(r.store, r.now)
	objects.SetIssuerDialer(r.store, func(ctx context.Context, network, address string) (net.Conn, error) {
		if address == r.issuer.Listener.Addr().String() {
			return new(net.Dialer).DialContext(ctx, network, address)
		}
		r.mu.Lock()
		defer r.mu.Unlock()
		r.dialled = append(r.dialled, address)
		return nil, errors.New("not named")
	})
	t.Cleanup(func() {
		if len(r.dialled) > 0 {
			t.Errorf("addresses that no variable names: %q", r.dialled)
		}
	})
	return r
}

func (r *role) put(t *testing.T) error {
	return r.store.Put(t.Context(), "x", strings.NewReader("x"), 1, nil)
}

// signsWith checks which credentials a request uses at a minute.
func (r *role) signsWith(t *testing.T, minute int64, n int) {
	t.Helper()
	r.minutes.Store(minute)
	if err, want := r.put(t), fmt.Sprintf("key-%d session-%[1]d", n); err != nil || r.signed.Load() != want {
		t.Fatalf("minute %d: signed with %q, want %q: %v", minute, r.signed.Load(), want, err)
	}
}

var sources = map[string]env{
	"web identity": {"AWS_WEB_IDENTITY_TOKEN_FILE": "FILE", "AWS_ROLE_ARN": "arn:aws:iam::1:role/video", "AWS_ROLE_SESSION_NAME": "origin-1", "AWS_ENDPOINT_URL_STS": "ISSUER"},
	"container":    {"AWS_CONTAINER_CREDENTIALS_FULL_URI": "ISSUER/s3cr3t-path", "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE": "FILE", "AWS_CONTAINER_AUTHORIZATION_TOKEN": "the file wins"},
}

func TestTemporaryCredentialsAreRefreshedBeforeTheyExpire(t *testing.T) {
	for name, variables := range sources {
		t.Run(name, func(t *testing.T) {
			r := newRole(t, variables)
			r.signsWith(t, 0, 1)
			writeFile(t, r.tokenFile, "t0ken-2")
			r.signsWith(t, 44, 1)
			r.signsWith(t, 46, 2)
			if !slices.Equal(r.tokens, []string{"t0ken-1", "t0ken-2"}) {
				t.Errorf("the issuer received %q", r.tokens)
			}
		})
	}
}

func TestContainerTokenCanBeAVariable(t *testing.T) {
	r := newRole(t, env{"AWS_CONTAINER_CREDENTIALS_FULL_URI": "ISSUER", "AWS_CONTAINER_AUTHORIZATION_TOKEN": "Bearer abc"})
	if r.signsWith(t, 0, 1); !slices.Equal(r.tokens, []string{"Bearer abc"}) {
		t.Errorf("the issuer received %q", r.tokens)
	}
}

func TestCredentialsOutlastAnOutageOfTheirSource(t *testing.T) {
	r := newRole(t, sources["container"])
	r.signsWith(t, 0, 1)
	r.fail.Store(new(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) })))
	r.signsWith(t, 50, 1)
	r.signsWith(t, 50, 1)
	if n := r.logs.FilterMessageSnippet("not refreshed").Len(); n != 1 {
		t.Errorf("%d failed attempts to refresh, want 1", n)
	}
	r.minutes.Store(61)
	if err := r.put(t); fault.KindOf(err) != fault.Unavailable || objects.Trouble(r.store) == nil {
		t.Errorf("after the expiry: %v, trouble %v", err, objects.Trouble(r.store))
	}
	r.fail.Store(nil)
	r.signsWith(t, 62, 2)
}

func TestCredentialsThatTheServerRejectsAreReplaced(t *testing.T) {
	r := newRole(t, sources["web identity"])
	r.signsWith(t, 0, 1)
	r.revoked.Store("session-1")
	r.signsWith(t, 1, 2)
}

func TestFailingSourceIsExplainedWithoutSecretsOrFallback(t *testing.T) {
	elsewhere := httptest.NewServer(http.NotFoundHandler())
	defer elsewhere.Close()
	answers := func(h http.HandlerFunc) func(*role) { return func(r *role) { r.fail.Store(&h) } }
	for want, breakIt := range map[string]func(*role){
		"token file is mounted": func(r *role) { _ = os.Remove(r.tokenFile) },
		"network path":          func(r *role) { r.issuer.Close() },
		"status 307":            answers(http.RedirectHandler(elsewhere.URL, http.StatusTemporaryRedirect).ServeHTTP),
		"no valid access key":   answers(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, `{"SecretAccessKey":"s3cr3t"`) }),
		"AccessDenied bad [token]": answers(func(w http.ResponseWriter, r *http.Request) {
			w.WriteHeader(http.StatusForbidden)
			if r.Method == http.MethodPost {
				fmt.Fprint(w, "<ErrorResponse><Error><Code>AccessDenied</Code><Message>bad t0ken-1</Message></Error></ErrorResponse>")
				return
			}
			fmt.Fprint(w, `{"code":"AccessDenied","message":"bad t0ken-1"}`)
		}),
	} {
		for name, variables := range sources {
			t.Run(name+", "+want, func(t *testing.T) {
				r := newRole(t, variables)
				breakIt(r)
				err := r.put(t)
				if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "s3cr3t") || strings.Contains(err.Error(), "t0ken") {
					t.Errorf("got %v", err)
				}
				if public := fault.Public(err); strings.Contains(public, "127.0.0.1") || r.signed.Load() != nil {
					t.Errorf("creators read %q; the bucket was asked with %q", public, r.signed.Load())
				}
			})
		}
	}
}

// Only the address is computed here; nothing is asked.
func TestVariablesNameTheSource(t *testing.T) {
	const amazon, other = "s3://films?region=eu-west-1", "s3://films?endpoint=https://s3.example.com"
	const file, role, full, relative = "AWS_WEB_IDENTITY_TOKEN_FILE", "AWS_ROLE_ARN", "AWS_CONTAINER_CREDENTIALS_FULL_URI", "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"
	for _, c := range []struct {
		bucket    string
		env       env
		url, fail string
	}{
		{amazon, nil, "", "no credentials for bucket"},
		{amazon, env{role: "r", "AWS_REGION": "eu-west-1"}, "", "no credentials for bucket"},
		{amazon, env{file: "f"}, "", "without AWS_ROLE_ARN"},
		{amazon, env{file: "f", role: "r"}, "https://sts.eu-west-1.amazonaws.com", ""},
		{amazon, env{file: "f", role: "r", "AWS_REGION": "cn-north-1"}, "https://sts.cn-north-1.amazonaws.com.cn", ""},
		{amazon, env{file: "f", role: "r", "AWS_REGION": "example.com/"}, "", "want a name such as"},
		{other, env{file: "f", role: "r"}, "", "set AWS_ENDPOINT_URL_STS"},
		{other, env{file: "f", "AWS_ENDPOINT_URL_STS": "https://sts.example.com", full: "http://localhost/c"}, "https://sts.example.com", ""},
		{other, env{file: "f", "AWS_ENDPOINT_URL_STS": "sts.example.com"}, "", "want https://HOST"},
		{amazon, env{relative: "/v2/c", full: "http://localhost/c"}, "http://169.254.170.2/v2/c", ""},
		{amazon, env{relative: ".example.com/c"}, "", "begins with a slash"},
		{amazon, env{full: "http://169.254.170.23/v1/c"}, "http://169.254.170.23/v1/c", ""},
		{amazon, env{full: "https://example.com/c"}, "https://example.com/c", ""},
		{amazon, env{full: "http://example.com/c"}, "", "unencrypted"},
	} {
		url, err := objects.SourceURL(c.bucket, c.env)
		if url != c.url || !strings.Contains(fault.Detail(err), c.fail) {
			t.Errorf("%v: %q, %v; want %q, %q", c.env, url, err, c.url, c.fail)
		}
	}
}

func TestKeysInAFileOrInVariablesComeFirst(t *testing.T) {
	withoutStaticKey(t)
	var session atomic.Value
	bucket := s3test.NewFake(t, s3test.Settings{Intercept: func(_ http.ResponseWriter, r *http.Request) bool {
		session.Store(r.Header.Get("X-Amz-Security-Token"))
		return false
	}})
	cfg := objects.Config{URL: bucket.URL, Env: env{"AWS_CONTAINER_CREDENTIALS_FULL_URI": "not a URL"}}
	signsWith := func(s objects.Store, want string) {
		t.Helper()
		if _, err := s.Head(t.Context(), "x"); fault.KindOf(err) != fault.NotFound || session.Load() != want {
			t.Errorf("session token %q, want %q: %v", session.Load(), want, err)
		}
	}
	t.Setenv("AWS_ACCESS_KEY_ID", "key")
	if _, err := objects.Open(cfg); !strings.Contains(fault.Detail(err), "set both") {
		t.Errorf("half a key: %v", err)
	}
	t.Setenv("AWS_SECRET_ACCESS_KEY", "s3cr3t")
	t.Setenv("AWS_SESSION_TOKEN", "of the variables")
	signsWith(open(t, cfg), "of the variables")

	cfg.CredentialsFile = bucket.Credentials
	s := open(t, cfg)
	signsWith(s, "")
	writeFile(t, cfg.CredentialsFile, "[default]\naws_access_key_id = k\naws_secret_access_key = s\naws_session_token = replaced\n")
	signsWith(s, "replaced")

	writeFile(t, cfg.CredentialsFile, "[default]\naws_secret_access_key s3cr3t\n")
	if _, err := objects.Open(cfg); err == nil || strings.Contains(err.Error(), "s3cr3t") {
		t.Errorf("a malformed line: %v", err)
	}
}
