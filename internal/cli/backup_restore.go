package cli

import (
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/conf"
)

func backupKeyCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "key FILE", Short: "Generate a key for backups", Args: cobra.ExactArgs(1),
		Long: `Generate a random key for backups in a new file. Set it as backup.key_file in the configuration of
each origin. Without this file nothing can be restored: keep a copy away from the machine and
from the backups.`,
		Example: "  streamgate backup key /var/lib/streamgate/secrets/backup.key",
		RunE: func(_ *cobra.Command, args []string) error {
			key := make([]byte, 32)
			_, _ = rand.Read(key) // never fails
			f, err := os.OpenFile(args[0], os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
			if errors.Is(err, fs.ErrExist) {
				return fmt.Errorf("%s exists and may be the key of your backups, so it was not changed", args[0])
			}
			if err == nil {
				_, err = fmt.Fprintln(f, hex.EncodeToString(key))
				err = errors.Join(err, f.Sync(), f.Close())
			}
			if err != nil {
				return err
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, map[string]string{"key_file": args[0]})
			}
			_, err = fmt.Fprintf(d.Out, "%s has the new key. Keep a copy elsewhere: without it nothing can be restored.\nThe origin must be able to read it: for the service, 'chown streamgate %s'.\n", args[0], args[0])
			return err
		}}
}

func backupVerifyCmd(d Deps, api *kit.API) *cobra.Command {
	var p locationFlags
	var o VerifyOptions
	cmd := &cobra.Command{Use: "verify [BACKUP]", Short: "Check that a backup is complete", Args: cobra.MaximumNArgs(1),
		Long: `Check the newest backup, or the one whose id begins with BACKUP. The quick check finds missing
objects and wrong sizes. --read-all reads and decrypts everything, which can take as long as a
restore. Problems name the videos concerned, and the exit code is 1.

The next backup sends missing objects again. For damaged ones use --remove-damaged first.`,
		Example: "  streamgate backup verify\n  streamgate backup verify --read-all --from /mnt/backups --key-file backup.key\n  streamgate backup verify 20261220 --json",
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 {
				o.Backup = args[0]
			}
			from, err := p.location(cmd.Context(), d)
			if err != nil {
				return err
			}
			m := newMeter(d.Err)
			c, err := d.Backups.Verify(cmd.Context(), from, o, m.backup("checked"))
			m.leave()
			if err != nil {
				return err
			}
			if api.JSON {
				err = kit.PrintJSON(d.Out, c)
			} else {
				printProblems(d.Out, c.Problems, c.More)
				if len(c.Problems) == 0 {
					_, err = fmt.Fprintf(d.Out, "%s is complete: %d videos, %d objects, %s\n", c.Backup.ID, c.Backup.Videos, c.Objects, kit.Bytes(c.Bytes))
				}
			}
			if err == nil && len(c.Problems) > 0 {
				err = errIncomplete
			}
			return err
		}}
	p.register(cmd)
	f := cmd.Flags()
	f.StringVar(&o.Node, "node", "", "check a backup of the node `NAME`, if there are several")
	f.BoolVar(&o.ReadAll, "read-all", false, "read and decrypt everything")
	f.BoolVar(&o.RemoveDamaged, "remove-damaged", false, "delete damaged objects, so that the next backup sends them again")
	return cmd
}

func (r Restored) text(isService bool) string {
	start, activate := "streamgate serve --config "+r.Config, "streamgate backup activate --config "+r.Config
	if isService {
		start, activate = "systemctl enable --now streamgate", "streamgate backup activate"
	}

	text := fmt.Sprintf("%s is restored as of %s: %d videos.\nStart it with: %s\n"+
		"Members, keys, invitations, webhooks, videos and gates are as they were then: repeat later removals and changes (docs/runbooks/restore.md).\n",
		r.Backup.Node, r.Backup.Ended, r.Backup.Videos, start)
	if r.Passive != "" {
		text += fmt.Sprintf("This copy is passive, because %s: it sends no transactions or emails, and changes nothing at Stripe.\n"+
			"To make it the site, stop the original and run: %s\n", r.Passive, activate)
	}
	if r.Hold != nil {
		text += "Deletion is on hold, because the bucket may have newer content. It lasts until you run 'streamgate storage release' (docs/runbooks/older-database.md).\n"
	}
	if r.BackupsOff {
		return text + "Its backups are off. Unless it is only a test copy, set backup.url in its configuration,\n" +
			"or enter a bucket under Setup in the studio.\n"
	}
	return text + "Run 'streamgate doctor': changes to the systemd unit are not restored, and backups to a folder need one.\n"
}

