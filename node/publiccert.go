package node

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/http"
	"path/filepath"
	"slices"
	"strings"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/admin/challenge"
	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/internal/security/acme"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/textfile"
)

// publicCert is the certificate that an ACME authority issues for this node. All its public
// listeners use it.
type publicCert struct {
	renewer   *acme.Renewer
	listeners []*tlsutil.Certs
}

// PublicTLS returns the configuration of a listener for viewers or creators. It uses the certificate
// of the ACME authority, if one is configured. Until there is one, it uses the files or, without
// any, a temporary certificate.
func (b *Base) PublicTLS(p *Parts, name string, pair conf.KeyPair) (*tls.Config, error) {
	files := tlsutil.Files{Cert: pair.Cert, Key: pair.Key}
	if b.Conf.ACME.Directory == "" {
		certs, err := b.LoadCertificate(p, name, files)
		if err != nil {
			return nil, err
		}
		if local, ok := localCertificate(&b.Conf); ok && pair == b.Conf.Origin.TLS {
			if forCommands, err := tlsutil.Load(local); err == nil { // an operator may have deleted it
				p.AddService(name+" for localhost", forCommands.Run)
				return certs.PublicWith(forCommands), nil
			}
		}
		return certs.Public(), nil
	}
	if b.public == nil {
		if err := b.keepPublicCertificate(p); err != nil {
			return nil, err
		}
	}
	k, temporary := b.public.renewer, pair == (conf.KeyPair{})
	if temporary {
		var err error
		if files, err = tlsutil.SelfSigned(filepath.Join(k.Dir, "temporary"), k.Names...); err != nil {
			return nil, err
		}
	}
	issued := tlsutil.Files{Cert: k.File(), Key: k.File()}
	certs, err := tlsutil.Load(issued, files)
	if err != nil {
		return nil, err
	}
	b.public.listeners = append(b.public.listeners, certs)
	p.AddService(name, certs.Run)
	p.AddCheck(b.publicCheck(name, certs, temporary))
	b.Metrics.MustRegister(expiry(name, certs))
	cfg := certs.Public()
	if !temporary {
		// So https://localhost keeps working with the cluster's CA, for commands on this machine.
		if inFiles, err := tlsutil.Load(files, issued); err != nil { // the files are optional
			b.Log.Warn("certificate in files not used", zap.String("listener", name), zap.Error(err))
		} else {
			p.AddService(name+" for other names", inFiles.Run)
			cfg = certs.PublicWith(inFiles)
		}
	}
	if k.Challenge == acme.TLSALPN {
		answerChallenges(cfg, k.Relay)
	}
	return cfg, nil
}

// localCertificate returns the certificate that `cluster init` or `join` made for an origin, if origin.tls names another.
// With it, commands on this machine keep reaching https://localhost.
func localCertificate(c *conf.Config) (tlsutil.Files, bool) {
	file := admission.PublicFile(c)
	return tlsutil.Files{Cert: file, Key: file}, c.ServesCreators() && c.Origin.TLS.Cert != file
}

// answerChallenges lets the authority check on this listener that the node controls its names.
func answerChallenges(cfg *tls.Config, relay acme.Relay) {
	usual := cfg.GetCertificate
	cfg.NextProtos = append(cfg.NextProtos, "h2", "http/1.1", acme.Protocol)
	cfg.GetCertificate = func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
		if c, err := acme.ChallengeCertificate(hello, relay); c != nil || err != nil {
			return c, err
		}
		return usual(hello)
	}
}

