package cli

import (
	"fmt"
	"regexp"
	"runtime/debug"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
)

// Build says which version of the program this is. Commit and Date are empty if the
// build did not record them.
type Build struct {
	Version  string `json:"version"`
	Commit   string `json:"commit,omitempty"`
	Date     string `json:"date,omitempty"`     // of the commit, RFC 3339
	Modified bool   `json:"modified,omitempty"` // built with changes that are not in the commit
	Go       string `json:"go"`
	// Formats let a node tell whether it could go back after running this program.
	Formats model.Formats `json:"formats"`
	// CongestionControl is the default for HTTP/3: bbr, or reno if the build lacks it.
	CongestionControl string `json:"congestion_control,omitempty"`
}

// pseudoVersion ends with the time and the first digits of a commit:
// v0.0.0-20260131120000-0123456789ab.
var pseudoVersion = regexp.MustCompile(`[-.](\d{14})-([0-9a-f]{12})(?:\+|$)`)

// NewBuild combines the version that the linker set, empty for none, with what Go
// recorded: the state of the repository, or the version that `go install` downloaded.
func NewBuild(version string, info *debug.BuildInfo) Build {
	b := Build{Version: version, Go: info.GoVersion,
		Formats: model.Formats{Reads: compat.Reads, Writes: compat.Writes, WritesAfterCommit: compat.WritesAfterCommit}}
	if b.Version == "" {
		b.Version = info.Main.Version
	}
	if b.Version == "" || b.Version == "(devel)" {
		b.Version = "dev"
	}
	if m := pseudoVersion.FindStringSubmatch(info.Main.Version); m != nil {
		if t, err := time.Parse("20060102150405", m[1]); err == nil {
			b.Commit, b.Date = m[2], t.Format(time.RFC3339)
		}
	}
	for _, s := range info.Settings {
		switch s.Key {
		case "vcs.revision":
			b.Commit = s.Value
		case "vcs.time":
			b.Date = s.Value
		case "vcs.modified":
			b.Modified = s.Value == "true"
		}
	}
	return b
}

// String is what `streamgate --version` prints after the program's name.
func (b Build) String() string {
	text := b.Version + " ("
	if b.Commit != "" {
		text += "commit " + b.Commit
		if b.Modified {
			text += " with changes"
		}
		text += ", " + b.Date + ", "
	}
	return text + b.Go + ")"
}

func versionCmd(d Deps) *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{Use: "version", Short: "print the version, its commit and its date", Args: cobra.NoArgs,
		Example: "  streamgate version\n  streamgate version --json",
		RunE: func(*cobra.Command, []string) error {
			if asJSON {
				return kit.PrintJSON(d.Out, d.Build)
			}
			_, err := fmt.Fprintf(d.Out, "streamgate version %s\n", d.Build)
			if d.Build.CongestionControl == "reno" { // scripts expect one line on standard output
				fmt.Fprintln(d.Err, "This build lacks BBR, so HTTP/3 uses Reno. The packages and 'make install' have it.")
			}
			return err
		}}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return cmd
}
