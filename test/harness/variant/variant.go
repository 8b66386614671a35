// Package variant builds releases with other versions, formats or faults. It changes the source in an overlay of
// the go command, so the product contains no code for that.
package variant

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/test/harness"
)

// Edit replaces a text that occurs exactly once in a file, whose path is relative to the repository's root.
type Edit struct{ File, Old, New string }

// The edits below change package main only, so a build needs little more than the linker.
const startNode = "return node.Run("

// Exits ends when it should start the node. It passes the checks of staging.
func Exits() Edit {
	return Edit{"run.go", startNode, `println("this release is broken"); os.Exit(3); ` + startNode}
}

// Hangs blocks for ever when it should start the node.
func Hangs() Edit { return Edit{"run.go", startNode, "<-make(chan int); " + startNode} }

// Formats claims other data formats in `version --json`.
func Formats(reads, writes, afterCommit int) Edit {
	const next = "process := "
	return Edit{"run.go", next, fmt.Sprintf("d.Build.Formats = model.Formats{Reads: %d, Writes: %d, WritesAfterCommit: %d}; %s", reads, writes, afterCommit, next)}
}

// Build builds the program with a version and edits into the file at the absolute path out.
func Build(ctx context.Context, out, version string, edits ...Edit) error {
	root, err := harness.Root()
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "variant")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	overlay, err := writeOverlay(root, dir, edits)
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, "go", "build", "-overlay", overlay, "-ldflags", "-s -w -X main.version="+version, "-o", out, ".")
	cmd.Dir = root
	if text, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("building release %s: %w: %s", version, err, text)
	}
	return nil
}

func writeOverlay(root, dir string, edits []Edit) (file string, err error) {
	replaced := map[string]string{}
	for i, e := range edits {
		original := filepath.Join(root, e.File)
		from, edited := replaced[original]
		if !edited {
			from = original
		}
		source, err := os.ReadFile(from)
		if err != nil {
			return "", err
		}
		if n := strings.Count(string(source), e.Old); n != 1 {
			return "", fmt.Errorf("%s has %q %d times, want once: adapt the edit to the source", e.File, e.Old, n)
		}
		replaced[original] = filepath.Join(dir, strconv.Itoa(i)+".go")
		if err := os.WriteFile(replaced[original], []byte(strings.Replace(string(source), e.Old, e.New, 1)), 0o600); err != nil {
			return "", err
		}
	}
	raw, err := json.Marshal(map[string]any{"Replace": replaced})
	if err != nil {
		return "", err
	}
	file = filepath.Join(dir, "overlay.json")
	return file, os.WriteFile(file, raw, 0o600)
}