// keepPublicCertificate adds the service that gets and renews the certificate.
func (b *Base) keepPublicCertificate(p *Parts) error {
	c := b.Conf.ACME
	cfg := acme.Config{Directory: c.Directory, Email: c.Email, KeyID: c.KeyID, Profile: c.Profile, Names: b.Conf.PublicNames(),
		Challenge: acme.Challenge(b.Conf.ACMEChallenge()), HTTPAddr: c.HTTPAddr, TLSAddr: b.Conf.Origin.Addr, Records: challenge.NewClient(b.Asker),
		Dir: acme.Folder(b.Conf.Node.DataDir), InUse: b.awaitPublicCertificate, Log: b.Log,
		Optional: b.Conf.OptionalNames(), Relay: b.relay, Remedy: b.remedyForName}
	if b.Conf.Has(model.EdgeRole) {
		cfg.TLSAddr = b.Conf.Edge.Addr
	}
	var err error
	if cfg.Roots, err = acme.Roots(c.CAFile); err != nil {
		return err
	}
	if c.HMACFile != "" {
		mac, err := textfile.ReadFile(c.HMACFile)
		if err != nil {
			return fault.As("acme.eab_hmac_file", fault.Invalid, err)
		}
		cfg.MAC = strings.TrimRight(strings.TrimSpace(string(mac)), "=")
	}
	k, err := acme.New(cfg, acme.NewMetrics(b.Metrics))
	if err != nil {
		return err
	}

	if cfg.Challenge == acme.HTTP && !b.Conf.RedirectAnswersChallenge() {
		if err := b.ServePlainHTTP(p, "acme.http_addr", c.HTTPAddr, http.NotFoundHandler()); err != nil {
			return err
		}
	}
	b.public = &publicCert{renewer: k}
	p.AddService("certificate authority", k.Run)
	p.AddCheck(k.Check)
	return nil
}

// ServePlainHTTP opens a port without TLS. It answers the authority's HTTP challenge, and h gets all other requests.
func (b *Base) ServePlainHTTP(p *Parts, setting, addr string, h http.Handler) error {
	ln, err := net.Listen("tcp", addr)
	if err != nil {
		return fault.As(setting, fault.Unavailable, err)
	}

	p.AddService(setting, func(ctx context.Context) error { return acme.ServeHTTP(ctx, ln, b.relay, h) })
	return nil
}

// replaceCertificate gets a public certificate with a new key and has the old one revoked.
func (b *Base) replaceCertificate(ctx context.Context) error {
	if b.public == nil {
		return fault.New("node.replaceCertificate", fault.Conflict, "%s has no certificate from an ACME authority: replace the files in its configuration", b.Conf.Node.Name)
	}
	err := b.public.renewer.Replace(ctx)
	if fault.OfConnection(err) { // to the authority: whoever asks for this is an operator
		return fault.New("node.replaceCertificate", fault.Unavailable, "%s", fault.Detail(err))
	}
	return err
}

// retirePublicCertificate has the certificate of a removed node revoked.
func (b *Base) retirePublicCertificate(ctx context.Context) {
	if b.public == nil {
		return
	}
	if err := b.public.renewer.Retire(ctx); err != nil && ctx.Err() == nil {
		b.Log.Error("public certificate of this removed node not revoked yet", zap.Error(err))
	}
}

// awaitPublicCertificate waits until all listeners use a certificate.
func (b *Base) awaitPublicCertificate(ctx context.Context, leaf *x509.Certificate) error {
	for _, c := range b.public.listeners {
		for {
			changed := c.Changed()
			if c.Current().Leaf.Equal(leaf) {
				break
			}
			select {
			case <-changed:
			case <-ctx.Done():
				return ctx.Err()
			}
		}
	}
	return nil
}

// publicCheck reports a certificate that browsers reject: it has expired, or it is the temporary
// one. With other challenges than DNS, the second is only a warning, because the authority may
// reach the node through a load balancer that leaves out nodes which are not ready.
func (b *Base) publicCheck(name string, certs *tlsutil.Certs, temporary bool) health.Check {
	k := b.public.renewer
	usual := health.CertCheck(name, certs)
	return func() []health.Reason {
		if temporary && k.Expires().IsZero() {
			return []health.Reason{{Code: "certificate-temporary", Says: "the " + name + " is a temporary one, which browsers reject",
				Fix: "Wait for the authority; a warning follows here if it refuses", Warning: k.Challenge != acme.DNS}}
		}
		// The Renewer renews in time, and its own check says if it cannot.
		return slices.DeleteFunc(usual(), func(r health.Reason) bool { return r.Code == "certificate-ends" && !k.Expires().IsZero() })
	}
}
