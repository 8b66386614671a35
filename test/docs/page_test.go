package docs

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// root is the folder of the repository.
const root = "../.."

// page is a Markdown file as the checks see it.
type page struct {
	path  string // from the root, with slashes
	lines []line
}

// line is a line of a page. In a fenced block, code is its text and text is empty.
type line struct {
	number   int
	text     string
	code     string
	language string   // of the fenced block
	spans    []string // `code` within text
}

var codeSpan = regexp.MustCompile("`([^`]+)`")

// parse reads a page.
func parse(path, markdown string) page {
	p, fence, language := page{path: path}, false, ""
	for i, text := range strings.Split(markdown, "\n") {
		l := line{number: i + 1}
		switch mark, ok := strings.CutPrefix(strings.TrimSpace(text), "```"); {
		case ok:
			fence, language = !fence, mark
		case fence:
			l.code, l.language = text, language
		default:
			l.text = text
			for _, span := range codeSpan.FindAllStringSubmatch(text, -1) {
				l.spans = append(l.spans, span[1])
			}
		}
		p.lines = append(p.lines, l)
	}
	return p
}

// says reports a fault as "docs/edges.md:12: what is wrong: what to do".
func (p page) says(l line, format string, args ...any) string {
	return fmt.Sprintf("%s:%d: ", p.path, l.number) + fmt.Sprintf(format, args...)
}

// manual reads every page of the repository.
func manual(t *testing.T) (pages []page) {
	t.Helper()
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (d.Name() == "node_modules" || d.Name() == "testdata" || d.Name() == "artifacts" || d.Name() == ".git"):
			return fs.SkipDir
		case filepath.Ext(path) != ".md":
			return nil
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		short, err := filepath.Rel(root, path)
		pages = append(pages, parse(filepath.ToSlash(short), string(text)))
		return err
	})
	if err != nil || len(pages) < 20 {
		t.Fatalf("read %d pages: %v", len(pages), err)
	}
	return pages
}

// check runs a check over the whole manual.
func check(t *testing.T, faults func(page) []string) {
	t.Helper()
	for _, p := range manual(t) {
		for _, f := range faults(p) {
			t.Error(f)
		}
	}
}

// bites shows that a check finds a fault in each bad line, and none in the good ones.
func bites(t *testing.T, faults func(page) []string, good, bad []string) {
	t.Helper()
	for _, text := range bad {
		if found := faults(parse("docs/sample.md", text)); len(found) == 0 {
			t.Errorf("no fault was found in %q", text)
		}
	}
	for _, text := range good {
		for _, f := range faults(parse("docs/sample.md", text)) {
			t.Errorf("%q: %s", text, f)
		}
	}
}
