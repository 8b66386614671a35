package docs

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/streamgate/streamgate/internal/conf"
)

// leftOut is a setting that a sample file shows at its default: `  #prefetch: 3`.
var leftOut = regexp.MustCompile(`(?m)^( *)#(\w+:|  - )`)

func TestSampleFilesLoadAndShowTheDefaults(t *testing.T) {
	files, err := filepath.Glob("../../deploy/examples/*.yaml")
	if err != nil || len(files) != 5 {
		t.Fatalf("found %q, %v: want 5 sample files", files, err)
	}
	for _, path := range files {
		t.Run(filepath.Base(path), func(t *testing.T) {
			text, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			if !leftOut.Match(text) {
				t.Fatal("found no settings at their defaults")
			}
			full := filepath.Join(t.TempDir(), "full.yaml")
			if err := os.WriteFile(full, leftOut.ReplaceAll(text, []byte("$1$2")), 0o600); err != nil {
				t.Fatal(err)
			}
			short, long := load(t, path), load(t, full)
			if d := cmp.Diff(short, long, cmpopts.EquateEmpty()); d != "" {
				t.Errorf("a setting that is left out is shown with another value than its default:\n%s", d)
			}
		})
	}
}

// load reads a configuration without what a sample file cannot show: the defaults that
// depend on the machine's memory, and chains, whose lines are examples.
func load(t *testing.T, path string) conf.Config {
	t.Helper()
	c, err := conf.Load(path, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	c.Origin.Workers, c.Edge.MemoryBytes, c.Chains = 0, 0, nil
	return c
}

// shown is a file that a page shows whole: a comment with its path, then its text as code.
var shown = regexp.MustCompile("(?s)<!-- (\\S+) -->\n```\\w*\n(.*?\n)```\n")

func TestFilesInPagesAreTheTestedOnes(t *testing.T) {
	pages, err := filepath.Glob("../../docs/*.md")
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	for _, page := range pages {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range shown.FindAllStringSubmatch(string(text), -1) {
			found++
			if file, err := os.ReadFile(filepath.Join("../..", m[1])); err != nil || string(file) != m[2] {
				t.Errorf("%s shows another text than %s has (%v): copy the file", filepath.Base(page), m[1], err)
			}
		}
	}
	if found != 1 {
		t.Errorf("found %d files in pages, want 1", found)
	}
}
