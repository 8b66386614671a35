package admission

import (
	"context"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/exchange"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/textfile"
)

// CertificateLife is the lifetime of the certificates that origins sign. Nodes renew them after two
// thirds of it.
const CertificateLife = 45 * 24 * time.Hour

// temporaryLife is CertificateLife for temporary nodes. With it, the registry has room for 300 new
// ones a day. Alerts begin three days before a certificate expires, a little after its renewal.
const temporaryLife = 10 * 24 * time.Hour

// maxRSABits limits the keys that are signed. crypto/tls has the same limit.
const maxRSABits = 8192

// Files are the paths of the cluster's secrets on an origin. They are read for each request, so
// that a replaced secret is in the next answer.
type Files struct {
	CA, CAKey, GossipKeys, ClusterSecrets, AdminToken string
	// Former is this origin's last certificate of a CA that was replaced, with its key.
	Former  string
	ZoneKey string // empty for an unsigned zone
}

// Cluster knows the nodes; the composition implements it.
type Cluster interface {
	// Here reports whether a node of this name is in the cluster, or was a short while ago.
	Here(model.NodeName) bool
	// RemovedAt returns when an operator removed a node, the zero time if nobody did.
	RemovedAt(model.NodeName) time.Time
	// Origins returns the other origins in the cluster.
	Origins() []model.Node
	// Changed returns a channel that is closed when the nodes change.
	Changed() <-chan struct{}
}

// Config configures a Service. All fields but Zone, SiteURL, Studio, Chains, SealedProviders, Watches, Networks,
// Authority, Backed and Life are required.
type Config struct {
	Self   Node // this origin
	Zone   string
	Chains string // the setting "chains" as YAML, if this origin knows the providers' URLs
	// SealedProviders returns the URLs for a chain that has none in Chains, because an owner has entered them in the studio.
	SealedProviders func(model.ChainID) []string
	Secrets         Sealer
	// SiteURL is the setting site.url, whose host all edges share.
	SiteURL string
	Studio  Studio
	// Watches is true if this origin is also a watcher. The Chains of such an origin take precedence.
	Watches bool
	// Networks is the setting dns.networks, which new nodes get, as they do Authority.
	Networks  []string
	Authority Authority
	Files     Files
	// Certs has this origin's certificate, to call the other origins.
	Certs *tlsutil.Certs
	// AuditKeep is the setting origin.audit_keep, for origins that join.
	AuditKeep string
	// Audit records who was admitted, under an action such as node.join.
	Audit func(ctx context.Context, action string, node model.NodeName, err error) error
	// Backed reports whether the maker of an invitation may still invite such a node. Nil accepts all.
	Backed func(Invitation) bool
	Log    *zap.Logger
	// Life is the lifetime of certificates, 0 for CertificateLife.
	Life time.Duration
}

// Service answers nodes and machines that want to be nodes. It works while Run is running.
type Service struct {
	Config
	registry     *Registry
	cluster      Cluster
	replicator   exchange.Replicator[Records]
	joinEndpoint *joinEndpoint

	joining sync.Mutex // held while a machine is admitted, so that names are given out one by one
	known   atomic.Pointer[domains]
}

// NewService makes the Service of an origin.
func NewService(cfg Config, s Store, c Cluster) (*Service, error) {
	const op = "cluster/admission.NewService"
	if cfg.Self.Name == "" || cfg.Certs == nil || cfg.Secrets == nil || cfg.Audit == nil || cfg.Log == nil || s == nil || c == nil {
		return nil, fault.New(op, fault.Invalid, "a field of Config is missing")
	}
	if cfg.Life == 0 {
		cfg.Life = CertificateLife
	}
	r, err := OpenRegistry(s, cfg.Secrets)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	out := &Service{Config: cfg, registry: r, cluster: c}
	out.Log = cfg.Log.Named("admission")
	out.replicator = out.newReplicator()
	if _, err := out.issuer(); err != nil { // tell the operator at once
		return nil, fault.Wrap(op, err)
	}
	out.joinEndpoint = newJoinEndpoint(out.issuer)
	return out, out.registerSelf()
}

// registerSelf notes this origin, so that the others and new nodes know its addresses.
func (s *Service) registerSelf() error {
	leaf, now := s.Certs.Current().Leaf, s.Self
	was, ok := s.registry.Node(now.Name)
	if ok && !s.removed(was) {
		now.Claimed, now.Term, now.InvitedBy = was.Claimed, was.Term, was.InvitedBy
	} else if ok {
		now.Term = was.Term + 1
	}
	if now.Claimed.At == 0 {
		now.Claimed = Claim{At: tlsutil.Admitted(leaf).UnixMilli(), Key: keyID(leaf)}
	}
	now.ExpiresAt = leaf.NotAfter.UnixMilli()
	now.IssuedAt = max(time.Now().UnixMilli(), was.IssuedAt+1) // newer than any record, even one from a clock that was ahead
	in := Records{Nodes: []Node{now}}
	if known := s.registry.All(); s.Chains != "" && known.Chains != s.Chains {
		in.Chains, in.ChainsSetAt = s.Chains, chainsDate(known.ChainsSetAt, s.Watches)
	}
	_, err := s.registry.Merge(in)
	return err
}

