package docs

import (
	"archive/tar"
	"bytes"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// movedList says where renamed and moved headings are now. The rendered manual redirects by it.
const movedList = "docs/moved.txt"

// moves reads movedList. Its addresses are relative to docs/.
func moves(t *testing.T) map[string]string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, movedList))
	if err != nil {
		t.Fatal(err)
	}

	out := map[string]string{}
	for line := range strings.Lines(string(text)) {
		if from, to, isMove := strings.Cut(strings.TrimSpace(line), " "); isMove && from != "#" {
			out[from] = to
		}
	}
	return out
}

// addresses lists the pages under docs/, and their headings.
func addresses(pages []page) map[string]bool {
	out := map[string]bool{}
	for _, p := range pages {
		name, isInManual := strings.CutPrefix(p.path, "docs/")
		if !isInManual {
			continue
		}

		out[name] = true
		for anchor := range anchors(p) {
			out[name+"#"+anchor] = true
		}
	}
	return out
}

// released reads the manual of the newest release, or of the commit in DOCS_OF.
func released(t *testing.T) (pages []page) {
	t.Helper()
	name := os.Getenv("DOCS_OF")
	if name == "" {
		name = "previous"
	}
	commit, err := exec.Command(filepath.Join(root, "deploy/release.sh"), "commit", name).Output()
	if err != nil {
		t.Fatal(err)
	}
	archive, err := exec.Command("git", "-C", root, "archive", strings.TrimSpace(string(commit)), "docs").Output()
	if err != nil {
		t.Skipf("this clone lacks the release's commit: %v", err)
	}

	files := tar.NewReader(bytes.NewReader(archive))
	for {
		file, err := files.Next()
		if errors.Is(err, io.EOF) {
			return pages
		}
		if err != nil {
			t.Fatal(err)
		}

		text, err := io.ReadAll(files)
		if err != nil {
			t.Fatal(err)
		}
		if filepath.Ext(file.Name) == ".md" {
			_, body, _ := strings.Cut(string(text), "\n") // a link to a former title still leads to the top of its page
			pages = append(pages, parse(file.Name, body))
		}
	}
}

func TestLinksToTheReleasedManualStillLeadSomewhere(t *testing.T) {
	now, moved := addresses(manual(t)), moves(t)
	for old := range addresses(released(t)) {
		isHeading := strings.Contains(old, "#")
		switch {
		case now[old]:
		case !isHeading:
			t.Errorf("docs/%s is gone: keep the page, if only to link its successor", old)
		case moved[old] == "":
			t.Errorf("docs/%s is gone: say in %s where it is now", old, movedList)
		}
	}
}

func TestMovesLeadFromWhatIsGoneToWhatExists(t *testing.T) {
	now := addresses(manual(t))
	for from, to := range moves(t) {
		if now[from] {
			t.Errorf("%s: %s exists, so remove its line", movedList, from)
		}
		if !now[to] {
			t.Errorf("%s: %s leads to %s, which does not exist", movedList, from, to)
		}
	}
}

// headingInSource is a section that a message, an alert or a comment names.
var headingInSource = regexp.MustCompile(`\bdocs/([\w./-]+\.md#[\w-]+)`)

func TestSourcesNameHeadingsThatExist(t *testing.T) {
	now := addresses(manual(t))
	for name, text := range sources(t) {
		for _, m := range headingInSource.FindAllStringSubmatch(text, -1) {
			if !now[m[1]] {
				t.Errorf("%s: there is no heading %s", name, m[0])
			}
		}
	}
}
