package doctor

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/node/damage"
)

// addDamage adds what a start would find in the node's files. The configuration is that of the file.
func addDamage(c conf.Config, all []cli.Finding) []cli.Finding {
	const what = "stored files"
	problems := slices.Concat(damage.Find(c), damagedUploads(c))
	if c.Node.StagedUpgrades {
		problems = append(problems, damage.FindInReleases(filepath.Join(c.Node.DataDir, "releases"))...)
	}

	if len(problems) == 0 {
		if _, err := os.ReadDir(c.Node.DataDir); errors.Is(err, fs.ErrPermission) {
			return append(all, warn(what, "run doctor with sudo", "not checked: %v", err))
		}
		return append(all, good(what, "no damage found"))
	}

	// Other checks have the wrong remedy for these files: a new master key, for example, would lose all videos.
	all = slices.DeleteFunc(all, func(f cli.Finding) bool {
		return !f.OK && slices.ContainsFunc(problems, func(p damage.Problem) bool {
			return p.Outcome != damage.Warns && strings.Contains(f.Says, p.Path)
		})
	})

	for _, p := range problems {
		switch p.Outcome {
		case damage.Stops:
			all = append(all, bad(what, "the node does not start like this: see "+p.Remedy(), "%s", p))
		case damage.Rebuilds:
			all = append(all, warn(what, "the node rebuilds it at its next start", "%s", p))
		case damage.Warns:
			all = append(all, warn(what, "see "+p.Remedy(), "%s", p))
		}
	}
	return all
}
