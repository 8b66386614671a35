// Package site carries out `streamgate setup`: it checks the server, has node/setup write the files, starts the node,
// waits for its certificate, and invites the owner.
//
// Each step first looks at what exists, so the command continues wherever an earlier one ended.
//
// It also has the commands that change a site later: `dns enable` and `site change-domain`.
package site

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/storage/filelock"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/node/doctor"
	"github.com/streamgate/streamgate/node/setup"
)

// attempt is one run of the command.
type attempt struct {
	cli.SetupOptions
	files      setup.Files
	conf       conf.Config
	isNew      bool
	wasRunning bool
}

// Setup makes the site, or completes the one that exists.
func Setup(ctx context.Context, o cli.SetupOptions) error {
	files, err := setup.FilesIn(o.DataDir)
	if err != nil {
		return err
	}

	a := &attempt{SetupOptions: o, files: files}
	if err := a.configure(ctx); err != nil {
		return err
	}
	if err := o.Checked(a.check(ctx)); err != nil {
		return err
	}

	if a.isNew {
		key, err := operator.NewKey()
		if err != nil {
			return err
		}
		if err := files.CreateSite(a.conf, key.Hex()); err != nil {
			return err
		}
	}

	err = a.start(ctx)
	if err != nil && ctx.Err() != nil {
		return errors.New("interrupted: run the command again to continue")
	}
	return err
}

// configure reads the site's configuration, or makes one.
func (a *attempt) configure(ctx context.Context) error {
	_, err := os.Stat(a.files.Config)
	a.isNew = errors.Is(err, fs.ErrNotExist)
	if a.isNew {
		if err := a.files.CheckNoSite(); err != nil {
			return err
		}
		a.conf, err = a.files.SiteConfig(a.SetupOptions)
		return err
	}
	if err != nil {
		return fmt.Errorf("%w (run the command as root, or choose a folder of your own with --data)", err)
	}

	if err := a.loadExisting(ctx); err != nil {
		return err
	}
	unlock, busy := filelock.Try(a.conf.Node.DataDir)
	unlock()
	a.wasRunning = busy
	return nil
}

// check looks only at what the remaining steps need, so that an outage elsewhere does not keep a site from starting.
func (a *attempt) check(ctx context.Context) []cli.Finding {
	var found []cli.Finding
	if a.lacksCertificate() {
		found = append(found, doctor.CertificateNeeds(ctx, a.conf)...)
	}
	if !a.wasRunning {
		found = append(found, doctor.FreePorts(a.conf)...)
	}
	if a.isNew {
		found = append(found, doctor.NewSiteNeeds(ctx, a.conf)...)
	}
	return found
}

// finish waits for the started node, and says what was made.
func (a *attempt) finish(ctx context.Context, state cli.SiteState) (cli.Site, error) {
	c, err := studio.Effective(a.conf)
	if err != nil {
		return cli.Site{}, err
	}

	site := cli.Site{URL: cmp.Or(c.Site.URL, c.Edge.PublicURL), Studio: c.Origin.PublicURL, Config: a.files.Config, CA: c.Cluster.TLS.CA,
		TokenFile: c.Origin.AdminTokenFile, State: state, Conf: c}

	api, err := a.connect()
	if err != nil {
		return site, err
	}
	defer api.CloseIdle()

	if err := a.awaitReady(ctx, api); err != nil {
		return site, err
	}
	if err := a.awaitCertificate(ctx, api); err != nil {
		return site, err
	}

	site.PayingAccount, err = payingAccount(c.Origin.Claims.KeyFile)
	if err != nil {
		return site, err
	}
	site.Invitation, err = inviteOwner(ctx, api, filepath.Join(filepath.Dir(c.Origin.AdminTokenFile), invitationFile))
	return site, err
}

// payingAccount returns the address of the key in a file, empty without a file.
func payingAccount(file string) (string, error) {
	if file == "" {
		return "", nil
	}

	text, err := textfile.ReadFile(file)
	if err != nil {
		return "", err
	}
	key, err := operator.KeyFromHex(strings.TrimSpace(string(text)))
	if err != nil {
		return "", fault.As("origin.claims.key_file", fault.Invalid, err)
	}
	return evm.Checksum(key.Address()), nil
}
