package cli

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/process/service"
)

// Migrations move the origin of this machine to a database and a bucket that other origins can share.
type Migrations interface {
	// Migrate moves the node with a configuration file, which may be running. A dry run only says whether it could.
	Migrate(ctx context.Context, file string, c conf.Config, to MigrationTarget, dryRun bool, watch func(MigrationProgress)) (Migration, error)
}

// MigrationTarget names the new place.
type MigrationTarget struct {
	DatabaseFile, ContentURL, CredentialsFile, CAFile string

	Force bool // move during live shows too
}

// MigrationProgress is how far a move is.
type MigrationProgress struct {
	Step        string
	Done, Total int64 // Total is 0 if unknown
	Bytes       bool  // of Done
}

// Migration describes a finished move, or what a dry run found.
type Migration struct {
	Moved   bool          `json:"moved"`
	Videos  int           `json:"videos"`
	Uploads int           `json:"uploads"`
	Content int64         `json:"content_bytes"`
	Rows    int64         `json:"rows,omitempty"`
	Sent    int64         `json:"sent_bytes,omitempty"`
	Held    time.Duration `json:"-"`
	HeldFor float64       `json:"writers_waited_seconds,omitempty"`
	Config  string        `json:"config,omitempty"` // file with the new settings
	Data    string        `json:"old_data,omitempty"`
}

func migrateCmd(d Deps, api *kit.API) *cobra.Command {
	var file string
	var to MigrationTarget
	var dryRun bool
	cmd := &cobra.Command{Use: "migrate", Short: "Move an origin to a database and a bucket that several origins share", Args: cobra.NoArgs,
		Long: `Move the origin on this machine to a PostgreSQL database and a bucket, which other origins can
share. It can be running: viewers keep watching, and creators keep working.

The command copies and verifies everything, writes the new settings into the node's configuration,
and the node switches to the new storage. If anything fails before that, the origin is unchanged.
Ctrl-C stops the move, and running the command again resumes it. The old data stays on disk.`,
		Example: "  streamgate migrate --database-file /etc/streamgate/database --dry-run \\\n" +
			"    --content 's3://videos/streamgate?endpoint=https://s3.example.org' --credentials-file /etc/streamgate/s3\n" +
			"  streamgate migrate --database-file /etc/streamgate/database --content /mnt/videos",
		RunE: func(cmd *cobra.Command, _ []string) error {
			path := kit.ConfigFile(file, conf.SystemFile)
			if path == "" {
				return kit.Usagef("pass the origin's configuration with --config: %s does not exist", conf.SystemFile)
			}
			c, err := kit.NodeConfig(cmd.Context(), path, d.Environ)
			if err != nil {
				return err
			}
			if err := to.complete(c); err != nil {
				return err
			}
			m := newMeter(d.Err)
			r, err := d.Migrations.Migrate(cmd.Context(), path, c, to, dryRun, m.migration)
			m.leave()
			if err != nil {
				return err
			}
			to.warnOfPermissions(cmd.Context(), d, path, c)
			return r.print(d, api.JSON)
		}}
	f := cmd.Flags()
	f.BoolVar(&api.JSON, "json", false, "print JSON")
	f.StringVar(&file, "config", "", "configuration `FILE` of the node (default: "+conf.SystemFile+")")
	f.StringVar(&to.DatabaseFile, "database-file", "", "`FILE` with the connection string of the database (origin.database_file)")
	f.StringVar(&to.ContentURL, "content", "", "`LOCATION` of the videos: a folder, or s3://BUCKET/PREFIX?endpoint=https://HOST (origin.content.url)")
	f.StringVar(&to.CredentialsFile, "credentials-file", "", "`FILE` with the access key of the bucket (origin.content.credentials_file)")
	f.StringVar(&to.CAFile, "ca-file", "", "`FILE` with the certificate authority of the bucket's server (origin.content.ca_file)")
	f.BoolVar(&to.Force, "force", false, "interrupt live shows instead of waiting for their end")
	f.BoolVar(&dryRun, "dry-run", false, "only check whether the origin could move")
	return cmd
}

// complete fills in what the configuration says, and makes paths absolute, because the node has another folder.
func (t *MigrationTarget) complete(c conf.Config) error {
	if t.ContentURL == "" {
		at := c.Origin.Content
		t.ContentURL, t.CredentialsFile, t.CAFile = at.URL, at.CredentialsFile, at.CAFile
	}
	if t.DatabaseFile == "" {
		t.DatabaseFile = c.Origin.DatabaseFile
	}
	switch {
	case !c.Has("origin"):
		return kit.Usagef("the node %s is not an origin", c.Node.Name)
	case t.DatabaseFile == "":
		return kit.Usagef("missing the database: write its connection string to a file, and pass that with --database-file")
	case t.ContentURL == "":
		return kit.Usagef("missing the destination of the videos: pass a bucket or a folder with --content")
	}
	for _, p := range []*string{&t.DatabaseFile, &t.ContentURL, &t.CredentialsFile, &t.CAFile} {
		if *p == "" || strings.Contains(*p, "://") {
			continue
		}
		abs, err := filepath.Abs(*p)
		if err != nil {
			return err
		}
		*p = abs
	}
	return nil
}

// warnOfPermissions names what root could use for the move, but the node cannot.
func (t *MigrationTarget) warnOfPermissions(ctx context.Context, d Deps, file string, c conf.Config) {
	c.Origin.DatabaseFile = t.DatabaseFile
	c.Origin.Content = conf.Content{URL: t.ContentURL, CredentialsFile: t.CredentialsFile, CAFile: t.CAFile}

	problems, _ := service.Find(ctx, c.Node.DataDir, conf.IsSystemFile(file)).Check(c.Paths()) // not every user can check
	for _, p := range problems {
		fmt.Fprintf(d.Err, "Warning: %s: %s\n", p.Says, p.Fix)
	}
}

// migration shows the progress of a move.
func (m *meter) migration(p MigrationProgress) {
	if p.Bytes {
		m.at(p.Step, p.Done, p.Total)
		return
	}
	line := p.Step
	if p.Done > 0 {
		line = fmt.Sprintf("%s: %d rows", p.Step, p.Done)
	}
	m.stage(p.Step, line, false)
}

func (r Migration) print(d Deps, asJSON bool) error {
	r.HeldFor = r.Held.Seconds()
	if asJSON {
		return kit.PrintJSON(d.Out, r)
	}
	what := fmt.Sprintf("%d videos with %s, and %d uploads", r.Videos, kit.Bytes(r.Content), r.Uploads)
	if !r.Moved {
		_, err := fmt.Fprintf(d.Out, "The origin can move: it has %s.\n", what)
		return err
	}
	_, err := fmt.Fprintf(d.Out, `The origin has moved: %s. Everything was verified. Writes were paused for %s.
The new settings are in %s. You can add more origins now.
The old data stays in %s until you delete it.
`, what, r.Held.Round(time.Millisecond), r.Config, r.Data)
	return err
}
