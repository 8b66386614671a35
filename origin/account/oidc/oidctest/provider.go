// Package oidctest is an OpenID Connect provider for tests, which can be made to misbehave. The browser tests use an
// independent implementation.
package oidctest

import (
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/origin/account/oidc"
)

// The client that the provider knows. The secret has characters that HTTP's Basic scheme needs encoded.
const (
	ClientID = "studio"
	Secret   = "s3cret+/~: of the client"
)

// Claims are those of an ID token. A nil value removes the usual one.
type Claims = map[string]any

// Provider serves on loopback until its test ends. Set its fields between requests.
type Provider struct {
	*httptest.Server
	Issuer   string // its URL, unless the test changes it
	Document Claims // is laid over the discovery document
	Secret   string // the one that it accepts
	Now      func() time.Time
	// Before, if it is not nil, may answer a request instead, and then returns true.
	Before func(http.ResponseWriter, *http.Request) bool
	// ReusesCodes makes it redeem a code any number of times.
	ReusesCodes bool

	t        *testing.T
	mu       sync.Mutex // guards the fields below
	key      *rsa.PrivateKey
	keyID    string
	codes    map[string]authorization
	redeemed int
}

type authorization struct {
	request url.Values
	claims  Claims
}

// Start starts a Provider.
func Start(t *testing.T) *Provider {
	p := &Provider{t: t, Secret: Secret, Now: time.Now, codes: map[string]authorization{}}
	p.RotateKey()
	p.Server = httptest.NewServer(p)
	t.Cleanup(p.Close)
	p.Issuer = p.URL
	return p
}

// Settings returns an origin's settings for the provider. The secret's file is as Notepad saves it.
func (p *Provider) Settings() conf.SSO {
	file := filepath.Join(p.t.TempDir(), "client-secret")
	p.must(os.WriteFile(file, []byte("\ufeff"+Secret+"\r\n"), 0o600))
	return conf.SSO{Issuer: p.Issuer, ClientID: ClientID, ClientSecretFile: file, Name: "Example School"}
}

// RotateKey replaces the signing key.
func (p *Provider) RotateKey() {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	p.must(err)

	p.mu.Lock()
	defer p.mu.Unlock()
	p.key = key
	p.keyID = rand.Text()
}

// Authorize does what a person does at the address from Begin, and returns the query that the browser brings back.
func (p *Provider) Authorize(address string, claims Claims) oidc.Answer {
	u, err := url.Parse(address)
	p.must(err)
	code := rand.Text()

	p.mu.Lock()
	defer p.mu.Unlock()
	p.codes[code] = authorization{u.Query(), claims}
	return oidc.Answer{State: u.Query().Get("state"), Code: code}
}

// Redeemed returns the number of requests to the token endpoint.
func (p *Provider) Redeemed() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.redeemed
}

// ServeHTTP implements http.Handler.
func (p *Provider) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if p.Before != nil && p.Before(w, r) {
		return
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	status, body := http.StatusOK, Claims{}
	switch r.URL.Path {
	case "/.well-known/openid-configuration":
		body = overlay(Claims{"issuer": p.Issuer, "authorization_endpoint": p.URL + "/auth", "token_endpoint": p.URL + "/token",
			"jwks_uri": p.URL + "/keys", "id_token_signing_alg_values_supported": []string{"RS256"}}, p.Document)
	case "/keys":
		body["keys"] = []Claims{{"kty": "RSA", "kid": p.keyID, "n": encode(p.key.N.Bytes()), "e": "AQAB"}}
	case "/token":
		p.redeemed++
		status, body = p.redeem(r)
	default:
		status = http.StatusNotFound
	}

	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // the client may have gone
}

func (p *Provider) redeem(r *http.Request) (int, Claims) {
	id, secret, isBasic := r.BasicAuth()
	secret, _ = url.QueryUnescape(secret) // a malformed one is refused below
	if _, wantsPost := p.Document["token_endpoint_auth_methods_supported"]; wantsPost || !isBasic {
		id = r.PostFormValue("client_id")
		secret = r.PostFormValue("client_secret")
	}
	if id != ClientID || secret != p.Secret {
		return http.StatusUnauthorized, Claims{"error": "invalid_client", "error_description": "The secret " + secret + " has expired."}
	}

	code := r.PostFormValue("code")
	a, isKnown := p.codes[code]
	if !p.ReusesCodes {
		delete(p.codes, code)
	}
	challenge := sha256.Sum256([]byte(r.PostFormValue("code_verifier")))
	isProven := a.request.Get("code_challenge_method") == "S256" && a.request.Get("code_challenge") == encode(challenge[:])
	if !isKnown || !isProven || a.request.Get("redirect_uri") != r.PostFormValue("redirect_uri") {
		return http.StatusBadRequest, Claims{"error": "invalid_grant", "error_description": "The code " + code + " is not valid."}
	}

	now := p.Now().Unix()
	claims := Claims{"iss": p.Issuer, "aud": ClientID, "iat": now, "exp": now + 3600, "nonce": a.request.Get("nonce")}
	if a.request.Has("max_age") {
		claims["auth_time"] = now
	}
	return http.StatusOK, Claims{"access_token": rand.Text(), "token_type": "Bearer", "id_token": p.sign(overlay(claims, a.claims))}
}

func (p *Provider) sign(claims Claims) string {
	header, err := json.Marshal(Claims{"alg": "RS256", "kid": p.keyID})
	p.must(err)
	payload, err := json.Marshal(claims)
	p.must(err)

	signed := encode(header) + "." + encode(payload)
	digest := sha256.Sum256([]byte(signed))
	signature, err := rsa.SignPKCS1v15(nil, p.key, crypto.SHA256, digest[:])
	p.must(err)
	return signed + "." + encode(signature)
}

func overlay(usual, changes Claims) Claims {
	maps.Copy(usual, changes)
	maps.DeleteFunc(usual, func(_ string, value any) bool { return value == nil })
	return usual
}

func encode(raw []byte) string { return base64.RawURLEncoding.EncodeToString(raw) }

func (p *Provider) must(err error) {
	if err != nil {
		p.t.Error(err)
	}
}
