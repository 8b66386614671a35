package geoip

import (
	"regexp"
	"slices"
	"strings"
)

// minSimilar is the length from which a name is compared. Shorter ones resemble too many others.
const minSimilar = 5

// zoneOf is the end of a region's name that numbers it, or names a zone in it: 1, -1, -1a, 1-b.
var zoneOf = regexp.MustCompile(`[-0-9]*([-0-9][a-z])?$`)

// Similar lists known regions that differ from name by one typing mistake. It is empty if name is known
// itself.
func Similar(name string) []string {
	stem := zoneOf.ReplaceAllString(normal(name), "")
	if len(stem) < minSimilar {
		return nil
	}
	var out []string
	for known := range regions {
		known = strings.TrimRight(known, "-0123456789")
		if known == stem {
			return nil
		}
		if oneMistake(stem, known) && !slices.Contains(out, known) {
			out = append(out, known)
		}
	}
	slices.Sort(out)
	return out
}

// oneMistake reports whether two texts differ by at most one letter that is missing, added, wrong or
// swapped with the next one.
func oneMistake(a, b string) bool {
	for a != "" && b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for a != "" && b != "" && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return len(a) <= 1 && len(b) <= 1 || len(a) == 2 && len(b) == 2 && a[0] == b[1] && a[1] == b[0]
}
