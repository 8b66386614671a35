package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
)

// Backups makes, checks and restores backups.
type Backups interface {
	// Create makes a backup of a node, which may be running.
	Create(ctx context.Context, c conf.Config, watch func(BackupProgress)) (Backup, error)
	// List returns all backups, the oldest first, or those of a node.
	List(ctx context.Context, from conf.Backup, node string) ([]Backup, error)
	Verify(ctx context.Context, from conf.Backup, o VerifyOptions, watch func(BackupProgress)) (BackupCheck, error)
	Restore(ctx context.Context, from conf.Backup, o RestoreOptions, watch func(BackupProgress)) (Restored, error)
	// Activate makes a restored origin the site. Without force, it fails while the original answers.
	Activate(ctx context.Context, c conf.Config, force bool) (Activated, error)
}

// Backup describes a backup.
type Backup struct {
	ID      string    `json:"id"`
	Node    string    `json:"node"`
	Began   time.Time `json:"began"`
	Ended   time.Time `json:"ended"`
	Videos  int       `json:"videos"`
	Bytes   int64     `json:"bytes"`
	Sent    int64     `json:"sent"`              // bytes that earlier backups did not have
	Damaged []string  `json:"damaged,omitempty"` // videos with blocks that the origin could not read
}

// BackupProgress is how far a command is.
type BackupProgress struct {
	Step        string
	Done, Total int64 // Total is 0 if unknown
	Bytes       int64 // sent or read
}

// VerifyOptions are the flags of `backup verify`.
type VerifyOptions struct {
	Backup, Node           string // both can be empty
	ReadAll, RemoveDamaged bool
}

// BackupCheck is the result of `backup verify`.
type BackupCheck struct {
	Backup   Backup          `json:"backup"`
	Objects  int64           `json:"objects"`
	Bytes    int64           `json:"bytes"`
	Problems []BackupProblem `json:"problems"`
	More     int             `json:"more_problems,omitempty"` // that are not listed
}

// BackupProblem is something that a restore would miss.
type BackupProblem struct {
	Kind   string `json:"kind"`            // video, rows or files
	Name   string `json:"name"`            // id of the video, or name of the database
	Title  string `json:"title,omitempty"` // of the video
	Object string `json:"object,omitempty"`
	Says   string `json:"says"`
	Text   string `json:"-"` // all of it in a sentence
}

// RestoreOptions are the flags of `backup restore`.
type RestoreOptions struct {
	Backup, Node string // both can be empty
	DataDir      string // empty for the places of the packages' service
	Partly       bool
	Embedded     bool // keep everything in the data folder, also if the origin had a database and a bucket
}

// Restored is a node that was restored.
type Restored struct {
	Backup   Backup          `json:"backup"`
	Config   string          `json:"config"`
	Problems []BackupProblem `json:"problems"`
	Hold     *DeletionHold   `json:"hold,omitempty"`
	// BackupsOff says that the node has no backup.url, as is the case for every copy.
	BackupsOff bool `json:"backups_off,omitempty"`
	// Passive says why the node would be passive if it started now.
	Passive string `json:"passive,omitempty"`
}

// Activated is the result of `backup activate`.
type Activated struct {
	WasPassive bool `json:"was_passive"`
	IsRunning  bool `json:"running"`
	BackupsOff bool `json:"backups_off,omitempty"`
}

func backupCmd(d Deps, api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "backup", Short: "Back up an origin, check backups, and restore one",
		Long: `Back up an origin while it runs: videos with their keys, members, events, settings and secrets.

Backups go to a folder or to a bucket that speaks S3. They are encrypted with a key of yours.
Without this key nothing can be restored, so keep a copy of it elsewhere.`,
		Example: "  streamgate backup key /var/lib/streamgate/secrets/backup.key\n  streamgate backup create\n  streamgate backup verify --read-all"}
	cmd.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	cmd.AddCommand(backupKeyCmd(d, api), backupCreateCmd(d, api), backupListCmd(d, api), backupVerifyCmd(d, api),
		backupRestoreCmd(d, api), backupActivateCmd(d, api), backupDeclineCmd(api))
	return cmd
}