// life returns how long the certificates of a node are valid.
func (s *Service) life(n Node) time.Duration {
	if n.Temporary {
		return min(s.Life, temporaryLife)
	}
	return s.Life
}

// OnlyTranscodes reports whether a node was admitted only to transcode. It has no secrets of the cluster.
func (s *Service) OnlyTranscodes(name model.NodeName) bool {
	n, ok := s.registry.Node(name)
	return ok && model.OnlyTranscodes(n.Roles)
}

// Region returns the region of an admitted node, empty if it is unknown.
func (s *Service) Region(name model.NodeName) string {
	n, _ := s.registry.Node(name)
	return n.Region
}

// Admitted reports whether a node gets its secrets from the origins when it starts.
func (s *Service) Admitted(name model.NodeName) bool {
	n, ok := s.registry.Node(name)
	return ok && !s.removed(n)
}

// removed reports whether an operator has removed a node since it was admitted.
func (s *Service) removed(n Node) bool { return s.removedSince(n.Name, n.Claimed) }

func (s *Service) removedSince(name model.NodeName, c Claim) bool {
	at := s.cluster.RemovedAt(name)
	return !at.IsZero() && c.At <= at.UnixMilli()
}

func (s *Service) issuer() (*tlsutil.Issuer, error) { return loadIssuer(s.Files.CA, s.Files.CAKey) }

// keyID identifies the key of a certificate.
func keyID(c *x509.Certificate) string { return hashKey(c.RawSubjectPublicKeyInfo) }

func hashKey(spki []byte) string {
	sum := sha256.Sum256(spki)
	return hex.EncodeToString(sum[:])
}

// renew answers a node of the cluster: it signs what the node asks for.
func (s *Service) renew(ctx context.Context, leaf *x509.Certificate, from netip.Addr, in Request) (Bundle, error) {
	name, signs := model.NodeName(leaf.Subject.CommonName), len(in.Certificate) > 0 || len(in.PublicCertificate) > 0
	n, known := s.registry.Node(name)
	if !known && signs { // another origin may have admitted it a moment ago
		if err := s.replicator.Share(ctx, Records{}); err != nil {
			s.Log.Warn("registry not synchronized before a certificate renewal", zap.String("peer", string(name)), zap.Error(err))
		}
		n, known = s.registry.Node(name)
	}
	if !known || s.removed(n) { // its certificate was made by hand
		term := n.Term
		if known {
			term++
		}
		n = Node{Name: name, Term: term, Claimed: byHand(leaf)}
	}
	n.Roles = tlsutil.RolesOf(leaf)
	if known {
		if err := s.noteStandby(&n, in.Standby); err != nil {
			return Bundle{}, err
		}
	}

	if !signs {
		return s.bundle(n, from)
	}
	n.remember(keyID(leaf)) // it stays in use if the answer is lost
	b, err := s.issue(&n, tlsutil.Admitted(leaf), from, in)
	if aerr := s.Audit(ctx, "node.renew", n.Name, err); err == nil {
		err = aerr
	}
	return b, err
}

// byHand is the claim of a node without an invitation. It is at the end of the second in its certificate,
// so that the claim of an invitation is earlier, if there is one.
func byHand(leaf *x509.Certificate) Claim {
	return Claim{At: tlsutil.Admitted(leaf).Add(time.Second - time.Millisecond).UnixMilli(), Key: keyID(leaf)}
}

// issue signs certificates for a node that was admitted at that time, and notes it in the registry.
func (s *Service) issue(n *Node, admitted time.Time, from netip.Addr, in Request) (Bundle, error) {
	b, err := s.bundle(*n, from)
	if err != nil {
		return b, err
	}
	ca, err := s.issuer()
	if err != nil {
		return b, err
	}
	if len(in.Certificate) > 0 {
		csr, err := readRequest(in.Certificate)
		if err != nil {
			return b, err
		}
		signed, err := ca.NodeSince(admitted, csr.PublicKey, n.Name, n.Roles, s.life(*n))
		if err != nil {
			return b, err
		}
		n.remember(hashKey(csr.RawSubjectPublicKeyInfo))
		b.Certificate, n.ExpiresAt = string(signed), time.Now().Add(s.life(*n)).UnixMilli()
	}
	if len(in.PublicCertificate) > 0 && !model.OnlyTranscodes(n.Roles) {
		b.PublicCertificate, err = s.issuePublic(ca, n, from, in)
		if err != nil && in.Join != nil {
			return b, err
		}
		if err != nil { // the node's own certificate matters more
			b.Refused = fault.Detail(err)
		}
	}
	// Later than the record of its claim, which a fast answer would otherwise not replace.
	n.IssuedAt, n.SeenFrom = max(time.Now().UnixMilli(), n.IssuedAt+1), from.String()
	_, err = s.registry.Merge(Records{Nodes: []Node{*n}})
	s.known.Store(nil)
	if !model.OnlyTranscodes(n.Roles) {
		b.Domains = s.Domains()
	}
	return b, err
}

