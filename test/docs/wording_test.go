package docs

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// history matches phrases and dates that describe the past instead of the present.
var history = regexp.MustCompile(`(?i)\b(since then|gone since|(earlier|later|the same|of that) (that |the same )?day|(before|since|until) 20\d\d|no more (go|goes|travel|answers?)|` +
	`no longer|not any more|any more\b|by and by|anew|previously|formerly|at the time|so far|up to now|as before|as ever|20\d\d-\d\d-\d\d)\b`)

// habit is "used to" as in "the edge used to wait", not as in "is used to sign".
var habit = regexp.MustCompile(`(?i)(\w+),? used to\b`)

// quoted is what a page quotes, such as a value that means "as before".
var quoted = regexp.MustCompile("`[^`]*`|\"[^\"]*\"")

// tellsHistory finds wording that belongs in a commit message.
func tellsHistory(p page) (faults []string) {
	for _, l := range p.lines {
		text := quoted.ReplaceAllString(l.text, "``")
		for _, phrase := range history.FindAllString(text, -1) {
			faults = append(faults, p.says(l, "%q: say what is so now, and leave history to commits", phrase))
		}
		for _, m := range habit.FindAllStringSubmatch(text, -1) {
			if !slices.Contains([]string{"is", "are", "be", "been", "being", "key", "keys"}, strings.ToLower(m[1])) {
				faults = append(faults, p.says(l, "%q: say what is so now, and leave history to commits", m[0]))
			}
		}
	}
	return faults
}

// diary matches phrases that comments and messages must not contain either.
var diary = regexp.MustCompile(`(?i)\b((earlier|later) (that|the same) day|(before|since) 20\d\d|no more (go|goes|travel)|by and by)\b`)

func TestSourcesKeepNoDiary(t *testing.T) {
	for name, text := range sources(t) {
		for i, l := range strings.Split(text, "\n") {
			if phrase := diary.FindString(l); phrase != "" {
				t.Errorf("%s:%d: %q: say what is so now, in plain words", name, i+1, phrase)
			}
		}
	}
	if !diary.MatchString("it was slow later that day") || diary.MatchString("the time since then") {
		t.Error("the phrases are not told apart")
	}
}

func TestPagesSayWhatIsSoNow(t *testing.T) { check(t, tellsHistory) }

func TestHistoryIsFound(t *testing.T) {
	bites(t, tellsHistory,
		[]string{"The key is used to sign.", "`2026-01-31`", "It waits since the edge is full.", `Its zero value means "as before".`, "Install it before you go on."},
		[]string{"Since then it waits.", "An edge used to wait.", "It no longer waits.", "Measured on 2026-01-31.", "Earlier that day it was slow."})
}
