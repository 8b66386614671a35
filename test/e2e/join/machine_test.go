// Package join makes a cluster and adds machines to it, with the commands that operators use.
package join

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/ports"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// Offsets of a node's ports from its --ports flag.
const originPort, edgePort, gossipPort, actorPort, peerPort, adminPort = 0, 1, 10, 11, 12, 13

// machine is a directory with a node, on ports of its own.
type machine struct {
	harness.Node // its Process is the one that was started last
	t            *testing.T
	program      harness.Program
	dir          string
	ports        *ports.Block
}

func newMachine(t *testing.T) *machine {
	t.Helper()
	m := &machine{t: t, dir: t.TempDir(), ports: ports.For(t)}
	m.AdminURL = "http://" + m.ports.Addr(adminPort)
	return m
}

// run runs a command, and returns what it prints on stdout and on stderr.
func (m *machine) run(args ...string) (string, string, error) {
	return m.program.Run(m.t.Context(), args...)
}

func (m *machine) must(args ...string) string {
	m.t.Helper()
	out, _, err := m.run(args...)
	if err != nil {
		m.t.Fatal(err)
	}
	return out
}

// start runs a command that serves until stop is called or the test ends.
func (m *machine) start(args ...string) {
	m.t.Helper()
	var err error
	if m.Process, err = m.program.Start(filepath.Join(m.t.TempDir(), args[0]+".log"), args...); err != nil {
		m.t.Fatal(err)
	}
	m.StopAtEnd(m.t)
}

// serve starts the node from its configuration file.
func (m *machine) serve() {
	m.t.Helper()
	m.start("serve", "--config", m.config())
}

func (m *machine) stop() {
	m.t.Helper()
	if err := m.Stop(); err != nil {
		m.t.Error(err)
	}
}

func (m *machine) awaitReady() {
	m.t.Helper()
	if err := m.AwaitReady(m.t.Context()); err != nil {
		m.t.Fatal(err)
	}
}

func (m *machine) config() string    { return filepath.Join(m.dir, "streamgate.yaml") }
func (m *machine) originURL() string { return "https://" + m.ports.Addr(originPort) }
func (m *machine) edgeURL() string   { return "https://" + m.ports.Addr(edgePort) }

// here returns the arguments of a command, and the flags that make it set up this machine.
func (m *machine) here(args ...string) []string {
	return append(slices.Clone(args), "--data", m.dir, "--ports", strconv.Itoa(m.ports.Base))
}

// found makes a cluster whose origin is ready when it returns. The machine's later commands go there. Settings are variables
// of the origin, in the form NAME=VALUE.
func found(t *testing.T, settings ...string) (*machine, harness.Patient) {
	t.Helper()
	m := newMachine(t)
	m.program = m.program.With(settings...)
	m.must(m.here("cluster", "init", "--advertise", "127.0.0.1", "--region", "eu-west")...)
	m.serve()
	m.commandsGoHere()
	c := harness.Patient{Cluster: &harness.Cluster{Origin: m.originURL(), AdminToken: strings.TrimSpace(string(m.read("admin.token"))), ChainID: 1}}
	m.trustedBy(c)
	m.awaitReady()
	return m, c
}

// trustedBy makes a cluster's clients trust the CAs that the machine has at this moment.
func (m *machine) trustedBy(c harness.Patient) {
	m.t.Helper()
	if err := c.Trust(m.secret("ca.pem")); err != nil {
		m.t.Fatal(err)
	}
}

func (m *machine) secret(name string) string { return filepath.Join(m.dir, "secrets", name) }

// read returns a file of the machine's secrets.
func (m *machine) read(name string) []byte {
	m.t.Helper()
	b, err := os.ReadFile(m.secret(name))
	if err != nil {
		m.t.Fatal(err)
	}
	return b
}

// commandsGoHere sends the machine's later commands to its own origin.
func (m *machine) commandsGoHere() {
	m.program = m.program.With("STREAMGATE_SERVER="+m.originURL(), "STREAMGATE_CA="+m.secret("ca.pem"), "STREAMGATE_TOKEN_FILE="+m.secret("admin.token"))
}

// invite returns the arguments of the line that it prints.
func (m *machine) invite(args ...string) []string {
	m.t.Helper()
	line := strings.Fields(m.must(append([]string{"cluster", "invite"}, args...)...))
	if len(line) != 3 || line[0] != "streamgate" || line[1] != "join" {
		m.t.Fatalf("invite printed %q", line)
	}
	return line[1:]
}

// add invites a new machine with these flags, lets it join, and waits until its node is ready.
func (m *machine) add(args ...string) *machine {
	m.t.Helper()
	added := newMachine(m.t)
	added.start(added.here(append(m.invite(args...), "--serve")...)...)
	added.awaitReady()
	return added
}

// publish uploads a short video with a gate, and returns its id.
func (m *machine) publish(gate string) string {
	m.t.Helper()
	rule := filepath.Join(m.dir, "gate.json")
	if err := os.WriteFile(rule, []byte(gate), 0o600); err != nil {
		m.t.Fatal(err)
	}
	id := strings.Fields(m.must("video", "upload", harness.TinyFilm(m.t), "--title", "Film", "--gate", rule, "--wait"))[0]
	m.must("video", "publish", id)
	return id
}

// play fetches a session's playlists and decrypts its first segment.
func play(ctx context.Context, v viewer.Client, s harness.Session) error {
	list, err := v.Playlist(ctx, s)
	if err == nil {
		_, err = v.Play(ctx, s, list.Segments[0])
	}
	return err
}

// watch returns a condition: a new session of a video plays at an edge. The token is empty for a public video.
func watch(c harness.Patient, edge *machine, token, video string) func(context.Context) error {
	return func(ctx context.Context) error {
		s, err := c.Viewer().Open(ctx, edge.edgeURL(), token, video)
		if err != nil {
			return err
		}
		return play(ctx, c.Viewer(), s)
	}
}
