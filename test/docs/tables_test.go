package docs

import (
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
)

// unlisted finds pages that the README of their folder does not link to.
func unlisted(pages []page) (faults []string) {
	links := map[string]bool{} // "from README to page"
	for _, p := range pages {
		for _, l := range p.lines {
			for _, m := range link.FindAllStringSubmatch(l.text, -1) {
				file, _, _ := strings.Cut(m[1], "#")
				links[p.path+" "+path.Join(path.Dir(p.path), file)] = true
			}
		}
	}
	for _, p := range pages {
		table := path.Join(path.Dir(p.path), "README.md")
		if strings.HasPrefix(p.path, "docs/") && p.path != table && !links[table+" "+p.path] {
			faults = append(faults, p.path+":1: "+table+" does not list this page: add it to the table")
		}
	}
	return faults
}

func TestEveryPageIsInATable(t *testing.T) {
	for _, f := range unlisted(manual(t)) {
		t.Error(f)
	}
}

func TestUnlistedPagesAreFound(t *testing.T) {
	table, edges := parse("docs/README.md", "[edges](edges.md#overload)"), parse("docs/edges.md", "# Edges")
	if got := unlisted([]page{table, edges, parse("docs/lost.md", "# Lost")}); len(got) != 1 || !strings.HasPrefix(got[0], "docs/lost.md") {
		t.Errorf("got %q", got)
	}
}

// maxReadmeBytes keeps the README an introduction.
const maxReadmeBytes = 8000

func TestReadmeStaysShort(t *testing.T) {
	text, err := os.ReadFile(filepath.Join(root, "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	if len(text) > maxReadmeBytes {
		t.Errorf("README.md is %d bytes, limit %d: move details to a page under docs/", len(text), maxReadmeBytes)
	}
}
