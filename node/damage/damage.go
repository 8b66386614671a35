// Package damage finds a node's damaged and missing files, before anything opens them.
//
// Find only reads, and is safe while the node runs. A node's start, the commands that open its data, and doctor all use it,
// so they agree. A file that cannot be read for another reason, such as permissions, is left to its reader. So are the
// segment cache and uploads, whose damage never stops a node, and the certificates that the cluster's CA signs.
package damage

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Runbook is the page of the manual with the remedies.
const Runbook = "docs/runbooks/damaged-files.md"

// Outcome is what a starting node does about a Problem.
type Outcome int

// The outcomes.
const (
	Stops    Outcome = iota // and changes nothing
	Rebuilds                // the file is derived
	Warns                   // it serves without the file, and leaves it as it is
)

// Problem is a damaged or missing file.
type Problem struct {
	Path    string
	Reason  string // continues a sentence that begins with Path
	Outcome Outcome
	Section string // of the Runbook; empty if the node rebuilds the file

	derived string // what the node deletes in order to rebuild it
}

// String says what is wrong.
func (p Problem) String() string { return p.Path + " " + p.Reason }

// Remedy returns the place in the manual that says what to do.
func (p Problem) Remedy() string { return Runbook + "#" + p.Section }

// Problems are those of one node.
type Problems []Problem

// Find inspects the files of a node. The configuration is that of its file, without the studio's setup.
func Find(c conf.Config) Problems {
	s := search{Config: c}
	s.checkMove()
	s.checkDatabases()
	s.checkSecrets()
	s.checkRecords()
	s.checkDerivedFiles()
	return s.found
}

// Err returns an error that names all problems that stop the node, or nil.
func (ps Problems) Err() error {
	var lines []string
	for _, p := range ps {
		if p.Outcome == Stops {
			lines = append(lines, fmt.Sprintf("%s (see %s)", p, p.Remedy()))
		}
	}

	if len(lines) == 0 {
		return nil
	}
	return fault.New("node/damage.Find", fault.Corrupt, "damaged data, left unchanged: %s", strings.Join(lines, "; "))
}

// Resolve is for a starting node. It returns Err, or else deletes what the node will rebuild, and logs all problems.
func (ps Problems) Resolve(log *zap.Logger) error {
	if err := ps.Err(); err != nil {
		return err
	}

	for _, p := range ps {
		if p.Outcome == Warns {
			log.Error("damaged file ignored", zap.String("file", p.Path), zap.String("reason", p.Reason), zap.String("see", p.Remedy()))
			continue
		}

		log.Warn("damaged file rebuilt", zap.String("file", p.Path), zap.String("reason", p.Reason))
		if err := os.RemoveAll(p.derived); err != nil {
			return fault.As("node/damage.Resolve", fault.Unavailable, err)
		}
	}
	return nil
}

// search is the state of Find.
type search struct {
	conf.Config
	hasMoved bool // to a shared database, which the configuration may not name yet
	found    Problems
}

func (s *search) path(name string) string { return filepath.Join(s.Node.DataDir, name) }

// hasEmbeddedOrigin reports whether the node is an origin whose catalog is in its data folder.
func (s *search) hasEmbeddedOrigin() bool {
	return s.Has(model.OriginRole) && s.Origin.DatabaseFile == "" && !s.hasMoved
}

func (ps *Problems) stop(path, reason, section string) {
	*ps = append(*ps, Problem{Path: path, Reason: reason, Outcome: Stops, Section: section})
}

func (ps *Problems) warn(path, reason, section string) {
	*ps = append(*ps, Problem{Path: path, Reason: reason, Outcome: Warns, Section: section})
}

func (ps *Problems) rebuild(path, reason, derived string) {
	*ps = append(*ps, Problem{Path: path, Reason: reason, Outcome: Rebuilds, derived: derived})
}

// Reasons that fit any file.
const (
	missing = "is missing"
	corrupt = "is truncated or corrupt"
)

func isMissing(path string) bool {
	_, err := os.Stat(path)
	return errors.Is(err, fs.ErrNotExist)
}

// isCorrupt reports whether a file can be read, and its content is not valid.
func isCorrupt(path string, isValid func([]byte) bool) bool {
	content, err := os.ReadFile(path)
	return err == nil && !isValid(content)
}
