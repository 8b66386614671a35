package accidents

import (
	"bytes"
	"crypto/sha256"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/node/damage"
	"github.com/streamgate/streamgate/test/harness/tier"
)

var seed = flag.Uint64("seed", 1, "picks the files, and where they are truncated")

// databases and others are patterns below the site's folder. Each case damages one of the matches.
var databases = []string{
	"data/db", "data/db/MANIFEST", "data/db/*.sst", "data/db/*.vlog", "data/db/*.mem",
	"data/events", "data/events/MANIFEST", "data/events/*.sst", "data/events/*.vlog", "data/events/*.mem",
	"data/blobs", "data/blobs/MANIFEST", "data/blobs/*.sst", "data/blobs/*.vlog", "data/blobs/*.mem",
}

var others = []string{
	"data/index/MANIFEST", "data/index/*.sst", "data/index/*.mem",
	"data/cache/*/MANIFEST", "data/cache/*/*.sst", "data/cache/*/*.vlog",
	"data/*/KEYREGISTRY", "data/*/DISCARD", "data/*/LOCK",
	"data/trust.json", "data/setup.json", "data/admission.json", "data/trial.json", "data/quic-reset.key",
	"data/uploads/*.json", "data/uploads/*/*",
	"secrets/master.key", "secrets/paying.key", "secrets/backup.key", "secrets/admin.token",
	"secrets/ca.key", "secrets/ca.pem", "secrets/gossip.key", "secrets/cluster.secret",
	"secrets/node.pem", "secrets/public.pem",
}

// isTried reports whether a case runs in a state. Memtables and pid files exist only after a crash. To save time, each
// case of the other files runs in one state.
func isTried(kind, state string, random *rand.Rand) bool {
	switch {
	case strings.HasSuffix(kind, ".mem") || strings.HasSuffix(kind, "LOCK"):
		return state == "killed"
	case slices.Contains(databases, kind):
		return true
	}
	return (random.IntN(2) == 0) == (state == "killed")
}

// usedBytes is more than the site writes to any file. Logs are preallocated far beyond it.
const usedBytes = 1 << 20

func TestDamagedFiles(t *testing.T) {
	tier.Slow(t)
	t.Logf("seed %d", *seed)

	for _, state := range []string{"stopped", "killed"} {
		t.Run(state, func(t *testing.T) {
			t.Parallel()
			siteIn(t, state).damageEachKind(t, state)
		})
	}
}

// siteIn returns a site that has been stopped or killed.
func siteIn(t *testing.T, state string) *site {
	s := newSite(t)
	s.addVideo(t)
	s.addUnfinishedUpload(t)
	must(t, s.Stop())

	s.start(t) // so that the databases have older tables and value logs too
	s.addVideo(t)
	if said := s.doctor(t); !strings.Contains(said, "no damage found") {
		t.Errorf("doctor, while the node runs: %s", said)
	}

	if state == "killed" {
		s.Kill()
	} else {
		must(t, s.Stop())
	}
	return s
}

// damageEachKind runs each case on a copy of the site's present files.
func (s *site) damageEachKind(t *testing.T, state string) {
	image := filepath.Join(t.TempDir(), "image")
	copyFolder(t, s.dir, image)

	t.Run("intact", func(t *testing.T) {
		s.start(t)
		s.assertServesEverything(t)
	})

	outcomes := map[string]int{}
	for i, kind := range slices.Concat(databases, others) {
		matches, err := filepath.Glob(filepath.Join(image, kind))
		must(t, err)

		for j, how := range []string{"emptied", "truncated", "removed"} {
			random := rand.New(rand.NewPCG(*seed, uint64(3*i+j)))
			if !isTried(kind, state, random) {
				continue
			}

			t.Run(strings.ReplaceAll(kind, "/", ":")+"/"+how, func(t *testing.T) {
				if len(matches) == 0 {
					t.Fatal("the site has no such file")
				}
				path := s.path(strings.TrimPrefix(matches[random.IntN(len(matches))], image))

				copyFolder(t, image, s.dir)
				harm(t, path, how, random)
				outcomes[s.judge(t, path)]++
			})
		}
	}
	t.Log(outcomes)
}

func copyFolder(t *testing.T, from, to string) {
	must(t, os.RemoveAll(to))
	if said, err := exec.Command("cp", "-a", from, to).CombinedOutput(); err != nil { // it keeps logs sparse
		t.Fatalf("%s: %v", said, err)
	}
}

