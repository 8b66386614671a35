// Package restore implements `streamgate backup`: it creates backups of nodes on this machine, and
// lists, checks, restores and activates them. It also implements `streamgate storage`, which brings back an older database.
package restore

import (
	"context"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/origin/transfer/backup"
)

// Verbs implements cli.Backups.
type Verbs struct {
	Version string   // release of this program
	Environ []string // variables that change settings of restored nodes
}

var _ cli.Backups = Verbs{}

// open opens the archive at a backup location.
func open(ctx context.Context, from conf.Backup, create bool) (*backup.Archive, error) {
	log, err := logger()
	if err != nil {
		return nil, err
	}
	return backup.OpenPlace(ctx, from, create, log)
}

// logger returns a logger for the terminal, without stack traces.
func logger() (*zap.Logger, error) {
	log, err := obs.NewLogger("console", "warn")
	if err != nil {
		return nil, err
	}
	return log.WithOptions(zap.AddStacktrace(zap.DPanicLevel)), nil
}

// List implements cli.Backups.
func (Verbs) List(ctx context.Context, from conf.Backup, node string) ([]cli.Backup, error) {
	a, err := open(ctx, from, false)
	if err != nil {
		return nil, err
	}
	ids, err := a.List(ctx, model.NodeName(node))
	if err != nil {
		return nil, err
	}
	out := []cli.Backup{}
	for _, id := range ids {
		s, err := a.Snapshot(ctx, id)
		if err != nil {
			return nil, err
		}
		out = append(out, cli.Backup(s.Summary()))
	}
	return out, nil
}

// Verify implements cli.Backups.
func (Verbs) Verify(ctx context.Context, from conf.Backup, o cli.VerifyOptions, watch func(cli.BackupProgress)) (cli.BackupCheck, error) {
	a, err := open(ctx, from, false)
	if err != nil {
		return cli.BackupCheck{}, err
	}
	s, err := a.Find(ctx, model.NodeName(o.Node), o.Backup)
	if err != nil {
		return cli.BackupCheck{}, err
	}
	c, err := a.Verify(ctx, s, o.ReadAll, o.RemoveDamaged, to(watch))
	return cli.BackupCheck{Backup: cli.Backup(s.Summary()), Objects: c.Objects, Bytes: c.Bytes, Problems: problems(c.Problems), More: c.More}, err
}

func to(watch func(cli.BackupProgress)) backup.Report {
	return func(p backup.Progress) { watch(cli.BackupProgress(p)) }
}

func problems(all []backup.Problem) []cli.BackupProblem {
	out := []cli.BackupProblem{}
	for _, p := range all {
		out = append(out, cli.BackupProblem{Kind: string(p.Kind), Name: p.Name, Title: p.Title, Object: p.Object, Says: p.Says, Text: p.String()})
	}
	return out
}
