// Package acme gets the public certificate of a node from a certificate authority, renews it, and
// replaces it if its key may be compromised (RFC 8555).
//
// A Renewer has one certificate with all names of the node, and keeps it with its key in one file.
// Listeners load it from there, so that a renewal does not disturb them. While orders fail, the
// file stays unchanged, and Check says what the operator can do. Keys are generated here and never
// leave the machine.
//
// # Optional names, and retries
//
// If the authority refuses an optional name, such as a former one, the certificate is issued without it. A name that
// has worked is dropped only in the last eighth of the certificate's life. For the first day, edges that share the
// site's name retry a missing name at least every 15 minutes.
//
// Retries back off from one minute, tripling up to 6 hours, and wait at least an hour after a rate limit.
package acme

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/caddyserver/certmagic"
	"github.com/mholt/acmez/v3"
	"github.com/mholt/acmez/v3/acme"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

// Challenge is how the node proves that it controls its names.
type Challenge string

// The challenges.
const (
	DNS     Challenge = "dns"      // a TXT record in the cluster's zone
	TLSALPN Challenge = "tls-alpn" // a special certificate on port 443
	HTTP    Challenge = "http"     // a file on port 80
)

// Records sets the TXT records of the DNS challenge.
type Records interface {
	// Set returns once all servers of the zone answer with the record.
	Set(ctx context.Context, name, value string) error
	Remove(ctx context.Context, name, value string) error
}

// Config configures a Renewer.
type Config struct {
	Directory string         // URL of the authority's ACME directory
	Roots     *x509.CertPool // CAs of the directory's certificate; nil for those of the system
	Email     string         // where the authority can reach the operator; may be empty
	KeyID     string         // with MAC, binds an account that the authority requires; may be empty
	MAC       string         // base64url
	Profile   string         // kind of certificate that the authority offers; empty for its default

	Names     []string // of the certificate
	Optional  []string // further names, which are left out while the authority refuses them
	Challenge Challenge
	TLSAddr   string  // of the listener that answers TLSALPN with ChallengeCertificate
	HTTPAddr  string  // of the listener that answers HTTP with ServeHTTP
	Records   Records // for DNS
	Relay     Relay   // for the other two, if some names lead to several nodes; may be nil

	// Remedy says what to do if the authority cannot reach a name, empty for the usual advice. It may be nil.
	Remedy func(name string) string

	// InUse waits until the listeners use a certificate that was just written to File.
	InUse func(context.Context, *x509.Certificate) error

	Dir string // folder for the certificate and the account; created if missing
	Log *zap.Logger
}

// Renewer keeps the certificate of a node valid. Make it with New, then call Run once. Safe for
// concurrent use.
type Renewer struct {
	Config
	issuer  *certmagic.ACMEIssuer
	metrics *Metrics
	replace chan chan<- error
	retired atomic.Bool // by Retire

	mu      sync.Mutex // guards the two below
	leaf    *x509.Certificate
	trouble *Failure
}

// New makes a Renewer and reads the certificate that it has from an earlier run.
func New(cfg Config, m *Metrics) (*Renewer, error) {
	const op = "internal/security/acme.New"
	if len(cfg.Names) == 0 {
		return nil, fault.New(op, fault.Invalid, "no names for the certificate")
	}
	if err := os.MkdirAll(cfg.Dir, 0o700); err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	cfg.Log = cfg.Log.Named("acme")
	k := &Renewer{Config: cfg, metrics: m, replace: make(chan chan<- error)}
	template := certmagic.ACMEIssuer{
		CA: cfg.Directory, Email: cfg.Email, Agreed: true, Profile: cfg.Profile, TrustedRoots: cfg.Roots, CertObtainTimeout: orderTimeout, Logger: quiet(cfg.Log),
		DisableHTTPChallenge: cfg.Challenge != HTTP, DisableTLSALPNChallenge: cfg.Challenge != TLSALPN, DisableDistributedSolvers: cfg.Relay == nil,
	}
	if cfg.KeyID != "" {
		template.ExternalAccount = &acme.EAB{KeyID: cfg.KeyID, MACKey: cfg.MAC}
	}
	var err error
	switch cfg.Challenge {
	case DNS:
		template.DNS01Solver = dnsSolver{cfg.Records}
	case TLSALPN:
		template.ListenHost, template.AltTLSALPNPort, err = split(cfg.TLSAddr)
	case HTTP:
		template.ListenHost, template.AltHTTPPort, err = split(cfg.HTTPAddr)
	}
	if err != nil {
		return nil, fault.As(op, fault.Invalid, err)
	}

	// An issuer uses only the storage of its Config.
	storage := relayingStorage{&certmagic.FileStorage{Path: filepath.Join(cfg.Dir, "account")}, cfg.Relay}
	k.issuer = certmagic.NewACMEIssuer(&certmagic.Config{Storage: storage, Logger: template.Logger}, template)
	if k.leaf, err = read(k.File()); err != nil {
		cfg.Log.Warn("certificate cannot be read, so a new one is ordered", zap.Error(err))
	}
	return k, nil
}

// File returns the path of the PEM file with the certificate and its key. It does not exist until
// the authority has issued one.
func (k *Renewer) File() string { return CertificateFile(k.Dir) }

// Expires returns when the certificate expires, the zero time if there is none.
func (k *Renewer) Expires() time.Time {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.leaf == nil {
		return time.Time{}
	}
	return k.leaf.NotAfter
}

// ChallengeCertificate returns the certificate for a connection by which the authority checks the
// TLSALPN challenge, nil for any other connection (RFC 8737).
func ChallengeCertificate(hello *tls.ClientHelloInfo, relay Relay) (*tls.Certificate, error) {
	if !slices.Equal(hello.SupportedProtos, []string{Protocol}) {
		return nil, nil
	}
	c, ok := openChallenge(hello.ServerName, relay)
	if !ok {
		return nil, fault.New("internal/security/acme.ChallengeCertificate", fault.NotFound, "no challenge for %q", hello.ServerName)
	}
	return acmez.TLSALPN01ChallengeCert(c)
}

// Protocol is the ALPN protocol of the TLSALPN challenge. A listener that answers it must offer it.
const Protocol = acmez.ACMETLS1Protocol
