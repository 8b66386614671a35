package parent

import (
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/process/handover"
)

// maxStaged is how many programs are kept besides the committed and the running one.
const maxStaged = 3

// state is what the parent stores. Programs are named by their IDs.
type state struct {
	Format    int       `json:"format"`
	Programs  []program `json:"programs"` // newest first
	Committed string    `json:"committed"`
	Running   string    `json:"running"`          // or about to
	Passed    bool      `json:"passed,omitempty"` // Running has passed its trial since the last switch
	// DataFormat is the newest format that the node's data may have.
	DataFormat int                `json:"data_format"`
	Reverted   *handover.Reversal `json:"reverted,omitempty"`
	Reverts    int                `json:"reverts,omitempty"` // how often the node has gone back on its own
	// StartTook is how long the committed release needed for its last start.
	StartTook time.Duration `json:"start_took_nanos,omitempty"`
	// Installed identifies the installed file that was staged last.
	Installed string `json:"installed,omitempty"`
}

// program is a release in the folder that its ID names. Its StagedAt is zero if a commit has replaced it, or it was
// withdrawn: then only a rollout that names it runs it.
type program struct {
	ID string `json:"id"` // from the hash of its bytes
	handover.Release
	// Unusable means that it has no file, or did not tell its version and formats. Problem has the reason.
	Unusable bool `json:"unusable,omitempty"`
}

func (s *state) find(match func(program) bool) *program {
	if i := slices.IndexFunc(s.Programs, match); i >= 0 {
		return &s.Programs[i]
	}
	return nil
}

func (s *state) byID(id string) *program { return s.find(func(p program) bool { return p.ID == id }) }

func (s *state) byVersion(version string) *program {
	return s.find(func(p program) bool { return p.Version == version })
}

func (s *state) inUse(p program) bool { return p.ID == s.Committed || p.ID == s.Running }

// problem says why a program must not run, empty if it may.
func (s *state) problem(p program) string {
	committed := s.byID(s.Committed)
	switch {
	case p.Unusable:
	case p.Formats.Writes > committed.Formats.Reads:
		return fmt.Sprintf("it could not be undone: it writes data format %d, and %s reads formats up to %d; roll out a release in between first",
			p.Formats.Writes, committed.Version, committed.Formats.Reads)
	case p.Formats.Reads < s.DataFormat:
		return fmt.Sprintf("it reads data formats up to %d, and the node's data has format %d; install a newer release", p.Formats.Reads, s.DataFormat)
	}
	return p.Problem
}

// hold is the newest format that a program may write, 0 for any.
func (s *state) hold(id string) int {
	if id == s.Committed {
		return 0
	}
	return s.DataFormat
}

// stage makes a program the newest one. It replaces other builds of its version, and unusable programs.
func (s *state) stage(p program) {
	staged := 0
	s.Programs = slices.DeleteFunc(s.Programs, func(old program) bool {
		if s.inUse(old) {
			return false
		}
		if old.ID == p.ID || old.Version == p.Version || old.Unusable {
			return true
		}
		staged++
		return staged >= maxStaged
	})
	s.Programs = slices.Insert(s.Programs, 0, p)
}

// withdraw is for a release in use that was installed again, which takes back the installations before it.
func (s *state) withdraw(installed program) {
	s.Programs = slices.DeleteFunc(s.Programs, func(p program) bool { return p.Unusable })
	for i := range s.Programs {
		s.Programs[i].StagedAt = time.Time{}
	}
	s.byVersion(installed.Version).StagedAt = installed.StagedAt
}

func (s *state) switchTo(p program) {
	s.Running, s.Passed, s.Reverted = p.ID, false, nil
	s.DataFormat = max(s.DataFormat, p.Formats.Writes)
}

func (s *state) revert() { s.Running, s.Passed = s.Committed, false }

// commit keeps the previous release, and those that were staged after the running one.
func (s *state) commit() {
	running, previous := *s.byID(s.Running), s.Committed
	s.byID(previous).StagedAt = time.Time{}
	s.Committed, s.Reverted = running.ID, nil
	s.DataFormat = max(s.DataFormat, running.Formats.WritesAfterCommit)
	s.Programs = slices.DeleteFunc(s.Programs, func(p program) bool {
		return p.ID != running.ID && p.ID != previous && !p.StagedAt.After(running.StagedAt)
	})
}

// releases is the state as the node that runs a program reports it.
func (s *state) releases(running program) *handover.Releases {
	out := &handover.Releases{Running: running.Version, Committed: s.byID(s.Committed).Version, Reverted: s.Reverted}
	for _, p := range s.Programs {
		if p.ID != running.ID && p.ID != s.Committed {
			p.Problem = s.problem(p)
			out.Staged = append(out.Staged, p.Release)
		}
	}
	slices.SortStableFunc(out.Staged, func(a, b handover.Release) int { return b.StagedAt.Compare(a.StagedAt) })
	return out
}
