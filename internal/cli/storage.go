package cli

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

// Storage compares the database of an origin on this machine with its content.
type Storage interface {
	Status(ctx context.Context, c conf.Config) (StorageStatus, error)
	// Adopt lets a database that is behind use the content, and reports whether it was behind.
	Adopt(ctx context.Context, c conf.Config) (bool, error)
	// Release ends the hold on deletion and returns it, nil if there was none.
	Release(ctx context.Context, c conf.Config) (*DeletionHold, error)
}

// StorageStatus is the result of `storage status`.
type StorageStatus struct {
	Behind bool          `json:"behind"`
	Hold   *DeletionHold `json:"hold,omitempty"`
	Bucket *BucketSurvey `json:"bucket,omitempty"` // nil if the content is in the data folder
	Folder *FolderSurvey `json:"folder,omitempty"` // nil if it is in a bucket

	Replica  *ReplicaStatus `json:"replica,omitempty"`  // nil unless the database is read-only
	Replaced bool           `json:"replaced,omitempty"` // a replica has been promoted in its place
}

// ReplicaStatus is how far a replica of the database has come.
type ReplicaStatus struct {
	Until         time.Time `json:"until"`
	LeaderStopped bool      `json:"leader_stopped"` // at that time
}

func (r ReplicaStatus) line() string {
	until := r.Until.Format(time.RFC3339)
	if r.LeaderStopped {
		return "database: a read-only replica, complete until the leader stopped at " + until
	}
	return "database: a read-only replica, which may lack changes after " + until
}

// FolderSurvey compares the content in a data folder with the database.
type FolderSurvey struct {
	Unknown      []UnknownVideo  `json:"unknown_videos"`
	UnknownBytes int64           `json:"unknown_bytes"`
	Due          time.Time       `json:"due,omitzero"`   // for their deletion; zero unless a hold has ended
	Missing      []model.VideoID `json:"missing_videos"` // published, but without content
}

// UnknownVideo is content that the database does not know.
type UnknownVideo struct {
	Video model.VideoID `json:"video"`
	Bytes int64         `json:"bytes"`
}

// maxListedVideos limits a list in text.
const maxListedVideos = 50

func (f FolderSurvey) lines() []string {
	lines := []string{fmt.Sprintf("unknown:  the content of %s that the database does not have (%s)",
		kit.Counted(len(f.Unknown), "video"), kit.Bytes(f.UnknownBytes))}
	if len(f.Unknown) > 0 && !f.Due.IsZero() {
		lines[0] += ", to be deleted after " + f.Due.Format(time.RFC3339)
	}
	for _, v := range f.Unknown[:min(len(f.Unknown), maxListedVideos)] {
		lines = append(lines, fmt.Sprintf("          %s  %s", v.Video, kit.Bytes(v.Bytes)))
	}
	if len(f.Missing) > 0 {
		lines = append(lines, fmt.Sprintf("missing:  %s without content, to replace or delete",
			kit.Counted(len(f.Missing), "published video")))
	}
	for _, id := range f.Missing[:min(len(f.Missing), maxListedVideos)] {
		lines = append(lines, "          "+string(id))
	}
	if max(len(f.Unknown), len(f.Missing)) > maxListedVideos {
		lines = append(lines, "          --json lists all")
	}
	return lines
}

// DeletionHold says why an origin deletes no content.
type DeletionHold struct {
	Reason string    `json:"reason"`
	Since  time.Time `json:"since"`
}

// BucketSurvey counts the objects with content, and those that the database does not know.
type BucketSurvey struct {
	Objects      int   `json:"objects"`
	Unknown      int   `json:"unknown_objects"`
	UnknownBytes int64 `json:"unknown_bytes"`
	// Pending objects await deletion. They become due between FirstDue and LastDue, which are zero during a hold.
	Pending  int       `json:"pending_objects"`
	FirstDue time.Time `json:"first_due,omitzero"`
	LastDue  time.Time `json:"last_due,omitzero"`
	// Missing objects are those that the database refers to and the bucket lacks.
	Missing       int             `json:"missing_objects"`
	MissingVideos []model.VideoID `json:"missing_videos"`
}

func (b BucketSurvey) missing() []string {
	if b.Missing == 0 {
		return []string{"missing:  nothing"}
	}

	lines := []string{fmt.Sprintf("missing:  %s of %s. Copy them from another replica of the bucket, or replace the files",
		kit.Counted(b.Missing, "object"), kit.Counted(len(b.MissingVideos), "video"))}
	for _, id := range b.MissingVideos[:min(len(b.MissingVideos), maxListedVideos)] {
		lines = append(lines, "          "+string(id))
	}
	if len(b.MissingVideos) > maxListedVideos {
		lines = append(lines, "          --json lists all")
	}
	return lines
}

func (s StorageStatus) text() string {
	lines := []string{"database: matches the content", "deletion: not on hold"}
	if s.Folder != nil && len(s.Folder.Unknown)+len(s.Folder.Missing) > 0 {
		lines[0] = "database: accepted, but it differs from the content"
	}
	if s.Bucket != nil && s.Bucket.Missing > 0 {
		lines[0] = "database: accepted, but the bucket lacks some of its content"
	}

	switch {
	case s.Replaced:
		lines[0] = "database: replaced by a promoted replica, so origins refuse it (docs/runbooks/standby-region.md)"
	case s.Replica != nil:
		lines[0] = s.Replica.line()
	case s.Behind:
		lines[0] = "database: behind the content, which another copy of the database used last. Origins refuse this one until you run 'streamgate storage adopt'"
	}
	if s.Hold != nil {
		lines[1] = fmt.Sprintf("deletion: on hold since %s: %s", s.Hold.Since.Format(time.RFC3339), s.Hold.Reason)
	}
	return strings.Join(append(lines, s.survey()...), "\n")
}

