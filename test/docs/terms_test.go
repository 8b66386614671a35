package docs

import (
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// paraphrases are our own words for things that the field has a term for, which readers search for.
var paraphrases = map[string]*regexp.Regexp{
	"IP address":        regexp.MustCompile(`(?i)\bnetwork address`),
	"simulator or mock": regexp.MustCompile(`(?i)\bstand-ins?\b`),
	"metadata":          regexp.MustCompile(`(?i)\b(video['’]s|public) facts\b`),
	"watermarked":       regexp.MustCompile(`(?i)\bmarked (cop|variant)`),
	"on-chain":          regexp.MustCompile(`(?i)\b(sales?|sold|bought) on the chain\b`),
	"node":              regexp.MustCompile(`(?i)\b(cluster members?|members? of (the|a) cluster)\b`),
	"import from a URL": regexp.MustCompile(`(?i)\bupload\w* from an address\b`),
}

// paraphrased finds them in the manual. Decisions and the changelog keep the words of their time.
func paraphrased(p page) (faults []string) {
	isManual := p.path == "README.md" || strings.HasPrefix(p.path, "docs/")
	if !isManual || strings.HasPrefix(p.path, "docs/decisions/") {
		return nil
	}

	for _, l := range p.lines {
		text := linkText.ReplaceAllString(codeSpan.ReplaceAllString(l.text, "``"), "$1")
		for term, paraphrase := range paraphrases {
			isCommand := strings.Contains(text, "streamgate cluster members")
			if found := paraphrase.FindString(text); found != "" && !isCommand {
				faults = append(faults, p.says(l, "%q: write %s", found, term))
			}
		}
	}
	return faults
}

func TestPagesUseTheFieldsTerms(t *testing.T) { check(t, paraphrased) }

func TestParaphrasesAreFound(t *testing.T) {
	bites(t, paraphrased,
		[]string{"Run `cluster members`.", "One IP address may ask 30 times.", "[a](a.md#stand-in)"},
		[]string{"One network address may ask.", "Each cluster member has a key.", "The demo has a stand-in."})
}

// creatorsPages returns the pages that the index lists under a heading for creators.
func creatorsPages(pages []page) (names []string) {
	index := pages[slices.IndexFunc(pages, func(p page) bool { return p.path == "docs/README.md" })]
	isForCreators := false
	for _, l := range index.lines {
		if strings.HasPrefix(l.text, "## ") {
			isForCreators = strings.HasPrefix(l.text, "## For creators")
		}
		if !isForCreators {
			continue
		}
		for _, m := range link.FindAllStringSubmatch(l.text, -1) {
			names = append(names, path.Join("docs", m[1]))
		}
	}
	return names
}

var operatorsSetting = regexp.MustCompile(`^(acme|admin|backup|cluster|dns|edge|gateway|log|node|origin|site|worker|chains\[\])\.[a-z_*]`)

// operatorsSettings finds what only somebody with the server's configuration can use.
func operatorsSettings(p page) (faults []string) {
	for _, l := range p.lines {
		if l.language == "yaml" || slices.ContainsFunc(l.spans, operatorsSetting.MatchString) {
			faults = append(faults, p.says(l, "a creator cannot change this setting: move it to a page for operators"))
		}
	}
	return faults
}

func TestCreatorsPagesHaveNoOperatorsSettings(t *testing.T) {
	pages := manual(t)
	names := creatorsPages(pages)
	if len(names) < 20 {
		t.Fatalf("the index lists only %v for creators", names)
	}

	check(t, func(p page) []string {
		if !slices.Contains(names, p.path) {
			return nil
		}
		return operatorsSettings(p)
	})
}

func TestOperatorsSettingsAreFound(t *testing.T) {
	bites(t, operatorsSettings,
		[]string{"The event is `order.cancelled`.", "Run `streamgate site set`."},
		[]string{"Set `origin.mail.from`.", "List it in `chains[].currencies`.", "```yaml\nlimit: 1\n```"})
}

func TestEachReleaseBeginsWithASummaryOfFiveLines(t *testing.T) {
	text, err := os.ReadFile(filepath.Join(root, "CHANGELOG.md"))
	if err != nil {
		t.Fatal(err)
	}

	for _, release := range strings.Split(string(text), "\n## ")[1:] {
		name, entries, _ := strings.Cut(release, "\n")
		summary, _, _ := strings.Cut(entries, "\n### ")
		lines := strings.Count(summary, "\n- ")
		isGrowing := strings.HasSuffix(name, "(unreleased)") && lines < 5
		if lines != 5 && !isGrowing {
			t.Errorf("CHANGELOG.md: the summary of %s has %d lines, want 5", name, lines)
		}
	}
}