func harm(t *testing.T, path, how string, random *rand.Rand) {
	info, err := os.Stat(path)
	must(t, err)

	switch {
	case how == "removed":
		must(t, os.RemoveAll(path))
	case info.IsDir() && how == "emptied":
		must(t, os.RemoveAll(path))
		must(t, os.Mkdir(path, 0o700))
	case info.IsDir():
		t.Skip("a folder has no length")
	case how == "emptied":
		must(t, os.Truncate(path, 0))
	default:
		size := 1 + random.IntN(max(len(bytes.TrimRight(head(t, path), "\x00"))-1, 1))
		t.Logf("%s keeps %d bytes", filepath.Base(path), size)
		must(t, os.Truncate(path, int64(size)))
	}
}

func head(t *testing.T, path string) []byte {
	file, err := os.Open(path)
	must(t, err)
	defer file.Close()

	content, err := io.ReadAll(io.LimitReader(file, usedBytes))
	must(t, err)
	return content
}

// snapshot describes everything in the site's folder.
func (s *site) snapshot(t *testing.T) map[string]string {
	all := map[string]string{}
	must(t, filepath.Walk(s.dir, func(path string, info fs.FileInfo, err error) error {
		if err == nil && info.IsDir() {
			all[path] = "folder"
		} else if err == nil {
			all[path] = fmt.Sprint(info.Size(), info.ModTime(), sha256.Sum256(head(t, path)))
		}
		return err
	}))
	return all
}

// doctor returns its lines about stored files, each followed by its remedy. Its other verdicts depend on the machine.
func (s *site) doctor(t *testing.T) string {
	said, _, _ := s.program.Run(t.Context(), "doctor", "--config", s.path("streamgate.yaml"))
	lines := slices.Collect(strings.Lines(said))

	var found strings.Builder
	for i, line := range lines {
		if strings.Contains(line, "stored files") {
			found.WriteString(strings.Join(lines[i:min(i+2, len(lines))], ""))
		}
	}
	return found.String()
}

// judge starts the node on a damaged file, checks what it does, and returns a name for that.
func (s *site) judge(t *testing.T, path string) string {
	before := s.snapshot(t)
	doctor := s.doctor(t)

	s.launch(t)
	notReady := s.AwaitReady(t.Context())
	if notReady != nil && s.Crashed() == nil {
		t.Fatal(notReady)
	}
	log := s.log(t)
	if strings.Contains(log, "panic") || strings.Contains(log, "fatal error") {
		t.Fatalf("the node panics: %s", log)
	}

	if filepath.Ext(path) == ".mem" && !strings.Contains(doctor, path) { // nothing records the name of a removed one
		path = filepath.Join(filepath.Dir(path), "*.mem")
	}
	isNamed := func(said string) bool { return strings.Contains(said, path) && strings.Contains(said, damage.Runbook) }
	if isNamed(log) != isNamed(doctor) || (notReady != nil) != strings.Contains(doctor, "does not start") {
		t.Fatalf("doctor disagrees: %s\nthe node says: %s", doctor, log)
	}

	if notReady != nil {
		if !isNamed(log) {
			t.Errorf("the node names no file or no runbook: %s", log)
		}
		if !maps.Equal(before, s.snapshot(t)) {
			t.Error("files have changed")
		}
		return "stops"
	}

	s.assertServesEverything(t)
	s.checkUpload(t, before, isNamed(log))
	switch {
	case isNamed(log):
		return "serves and names the file"
	case strings.Contains(doctor, "rebuilds"):
		if !strings.Contains(log, "damaged file rebuilt") {
			t.Errorf("no warning: %s", log)
		}
		return "rebuilds"
	}
	return "serves"
}

// checkUpload checks that the upload's files are kept, and that it resumes after its last byte unless damage is reported.
func (s *site) checkUpload(t *testing.T, before map[string]string, isReported bool) {
	after := s.snapshot(t)
	for path, was := range before {
		if strings.HasPrefix(path, s.path("data/"+strings.TrimPrefix(s.upload, "/v1/"))) && after[path] != was {
			t.Errorf("%s has changed", path)
		}
	}

	offset, err := s.uploadOffset(t.Context())
	if err != nil && isReported {
		return
	}
	must(t, err)

	files, err := filepath.Glob(s.path("data/uploads/" + filepath.Base(s.upload) + "/*"))
	if err != nil || len(files) != 1 || len(head(t, files[0])) != offset {
		t.Errorf("the upload resumes at %d, and has %v: %v", offset, files, err)
	}
}

func (s *site) log(t *testing.T) string {
	content, err := os.ReadFile(s.Log)
	must(t, err)
	return string(content)
}
