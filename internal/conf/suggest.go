package conf

import (
	"slices"
	"strings"
)

const (
	maxSuggestions = 3
	// maxNameLength bounds the comparison. No setting's path is half as long.
	maxNameLength = 100
	// unlike is the cost of a setting that is not worth suggesting.
	unlike = 100
)

// nearest returns the settings that somebody probably meant who wrote name below parent: one of that group with a
// similar name, or one that belongs elsewhere.
func nearest(parent, name string, eligible func(field) bool) (out []field) {
	if name = plainName(name); name == "" || len(name) > maxNameLength {
		return nil
	}
	best := unlike - 1
	for _, f := range fields() {
		if !eligible(f) {
			continue
		}
		switch c := cost(parent, name, f); {
		case c < best:
			best, out = c, []field{f}
		case c == best:
			out = append(out, f)
		}
	}
	// Of several with that name, those in the same section are meant.
	section, _, _ := strings.Cut(parent, ".")
	if near := slices.DeleteFunc(slices.Clone(out), func(f field) bool { return !strings.HasPrefix(f.path, section+".") }); len(near) > 0 {
		out = near
	}
	return out[:min(len(out), maxSuggestions)]
}

// cost rates how unlikely it is that name below parent stands for f. A typing mistake costs 2, and the wrong group 1.
func cost(parent, name string, f field) int {
	best, words := unlike, strings.Split(f.path, ".")
	for i := range words { // cert, tls.cert, edge.tls.cert
		known, here := plainName(strings.Join(words[i:], "")), strings.TrimSuffix(parent, ".") == strings.Join(words[:i], ".")
		c := unlike
		if d := editDistance(name, known); d <= min(max(1, len(known)/4), 3) {
			c = 2 * d
		} else if here && partOf(name, known) {
			c = 5 // memory for memory_bytes, cert_file for cert
		}
		if !here {
			c++
		}
		best = min(best, c)
	}
	return best
}

// partOf reports whether one name begins or ends with the other, which is not too short to tell.
func partOf(a, b string) bool {
	if len(a) > len(b) {
		a, b = b, a
	}
	return len(a) >= 3 && 3*len(a) >= len(b) && (strings.HasPrefix(b, a) || strings.HasSuffix(b, a))
}

// plainName removes what differs between public_url, publicUrl, public-url and PUBLIC_URL.
func plainName(name string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune("_-. []", r) {
			return -1
		}
		return r
	}, strings.ToLower(name))
}

// editDistance counts the letters that are missing, added, wrong or swapped with the next one.
func editDistance(a, b string) int {
	before, last, row := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range last {
		last[j] = j
	}
	for i := range len(a) {
		row[0] = i + 1
		for j := range len(b) {
			wrong := 1
			if a[i] == b[j] {
				wrong = 0
			}
			row[j+1] = min(row[j]+1, last[j+1]+1, last[j]+wrong)
			if i > 0 && j > 0 && a[i] == b[j-1] && a[i-1] == b[j] {
				row[j+1] = min(row[j+1], before[j-1]+1)
			}
		}
		before, last, row = last, row, before
	}
	return last[len(b)]
}

// didYouMean returns the end of a message that suggests settings, empty for none.
func didYouMean(meant []field, name func(field) string) string {
	if len(meant) == 0 {
		return ""
	}
	var names []string
	for _, f := range meant {
		names = append(names, name(f))
	}
	return ". Did you mean " + strings.Join(names, " or ") + "?"
}
