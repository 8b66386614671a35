package transport_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// sendOnCommand sends a message to the actor "ear" of another node for each command, which is the
// node's name.
func sendOnCommand(n *clustertest.Node) func(context.Context) error {
	return clustertest.RunCommands(func(ctx context.Context, to string) error {
		target, ok := n.Members.View().Node(model.NodeName(to))
		if !ok {
			return nil
		}
		return n.Asker.Tell(ctx, target, "ear", &v1.SessionListRequest{})
	})
}

// replaceFiles overwrites a node's certificate files.
func replaceFiles(t *testing.T, at, with tlsutil.Files) {
	t.Helper()
	for to, from := range map[string]string{at.Cert: with.Cert, at.Key: with.Key, at.CA: with.CA} {
		b, err := os.ReadFile(from)
		if err == nil {
			err = os.WriteFile(to+".new", b, 0o600)
		}
		if err == nil {
			err = os.Rename(to+".new", to)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

// Existing connections are replaced, so the new certificate's roles apply without a restart.
func TestRenewedCertificateAppliesToExistingConnections(t *testing.T) {
	tier.Slow(t)
	s := newTestNode(t)
	dir := t.TempDir()
	at := tlsutil.Files{Cert: filepath.Join(dir, "node.pem"), Key: filepath.Join(dir, "node.key"), CA: filepath.Join(dir, "ca.pem")}
	replaceFiles(t, at, s.cert("talker", model.EdgeRole))
	talker := clustertest.Start(t, "node", clustertest.NodeConfig{
		Self: model.Node{Name: "talker", Roles: []model.Role{model.EdgeRole}}, Files: at, Seeds: []string{s.gossip},
	})
	// until sends messages until one arrives with these roles.
	until := func(what string, origin bool) {
		t.Helper()
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		go func() {
			for ctx.Err() == nil {
				talker.Send("ear")
				select {
				case <-ctx.Done():
				case <-time.After(50 * time.Millisecond):
				}
			}
		}()
		clustertest.Expect(s.node, what, func(h received) bool { return h.From == "talker" && h.IsOrigin == origin })
	}
	until("the first certificate", false)
	replaceFiles(t, at, s.cert("talker", model.EdgeRole, model.OriginRole))
	until("the renewed certificate", true)
}
