package arch

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// maxFiles limits the hand-written source files of a package.
const maxFiles = 45

// largestPackages have more than maxFiles. Only ever lower these numbers.
var largestPackages = map[string]int{
	"internal/cli":   99,
	"origin/api":     66,
	"node/origin":    51,
	"internal/model": 50,
	"actors/session": 49,
}

func TestLargePackagesDoNotGrow(t *testing.T) {
	files := map[string]int{}
	for _, f := range load(t) {
		if !f.test && !f.made {
			files[f.dir]++
		}
	}

	for dir, n := range files {
		if limit := max(maxFiles, largestPackages[dir]); n > limit {
			t.Errorf("%s has %d source files, limit %d: give one of its subjects a package of its own", dir, n, limit)
		}
	}
	for dir, limit := range largestPackages {
		if files[dir] < limit {
			t.Errorf("%s has shrunk to %d source files: lower its limit in size_test.go", dir, files[dir])
		}
	}
}

func TestMapOfTheCodeNamesEveryFolder(t *testing.T) {
	text := sections(t, "docs/architecture.md")["Map of the code"]

	for part, list := range layers {
		entry := regexp.MustCompile(`(?m)^` + part + `/.*(\n .*)*`).FindString(text)
		words := regexp.MustCompile(`[a-z0-9/]+`).FindAllString(entry, -1)

		for group := range strings.FieldsSeq(strings.Join(list, " ")) {
			if !slices.Contains(words, group) {
				t.Errorf("the map in docs/architecture.md lacks %s/%s", part, group)
			}
		}
	}
}
