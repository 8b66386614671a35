// Package oidc asks an OpenID Connect provider who is signing in to the studio. It uses the authorization code flow
// with PKCE, and stores nothing but used attempts. It keeps no token.
//
// The provider is contacted only when it is needed, so one that is down stops nothing else. origin/account decides
// whether an Account belongs to a member (docs/decisions/0123-single-sign-on.md).
package oidc

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	openid "github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/internal/textfile"
)

// ReturnPath is the studio's page to which the provider sends people back.
const ReturnPath = "/sso"

const (
	// discoveryLife keeps strangers from making the origin call the provider for each request. The signing keys are
	// cached with the discovery document, so a withdrawn key stops counting as soon.
	discoveryLife = 5 * time.Second
	// maxExchanges limits the codes that are being redeemed at a time.
	maxExchanges = 16
)

// Nonces remembers what was used; *catalog.Catalog implements it.
type Nonces interface {
	// Consume fails with Conflict for a nonce that was used or has expired.
	Consume(ctx context.Context, nonce string, expires time.Time) error
}

// Config configures a Provider.
type Config struct {
	conf.SSO
	PublicURL string // of the studio
	// Keys seal attempts. Only origins that share Nonces may share them. Begin and Finish need both.
	Keys   *secret.Keys
	Nonces Nonces

	Transport http.RoundTripper // nil for one that trusts the system's CAs and CAFile
	Now       func() time.Time  // nil for time.Now
}

// Provider is the configured provider. Safe for concurrent use.
type Provider struct {
	cfg       Config
	client    *http.Client
	exchanges chan struct{} // has an element for each code that is being redeemed

	discovering sync.Mutex // held while the provider is asked

	mu      sync.Mutex // guards the fields below
	last    discovery
	refusal refusal
}

// discovery is the result of reading the provider's discovery document.
type discovery struct {
	at       time.Time
	provider *openid.Provider
	endpoint oauth2.Endpoint
	err      error
}

// New creates a Provider without contacting it.
func New(cfg Config) (*Provider, error) {
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	cfg.PublicURL = strings.TrimSuffix(cfg.PublicURL, "/")

	client, err := newClient(cfg)
	if err != nil {
		return nil, fault.Wrap("origin/account/oidc.New", err)
	}
	return &Provider{cfg: cfg, client: client, exchanges: make(chan struct{}, maxExchanges)}, nil
}

// Settings returns the operator's settings.
func (p *Provider) Settings() conf.SSO { return p.cfg.SSO }

// StudioURL returns the only address at which an attempt can begin.
func (p *Provider) StudioURL() string { return p.cfg.PublicURL }

// RedirectURI returns what the operator registers at the provider.
func (p *Provider) RedirectURI() string { return p.cfg.PublicURL + ReturnPath }

// discover returns a recent result, or asks the provider. Callers that arrive meanwhile share the answer.
func (p *Provider) discover(ctx context.Context) discovery {
	p.discovering.Lock()
	defer p.discovering.Unlock()

	p.mu.Lock()
	d := p.last
	p.mu.Unlock()
	if p.cfg.Now().Sub(d.at).Abs() < discoveryLife {
		return d
	}

	d = p.readDocument(context.WithoutCancel(ctx)) // the client has a timeout
	d.at = p.cfg.Now()

	p.mu.Lock()
	defer p.mu.Unlock()
	p.last = d
	return d
}

func (p *Provider) readDocument(ctx context.Context) discovery {
	provider, err := openid.NewProvider(openid.ClientContext(ctx, p.client), p.cfg.Issuer)
	if other, ok := errors.AsType[*openid.IssuerMismatchError](err); ok {
		return discovery{err: trouble("origin.sso.issuer is %q, but the provider calls itself %q", other.Provided, brief(other.Discovered))}
	}
	if err != nil {
		return discovery{err: unreachable("the provider's configuration cannot be read", err)}
	}

	var doc struct {
		Keys    string   `json:"jwks_uri"`
		Methods []string `json:"token_endpoint_auth_methods_supported"`
	}
	if err := provider.Claims(&doc); err != nil {
		return discovery{err: trouble("the provider's configuration is malformed: %s", brief(err.Error()))}
	}

	endpoint := provider.Endpoint()
	for _, address := range []string{endpoint.AuthURL, endpoint.TokenURL, doc.Keys} {
		if !conf.IsSecureURL(address) {
			return discovery{err: trouble("the provider names the endpoint %q, which is not https://", brief(address))}
		}
	}

	// Left to guess, the library sends a code twice, and the second error hides the first.
	endpoint.AuthStyle = oauth2.AuthStyleInHeader
	if slices.Contains(doc.Methods, "client_secret_post") && !slices.Contains(doc.Methods, "client_secret_basic") {
		endpoint.AuthStyle = oauth2.AuthStyleInParams
	}
	return discovery{provider: provider, endpoint: endpoint}
}

// secret reads the client secret. It is read for each use, so a new one needs no restart.
func (p *Provider) secret() (string, error) {
	raw, err := textfile.ReadFile(p.cfg.ClientSecretFile)
	text := strings.TrimSpace(string(raw))
	if err != nil || text == "" {
		return "", trouble("origin.sso.client_secret_file is empty or cannot be read")
	}
	return text, nil
}

// application returns the origin's registration at the provider.
func (p *Provider) application(ctx context.Context) (*oauth2.Config, *openid.Provider, error) {
	d := p.discover(ctx)
	if d.err != nil {
		return nil, nil, d.err
	}
	secret, err := p.secret()
	if err != nil {
		return nil, nil, err
	}

	// The address is only for Account.Label, but Google also sends hd only with this scope.
	scopes := []string{openid.ScopeOpenID, "email"}
	app := &oauth2.Config{ClientID: p.cfg.ClientID, ClientSecret: secret, Endpoint: d.endpoint, RedirectURL: p.RedirectURI(), Scopes: scopes}
	return app, d.provider, nil
}

// trouble is the error for a provider that is down or set up wrongly.
func trouble(format string, args ...any) error {
	return fault.New("origin/account/oidc.Provider", fault.Unavailable, format, args...)
}

// unreachable is trouble whose cause is only for the checks, because it can name private addresses.
func unreachable(what string, cause error) error {
	const says = "the single sign-on provider cannot be reached: try again later, or tell the operator"
	return fault.Hide("origin/account/oidc.Provider", fault.Unavailable, says, trouble("%s: %s", what, brief(cause.Error())))
}
