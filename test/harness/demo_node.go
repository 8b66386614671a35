package harness

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"go.yaml.in/yaml/v4"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness/ports"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// Settings is a node's configuration file, or a section of it. It is untyped, because an older
// release rejects the settings that conf.Config would add.
type Settings map[string]any

// Section returns a section, which must exist.
func (s Settings) Section(name string) Settings { return s[name].(Settings) }

// Configure changes the configuration file of a node of the demo. It applies at the node's next start.
func (c *Cluster) Configure(t testing.TB, node string, change func(Settings)) {
	t.Helper()
	c.copyConfig(t, node, node, change)
}

// Reconfigure is Configure, and then restarts the node and waits until it is ready.
func (c *Cluster) Reconfigure(t testing.TB, node string, change func(Settings)) {
	t.Helper()
	c.Configure(t, node, change)
	pid := c.PID(t, node)
	c.Signal(t, node, syscall.SIGKILL)
	wait.Until(t, node+" has ended", func() bool { return syscall.Kill(pid, 0) != nil })
	wait.Eventually(t, node+" is ready", (&Node{Process: &Process{}, AdminURL: c.Admin[node]}).Ready)
}

func (c *Cluster) copyConfig(t testing.TB, from, to string, change func(Settings)) string {
	t.Helper()
	var s Settings
	if err := yaml.Unmarshal(readFile(t, filepath.Join(c.Data, from+".yaml")), &s); err != nil {
		t.Fatal(err)
	}
	change(s)
	raw, err := yaml.Marshal(s)
	if err != nil {
		t.Fatal(err)
	}
	return writeFile(t, filepath.Join(c.Data, to+".yaml"), raw)
}

// AddNode adds an edge or a watcher to the demo, configured like one of its nodes, and waits until it is
// ready. The node has its own copies of the cluster's secrets, next to the CA's file. The demo does
// not restart it, and it stops when the test ends.
func (c *Cluster) AddNode(t testing.TB, name, like string, role model.Role) *Node {
	t.Helper()
	block, secrets := ports.For(t), filepath.Dir(c.CA)
	n := &Node{Name: name, AdminURL: "http://" + block.Addr(3), Base: "https://" + block.Addr(4)}
	file := c.copyConfig(t, like, name, func(s Settings) {
		s["roles"] = []model.Role{role}
		maps.Copy(s.Section("node"), Settings{"name": name, "data_dir": filepath.Join(c.Data, name)})
		cluster := s.Section("cluster")
		maps.Copy(cluster, Settings{"bootstrap": false, "gossip_addr": block.Addr(0), "actor_addr": block.Addr(1), "peer_addr": block.Addr(2)})
		for setting, suffix := range map[string]string{"gossip_key_file": "-gossip.key", "secret_file": "-cluster.secret"} {
			cluster[setting] = writeFile(t, filepath.Join(secrets, name+suffix), readFile(t, cluster[setting].(string)))
		}
		cert, key := c.certify(t, name, role)
		maps.Copy(cluster.Section("tls"), Settings{"cert": cert, "key": key})
		maps.Copy(s.Section("edge"), Settings{"addr": block.Addr(4), "public_url": n.Base})
		s.Section("admin")["addr"], s.Section("trace")["file"] = block.Addr(3), ""
	})
	var err error
	if n.Process, err = (Program{Path: c.Bin}).Start(filepath.Join(c.Data, "logs", name+".log"), "serve", "--config", file); err != nil {
		t.Fatal(err)
	}
	n.StopAtEnd(t)
	if err := n.AwaitReady(t.Context()); err != nil {
		t.Fatal(err)
	}
	return n
}

// certify issues a node certificate with the demo's CA.
func (c *Cluster) certify(t testing.TB, name string, role model.Role) (certFile, keyFile string) {
	t.Helper()
	dir := filepath.Dir(c.CA)
	issuer, issuerErr := tlsutil.LoadIssuer(readFile(t, c.CA), readFile(t, filepath.Join(dir, "ca.key")))
	key, keyErr := tlsutil.NewKey()
	if err := errors.Join(issuerErr, keyErr); err != nil {
		t.Fatal(err)
	}
	cert, certErr := issuer.Node(key.Public(), model.NodeName(name), []model.Role{role}, 24*time.Hour)
	private, keyErr := tlsutil.KeyPEM(key)
	if err := errors.Join(certErr, keyErr); err != nil {
		t.Fatal(err)
	}
	return writeFile(t, filepath.Join(dir, name+"-node.pem"), cert), writeFile(t, filepath.Join(dir, name+"-node.key"), private)
}

func readFile(t testing.TB, file string) []byte {
	t.Helper()
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return content
}

func writeFile(t testing.TB, file string, content []byte) string {
	t.Helper()
	if err := os.WriteFile(file, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}
