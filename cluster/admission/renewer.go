package admission

import (
	"cmp"
	"context"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/netip"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/internal/process/machine"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

const (
	// askEvery is how often a node asks for its bundle when nothing else makes it.
	askEvery = time.Hour
	askRetry = time.Minute
	askTime  = 10 * time.Second // for one origin
	// Another origin is asked as well if one takes this long. A second certificate costs more than a
	// second answer.
	askSecrets, askCertificate = 300 * time.Millisecond, 3 * time.Second
	// A certificate is renewed when between earliest and latest of its life are over. Each node
	// chooses a moment, so that nodes of the same age do not all ask at once.
	earliest, latest = 0.60, 2.0 / 3
	// inUse is the age at which listeners have read a certificate, which they do every second.
	inUse = 2 * time.Second
	// otherCA is the least age at which a certificate of another CA than the first is renewed. The origin
	// that signed it may not know the new CA yet.
	otherCA = time.Second
	// overdue is how long a renewal may fail before the operator is told.
	overdue = 6 * time.Hour
	// maxBundle limits an answer: a bundle has the hosts of all nodes.
	maxBundle = 4 << 20
)

// RenewerConfig configures a Renewer.
type RenewerConfig struct {
	Node   tlsutil.Files   // the node's certificate
	Public []tlsutil.Files // those of its public listeners; other CAs' certificates are left alone

	GossipKeys     string // file that Start may replace; while the node runs, gossip distributes the keys
	ClusterSecrets string // file
	CAKey          string // file, on an origin
	Memory         string // file that remembers the last answer

	Origins   []string // host:port, from the configuration
	Own       string   // this node's own address, if it is an origin; asked last
	IsAlone   bool     // it asks no origin but itself
	Standby   Standby  // this node's addresses, if it is one
	PublicURL string   // of the public listeners
	Hosts     []string // further hosts for their certificates
	Required  []string // those of Hosts for which an origin renews at once

	// Advertised is the node's address in the configuration; zero for a name.
	Advertised netip.Addr
	// Live returns host:port of the origins in the view, which may have moved since the last answer. It may be nil.
	Live func() []string

	// MergeCAs replaces the files Node.CA and CAKey, which may be newer than those of an origin that was
	// offline.
	MergeCAs func(certs, keys string) error
	// MergeSecrets does the same for the file ClusterSecrets.
	MergeSecrets func(text string) error

	Trust tlsutil.Trust // knows the removed nodes
	Log   *zap.Logger
}

// Renewer keeps a node's certificates and secrets current, by asking the origins. Safe for
// concurrent use.
type Renewer struct {
	RenewerConfig
	part float64 // of a certificate's life after which it is renewed
	ask  chan struct{}

	asking sync.Mutex // held while a bundle is fetched and written

	refused atomic.Int64 // until when, in Unix seconds, no public certificate is requested
	last    atomic.Pointer[savedBundle]
	trouble atomic.Pointer[error] // why the last request failed
}

// NewRenewer makes a Renewer. It reads what the node remembers of the last bundle.
func NewRenewer(cfg RenewerConfig) *Renewer {
	k := &Renewer{RenewerConfig: cfg, part: earliest + rand.Float64()*(latest-earliest), ask: make(chan struct{}, 1)}
	k.Log = cfg.Log.Named("admission")
	k.last.Store(readMemory(cfg.Memory))
	return k
}

// Ask makes Run ask for the bundle at once, for example because secrets were replaced.
func (k *Renewer) Ask() {
	select {
	case k.ask <- struct{}{}:
	default:
	}
}

// Run asks the origins for the bundle every hour, when a certificate is due, and after Ask, until
// ctx ends.
func (k *Renewer) Run(ctx context.Context) error {
	for first := true; ; first = false {
		pause := time.Duration(float64(askEvery) * (0.9 + 0.2*rand.Float64()))
		for _, f := range k.files() {
			if at, err := k.due(f); err == nil {
				pause = min(pause, max(0, time.Until(at)))
			}
		}
		if k.trouble.Load() != nil {
			pause = min(max(pause, askRetry/2), askRetry)
			if first {
				pause = time.Second // an origin that has just started answers itself
			}
		}
		timer := time.NewTimer(pause)
		select {
		case <-ctx.Done():
		case <-timer.C:
		case <-k.ask:
		}
		timer.Stop()
		if ctx.Err() != nil {
			return nil
		}
		if err := k.Fetch(ctx, false); err != nil {
			k.Log.Warn("no origin answered, retrying in a minute", zap.Error(err))
		}
	}
}

// files are the certificates that this cluster's CA signs.
func (k *Renewer) files() []tlsutil.Files {
	out := []tlsutil.Files{k.Node}
	if time.Now().Unix() < k.refused.Load() {
		return out
	}
	for _, f := range k.Public {
		if f.Cert != "" && !slices.Contains(out, f) && k.ours(f) {
			out = append(out, f)
		}
	}
	return out
}

// ours reports whether one of the cluster's CAs signed a certificate.
func (k *Renewer) ours(f tlsutil.Files) bool {
	pair, err := readPair(f)
	return err == nil && isSignedBy(pair.Leaf, k.Node.CA)
}

// Follows reports whether a CA signed all of this node's certificates, and the listeners use them.
func (k *Renewer) Follows(ca *x509.Certificate) bool {
	return !slices.ContainsFunc(k.files(), func(f tlsutil.Files) bool {
		pair, err := readPair(f)
		return err != nil || pair.Leaf.CheckSignatureFrom(ca) != nil || time.Since(tlsutil.Issued(pair.Leaf)) < inUse
	})
}

// due returns when a certificate is to be renewed.
func (k *Renewer) due(f tlsutil.Files) (time.Time, error) {
	pair, err := readPair(f)
	if err != nil {
		return time.Time{}, err
	}
	issued := tlsutil.Issued(pair.Leaf)
	if raw, err := os.ReadFile(k.Node.CA); err == nil {
		if cas, err := tlsutil.SplitPEM(raw); err == nil && len(cas) > 0 && pair.Leaf.CheckSignatureFrom(cas[0]) != nil {
			return issued.Add(otherCA), nil // the CA was replaced
		}
	}
	if k.CAKey != "" && f != k.Node && k.lacksHost(pair.Leaf) {
		return issued.Add(otherCA), nil // an origin has a new public URL
	}
	return issued.Add(time.Duration(float64(pair.Leaf.NotAfter.Sub(issued)) * k.part)), nil
}

func (k *Renewer) lacksHost(leaf *x509.Certificate) bool {
	own, _, err := PublicHost(k.PublicURL)
	if err != nil {
		return false
	}

	lacks := func(host string) bool { return hostName.MatchString(host) && leaf.VerifyHostname(host) != nil }
	return leaf.VerifyHostname(own) != nil || slices.ContainsFunc(k.Required, lacks)
}

// Fetch asks the origins for the bundle and writes the files. Certificates that are due are renewed.
// If starting is set, the node is not in the cluster yet: it also takes the gossip keys, and renews
// its certificates later.
func (k *Renewer) Fetch(ctx context.Context, starting bool) (err error) {
	const op = "cluster/admission.Fetch"
	k.asking.Lock()
	defer k.asking.Unlock()
	defer func() {
		if err == nil {
			k.trouble.Store(nil)
		} else {
			k.trouble.Store(&err)
		}
	}()
	certs, err := tlsutil.Load(k.Node)
	if err != nil {
		return fault.Wrap(op, err)
	}
	if k.Trust != nil {
		certs.SetTrust(k.Trust)
	}

	in := Request{PublicURL: k.PublicURL, Hosts: k.Hosts, Standby: k.Standby}
	var node, public *pending
	if !starting {
		if node, public, err = k.requests(); err != nil {
			return fault.Wrap(op, err)
		}
	}
	stagger := askSecrets
	if node != nil {
		in.Certificate, stagger = node.request, askCertificate
	}
	if public != nil {
		in.PublicCertificate, stagger = public.request, askCertificate
	}
	b, err := askAny(ctx, certs, k.addresses(starting), in, stagger, "")
	if err != nil { // while this node was away, the CA may have been replaced or its certificate may have expired
		if again, p, rerr := k.comeBack(ctx, certs, in); rerr == nil {
			b, node, err = again, p, nil
		}
	}
	if err != nil {
		return fault.Wrap(op, err)
	}
	return fault.Wrap(op, k.apply(b, node, public, starting))
}

// comeBack asks for the bundle as a node whose certificate expired, or whose CA was replaced, while it was offline.
// It accepts both CAs until it has its new certificate.
func (k *Renewer) comeBack(ctx context.Context, certs *tlsutil.Certs, in Request) (Bundle, *pending, error) {
	const op = "cluster/admission.comeBack"
	p, err := requestFor(k.Node)
	if err != nil {
		return Bundle{}, nil, err
	}
	in.Certificate, in.PublicCertificate = p.request, nil
	if time.Now().After(certs.Expires()) {
		if b, err := askAny(ctx, certs, k.addresses(true), in, askCertificate, wakeServerName); err == nil {
			k.Log.Info("readmitted after the node certificate expired")
			return b, &p, nil
		}
	}
	b, err := askAny(ctx, certs, k.addresses(true), in, askSecrets, ReturnServerName)
	if err != nil {
		return b, nil, err
	}
	old, err := os.ReadFile(k.Node.CA)
	if err != nil {
		return b, nil, fault.As(op, fault.Unavailable, err)
	}
	b.CA += string(old)
	k.Log.Info("the CA was replaced while this node was offline")
	k.Ask() // once it has its new certificate, an origin's next answer ends the old CA
	return b, &p, nil
}

// requests makes the requests for the certificates that are due, nil for the others.
func (k *Renewer) requests() (node, public *pending, err error) {
	for i, f := range k.files() {
		at, err := k.due(f)
		if err != nil {
			return nil, nil, err
		}
		if time.Now().Before(at) || i > 0 && public != nil { // Run asks again for a second public one
			continue
		}
		p, err := requestFor(f)
		if err != nil {
			return nil, nil, err
		}
		if i == 0 {
			node = &p
		} else {
			public = &p
		}
	}
	return node, public, nil
}

// apply writes what has changed. The CAs come first, because the node's certificate needs them.
func (k *Renewer) apply(b Bundle, node, public *pending, starting bool) error {
	const op = "cluster/admission.apply"
	var files []struct{ path, content string }
	if k.MergeSecrets == nil {
		files = append(files, struct{ path, content string }{k.ClusterSecrets, b.ClusterSecrets})
	} else if err := k.MergeSecrets(b.ClusterSecrets); err != nil {
		return fault.Wrap(op, err)
	}
	if k.MergeCAs == nil {
		files = append(files, struct{ path, content string }{k.Node.CA, b.CA}, struct{ path, content string }{k.CAKey, b.CAKey})
	} else if err := k.MergeCAs(b.CA, b.CAKey); err != nil {
		return fault.Wrap(op, err)
	}
	if starting {
		files = append(files, struct{ path, content string }{k.GossipKeys, b.GossipKeys})
	}
	for _, f := range files {
		changed, err := replace(f.path, f.content)
		if err != nil {
			return err
		}
		if changed {
			k.Log.Info("file replaced", zap.String("file", f.path))
		}
	}
	now := savedBundle{Origins: b.Origins, Standbys: b.Standbys, Seeds: b.Seeds, Domains: b.Domains, Studio: b.Studio}
	now.Seen = k.last.Load().Seen.after(b.SeenFrom, k.Advertised, machine.Addresses())
	if now.Studio.Host == "" { // not every origin knows it
		now.Studio = k.Studio()
	}
	raw, err := json.Marshal(now)
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	k.last.Store(&now)
	if _, err = replace(k.Memory, string(raw)); err != nil {
		return err
	}
	for _, c := range []struct {
		what, cert string
		to         *pending
	}{{"node certificate", b.Certificate, node}, {"public certificate", b.PublicCertificate, public}} {
		switch {
		case c.to == nil:
		case c.to == public && c.cert == "": // health checks warn before it expires
			k.Log.Warn("public certificate not renewed", zap.String("reason", b.Refused))
			k.refused.Store(time.Now().Add(askEvery).Unix())
		case c.cert == "":
			return fault.New(op, fault.Unavailable, "the origin did not renew the %s: %s", c.what, cmp.Or(b.Refused, "no reason given"))
		default:
			if c.to == node && k.CAKey != "" {
				if err := keepFormer(k.Node, []byte(c.cert)); err != nil {
					return err
				}
			}
			if err := c.to.keep(c.cert); err != nil {
				return err
			}
			k.Log.Info("certificate renewed", zap.String("certificate", c.what))
		}
	}
	return nil
}

// Check warns when renewals fail, long before a certificate expires.
func (k *Renewer) Check() []health.Reason {
	failed := k.trouble.Load()
	if failed == nil {
		return nil
	}
	for _, f := range k.files() {
		at, err := k.due(f)
		if err != nil || time.Since(at) < overdue {
			continue
		}
		return []health.Reason{{Code: "certificate-renewal",
			Says: fmt.Sprintf("the certificate %s was due for renewal on %s, and no origin has renewed it: %s",
				f.Cert, at.Format(time.DateOnly), cmp.Or(fault.Detail(*failed), (*failed).Error())),
			Fix: "Check that this node reaches an origin in cluster.origins. Once the certificate has expired, the node needs a new invitation", Warning: true}}
	}
	return nil
}
