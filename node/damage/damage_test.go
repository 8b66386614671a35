package damage_test

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/node/damage"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// site is a node that has run before. Its secrets are in its data folder.
type site struct {
	conf.Config
	t *testing.T
}

func (s *site) path(name string) string { return filepath.Join(s.Node.DataDir, name) }

func (s *site) write(name, content string) string {
	must(s.t, os.MkdirAll(filepath.Dir(s.path(name)), 0o700))
	must(s.t, os.WriteFile(s.path(name), []byte(content), 0o600))
	return s.path(name)
}

func (s *site) remove(names ...string) {
	for _, name := range names {
		must(s.t, os.RemoveAll(s.path(name)))
	}
}

func newSite(t *testing.T) *site {
	s := &site{t: t}
	s.Node.DataDir = t.TempDir()
	s.Roles = []model.Role{model.OriginRole, model.WatcherRole, model.EdgeRole}
	s.Origin.StudioSetup = true
	s.ACME.Directory = "https://acme.test"

	key := strings.Repeat("ab", 32) + "\n"
	s.Cluster.TLS.Cert = s.path("node.pem")
	s.Cluster.GossipKey = s.write("gossip.key", base64.StdEncoding.EncodeToString(make([]byte, 32)))
	s.Origin.MasterKeyFile = s.write("master.key", key)
	s.Backup.KeyFile = s.write("backup.key", key)
	s.write("paying.key", "0x"+key)
	s.write("trust.json", "{}")
	must(t, studio.Settings{Chains: []studio.Chain{{ID: 1}}}.Write(s.Config))

	for _, name := range []string{"db", "events", "blobs", "index"} {
		s.write(name+"/MANIFEST", "Bdgr\x00\x00\x00\x08")
	}
	must(t, damage.Remember(s.Config))
	return s
}

func TestOutcomes(t *testing.T) {
	const account = "acme/account/acme/ca/users/default/default.key"
	asEdge := func(s *site) { s.Roles = []model.Role{model.EdgeRole} }

	for name, c := range map[string]struct {
		change        func(*site)
		file, section string // no file for no problem
		outcome       damage.Outcome
	}{
		"intact":                          {change: func(*site) {}},
		"no events":                       {func(s *site) { s.remove("events") }, "events", "events", damage.Stops},
		"emptied blobs":                   {func(s *site) { s.remove("blobs/MANIFEST") }, "blobs", "video-content", damage.Stops},
		"events given up":                 {change: func(s *site) { s.remove("events", "expected/events") }},
		"no db, after an earlier release": {func(s *site) { s.remove("db", "expected") }, "db", "the-catalog", damage.Stops},
		"an edge's db": {func(s *site) { asEdge(s); s.write("db/MANIFEST", "") },
			"db/MANIFEST", "the-database-of-another-node", damage.Stops},
		"index": {func(s *site) { s.write("index/MANIFEST", "") }, "index/MANIFEST", "", damage.Rebuilds},

		"old data deleted after a move": {change: func(s *site) {
			s.write("moved.json", `{"moved_at":"2027-01-01T00:00:00Z"}`)
			s.remove("events", "blobs", "setup.json")
		}},
		"lost record of a move":  {func(s *site) { s.write("uploads-before-move/a", "") }, "moved.json", "movedjson", damage.Stops},
		"empty record of a move": {func(s *site) { s.write("moved.json", "") }, "moved.json", "movedjson", damage.Stops},

		"no trust record":    {func(s *site) { s.remove("trust.json") }, "trust.json", "trustjson", damage.Stops},
		"newer trust record": {change: func(s *site) { s.write("trust.json", `{"format":99}`) }},
		"no setup":           {func(s *site) { s.remove("setup.json") }, "setup.json", "setupjson", damage.Stops},
		"no record of a restore": {func(s *site) {
			s.write("restored.json", "{}")
			must(s.t, damage.Remember(s.Config))
			s.remove("restored.json")
		}, "restored.json", "restoredjson", damage.Stops},
		"setup deleted while it was off": {change: func(s *site) {
			s.remove("setup.json")
			must(s.t, damage.Remember(s.Config))
		}},

		"short master key": {func(s *site) { s.write("master.key", "abab") }, "master.key", "keys", damage.Stops},
		"no paying key":    {func(s *site) { s.remove("paying.key") }, "paying.key", "keys", damage.Stops},
		"short backup key": {func(s *site) { s.write("backup.key", strings.Repeat("a", 40)) }, "backup.key", "keys", damage.Warns},
		"gossip key that an origin sends": {change: func(s *site) {
			s.Cluster.Origins = []string{"origin:7948"}
			s.remove("gossip.key")
		}},

		"ACME account": {func(s *site) { s.write(account, "-----BEGIN") }, account, "", damage.Rebuilds},
		"half a certificate chain": {func(s *site) {
			files, err := tlsutil.SelfSigned(s.path("own"), "films.test")
			must(s.t, err)
			key, _ := os.ReadFile(files.Key)
			leaf, _ := os.ReadFile(files.Cert)
			s.write("acme/certificate.pem", string(key)+string(leaf)+string(leaf[:100]))
		}, "acme/certificate.pem", "", damage.Rebuilds},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSite(t)
			c.change(s)

			found := damage.Find(s.Config)
			if c.file == "" && len(found) == 0 {
				return
			}
			if len(found) != 1 || found[0].Path != s.path(c.file) || found[0].Section != c.section || found[0].Outcome != c.outcome {
				t.Errorf("got %#v", found)
			}
		})
	}
}

func TestNothingIsRebuiltWhileAnotherFileStopsTheNode(t *testing.T) {
	s := newSite(t)
	index := s.write("index/MANIFEST", "")
	record := s.write("trust.json", "")

	err := damage.Find(s.Config).Resolve(zap.NewNop())
	if err == nil || !strings.Contains(err.Error(), record+" is truncated or corrupt (see "+damage.Runbook) {
		t.Errorf("got %v", err)
	}
	_, err = os.Stat(index)
	must(t, err)

	s.write("trust.json", "{}")
	must(t, damage.Find(s.Config).Resolve(zap.NewNop()))
	if _, err := os.Stat(s.path("index")); err == nil {
		t.Error("the index is still there")
	}
}

func TestOnlyTheCommittedProgramStopsTheNode(t *testing.T) {
	s := newSite(t)
	stage := func(program string) string {
		sum := sha256.Sum256([]byte(program))
		id := fmt.Sprintf("%x", sum[:8])
		s.write(id+"/streamgate", program)
		return id
	}
	old, next := stage("old"), stage("next")
	s.write("state.json", fmt.Sprintf(`{"committed":%q,"programs":[{"id":%[1]q},{"id":%q}]}`, old, next))

	s.write(next+"/streamgate", "ne")
	if found := damage.FindInReleases(s.Node.DataDir); len(found) != 1 || found.Err() != nil {
		t.Errorf("got %v", found)
	}

	s.write(old+"/streamgate", "")
	if damage.FindInReleases(s.Node.DataDir).Err() == nil {
		t.Error("the committed program is accepted")
	}
}
