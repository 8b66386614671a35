package main

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
)

// progress holds the steps that have passed in a run that has not yet passed as a whole.
type progress struct {
	file    string
	Sources string             // empty if unknown, as outside a repository
	Passed  map[string]outcome // by step.key
}

// openProgress continues from the file if that was written for the same sources.
func openProgress(file string, resume bool) *progress {
	fresh := &progress{file: file, Sources: sources(), Passed: map[string]outcome{}}
	if !resume || fresh.Sources == "" {
		return fresh
	}

	// A missing or damaged file only means that all steps run.
	earlier := &progress{file: file}
	text, _ := os.ReadFile(file)
	if json.Unmarshal(text, earlier) != nil || earlier.Sources != fresh.Sources {
		return fresh
	}
	return earlier
}

// sources identifies the commit and all changes to it, including untracked files.
func sources() string {
	const script = `
		git rev-parse HEAD
		git diff --binary --no-ext-diff HEAD
		git ls-files -z --others --exclude-standard | xargs -0 -r sha256sum --`
	out, err := exec.Command("bash", "-euo", "pipefail", "-c", script).Output()
	if err != nil {
		return ""
	}
	return fmt.Sprintf("%x", sha256.Sum256(out))
}

// restore gives a step its earlier outcome, and reports whether it has one.
func (p *progress) restore(s *step) bool {
	s.outcome, s.resumed = p.Passed[s.key()]
	return s.resumed
}

func (p *progress) record(s *step) error {
	if s.Result.passed() {
		p.Passed[s.key()] = s.outcome
	}

	text, err := json.Marshal(p)
	if err != nil {
		return err
	}
	return os.WriteFile(p.file, text, 0o644)
}

func (p *progress) remove() error { return os.RemoveAll(p.file) }

var (
	capitalWord     = regexp.MustCompile(`\b[A-Z][A-Z0-9_]*\b`)
	affectsAllSteps = regexp.MustCompile(`^(CI|GOFLAGS|CGO_ENABLED|AMSTERDAM|STREAMGATE_\w+)$`)
)

// key identifies a step with its settings, so that a pass with RUN=One does not count for all tests.
func (s *step) key() string {
	mentioned := capitalWord.FindAllString(s.About+" "+s.Run, -1)

	settings := sha256.New()
	for _, setting := range slices.Sorted(slices.Values(os.Environ())) {
		name, _, _ := strings.Cut(setting, "=")
		if slices.Contains(mentioned, name) || affectsAllSteps.MatchString(name) {
			fmt.Fprintln(settings, setting)
		}
	}
	return fmt.Sprintf("%s, timed: %t, settings: %x", s, s.timed, settings.Sum(nil))
}
