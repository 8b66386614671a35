package demo

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"encoding/base64"
	"encoding/hex"
	"os"
	"path/filepath"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/security/zonekey"
)

// secrets are the keys and certificates of all nodes, in one folder.
type secrets struct {
	dir       string
	authority *tlsutil.Authority
	token     string // of the creator API
}

func newSecrets(dir string) (secrets, error) {
	s := secrets{dir: dir}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return s, err
	}
	var err error
	if s.authority, err = tlsutil.NewAuthority(dir); err != nil {
		return s, err
	}
	s.token = randomHex(24)
	files := map[string]string{
		"admin.token": s.token, "master.key": randomHex(32), "cluster.secret": randomHex(32),
		"gossip.key": base64.StdEncoding.EncodeToString(randomBytes(32)),
	}
	for name, text := range files {
		if err := os.WriteFile(s.path(name), []byte(text+"\n"), 0o600); err != nil {
			return s, err
		}
	}
	_, err = zonekey.Create(s.path("zone.key"))
	return s, err
}

// copyFor gives a node its own copy of a file, as on a machine of its own. So a removed node does not
// get the new secrets.
func (s secrets) copyFor(node model.NodeName, name string) (string, error) {
	b, err := os.ReadFile(s.path(name))
	if err != nil {
		return "", err
	}
	path := s.path(string(node) + "-" + name)
	return path, os.WriteFile(path, b, 0o600)
}

func (s secrets) path(name string) string { return filepath.Join(s.dir, name) }

func randomBytes(n int) []byte {
	b := make([]byte, n)
	_, _ = rand.Read(b) // never returns an error
	return b
}

func randomHex(n int) string { return hex.EncodeToString(randomBytes(n)) }

// spki is the hash that makes Chromium trust edge-1's certificate.
func (s secrets) spki() string {
	pair, err := tls.LoadX509KeyPair(s.path("edge-1-public.pem"), s.path("edge-1-public.key"))
	if err != nil {
		return ""
	}
	sum := sha256.Sum256(pair.Leaf.RawSubjectPublicKeyInfo)
	return base64.StdEncoding.EncodeToString(sum[:])
}
