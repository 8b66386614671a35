package damage

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"strings"
)

// FindInReleases inspects the folder of staged releases. It is apart from Find because it reads whole programs, and
// only the parent process needs it.
func FindInReleases(dir string) (found Problems) {
	const section = "staged-releases"
	file := filepath.Join(dir, "state.json")
	var state struct {
		Committed string
		Programs  []struct {
			ID       string
			Unusable bool
		}
	}

	if isCorrupt(file, func(raw []byte) bool { return json.Unmarshal(raw, &state) == nil }) {
		found.stop(file, corrupt, section)
		return found
	}
	if isMissing(file) && !isMissing(filepath.Join(dir, "committed")) {
		found.rebuild(file, "is missing, so the running program becomes the committed release", "")
	}

	for _, p := range state.Programs {
		program := filepath.Join(dir, filepath.Base(p.ID), "streamgate")
		switch {
		case p.Unusable:
		case isMissing(program):
			found.rebuild(program, "is missing, so the installed program takes its place", "")
		case !hasOtherHash(program, p.ID):
		case p.ID == state.Committed:
			found.stop(program, corrupt, section)
		default:
			found.rebuild(program, corrupt, program)
		}
	}
	return found
}

// hasOtherHash reports whether a program can be read, and its hash does not begin with its ID.
func hasOtherHash(program, id string) bool {
	file, err := os.Open(program)
	if err != nil {
		return false
	}
	defer file.Close()

	sum := sha256.New()
	_, err = io.Copy(sum, file)
	return err == nil && !strings.HasPrefix(hex.EncodeToString(sum.Sum(nil)), id)
}
