// Package tlsutil provides TLS for nodes: mutual TLS 1.3 between nodes, certificates that are
// reloaded when their files change, and a certificate authority for the demo and small clusters.
//
// In a node's certificate, the common name is the node's name and the organizational units are its
// roles. All nodes have the same DNS name, NodeServerName, because their addresses change. Clients
// check that name, then the node's name and roles.
package tlsutil

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/process/sharedtick"
	"github.com/streamgate/streamgate/internal/textfile"
)

// recheck is how often Run looks whether the files have changed.
const recheck = time.Second

// Files names the PEM files of a certificate, its key, and the CAs that certify other nodes.
type Files struct{ Cert, Key, CA string }

// Certs is a certificate with the CAs of other nodes. While Run runs, it reloads changed files, and
// closes connections to Server from nodes that are not trusted any longer. Safe for concurrent use.
type Certs struct {
	files atomic.Pointer[[]Files] // the first that exist are used
	now   atomic.Pointer[loaded]
	trust Trust
	peers peers

	reloading sync.Mutex // held while files are read, so that older ones never replace newer ones

	mu      sync.Mutex // guards the two below
	trouble error
	changed chan struct{} // closed when new files are loaded
}

// loaded is the content of the files. It never changes.
type loaded struct {
	sum    [sha256.Size]byte // of the files
	cert   *tls.Certificate
	pool   *x509.CertPool // nil without a CA file
	server *tls.Config    // for handshakes with other nodes
}

// Load reads the files. Files.CA may be empty for the certificate of a public listener. The others
// are used, in this order, while the certificate file of f does not exist.
func Load(f Files, others ...Files) (*Certs, error) {
	c := &Certs{changed: make(chan struct{}), trust: trustAll{}, peers: peers{all: map[net.Conn]peer{}}}
	files := append([]Files{f}, others...)
	c.files.Store(&files)
	first, err := c.read(nil)
	if err != nil {
		return nil, err
	}
	c.now.Store(first)
	return c, nil
}

// SetTrust makes t decide which certificates of the CAs are trusted. By default all are. Call it
// before the other methods.
func (c *Certs) SetTrust(t Trust) { c.trust = t }

// read loads the files. If they have not changed, it returns was.
func (c *Certs) read(was *loaded) (*loaded, error) {
	const op = "internal/security/tlsutil.Load"
	files := c.present()
	var pem [3][]byte
	all := sha256.New()
	for i, name := range []string{files.Cert, files.Key, files.CA} {
		if name == "" && i == 2 {
			continue
		}
		b, err := textfile.ReadFile(name)
		if err != nil {
			return nil, fault.As(op, fault.Invalid, err)
		}
		pem[i] = b
		part := sha256.Sum256(b)
		_, _ = all.Write(part[:]) // never fails
	}
	l := &loaded{sum: [sha256.Size]byte(all.Sum(nil))}
	if was != nil && was.sum == l.sum {
		return was, nil
	}
	cert, err := tls.X509KeyPair(pem[0], pem[1])
	if err != nil {
		return nil, fault.As(op, fault.Invalid, fmt.Errorf("certificate %q: %w", files.Cert, err))
	}
	l.cert = &cert
	if files.CA != "" {
		l.pool = x509.NewCertPool()
		if !l.pool.AppendCertsFromPEM(pem[2]) {
			return nil, fault.New(op, fault.Invalid, "CA file %q contains no certificate", files.CA)
		}
		if err := l.checkIssuer(); err != nil {
			return nil, fault.As(op, fault.Invalid, fmt.Errorf("certificate %q: %w", files.Cert, err))
		}
	}
	// A certificate for another node would give this node that node's identity.
	if was != nil && was.pool != nil && was.cert.Leaf.Subject.CommonName != cert.Leaf.Subject.CommonName {
		return nil, fault.New(op, fault.Invalid, "certificate %q is for node %q, but this node is %q", files.Cert, cert.Leaf.Subject.CommonName, was.cert.Leaf.Subject.CommonName)
	}
	l.server = serverConfig(l)
	return l, nil
}