// survey says what the database does not know.
func (s StorageStatus) survey() (lines []string) {
	if s.Folder != nil {
		return s.Folder.lines()
	}
	if b := s.Bucket; b != nil {
		lines = append(lines, fmt.Sprintf("bucket:   %d objects, of which the database does not know %d (%s)", b.Objects, b.Unknown, kit.Bytes(b.UnknownBytes)))
		if b.Pending > 0 {
			when := "at least a day after the hold ends"
			if s.Hold == nil {
				when = fmt.Sprintf("due from %s to %s", b.FirstDue.Format(time.RFC3339), b.LastDue.Format(time.RFC3339))
			}
			lines = append(lines, fmt.Sprintf("pending:  %d objects await deletion, %s", b.Pending, when))
		}
		lines = append(lines, b.missing()...)
	}
	return lines
}

func storageCmd(d Deps, api *kit.API) *cobra.Command {
	var file string
	parent := &cobra.Command{Use: "storage", Short: "Check an origin's database against its content, and bring back an older one",
		Long: `An origin refuses a database that is behind its content, such as a restored dump, because it would
delete the newer videos. Run these commands on an origin's machine. An origin without PostgreSQL
must be stopped. docs/runbooks/older-database.md has the steps.`,
		Example: "  streamgate storage status\n  streamgate storage adopt\n  streamgate storage release"}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	add := func(cmd *cobra.Command, run func(context.Context, conf.Config) (result any, text string, err error)) {
		cmd.Args = cobra.NoArgs
		cmd.Flags().StringVar(&file, "config", "", "configuration `FILE` of the origin (default: "+conf.SystemFile+")")
		cmd.RunE = func(cmd *cobra.Command, _ []string) error {
			c, err := originConfig(cmd.Context(), d, file)
			if err != nil {
				return err
			}
			result, text, err := run(cmd.Context(), c)
			if err != nil {
				return err
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, result)
			}
			_, err = fmt.Fprintln(d.Out, text)
			return err
		}
		parent.AddCommand(cmd)
	}
	add(&cobra.Command{Use: "status", Short: "Show whether the database is behind, and what it does not know",
		Long: "Show whether the database is behind the content, whether deletion is on hold, and what content\n" +
			"the database does not know or has queued for deletion, and which videos lack content.\n" +
			"The command lists the whole bucket, if there is one, and changes nothing. It also reads a replica.",
		Example: "  streamgate storage status\n  streamgate storage status --config ./origin/streamgate.yaml --json"},
		func(ctx context.Context, c conf.Config) (any, string, error) {
			s, err := d.Storage.Status(ctx, c)
			return s, s.text(), err
		})
	add(&cobra.Command{Use: "adopt", Short: "Continue with a database that is behind",
		Long: "Continue with the configured database although it is behind the content, or a replica was promoted\n" +
			"in its place. Stop all origins first.\nNothing is deleted until 'streamgate storage release', so you can adopt the newer database again.",
		Example: "  streamgate storage adopt"},
		func(ctx context.Context, c conf.Config) (any, string, error) {
			adopted, err := d.Storage.Adopt(ctx, c)
			text := "The database is not behind the content. Nothing was changed."
			if adopted {
				text = "Origins accept this database. Start them. If it is the older copy, repeat the changes that it lacks.\nNo content is deleted until you run 'streamgate storage release'."
			}
			return map[string]bool{"adopted": adopted}, text, err
		})
	add(&cobra.Command{Use: "release", Short: "End the hold on deletion: give up the content that the database does not know",
		Long: "End the hold on deletion. Content that the database does not know is deleted a day later.\n" +
			"'streamgate storage status' shows how much that is.",
		Example: "  streamgate storage release"},
		func(ctx context.Context, c conf.Config) (any, string, error) {
			hold, err := d.Storage.Release(ctx, c)
			result := struct {
				Released bool          `json:"released"`
				Bucket   *BucketSurvey `json:"bucket,omitempty"`
				Folder   *FolderSurvey `json:"folder,omitempty"`
			}{Released: hold != nil}
			if hold == nil || err != nil {
				return result, "Deletion is not on hold. Nothing was changed.", err
			}
			const ended = "The hold has ended. Content that the database does not know will be deleted in a day.\n" +
				"Until then, you can go back to a newer database.\n"
			s, err := d.Storage.Status(ctx, c)
			if err != nil {
				return result, ended + "To see how much that is, run 'streamgate storage status'. Without PostgreSQL, stop the origin first.", nil
			}
			result.Bucket, result.Folder = s.Bucket, s.Folder
			return result, ended + strings.Join(s.survey(), "\n"), nil
		})
	return parent
}

// originConfig loads the configuration of an origin from a file, by default that of this machine's service.
func originConfig(ctx context.Context, d Deps, file string) (conf.Config, error) {
	path := kit.ConfigFile(file, conf.SystemFile)
	if path == "" {
		return conf.Config{}, kit.Usagef("pass the origin's configuration with --config: %s does not exist", conf.SystemFile)
	}
	c, err := kit.NodeConfig(ctx, path, d.Environ)
	if err != nil {
		return c, err
	}
	if !c.Has(model.OriginRole) {
		return c, kit.Usagef("%s is not the configuration of an origin: run the command on an origin's machine", path)
	}
	return c, nil
}
