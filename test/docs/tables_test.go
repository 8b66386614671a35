package docs

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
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
	table, cache := parse("docs/README.md", "[cache](cache.md#metrics)"), parse("docs/cache.md", "# Cache")
	if got := unlisted([]page{table, cache, parse("docs/lost.md", "# Lost")}); len(got) != 1 || !strings.HasPrefix(got[0], "docs/lost.md") {
		t.Errorf("got %q", got)
	}
}

// boxes are the folders whose packages the README tells apart.
var boxes = []string{"actors", "chain", "cluster", "edge", "internal", "node", "origin"}

// offTheMap finds packages of ours that the README does not name under "Where does … happen?".
func offTheMap(readme page, packages []string) (faults []string) {
	var named []string
	for _, l := range readme.lines {
		named = append(named, l.spans...)
	}
	for _, p := range packages {
		if !slices.Contains(named, p) {
			faults = append(faults, "README.md: the table of folders lacks `"+p+"`: say what happens there")
		}
	}
	return faults
}

func TestEveryPackageIsOnTheMap(t *testing.T) {
	var packages []string
	for _, box := range boxes {
		err := filepath.WalkDir(filepath.Join(root, box), func(path string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
				return err
			}
			folder := filepath.ToSlash(filepath.Dir(path))[len(root)+1:]
			if !strings.HasSuffix(folder, "test") && !slices.Contains(packages, folder) {
				packages = append(packages, folder)
			}
			return nil
		})
		if err != nil && !os.IsNotExist(err) {
			t.Fatal(err)
		}
	}
	for _, p := range manual(t) {
		if p.path == "README.md" {
			for _, f := range offTheMap(p, packages) {
				t.Error(f)
			}
		}
	}
}

func TestPackagesOffTheMapAreFound(t *testing.T) {
	if got := offTheMap(parse("README.md", "| `edge/content/cache` | segments |"), []string{"edge/content/cache", "edge/new"}); len(got) != 1 || !strings.Contains(got[0], "edge/new") {
		t.Errorf("got %q", got)
	}
}