// locationFlags say where backups are and what opens them.
type locationFlags struct {
	config string
	conf.Backup
}

func (p *locationFlags) register(cmd *cobra.Command) {
	f := cmd.Flags()
	f.StringVar(&p.URL, "from", "", "folder, or s3://BUCKET/PREFIX?endpoint=https://HOST, with the backups (backup.url)")
	f.StringVar(&p.KeyFile, "key-file", "", "`FILE` with the key of the backups (backup.key_file)")
	f.StringVar(&p.CredentialsFile, "credentials-file", "", "`FILE` with the access key of the bucket (backup.credentials_file)")
	f.StringVar(&p.CAFile, "ca-file", "", "`FILE` with the certificate authority of the bucket's server (backup.ca_file)")
	f.StringVar(&p.config, "config", "", "configuration `FILE` with these settings (default: "+conf.SystemFile+", if it exists)")
}

// location combines the configuration, variables and flags.
func (p *locationFlags) location(ctx context.Context, d Deps) (conf.Backup, error) {
	c := conf.Default()
	if file := p.file(d.Environ); file != "" {
		loaded, err := kit.NodeConfig(ctx, file, d.Environ)
		if err != nil {
			return conf.Backup{}, err
		}
		c = loaded
		if p.URL == "" { // the studio's keys are only for its own bucket
			if c, err = studio.Effective(loaded); err != nil {
				return conf.Backup{}, err
			}
		}
	} else if err := conf.ApplyVariables(d.Environ, &c); err != nil {
		return conf.Backup{}, kit.Usage(err)
	}
	out := c.Backup
	for to, flag := range map[*string]string{&out.URL: p.URL, &out.KeyFile: p.KeyFile, &out.CredentialsFile: p.CredentialsFile, &out.CAFile: p.CAFile} {
		if flag != "" {
			*to = flag
		}
	}
	switch {
	case out.URL == "":
		return out, kit.Usagef("missing the location of the backups: use --from, for example --from /mnt/backups, or set STREAMGATE_BACKUP_URL")
	case out.KeyFile == "":
		return out, kit.Usagef("the backups are encrypted: pass their key with --key-file")
	}
	return out, nil
}

// file returns the configuration to read, if any. A user who names the backups needs no access to the service's.
func (p *locationFlags) file(environ []string) string {
	isNamed := p.URL != "" || slices.Contains(conf.SettingVariables(environ), conf.EnvPrefix+"BACKUP_URL")
	if _, err := os.Stat(conf.SystemFile); err != nil && isNamed {
		return p.config
	}
	return kit.ConfigFile(p.config, conf.SystemFile)
}

func backupCreateCmd(d Deps, api *kit.API) *cobra.Command {
	var file string
	cmd := &cobra.Command{Use: "create", Short: "Back up the origin on this machine now", Args: cobra.NoArgs,
		Long: `Back up the origin on this machine now, to the location in its configuration (backup.url).

The origin can be running or stopped. Backups are incremental. After an interruption, the next
backup resumes. If the origin is running, the backup continues even when this command exits.`,
		Example: "  streamgate backup create\n  streamgate backup create --config ./origin/streamgate.yaml --json",
		RunE: func(cmd *cobra.Command, _ []string) error {
			path := kit.ConfigFile(file, conf.SystemFile)
			if path == "" {
				return kit.Usagef("pass the origin's configuration with --config: %s does not exist", conf.SystemFile)
			}
			c, err := kit.NodeConfig(cmd.Context(), path, d.Environ)
			if err != nil {
				return err
			}
			effective, err := studio.Effective(c)
			if err != nil {
				return err
			}
			if effective.Backup.URL == "" && c.Origin.StudioSetup {
				return kit.Usagef("%s does not say where backups go: enter a bucket under Setup in the studio, or set backup.url", path)
			}
			if effective.Backup.URL == "" {
				return kit.Usagef(`%s does not say where backups go. Add for example
backup:
  url: s3://BUCKET/PREFIX?endpoint=https://HOST     # or a folder on another disk
  key_file: /var/lib/streamgate/secrets/backup.key  # 'streamgate backup key FILE' makes it
and restart the node`, path)
			}
			m := newMeter(d.Err)
			b, err := d.Backups.Create(cmd.Context(), c, m.backup("sent"))
			m.leave()
			if err != nil {
				return err
			}
			if err := b.print(d, api.JSON); err != nil {
				return err
			}
			if len(b.Damaged) > 0 {
				return fmt.Errorf("the backup is complete except for blocks that are damaged at the origin:\n%s", strings.Join(b.Damaged, "\n"))
			}
			return nil
		}}
	cmd.Flags().StringVar(&file, "config", "", "configuration `FILE` of the node (default: "+conf.SystemFile+")")
	return cmd
}

