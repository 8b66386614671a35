package rollouts

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/test/harness"
)

const module = "github.com/streamgate/streamgate/"

// release is a program and the version that it reports.
type release struct{ version, path string }

// defect is a statement that is inserted into a source file, after the line that contains `after`.
type defect struct{ name, file, after, statement string }

// defects are compiled in together, and the version switches one on, so that all bad releases share one build.
var defects = []defect{
	{"exits", "node/run.go", "group := n.parts.group(log)", `panic("broken release")`},
	{"origin-exits", "node/run.go", "group := n.parts.group(log)", `if n.Conf.Has(model.OriginRole) { panic("broken origin") }`},
	{"hangs-at-start", "node/run.go", "group := n.parts.group(log)", `hang()`},
	{"hangs", "edge/playback/handler.go", "func (a *answer) serve()", `hang()`},
	{"fails-a-tenth", "edge/playback/handler.go", "func (a *answer) serve()", `if oneInTen() { return "", fault.New("defect", fault.Internal, "broken release") }`},
	{"corrupts", "edge/playback/cut.go", "func (a *answer) Write(", `if a.object.kind == segmentObject { p = corrupt(p) }`},
	{"corrupts", "edge/playback/segment.go", "func (a *answer) sendStream(", `if a.object.kind == segmentObject { body = corrupt(body) }`},
	{"admits-everybody", "actors/session/ask_watcher.go", `span.SetAttributes(attribute.Bool("allowed"`, `v.Allowed = true`},
	{"never-revokes", "actors/session/ownership_change.go", "func (s *Service) OwnershipChanged(", `return`},
	{"edge-facts", upstreamClient, newRequest, `path = misspell(path, "/facts/videos/")`},
	{"edge-segments", upstreamClient, newRequest, `path = misspell(path, "/blobs/")`},
	{"edge-nonces", upstreamClient, newRequest, `path = misspell(path, "/nonces/")`},
	{"edge-leases", upstreamClient, newRequest, `path = misspell(path, "/leases")`},
	{"edge-proofs", upstreamClient, newRequest, `body = []byte(misspell(string(body), "\"proof\""))`},
	{"edge-wrong-keys", "edge/content/upstream/leases.go", "renewed := ", `out.Keys = corrupt(out.Keys)`},
	{"origin-segments", "origin/api/edgeapi/blob.go", `cid := r.PathValue("cid")`, `cid = r.PathValue("cic")`},
	{"origin-leases", "origin/api/edgeapi/lease.go", "req.Request = obs.RequestID(", `req.Windows = 0`},
	{"origin-encoder", "origin/media/sandbox/sandbox.go", "func (b *Box) Run(",
		`for i := range j.Args { j.Args[i] = misspell(j.Args[i], "-profile:v") }`},
}

const upstreamClient, newRequest = "edge/content/upstream/client.go", "func (c *Client) request("

// defectSupport is added to each package that has a defect.
const defectSupport = `package %s

import (
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

var defectiveVersion string

func hasDefect(name string) bool { return strings.HasPrefix(defectiveVersion, "2.0.0-"+name+"+") }

func hang()          { time.Sleep(time.Hour) }
func oneInTen() bool { return rand.N(10) == 0 }

func misspell(text, word string) string { return strings.ReplaceAll(text, word, word[:2]+word[1:]) }

func corrupt(p []byte) []byte {
	p = slices.Clone(p)
	if len(p) > 0 {
		p[len(p)/2]++
	}
	return p
}
`

// built has a folder for each version that has been built.
var built string

// builtVariable passes that on to a test in another namespace.
const builtVariable = "BUILT_RELEASES"

func TestMain(m *testing.M) {
	if built = os.Getenv(builtVariable); built != "" {
		m.Run()
		return
	}
	var err error
	if built, err = os.MkdirTemp("", "releases"); err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(built)
	m.Run()
}

