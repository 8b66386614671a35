package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"text/tabwriter"

	"go.yaml.in/yaml/v4"
)

// table is test/suites.yaml, whose first lines explain the fields.
type table struct {
	Groups     []*entry
	Suites     []*entry
	Benchmarks []*entry
	Tasks      []*entry
}

type entry struct {
	Name     string
	About    string
	Tier     string
	PartOf   string `yaml:"part_of"`
	Includes []string
	Needs    []string
	Machine  machine
	AllCores bool `yaml:"all_cores"`
	Once     bool
	Each     string
	Run      string
}

// machine says what may run beside an entry.
type machine string

const (
	own    machine = ""       // nothing
	idle   machine = "idle"   // nothing while times are judged
	shared machine = "shared" // anything, because it never judges times
)

var tiers = []string{"test", "test-all", "test-release"}

func readTable(path string) (*table, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()

	var t table
	decoder := yaml.NewDecoder(file)
	decoder.KnownFields(true)
	if err := decoder.Decode(&t); err != nil {
		return nil, err
	}

	for _, e := range t.entries() {
		if err := t.check(e); err != nil {
			return nil, fmt.Errorf("%s: %w", e.Name, err)
		}
	}
	return &t, nil
}

func (t *table) entries() []*entry { return slices.Concat(t.Groups, t.Suites, t.Benchmarks, t.Tasks) }

// find returns the entry with a name, or nil.
func find(entries []*entry, name string) *entry {
	for _, e := range entries {
		if e.Name == name {
			return e
		}
	}
	return nil
}

func (t *table) check(e *entry) error {
	isSuite := slices.Contains(t.Suites, e)
	isGroup := slices.Contains(t.Groups, e)
	switch {
	case find(t.entries(), e.Name) != e:
		return errors.New("the name is used twice")
	case isSuite != slices.Contains(tiers, e.Tier):
		return fmt.Errorf("each suite, and nothing else, has one of the tiers %v", tiers)
	case isGroup != (e.Run == ""):
		return errors.New(`each entry has "run", except for a group`)
	case !slices.Contains([]machine{own, idle, shared}, e.Machine):
		return fmt.Errorf("machine is %q: want idle, shared or nothing", e.Machine)
	case e.PartOf != "" && find(t.entries(), e.PartOf) == nil:
		return fmt.Errorf("it is part of %s, which does not exist", e.PartOf)
	}

	for _, name := range e.Includes {
		if find(t.entries(), name) == nil {
			return fmt.Errorf("it includes %s, which does not exist", name)
		}
	}
	for _, name := range e.Needs {
		if find(t.Tasks, name) == nil {
			return fmt.Errorf("it needs %s, which is not a task", name)
		}
	}
	return nil
}

func (t *table) print(out io.Writer) {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	defer w.Flush()

	section := func(title string, entries []*entry, tier string) {
		fmt.Fprintf(w, "\n%s:\n", title)
		for _, e := range entries {
			if e.Tier == tier {
				fmt.Fprintf(w, "  %s\t%s\n", e.Name, e.About)
			}
		}
	}
	section("Groups", t.Groups, "")
	for _, tier := range tiers {
		section("Suites of "+tier, t.Suites, tier)
	}
	section("Benchmarks", t.Benchmarks, "")
	section("Tasks", t.Tasks, "")
}