// issuePublic signs the certificate of a node's public listeners. Its names were decided when the
// node joined. A renewal cannot change them, because viewers sign in there: a compromised edge could
// name a site of its own, and use the logins that people signed for that site.
func (s *Service) issuePublic(ca *tlsutil.Issuer, n *Node, from netip.Addr, in Request) (string, error) {
	csr, err := readRequest(in.PublicCertificate)
	if err != nil {
		return "", err
	}
	domain, hosts := n.Domain, n.Hosts
	if in.Join != nil || hasRole(n.Roles, model.OriginRole) {
		if domain, hosts, err = s.publicNames(*n, from, in); err != nil {
			return "", err
		}
	} else if len(hosts) == 0 {
		return "", fault.New("cluster/admission.issuePublic", fault.Forbidden, "%s did not join with an invitation, so only its operator replaces its public certificate", n.Name)
	} else if slices.ContainsFunc(hosts, isInternal) { // admitted by an origin that did not check
		return "", fault.New("cluster/admission.issuePublic", fault.Forbidden, "%s has a reserved host: remove the node, and invite it again", n.Name)
	}
	signed, err := ca.Server(csr.PublicKey, hosts, s.Life)
	if err == nil {
		n.Domain, n.Hosts = domain, hosts
	}
	return string(signed), err
}

// readRequest checks that the sender has the key of a certificate request. The names in it do not
// matter.
func readRequest(der []byte) (*x509.CertificateRequest, error) {
	const op = "cluster/admission.readRequest"
	csr, err := x509.ParseCertificateRequest(der)
	if err != nil {
		return nil, fault.As(op, fault.Invalid, err)
	}
	// Strangers send these too, and checking a signature of a huge key takes long.
	if key, ok := csr.PublicKey.(*rsa.PublicKey); ok && key.N.BitLen() > maxRSABits {
		return nil, fault.New(op, fault.Invalid, "the key has %d bits, limit %d", key.N.BitLen(), maxRSABits)
	}
	return csr, fault.As(op, fault.Invalid, csr.CheckSignature())
}

// bundle collects what a node of these roles may know. One that only transcodes gets no secrets.
func (s *Service) bundle(n Node, from netip.Addr) (Bundle, error) {
	const op = "cluster/admission.bundle"
	member := !model.OnlyTranscodes(n.Roles)
	b := Bundle{SeenFrom: from.String()}
	if member {
		b.Domains, b.Studio = s.Domains(), s.Studio
	}
	// The CA's key is read after its certificate, because it is written before.
	for _, f := range []struct {
		allowed bool
		file    string
		to      *string
	}{{true, s.Files.CA, &b.CA}, {hasRole(n.Roles, model.OriginRole), s.Files.CAKey, &b.CAKey}, {member, s.Files.GossipKeys, &b.GossipKeys}, {member, s.Files.ClusterSecrets, &b.ClusterSecrets}} {
		if !f.allowed {
			continue
		}
		content, err := textfile.ReadFile(f.file)
		if err != nil {
			return Bundle{}, fault.As(op, fault.Unavailable, err)
		}
		*f.to = string(content)
	}

	s.listOrigins(&b)
	if !member {
		b.Seeds = nil
	}
	return b, nil
}

// domains is the answer of Domains for a second. Origins need it for each content key.
type domains struct {
	hosts []string
	until time.Time
}

// Domains returns the public hosts of all admitted nodes.
func (s *Service) Domains() []string {
	if d := s.known.Load(); d != nil && time.Now().Before(d.until) {
		return d.hosts
	}
	var out []string
	for _, n := range s.registry.All().Nodes {
		gone := n.Temporary && n.ExpiresAt <= time.Now().UnixMilli() // its address may be somebody else's
		if n.Domain != "" && !s.removed(n) && !gone {
			out = append(out, n.Domain)
		}
	}
	s.known.Store(&domains{out, time.Now().Add(time.Second)})
	return out
}

func hasRole(roles []model.Role, r model.Role) bool { return model.Node{Roles: roles}.Has(r) }

// Origins returns the addresses of all origins for nodes, this one first.
func (s *Service) Origins() []string {
	out := []string{s.Self.PeerAddr}
	b, err := s.bundle(s.Self, netip.Addr{})
	if err != nil {
		return out
	}
	for _, o := range b.Origins {
		if !strings.EqualFold(o, s.Self.PeerAddr) {
			out = append(out, o)
		}
	}
	return out
}
