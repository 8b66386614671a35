// Package migrate implements `streamgate migrate`, which moves this machine's origin to a database and a
// bucket that other origins can share. A running origin migrates itself on request; a stopped one is
// migrated directly.
package migrate

import (
	"context"
	"errors"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/transfer/migrate"
)

const (
	// askEvery is how often a running node is asked for its progress.
	askEvery = 300 * time.Millisecond
	// patience is how long a node may be away, because it starts again.
	patience = time.Minute
	// stopTime is how long a node may take to stop a move.
	stopTime = 30 * time.Second
)

// Verbs implements cli.Migrations.
type Verbs struct{}

var _ cli.Migrations = Verbs{}

// Migrate implements cli.Migrations.
func (Verbs) Migrate(ctx context.Context, file string, c conf.Config, to cli.MigrationTarget, dryRun bool, watch func(cli.MigrationProgress)) (cli.Migration, error) {
	target := migrate.Target{DatabaseFile: to.DatabaseFile, ContentURL: to.ContentURL,
		CredentialsFile: to.CredentialsFile, CAFile: to.CAFile}
	n, err := newNode(c)
	if err != nil {
		return cli.Migration{}, err
	}
	report := func(p migrate.Progress) {
		watch(cli.MigrationProgress{Step: p.Step, Done: p.Done, Total: p.Total, Bytes: p.Step == migrate.Content || p.Step == migrate.Uploads})
	}
	st, err := n.move(ctx, migrate.Request{Target: target, DryRun: dryRun, Force: to.Force}, report)
	if errors.Is(err, syscall.ECONNREFUSED) {
		st, err = stopped(ctx, c, target, dryRun, report)
	}
	if err != nil {
		return cli.Migration{}, err
	}
	out := cli.Migration{Moved: st.State == migrate.Done, Videos: st.Summary.Videos, Uploads: st.Summary.Uploads, Content: st.Summary.Content, Rows: st.Summary.Rows,
		Sent: st.Summary.Sent, Held: st.Summary.Held, Config: file, Data: c.Node.DataDir}
	if !out.Moved {
		return out, nil
	}
	at := st.Target
	err = conf.Edit(file, conf.Setting{Path: "origin.database_file", Value: at.DatabaseFile}, conf.Setting{Path: "origin.content.url", Value: at.ContentURL},
		conf.Setting{Path: "origin.content.credentials_file", Value: at.CredentialsFile}, conf.Setting{Path: "origin.content.ca_file", Value: at.CAFile})
	if err != nil {
		err = fault.New("node/migrate", fault.KindOf(err),
			"the origin has migrated and is running, but its configuration was not updated: add origin.database_file %q and origin.content.url %q (%w)",
			at.DatabaseFile, at.ContentURL, err)
	}
	return out, err
}
