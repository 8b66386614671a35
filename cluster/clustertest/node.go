package clustertest

import (
	"context"
	"encoding/base64"
	"os"
	"sync"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/cluster/transport"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// Label is the cluster's name in tests.
const Label = "clustertest"

// Keyring returns the cluster's gossip key.
func Keyring() []byte {
	return []byte(base64.StdEncoding.EncodeToString([]byte("0123456789abcdef0123456789abcdef")))
}

// NodeConfig configures a node. Programs receive it as JSON.
type NodeConfig struct {
	Self  model.Node
	Files tlsutil.Files
	Seeds []string
	// Advertise is the actor address that others dial, empty for the bound one.
	Advertise string
	Bind      string // of the actor transport, empty for a free port
	Gossip    string // gossip address, empty for a free port
	// KeyringFile is read and updated by the node. Empty for Keyring, whose changes are not saved.
	KeyringFile string
	Trust       Trust `json:"-"` // knows the removed nodes; nil if there are none
}

// Trust is a record of removed nodes, such as a trust.Store.
type Trust interface {
	tlsutil.Trust
	membership.Trust
}

// Node has the cluster parts of a node.
type Node struct {
	Transport *transport.Transport
	Members   *membership.Members
	Asker     *ask.Asker
	certs     *tlsutil.Certs
}

// StartNode makes a node, which works while Run is running.
func StartNode(cfg NodeConfig) (*Node, error) {
	certs, err := tlsutil.Load(cfg.Files)
	if err != nil {
		return nil, err
	}
	var excluded membership.Trust
	if cfg.Trust != nil {
		certs.SetTrust(cfg.Trust)
		excluded = cfg.Trust
	}
	reg := prometheus.NewRegistry()
	log := zap.NewNop()
	n := &Node{certs: certs}
	bind := cfg.Bind
	if bind == "" {
		bind = "127.0.0.1:0"
	}
	n.Transport, err = transport.Start(transport.Config{Bind: bind, Advertise: cfg.Advertise, Certs: certs}, log, transport.NewMetrics(reg))
	if err != nil {
		return nil, err
	}
	cfg.Self.ActorAddr, cfg.Self.CertifiedAt = n.Transport.Address(), tlsutil.Admitted(certs.Current().Leaf).Unix()
	gossip := cfg.Gossip
	if gossip == "" {
		gossip = "127.0.0.1:0"
	}
	keys, keep := Keyring(), func([]byte) error { return nil }
	if cfg.KeyringFile != "" {
		if keys, err = os.ReadFile(cfg.KeyringFile); err != nil {
			return nil, err
		}
		keep = func(b []byte) error { return conf.WriteSecret(cfg.KeyringFile, b) }
	}
	n.Members, err = membership.New(membership.Config{
		Self: cfg.Self, Profile: membership.Local, Bind: gossip, Seeds: cfg.Seeds,
		Keyring: keys, KeepKeyring: keep, Label: Label, Bootstrap: len(cfg.Seeds) == 0, Trust: excluded,
	}, log, membership.NewMetrics(reg))
	if err != nil {
		return nil, err
	}
	n.Asker = ask.New(n.Transport.System(), n.Members)
	return n, nil
}

// Run runs the node and its services until ctx ends. It stops them in the order of a real node: leave
// the cluster, end the services, close the transport.
func (n *Node) Run(ctx context.Context, services ...func(context.Context) error) error {
	var transport, rest, members sync.WaitGroup
	up, down := context.WithCancel(context.WithoutCancel(ctx))
	defer down()
	servicesCtx, stopServices := context.WithCancel(up)
	defer stopServices()
	errs := make(chan error, 3+len(services))
	transport.Go(func() { errs <- n.Transport.Run(up, n.Members) })
	transport.Go(func() { errs <- n.certs.Run(up) })
	for _, s := range services {
		rest.Go(func() { errs <- s(servicesCtx) })
	}
	members.Go(func() { errs <- n.Members.Run(ctx) })
	var first error
	select {
	case <-ctx.Done():
	case first = <-errs:
	}
	members.Wait()
	stopServices()
	rest.Wait()
	down()
	transport.Wait()
	return first
}

// WatchView returns a service for Run that calls do with the names in the node's view, at once and
// after each change.
func (n *Node) WatchView(do func(names []model.NodeName)) func(context.Context) error {
	return func(ctx context.Context) error {
		for {
			changed := n.Members.Changed()
			names := []model.NodeName{}
			for _, other := range n.Members.View().Nodes {
				names = append(names, other.Name)
			}
			do(names)
			select {
			case <-ctx.Done():
				return nil
			case <-changed:
			}
		}
	}
}

// Certificates makes a CA for a test and returns a function that issues node certificates.
func Certificates(t testing.TB) func(name model.NodeName, roles ...model.Role) tlsutil.Files {
	t.Helper()
	ca, err := tlsutil.NewAuthority(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return func(name model.NodeName, roles ...model.Role) tlsutil.Files {
		t.Helper()
		f, err := ca.Node(name, roles)
		if err != nil {
			t.Fatal(err)
		}
		return f
	}
}
