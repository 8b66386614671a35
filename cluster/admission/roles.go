package admission

import (
	"crypto"
	"crypto/x509"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// MissingRoles are the roles of a node's configuration that its certificate lacks. Other nodes reject all answers of
// such a node.
type MissingRoles struct {
	Roles []model.Role
	conf  *conf.Config
}

// FindMissingRoles compares a node's certificate with its configuration. It returns nil if no role is missing.
func FindMissingRoles(c *conf.Config, leaf *x509.Certificate) *MissingRoles {
	certified := tlsutil.RolesOf(leaf)
	missing := slices.DeleteFunc(slices.Clone(c.Roles), func(r model.Role) bool { return hasRole(certified, r) })
	if len(missing) == 0 {
		return nil
	}
	return &MissingRoles{Roles: missing, conf: c}
}

// String names the roles and the certificate.
func (m *MissingRoles) String() string {
	return fmt.Sprintf("the node certificate %s lacks the role %s", m.conf.Cluster.TLS.Cert, joinRoles(m.Roles, " and the role "))
}

// Remedy tells the operator how the node gets the roles.
func (m *MissingRoles) Remedy() string {
	c := m.conf
	undo := fmt.Sprintf("Take %s out of the setting roles, or ", joinRoles(m.Roles, " and "))

	switch {
	case m.CanSign():
		return undo + "let the node read cluster.ca_key_file and write to the folder of its certificate, so that it signs a new one"
	case len(c.Cluster.Origins) == 0 || c.ServesCreators(): // joining again would delete an origin's videos
		return undo + fmt.Sprintf("issue a certificate for /CN=%s/OU=%s (docs/join.md#add-a-role)", c.Node.Name, joinRoles(c.Roles, "/OU="))
	}

	invite := fmt.Sprintf("streamgate cluster invite --name %s --roles %s", c.Node.Name, joinRoles(c.Roles, ","))
	if c.Node.Region != "" {
		invite += " --region " + c.Node.Region
	}
	return undo + fmt.Sprintf("join again: on an origin, run 'streamgate cluster remove %s' and '%s'; "+
		"here, stop the node, delete its configuration, secrets and data, and run the printed line (docs/join.md#add-a-role)", c.Node.Name, invite)
}

// WorksAlone reports whether the node serves viewers anyway while it is the only one: its actors do not check one
// another's roles, but its origin and its edge do.
func (m *MissingRoles) WorksAlone() bool {
	works := func(r model.Role) bool { return m.conf.Has(r) && !hasRole(m.Roles, r) }
	return works(model.OriginRole) && works(model.EdgeRole)
}

// CanSign reports whether the node is an origin or a standby with the CA's key.
func (m *MissingRoles) CanSign() bool { return canSign(m.conf) }

// Issuer reads the CA with which Sign signs.
func (m *MissingRoles) Issuer() (*tlsutil.Issuer, error) { return issuerOf(m.conf) }

// Sign atomically replaces the node's certificate by one that also has the missing roles. It keeps the key, by which
// the registry knows the node, and the time of admission, so that a removed node stays removed.
func (m *MissingRoles) Sign() error {
	const op = "cluster/admission.Sign"
	ca, err := m.Issuer()
	if err != nil {
		return err
	}

	files := tlsutil.Files{Cert: m.conf.Cluster.TLS.Cert, Key: m.conf.Cluster.TLS.Key}
	old, err := readPair(files)
	if err != nil {
		return err
	}
	key, ok := old.PrivateKey.(crypto.Signer)
	if !ok {
		return fault.New(op, fault.Unsupported, "the key in %q cannot sign", files.Key)
	}

	roles := slices.Concat(tlsutil.RolesOf(old.Leaf), m.Roles)  // a standby runs without the role origin, and must keep it
	life := max(CertificateLife, time.Until(old.Leaf.NotAfter)) // an operator who renews by hand expects the old date
	signed, err := ca.NodeSince(tlsutil.Admitted(old.Leaf), key.Public(), model.NodeName(old.Leaf.Subject.CommonName), roles, life)
	if err != nil {
		return fault.Wrap(op, err)
	}

	if err := keepFormer(files, signed); err != nil {
		return err
	}
	return pending{file: files, key: key}.keep(string(signed))
}

func joinRoles(roles []model.Role, separator string) string {
	names := make([]string, len(roles))
	for i, r := range roles {
		names[i] = string(r)
	}
	return strings.Join(names, separator)
}