// present returns the first files whose certificate exists, the last ones if none does.
func (c *Certs) present() Files {
	files := *c.files.Load()
	for _, f := range files[:len(files)-1] {
		if _, err := os.Stat(f.Cert); err == nil {
			return f
		}
	}
	return files[len(files)-1]
}

// stamp identifies the present content of the files.
func (c *Certs) stamp() string {
	f := c.present()
	if f.CA == "" {
		return textfile.Stamp(f.Cert, f.Key)
	}
	return textfile.Stamp(f.Cert, f.Key, f.CA)
}

// checkIssuer checks that one of the CAs issued the certificate, because other nodes would reject it
// otherwise. It accepts an expired certificate, which Expires reports.
func (l *loaded) checkIssuer() error {
	day := l.cert.Leaf.NotAfter
	if now := time.Now(); now.Before(day) {
		day = now
	}
	if begins := l.cert.Leaf.NotBefore; day.Before(begins) {
		return &NotYetValidError{Begins: begins, Now: day}
	}
	_, err := l.cert.Leaf.Verify(x509.VerifyOptions{Roots: l.pool, Intermediates: intermediates(l.cert), CurrentTime: day,
		KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageAny}})
	return err
}

// NotYetValidError is a certificate that begins in the future. CAs backdate certificates, so the clock is the likely cause.
type NotYetValidError struct{ Begins, Now time.Time }

// Error names both times.
func (e *NotYetValidError) Error() string {
	return fmt.Sprintf("not valid before %s, but the time here is %s: this machine's clock is probably wrong",
		e.Begins.UTC().Format(time.RFC3339), e.Now.UTC().Format(time.RFC3339))
}

func intermediates(c *tls.Certificate) *x509.CertPool {
	pool := x509.NewCertPool()
	for _, der := range c.Certificate[1:] {
		if cert, err := x509.ParseCertificate(der); err == nil {
			pool.AddCert(cert)
		}
	}
	return pool
}

// Run reloads the files when they change, until ctx ends. If they cannot be used, for example
// because they are half written, the old certificate stays in use.
func (c *Certs) Run(ctx context.Context) error {
	tick := sharedtick.Ticker(recheck)
	defer tick.Stop()
	distrusted := c.trust.Changed()
	c.review(true) // for changes before this call
	seen := ""
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
			if now := c.stamp(); now == "" || now != seen {
				c.reload()
				seen = now
			}
			c.review(false)
		case <-distrusted:
			distrusted = c.trust.Changed()
			c.review(true)
		}
	}
}

func (c *Certs) reload() {
	c.reloading.Lock()
	defer c.reloading.Unlock()
	was := c.now.Load()
	next, err := c.read(was)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.trouble = err
	if err != nil || next == was {
		return
	}
	c.now.Store(next)
	c.review(true) // before the notification below
	close(c.changed)
	c.changed = make(chan struct{})
}

// Reload reads the files now, and returns why they cannot be used.
func (c *Certs) Reload() error {
	c.reload()
	return c.WriteError()
}

// Use switches to other files. If they cannot be used, it returns why, and the old certificate stays in use.
func (c *Certs) Use(f Files) error {
	c.files.Store(&[]Files{f})
	return c.Reload()
}

// Changed returns a channel that is closed when new files are loaded.
func (c *Certs) Changed() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.changed
}

// WriteError returns why the current files cannot be used, nil if they are in use.
func (c *Certs) WriteError() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.trouble
}

// Current returns the certificate in use, with its Leaf.
func (c *Certs) Current() *tls.Certificate { return c.now.Load().cert }

// Expires returns when the certificate in use expires.
func (c *Certs) Expires() time.Time { return c.Current().Leaf.NotAfter }

// Lifetime returns how long the certificate in use is valid in all.
func (c *Certs) Lifetime() time.Duration {
	leaf := c.Current().Leaf
	return leaf.NotAfter.Sub(Issued(leaf))
}

// Pool returns the CAs that certify other nodes.
func (c *Certs) Pool() *x509.CertPool { return c.now.Load().pool }
