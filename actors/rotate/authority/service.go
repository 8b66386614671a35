package authority

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"io/fs"
	"os"
	"slices"
	"strings"
	"sync"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// maxCAs bounds the CAs of a cluster. A replacement needs two.
const maxCAs = 8

// Config configures a Service.
type Config struct {
	CA   string // file with the certificates of the CAs; the first one signs
	Keys string // file with their keys, on an origin that has them
	// Certificate returns the node's certificate, and Reload makes the node use the files at once.
	Certificate func() *tls.Certificate
	Reload      func() error
	// Renew makes the node ask for a certificate of the first CA; nil if the operator replaces it.
	Renew func()
	// Follows reports whether a CA signed all certificates of the node, also those of its listeners; nil if
	// only Certificate counts.
	Follows func(*x509.Certificate) bool
}

// Service changes a node's CAs on behalf of a Replacer. Safe for concurrent use.
type Service struct {
	Config
	log *zap.Logger

	mu sync.Mutex // held while the files are read and written
}

// NewService makes a Service.
func NewService(cfg Config, log *zap.Logger) *Service {
	return &Service{Config: cfg, log: log.Named("authority")}
}

// Answer answers another node's request, if it is about CAs. The actor of actors/admin/operate receives these
// requests.
func (s *Service) Answer(r *ask.Request) bool {
	const op = "actors/rotate/authority.Answer"
	m, ok := r.Message.(*v1.AuthoritiesRequest)
	if !ok {
		return false
	}
	if !r.From.Has(model.OriginRole) {
		r.Forbid(op)
		return true
	}
	out, err := s.learn(m.GetAuthorities(), r.From.Name)
	if err != nil {
		s.log.Warn("CAs not accepted", zap.String("peer", string(r.From.Name)), zap.Error(err))
		r.Fail(fault.Wrap(op, err))
		return true
	}
	r.Answer(out)
	return true
}

func (s *Service) learn(told []*v1.Authority, from model.NodeName) (*v1.AuthoritiesReply, error) {
	const op = "actors/rotate/authority.learn"
	if len(told) > maxCAs {
		return nil, fault.New(op, fault.TooLarge, "%d CAs, limit %d", len(told), maxCAs)
	}
	var all []ca
	for _, m := range told {
		cert, err := x509.ParseCertificate(m.GetCertificate())
		if err != nil || !cert.IsCA {
			return nil, fault.New(op, fault.Corrupt, "invalid CA certificate (%w)", err)
		}
		all = append(all, ca{cert, m.GetKey()})
	}
	now, err := s.apply(all, from)
	if err != nil {
		return nil, err
	}
	out := &v1.AuthoritiesReply{Ids: idsOf(now)}
	leaf := s.Certificate().Leaf
	if i := slices.IndexFunc(now, func(c ca) bool { return leaf.CheckSignatureFrom(c.cert) == nil }); i >= 0 {
		out.Issuer = now[i].id()
	}
	if i := len(now) - 1; i > 0 && out.Issuer == now[0].id() && s.Follows != nil && !s.Follows(now[0].cert) {
		out.Issuer = now[i].id() // a listener still has the old one
	}
	switch {
	case out.Issuer == out.Ids[0]:
	case s.Renew == nil:
		out.Trouble = "its certificate is renewed by hand: issue one with the new CA"
	default:
		s.Renew()
	}
	return out, nil
}

// apply adds what an origin says to the node's CAs, and returns the result. It is on disk and in use.
func (s *Service) apply(told []ca, from model.NodeName) ([]ca, error) {
	const op = "actors/rotate/authority.apply"
	s.mu.Lock()
	defer s.mu.Unlock()
	own, err := s.read()
	if err != nil {
		return nil, err
	}
	next := merge(own, told)
	// A standby origin learns a new CA like any node, and gets its key only with its next certificate.
	sameKeys := s.Keys == "" || slices.EqualFunc(own, next, func(a, b ca) bool { return (len(a.key) == 0) == (len(b.key) == 0) })
	if sameKeys && slices.Equal(idsOf(own), idsOf(next)) {
		return next, nil
	}
	var certs, keys bytes.Buffer
	for _, c := range next {
		_ = pem.Encode(&certs, &pem.Block{Type: "CERTIFICATE", Bytes: c.cert.Raw}) // a buffer never fails
		_, _ = keys.Write(c.key)
	}
	if s.Keys != "" && keys.Len() > 0 { // first, so that no CA signs without its key
		if err := conf.WriteSecret(s.Keys, keys.Bytes()); err != nil {
			return nil, fault.Wrap(op, err)
		}
	}
	if err := s.keepDropped(own, next); err != nil {
		return nil, fault.Wrap(op, err)
	}
	if err := conf.WriteSecret(s.CA, certs.Bytes()); err != nil {
		return nil, fault.Wrap(op, err)
	}
	s.log.Info("CAs changed", zap.Strings("accepted", idsOf(next)), zap.String("peer", string(from)))
	return next, fault.Wrap(op, s.Reload())
}

// keepDropped adds the CAs that are no longer accepted to a file, because receipts from their time are
// verified with them.
func (s *Service) keepDropped(own, next []ca) error {
	path := FormerFile(s.CA)
	file, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fault.As("actors/rotate/authority.keepDropped", fault.Unavailable, err)
	}
	kept := len(file)
	for _, c := range own {
		cert := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.cert.Raw})
		if !has(next, c) && !bytes.Contains(file, cert) {
			file = append(file, cert...)
		}
	}
	if len(file) == kept {
		return nil
	}
	return conf.WriteSecret(path, file)
}

// FormerFile returns the path of the CAs that are no longer accepted.
func FormerFile(ca string) string { return strings.TrimSuffix(ca, ".pem") + "-former.pem" }

// MergePEM is apply for CAs and keys in PEM, as an origin sends them to a node that starts.
func (s *Service) MergePEM(certs, keys string) error {
	told, err := parse([]byte(certs), []byte(keys))
	if err == nil {
		_, err = s.apply(told, "")
	}
	return fault.Wrap("actors/rotate/authority.MergePEM", err)
}

// read returns the CAs in the files.
func (s *Service) read() ([]ca, error) {
	const op = "actors/rotate/authority.read"
	certs, err := textfile.ReadFile(s.CA)
	if err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	var keys []byte
	if s.Keys != "" {
		if keys, err = textfile.ReadFile(s.Keys); err != nil {
			return nil, fault.As(op, fault.Unavailable, err)
		}
	}
	return parse(certs, keys)
}

func parse(certs, keys []byte) ([]ca, error) {
	const op = "actors/rotate/authority.parse"
	var out []ca
	for block, rest := pem.Decode(certs); block != nil; block, rest = pem.Decode(rest) {
		if block.Type != "CERTIFICATE" {
			continue
		}
		cert, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, fault.As(op, fault.Corrupt, err)
		}
		out = append(out, ca{cert, keyOf(block, keys)})
	}
	if len(out) == 0 {
		return nil, fault.New(op, fault.Corrupt, "no CA certificate")
	}
	return out, nil
}

// keyOf finds the key of a certificate, nil if it is not there.
func keyOf(cert *pem.Block, keys []byte) []byte {
	for block, rest := pem.Decode(keys); block != nil; block, rest = pem.Decode(rest) {
		key := pem.EncodeToMemory(block)
		if _, err := tls.X509KeyPair(pem.EncodeToMemory(cert), key); err == nil {
			return key
		}
	}
	return nil
}
