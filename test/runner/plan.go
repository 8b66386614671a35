package main

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// plan is what a goal runs, in the order of the table.
type plan struct {
	preparation []*step // the tasks that the steps need
	steps       []*step
}

func (t *table) plan(goal string, timed bool) (*plan, error) {
	root := find(t.entries(), goal)
	if root == nil {
		return nil, fmt.Errorf("there is no target %q; `make help-all` lists them", goal)
	}
	if root.Machine == shared {
		timed = false
	}

	var p plan
	var needs []string
	chosen := t.members(root)
	for _, e := range t.entries() {
		if !chosen[e.Name] || chosen[e.PartOf] || e.Run == "" {
			continue
		}
		items, err := e.items()
		if err != nil {
			return nil, fmt.Errorf("%s: %w", e.Name, err)
		}
		for _, item := range items {
			p.steps = append(p.steps, &step{entry: e, item: item, timed: timed && e.Machine != shared})
		}
		needs = append(needs, e.Needs...)
	}

	for _, task := range t.Tasks {
		if slices.Contains(needs, task.Name) {
			p.preparation = append(p.preparation, &step{entry: task})
		}
	}
	return &p, nil
}

// members returns the names of an entry and of all that it includes. A tier also includes the suites that name it.
func (t *table) members(root *entry) map[string]bool {
	names := map[string]bool{root.Name: true}
	for queue := []*entry{root}; len(queue) > 0; queue = queue[1:] {
		group := queue[0]
		for _, e := range t.entries() {
			isMember := e.Tier == group.Name || slices.Contains(group.Includes, e.Name)
			if isMember && !names[e.Name] {
				names[e.Name] = true
				queue = append(queue, e)
			}
		}
	}
	return names
}

// items returns the value of EACH for each of an entry's steps.
func (e *entry) items() ([]string, error) {
	if e.Each == "" {
		return []string{""}, nil
	}

	cmd := exec.Command("bash", "-euo", "pipefail", "-c", e.Each)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%q: %w", e.Each, err)
	}

	items := strings.Fields(string(out))
	if len(items) == 0 {
		return nil, fmt.Errorf("%q lists nothing", e.Each)
	}
	return items, nil
}

func (p *plan) all() []*step { return slices.Concat(p.preparation, p.steps) }

func (p *plan) hasSuites() bool { return slices.ContainsFunc(p.steps, (*step).isSuite) }

func (p *plan) passed() bool {
	return !slices.ContainsFunc(p.all(), func(s *step) bool { return !s.Result.passed() })
}

// isPrepared reports whether all tasks that a step needs have passed.
func (p *plan) isPrepared(s *step) bool {
	for _, task := range p.preparation {
		if slices.Contains(s.Needs, task.Name) && !task.Result.passed() {
			return false
		}
	}
	return true
}