// build builds this source as a version, once, with further arguments for the linker and for the go command.
func build(t *testing.T, version, linker string, args ...string) release {
	t.Helper()
	r := release{version, filepath.Join(built, version, "streamgate")}
	if _, err := os.Stat(r.path); err == nil {
		return r
	}
	args = append([]string{"build", "-C", root(t), "-o", r.path, "-ldflags", "-s -w -X main.version=" + version + " " + linker}, args...)
	if _, _, err := (harness.Program{Path: "go"}).Run(t.Context(), append(args, ".")...); err != nil {
		t.Fatal(err)
	}
	return r
}

// buildWith builds a version that has a defect.
func buildWith(t *testing.T, name string) release {
	t.Helper()
	const linkedVersion = "2.0.0-name-of-the-defect" // patched in the binary, which is faster than a link for each defect
	sources, linker := map[string]string{}, ""
	for _, d := range defects {
		if sources[d.file] == "" {
			b, err := os.ReadFile(filepath.Join(root(t), d.file))
			if err != nil {
				t.Fatal(err)
			}
			sources[d.file] = string(b)
		}
		before, rest, found := strings.Cut(sources[d.file], d.after)
		if !found {
			t.Fatalf("defect %s: %s does not contain %q", d.name, d.file, d.after)
		}
		line, rest, _ := strings.Cut(rest, "\n")
		sources[d.file] = fmt.Sprintf("%s%s%s\nif hasDefect(%q) { %s }\n%s", before, d.after, line, d.name, d.statement, rest)
		dir := filepath.Dir(d.file)
		sources[dir+"/defect.go"] = fmt.Sprintf(defectSupport, filepath.Base(dir))
		linker += " -X " + module + dir + ".defectiveVersion=" + linkedVersion
	}
	program, err := os.ReadFile(build(t, linkedVersion, linker, "-overlay", writeOverlay(t, sources)).path)
	if err != nil {
		t.Fatal(err)
	}
	version := ("2.0.0-" + name + "+" + strings.Repeat("0", len(linkedVersion)))[:len(linkedVersion)]
	r := release{version, filepath.Join(t.TempDir(), "streamgate")}
	if err := os.WriteFile(r.path, bytes.ReplaceAll(program, []byte(linkedVersion), []byte(version)), 0o755); err != nil {
		t.Fatal(err)
	}
	return r
}

// unreadableFormat is the first data format that this source cannot read.
const unreadableFormat = compat.Reads + 1

// buildWithNewerFormat builds a version that writes unreadableFormat from its start.
func buildWithNewerFormat(t *testing.T, version string) release {
	t.Helper()
	const file = "internal/storage/compat/formats.go"
	source, err := os.ReadFile(filepath.Join(root(t), file))
	if err != nil {
		t.Fatal(err)
	}
	formats := regexp.MustCompile(`(?m)^\t(Reads|Writes|WritesAfterCommit) += \d+`)
	newer := formats.ReplaceAllString(string(source), fmt.Sprintf("$1 = %d", unreadableFormat))
	return build(t, version, "", "-overlay", writeOverlay(t, map[string]string{file: newer}))
}

// writeOverlay writes a file for `go build -overlay` that replaces or adds these sources.
func writeOverlay(t *testing.T, sources map[string]string) string {
	t.Helper()
	dir, replace := t.TempDir(), map[string]string{}
	for file, text := range sources {
		patched := filepath.Join(dir, strings.ReplaceAll(file, "/", "_"))
		replace[filepath.Join(root(t), file)] = patched
		if err := os.WriteFile(patched, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	overlay := filepath.Join(dir, "overlay.json")
	b, err := json.Marshal(map[string]any{"Replace": replace})
	if err == nil {
		err = os.WriteFile(overlay, b, 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
	return overlay
}

func root(t *testing.T) string {
	t.Helper()
	dir, err := harness.Root()
	if err != nil {
		t.Fatal(err)
	}
	return dir
}