func backupRestoreCmd(d Deps, api *kit.API) *cobra.Command {
	var p locationFlags
	var o RestoreOptions
	cmd := &cobra.Command{Use: "restore [BACKUP]", Short: "Restore an origin on an empty machine", Args: cobra.MaximumNArgs(1),
		Long: `Restore the newest backup, or the one whose id begins with BACKUP, with its configuration and its
secrets. The command never changes a node that exists.

A copy that is restored with --data, or whose original answers, is passive until
'streamgate backup activate': it plays videos, but does not sell, pay or send email.

STREAMGATE_* variables change settings of the restored node, for example its addresses, or the
PostgreSQL database and the bucket to restore into: docs/runbooks/restore.md has the steps.`,
		Example: "  streamgate backup restore --from 's3://films/backups?endpoint=https://s3.example.com' --credentials-file s3.ini --key-file backup.key\n" +
			"  streamgate backup restore --from /mnt/backups --key-file backup.key --data ./origin   # to try it",
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 {
				o.Backup = args[0]
			}
			from, err := p.location(cmd.Context(), d)
			if err != nil {
				return err
			}
			m := newMeter(d.Err)
			r, err := d.Backups.Restore(cmd.Context(), from, o, m.backup("restored"))
			m.leave()
			if err != nil {
				return err
			}
			if api.JSON {
				err = kit.PrintJSON(d.Out, r)
			} else {
				printProblems(d.Out, r.Problems, 0)
				_, err = fmt.Fprint(d.Out, r.text(kit.UnitOf(cmd.Context(), r.Config) != nil))
			}
			if err == nil && len(r.Problems) > 0 {
				err = errIncomplete
			}
			return err
		}}
	p.register(cmd)
	f := cmd.Flags()
	f.StringVar(&o.Node, "node", "", "restore the node `NAME`, if there are backups of several")
	f.StringVar(&o.DataDir, "data", "", "restore a passive copy into the new `DIR`, without backups or the origin's bucket (default: the service's directories)")
	f.BoolVar(&o.Embedded, "embedded", false, "keep everything in the data folder, even if the origin had PostgreSQL and a bucket")
	f.BoolVar(&o.Partly, "partly", false, "leave out videos whose backup is damaged")
	return cmd
}

func (a Activated) text() string {
	text := "This origin is active, and stays so even if its original answers.\n"
	switch {
	case a.WasPassive && a.IsRunning:
		text = "This copy is now the site: it sells, pays and sends email.\n"
	case a.WasPassive:
		text = "This copy is the site from its next start: it will sell, pay and send email.\n"
	}

	if a.BackupsOff {
		text += "Its backups are off: enter a bucket under Setup in the studio, or set backup.url.\n"
	}
	return text
}

func backupActivateCmd(d Deps, api *kit.API) *cobra.Command {
	var file string
	var force bool
	cmd := &cobra.Command{Use: "activate", Short: "Make a restored copy the site", Args: cobra.NoArgs,
		Long: `Make the restored origin on this machine the site. A passive copy then joins the cluster, sends
transactions, emails and webhooks, follows Stripe and makes backups. It can be running or stopped.

Stop the original first, or customers get every email twice. The command refuses while it answers.
On a copy that is active already, the command keeps it active if the original comes back.`,
		Example: "  streamgate backup activate\n  streamgate backup activate --config ./origin/streamgate.yaml",
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := originConfig(cmd.Context(), d, file)
			if err != nil {
				return err
			}
			a, err := d.Backups.Activate(cmd.Context(), c, force)
			if err != nil {
				return err
			}

			if api.JSON {
				return kit.PrintJSON(d.Out, a)
			}
			_, err = fmt.Fprint(d.Out, a.text())
			return err
		}}

	cmd.Flags().StringVar(&file, "config", "", "configuration `FILE` of the node (default: "+conf.SystemFile+")")
	cmd.Flags().BoolVar(&force, "force", false, "activate it although the original answers")
	return cmd
}
