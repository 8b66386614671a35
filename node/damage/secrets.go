package damage

import (
	"bytes"
	"crypto/x509"
	"encoding/hex"
	"encoding/pem"
	"path/filepath"
	"regexp"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/internal/storage/inventory"
	"github.com/streamgate/streamgate/internal/textfile"
)

const (
	keyBytes = 32
	// minPassphrase is the minimum length of an admin token and of a backup key.
	minPassphrase = 16
)

// checkSecrets checks the keys of a node that has run before. On a new node, a bad key is a mistake in the configuration,
// which its reader explains better.
func (s *search) checkSecrets() {
	if isMissing(s.path("db")) {
		return
	}

	s.checkSecret(s.Cluster.TLS.CA, Stops, "the-clusters-ca", hasCertificates)
	if s.Cluster.Bootstrap || len(s.Cluster.Origins) == 0 { // other nodes fetch these from an origin when they start
		s.checkSecret(s.Cluster.GossipKey, Stops, "replaceable-secrets", func(b []byte) bool { return membership.CheckKeyring(b) == nil })
		s.checkSecret(s.Cluster.Secret, Stops, "replaceable-secrets", isClusterSecret)
		if s.Has(model.OriginRole) {
			s.checkSecret(s.Cluster.CAKey, Stops, "the-clusters-ca", isPEM)
		}
	}
	if s.Has(model.OriginRole) {
		s.checkOriginSecrets()
	}
}

func (s *search) checkOriginSecrets() {
	s.checkSecret(s.Origin.MasterKeyFile, Stops, "keys", func(b []byte) bool { return hexBytes(b) >= keyBytes })
	s.checkSecret(s.Origin.AdminTokenFile, Stops, "replaceable-secrets", isPassphrase)

	// An origin needs the backup key to start only if its file names a place for backups.
	switch {
	case s.Backup.URL != "":
		s.checkSecret(s.Backup.KeyFile, Stops, "keys", isPassphrase)
	case s.HasStudioSetup():
		s.checkSecret(s.Backup.KeyFile, Warns, "keys", isPassphrase)
	}
	s.checkPayingKey()

	if s.HasStudioSetup() {
		s.checkGeneratedPassphrase(s.Backup.KeyFile, "keys")
		s.checkGeneratedPassphrase(s.Origin.AdminTokenFile, "replaceable-secrets")
	}
}

func (s *search) checkPayingKey() {
	isKey := func(b []byte) bool { return hexBytes(bytes.TrimPrefix(bytes.TrimSpace(b), []byte("0x"))) == keyBytes }
	if s.Origin.Claims.KeyFile != "" || !s.HasStudioSetup() {
		s.checkSecret(s.Origin.Claims.KeyFile, Stops, "keys", isKey)
		return
	}

	// A site pays with the key beside its certificate, once the studio has a chain with a daily limit.
	path := filepath.Join(filepath.Dir(s.Cluster.TLS.Cert), conf.PayingKeyFile)
	if isMissing(path) && !inventory.Has(s.path(conf.PayingKeyFile)) {
		return
	}

	outcome := Warns
	settings, _ := studio.Read(s.Config) // checkRecords reports the error
	if len(settings.Chains) > 0 {
		outcome = Stops
	}
	s.checkSecret(path, outcome, "keys", isKey)
}

// checkSecret checks the file of a setting, unless that is empty.
func (s *search) checkSecret(path string, outcome Outcome, section string, isValid func([]byte) bool) {
	if path == "" {
		return
	}

	problem := Problem{Path: path, Outcome: outcome, Section: section}
	content, err := textfile.ReadFile(path)
	switch {
	case isMissing(path):
		problem.Reason = missing
	case err == nil && !isValid(content):
		problem.Reason = corrupt
	default:
		return
	}
	s.found = append(s.found, problem)
}

// partOfGeneratedKey matches what remains of generated hex digits and their newline, if that is still a valid passphrase.
var partOfGeneratedKey = regexp.MustCompile(`^[0-9a-f]{16,63}$`)

// checkGeneratedPassphrase only warns, because an operator may have chosen such a passphrase.
func (s *search) checkGeneratedPassphrase(path, section string) {
	if isCorrupt(path, func(b []byte) bool { return !partOfGeneratedKey.Match(b) }) {
		s.found.warn(path, "looks truncated: it has hex digits without a newline", section)
	}
}

func isPassphrase(b []byte) bool { return len(bytes.TrimSpace(b)) >= minPassphrase }

func isClusterSecret(b []byte) bool {
	_, err := secret.Parse(b)
	return err == nil
}

func isPEM(b []byte) bool {
	block, _ := pem.Decode(b)
	return block != nil
}

func hasCertificates(b []byte) bool { return x509.NewCertPool().AppendCertsFromPEM(b) }

// hexBytes returns how many bytes a text encodes, 0 if it is not hex.
func hexBytes(text []byte) int {
	decoded, err := hex.DecodeString(string(bytes.TrimSpace(text)))
	if err != nil {
		return 0
	}
	return len(decoded)
}
