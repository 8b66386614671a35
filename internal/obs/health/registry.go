// Package health reports whether a node is ready and, if not, why and how to fix it. A Registry
// collects the checks of all parts of the node. Disk, Clock and Files check the machine.
//
// Checks are cheap, because edges run them for each new viewer. A node that is not ready accepts no
// new viewers; its sessions continue.
package health

import (
	"slices"
	"strings"
	"sync"
)

// Reason is why a node is not ready, or may soon not be.
type Reason struct {
	Code    string `json:"code"`           // stable and public, such as disk-full
	Says    string `json:"says"`           // what is wrong
	Fix     string `json:"mend"`           // how to fix it
	Warning bool   `json:"soon,omitempty"` // only a warning: the node is still ready
}

// Check returns the problems of one part, none if it is healthy. It must be fast.
type Check func() []Reason

// Registry has all checks of a node. Safe for concurrent use.
type Registry struct {
	mu     sync.RWMutex // guards checks
	checks []Check
}

// Add adds a check.
func (b *Registry) Add(c Check) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.checks = append(b.checks, c)
}

// Reasons runs all checks and returns their problems and warnings.
func (b *Registry) Reasons() []Reason {
	b.mu.RLock()
	defer b.mu.RUnlock()
	var out []Reason
	for _, c := range b.checks {
		out = append(out, c()...)
	}
	return out
}

// Ready returns nil if there are only warnings. The error has only the codes of the problems, so
// it may be shown to anybody.
func (b *Registry) Ready() error {
	var codes []string
	for _, r := range b.Reasons() {
		if !r.Warning {
			codes = append(codes, r.Code)
		}
	}
	if len(codes) == 0 {
		return nil
	}
	return notReady(strings.Join(codes, ", "))
}

// Report writes all problems and warnings for the operator, one on each line.
func (b *Registry) Report() (ready bool, text string) { return b.ReportExcept(nil) }

// ReportExcept is Report, but the problems with these codes count as warnings.
func (b *Registry) ReportExcept(codes []string) (ready bool, text string) {
	ready = true
	var lines strings.Builder
	for _, r := range b.Reasons() {
		soon := ""
		if r.Warning = r.Warning || slices.Contains(codes, r.Code); r.Warning {
			soon = "soon: "
		}
		ready = ready && r.Warning
		lines.WriteString("\n" + soon + r.Code + ": " + r.Says + ". " + r.Fix + ".")
	}
	if ready {
		return true, "ready" + lines.String()
	}
	return false, "not ready" + lines.String()
}

// notReady has the codes of the problems.
type notReady string

// Error lists the codes.
func (e notReady) Error() string { return "not ready: " + string(e) }
