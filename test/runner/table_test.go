package main

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// stepsOf returns the steps of a goal in this repository's table.
func stepsOf(t *testing.T, suites *table, goal string) (names []string) {
	t.Helper()
	p, err := suites.plan(goal, true)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range p.all() {
		names = append(names, s.String())
	}
	return names
}

func ourTable(t *testing.T) *table {
	t.Helper()
	t.Chdir("../..")
	suites, err := readTable(tableFile)
	if err != nil {
		t.Fatal(err)
	}
	return suites
}

func TestAReleaseRunsEverySuiteOrWhatItIsPartOf(t *testing.T) {
	suites := ourTable(t)
	release := suites.members(find(suites.Groups, "test-release"))
	for _, e := range suites.Suites {
		if !release[e.Name] {
			t.Errorf("test-release lacks %s", e.Name)
		}
		if whole := find(suites.entries(), e.PartOf); whole != nil && whole.PartOf != "" {
			t.Errorf("%s is part of %s, which is left out itself", e.Name, whole.Name)
		}
	}
}

func TestEachBrowserFileRunsOnce(t *testing.T) {
	var ran []string
	for _, name := range stepsOf(t, ourTable(t), "test-all") {
		if suite, file, _ := strings.Cut(name, " "); strings.HasPrefix(suite, "test-browser-") {
			ran = append(ran, "test/browser/"+file+".test.mjs")
		}
	}
	slices.Sort(ran)

	files, err := filepath.Glob("test/browser/*.test.mjs")
	if err != nil || len(files) == 0 || !slices.Equal(ran, files) {
		t.Errorf("test-all runs %v, want %v (%v)", ran, files, err)
	}
}

func TestEachEndToEndPackageRunsOnce(t *testing.T) {
	var ran []string
	for _, name := range stepsOf(t, ourTable(t), "test-all") {
		if suite, folder, _ := strings.Cut(name, " "); strings.HasPrefix(suite, "test-integration-") {
			ran = append(ran, folder)
		}
	}
	slices.Sort(ran)

	files, err := filepath.Glob("test/e2e/*/*_test.go")
	folders := []string{"test/e2e"}
	for _, file := range files {
		folders = append(folders, filepath.Dir(file))
	}
	if folders = slices.Compact(folders); err != nil || !slices.Equal(ran, folders) {
		t.Errorf("test-all runs %v, want %v (%v)", ran, folders, err)
	}
}

func TestCIChecksThePagesBeforeABuildRenewsThem(t *testing.T) {
	steps := stepsOf(t, ourTable(t), "ci")
	check := slices.Index(steps, "check-pages")
	build := slices.IndexFunc(steps, func(name string) bool { return strings.HasPrefix(name, "build") })
	if check < 0 || build < check {
		t.Errorf("CI runs %v", steps)
	}
}
