package origin

import (
	"bytes"
	"context"
	"crypto/subtle"
	"net/http"
	"strings"
	"sync/atomic"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/transfer/backup"
)

// buildBackups adds the regular backups of this origin.
func (r *role) buildBackups() error {
	c := r.Conf.Backup
	r.parts.AddCheck(r.withoutBackups)
	if r.FileConf.Backup.URL != "" {
		if err := backup.CheckPlace(c); err != nil {
			return err
		}
		r.watchLifecycle("backups", conf.Content{URL: c.URL, CredentialsFile: c.CredentialsFile, CAFile: c.CAFile})
	}

	log := r.Log.Named("backup")
	source := backup.NodeSource(r.FileConf, r.Version, backup.Databases{DB: r.rows, Events: r.stream.db}, r.store, r.catalog.Title)
	source.Hold = r.uploads.HoldAll
	// Only older backups have the videos that the store has lost.
	mayPrune := func() bool { return r.history.MayDelete() && !r.checked.Library.LacksContent() }
	s, err := backup.NewService(backup.ServiceConfig{
		Open:     r.backupOpener(c),
		Revision: r.collectionsRevision,
		IsEmpty:  r.catalog.Empty() && r.collectionsRevision() == 0,
		Source:   source, Every: c.Every, Keep: c.Keep, MayPrune: mayPrune, Place: c.URL, State: r.rows.Bucket("backup"), Log: log,
	}, backup.NewMetrics(r.Metrics))
	if err != nil {
		return err
	}
	r.addIfActive("backups", s.Run)
	r.parts.AddCheck(s.Check)
	r.checked.Backups = s
	r.parts.Backups, err = withToken(r.Conf, s)
	return err
}

// collectionsRevision has a new collection backed up soon, because a restore cannot always find it.
func (r *role) collectionsRevision() int {
	if r.passes == nil {
		return 0
	}
	return r.passes.Collections.Revision()
}

// checkLivePayments fails while the site must take no real money.
func (r *role) checkLivePayments() error {
	if r.checked.Backups.Choice() != backup.Awaited {
		return nil
	}
	return fault.New("node/origin", fault.Conflict, "this site takes no real money before its first backup: an owner sets up backups, "+
		"or declines them, under Setup in the studio or with 'streamgate backup decline'")
}

// backupOpener returns backup.ServiceConfig.Open, which is nil without a destination.
func (r *role) backupOpener(c conf.Backup) func(context.Context) (*backup.Archive, error) {
	if c.URL == "" {
		return nil
	}
	return func(ctx context.Context) (*backup.Archive, error) {
		return backup.OpenPlace(ctx, c, true, r.Log.Named("backup"))
	}
}

// withoutBackups warns once an origin that makes no backups has videos to lose.
func (r *role) withoutBackups() []health.Reason {
	if r.checked.Backups.IsOn() || r.checked.Backups.Choice() == backup.Declined || r.catalog.Empty() {
		return nil
	}

	fix := "Set backup.url and backup.key_file (docs/runbooks/restore.md)"
	if r.Conf.Origin.StudioSetup {
		fix = "Enter a bucket under Setup in the studio, or set backup.url (docs/runbooks/restore.md)"
	}
	return []health.Reason{{Code: "backups-off", Warning: true, Says: "this origin has videos, but backups are off", Fix: fix}}
}

// backupsOf answers on an origin that stands by: the one that leads makes the backups.
func backupsOf(leader *atomic.Pointer[postgres.Leader]) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		name := "another origin"
		if l := leader.Load(); l != nil {
			name = "the origin " + l.Node
		}
		fault.WriteProblem(w, fault.ProblemOf(fault.New("node/origin.backupsOf", fault.Conflict, "%s leads and makes the backups: run the command there", name)))
	})
}

// withToken lets only callers with the admin token use a handler of the admin port.
func withToken(c conf.Config, h http.Handler) (http.Handler, error) {
	token, err := textfile.ReadFile(c.Origin.AdminTokenFile)
	if err != nil {
		return nil, fault.As("origin.admin_token_file", fault.Invalid, err)
	}
	token = bytes.TrimSpace(token)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		got, is := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
		if !is || subtle.ConstantTimeCompare([]byte(got), token) != 1 {
			http.Error(w, "want the admin token", fault.HTTPStatus(fault.Unauthorized))
			return
		}
		h.ServeHTTP(w, r)
	}), nil
}