func (b Backup) print(d Deps, asJSON bool) error {
	if asJSON {
		return kit.PrintJSON(d.Out, b)
	}
	_, err := fmt.Fprintf(d.Out, "%s: %s, %d videos, %s, of which %s are new, in %s\n", b.ID, b.Node, b.Videos, kit.Bytes(b.Bytes), kit.Bytes(b.Sent), b.Ended.Sub(b.Began))
	return err
}

// backup returns a function that shows the progress of a backup. Verb is what is done with the bytes.
func (m *meter) backup(verb string) func(BackupProgress) {
	return func(p BackupProgress) {
		line := fmt.Sprintf("%s: %s %s", p.Step, kit.Bytes(p.Bytes), verb)
		if p.Total > 0 {
			line = fmt.Sprintf("%s: %d %%, %s %s", p.Step, p.Done*100/p.Total, kit.Bytes(p.Bytes), verb)
		}
		m.stage(p.Step, line, false)
	}
}

// leave ends the line of the last stage.
func (m *meter) leave() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.newLine()
}

func backupListCmd(d Deps, api *kit.API) *cobra.Command {
	var p locationFlags
	var node string
	cmd := &cobra.Command{Use: "list", Short: "List backups, the oldest first", Args: cobra.NoArgs,
		Example: "  streamgate backup list\n  streamgate backup list --from /mnt/backups --key-file backup.key",
		RunE: func(cmd *cobra.Command, _ []string) error {
			from, err := p.location(cmd.Context(), d)
			if err != nil {
				return err
			}
			all, err := d.Backups.List(cmd.Context(), from, node)
			if err != nil {
				return err
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, all)
			}
			tw := kit.NewTable(d.Out)
			fmt.Fprintln(tw, "BACKUP\tNODE\tVIDEOS\tSIZE\tNEW")
			for _, b := range all {
				fmt.Fprintf(tw, "%s\t%s\t%d\t%s\t%s\n", b.ID, b.Node, b.Videos, kit.Bytes(b.Bytes), kit.Bytes(b.Sent))
			}
			return tw.Flush()
		}}
	p.register(cmd)
	cmd.Flags().StringVar(&node, "node", "", "only backups of the node `NAME`")
	return cmd
}

func printProblems(w io.Writer, all []BackupProblem, more int) {
	for _, p := range all {
		fmt.Fprintln(w, p.Text)
	}
	if more > 0 {
		fmt.Fprintf(w, "and %d more\n", more)
	}
}

// errIncomplete ends a command that has printed what is missing.
var errIncomplete = errors.New("the backup is incomplete")

func backupDeclineCmd(api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "decline", Short: "Sell without backups", Args: cobra.NoArgs,
		Long: `Let the site sell without backups, and end the failure of the check 'backups'. If the server is lost,
so are its videos, customers and keys, unless you protect it by other means.

A new site takes no real money until a backup has succeeded, or you have run this with the admin token.`,
		Example: "  streamgate backup decline",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := api.Call(cmd.Context(), "POST", "/v1/setup/backups:decline", nil, nil); err != nil {
				return err
			}
			fmt.Fprintln(api.Err, "Backups are declined. The site sells without them.")
			return nil
		}}
}
