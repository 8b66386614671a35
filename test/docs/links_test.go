package docs

import (
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var (
	link       = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	linkText   = regexp.MustCompile(`\[([^\]]*)\]\([^)]*\)`)
	notInSlugs = regexp.MustCompile(`[^\p{L}\p{N}\s_-]`)
)

// brokenLinks finds links to files and headings that do not exist.
func brokenLinks(p page) (faults []string) {
	for _, l := range p.lines {
		for _, m := range link.FindAllStringSubmatch(codeSpan.ReplaceAllString(l.text, ""), -1) {
			if strings.Contains(m[1], "://") || strings.HasPrefix(m[1], "mailto:") {
				continue
			}
			file, anchor, _ := strings.Cut(m[1], "#")
			target := path.Join(path.Dir(p.path), file)
			if file == "" {
				target = p.path
			}
			text, err := os.ReadFile(filepath.Join(root, target))
			if _, missing := os.Stat(filepath.Join(root, target)); missing != nil && file != "" {
				faults = append(faults, p.says(l, "link to %s: there is no file %s", m[1], target))
				continue
			}
			to := p
			if err == nil && file != "" {
				to = parse(target, string(text))
			}
			if anchor != "" && !anchors(to)[anchor] {
				faults = append(faults, p.says(l, "link to %s: %s has no heading #%s", m[1], target, anchor))
			}
		}
	}
	return faults
}

// anchors lists the headings of a page as GitHub names them in links.
func anchors(p page) map[string]bool {
	out := map[string]bool{}
	for _, l := range p.lines {
		title := strings.TrimLeft(l.text, "#")
		if title == l.text || !strings.HasPrefix(title, " ") {
			continue
		}
		title = strings.ToLower(strings.TrimSpace(linkText.ReplaceAllString(title, "$1")))
		out[strings.ReplaceAll(notInSlugs.ReplaceAllString(title, ""), " ", "-")] = true
	}
	return out
}

func TestLinksLeadSomewhere(t *testing.T) { check(t, brokenLinks) }

func TestBrokenLinksAreFound(t *testing.T) {
	bites(t, brokenLinks,
		[]string{"[a](../README.md)", "[a](https://example.org/x)", "# `make x`, twice (1)\n[a](#make-x-twice-1)", "`[a](b.md)`"},
		[]string{"[a](nowhere.md)", "[a](#nowhere)", "[a](../README.md#nowhere)"})
}

// reference is a page that a comment names: "see docs/edges.md", "docs/decisions/0013".
var reference = regexp.MustCompile(`\bdocs/[\w./-]*\w`)

func TestCommentsNamePagesThatExist(t *testing.T) {
	for name, text := range sources(t) {
		for i, l := range strings.Split(text, "\n") {
			for _, ref := range reference.FindAllString(l, -1) {
				if found, _ := filepath.Glob(filepath.Join(root, ref) + "*"); len(found) == 0 {
					t.Errorf("%s:%d: there is no page %s", name, i+1, ref)
				}
			}
		}
	}
}

// unpublished matches addresses of this project, which is not published at any.
var unpublished = regexp.MustCompile(`\b(github\.com|ghcr\.io|docker\.io)/streamgate\b`)

// unpublishedAddresses finds links and commands that would need a published repository or image.
func unpublishedAddresses(p page) (faults []string) {
	for _, l := range p.lines {
		if address := unpublished.FindString(l.text + l.code); address != "" {
			faults = append(faults, p.says(l, "%s is not published: start from a clone or a package", address))
		}
	}
	return faults
}

func TestPagesNeedNoUnpublishedAddress(t *testing.T) { check(t, unpublishedAddresses) }

func TestUnpublishedAddressesAreFound(t *testing.T) {
	bites(t, unpublishedAddresses,
		[]string{"`go install .`", "[a](https://github.com/ipfs/gateway-conformance)"},
		[]string{"```sh\ngo install github.com/streamgate/streamgate@latest\n```", "[a](https://github.com/streamgate/streamgate)", "`docker pull ghcr.io/streamgate/edge`"})
}
