package restore

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/chown"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/node/damage"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/transfer/migrate"
)

// leaseWait outlasts the lease that a copy of the database, or a refused origin, has left behind.
const leaseWait = 10 * time.Second

var _ cli.Storage = Verbs{}

// Status implements cli.Storage. It changes nothing, and needs no lease.
func (Verbs) Status(ctx context.Context, c conf.Config) (out cli.StorageStatus, err error) {
	err = withStorage(c, func(d *data) error {
		if err := d.openRows(ctx, false); err != nil {
			return err
		}
		s, err := d.inspect(ctx)
		if out = statusOf(s); err != nil {
			return err
		}
		if d.conf.Origin.Content.URL == "" {
			out.Folder, err = d.surveyFolder(s)
			return err
		}
		swept, err := store.Survey(ctx, d.bucket())
		if err != nil {
			return err
		}
		pending, err := store.CountPending(ctx, d.bucket())
		out.Bucket = &cli.BucketSurvey{Objects: swept.Objects, Unknown: swept.Unreferenced, UnknownBytes: swept.Bytes, Pending: pending.Objects}
		if s.Hold == nil {
			out.Bucket.FirstDue, out.Bucket.LastDue = pending.First, pending.Last
		}
		if err != nil {
			return err
		}
		return d.describeReplication(ctx, &out)
	})
	return out, err
}

func (d *data) surveyFolder(s store.Status) (*cli.FolderSurvey, error) {
	published, err := catalog.PublishedIn(d.db)
	if err != nil {
		return nil, err
	}
	orphans, missing, err := store.Local{Blobs: d.blobs, Exists: catalog.Exists(d.db)}.Survey(published)
	out := &cli.FolderSurvey{Unknown: []cli.UnknownVideo{}, Missing: append([]model.VideoID{}, missing...), Due: s.Due}
	for _, o := range orphans {
		out.Unknown, out.UnknownBytes = append(out.Unknown, cli.UnknownVideo(o)), out.UnknownBytes+o.Bytes
	}
	return out, err
}

// Adopt implements cli.Storage.
func (Verbs) Adopt(ctx context.Context, c conf.Config) (adopted bool, err error) {
	err = withStorage(c, func(d *data) error {
		if d.conf.Origin.DatabaseFile != "" && isRunning(ctx, d.conf) { // it may use another database, whose lease says nothing here
			return fault.New("node/restore.Adopt", fault.Conflict, "an origin is running at %s (admin.addr): stop all origins first", d.conf.Admin.Addr)
		}
		if err := d.openRows(ctx, true); err != nil {
			return err
		}
		s, err := d.inspect(ctx)
		if err != nil {
			return err
		}
		reinstated, err := d.reinstate()
		if err != nil || !(s.Behind || reinstated) {
			return err
		}

		if _, _, err = d.content(ctx, store.Bucket{Trust: store.Adopt, MustClaim: true}); err == nil {
			s, err = d.inspect(ctx)
		}
		if err == nil && s.Behind {
			err = fault.New("node/restore.Adopt", fault.Unavailable, "the database is still behind: check that the data folder can be written, and that no origin is running")
		}
		adopted = err == nil
		return err
	})
	return adopted, err
}

// isRunning reports whether the node of this machine answers.
func isRunning(ctx context.Context, c conf.Config) bool {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+localAddress(c.Admin.Addr)+"/readyz", nil)
	if err != nil {
		return false
	}
	resp, err := (&http.Client{Timeout: 2 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}).Do(req)
	if err != nil {
		return false
	}
	_ = resp.Body.Close() // any answer will do
	return true
}

// Release implements cli.Storage.
func (Verbs) Release(ctx context.Context, c conf.Config) (ended *cli.DeletionHold, err error) {
	err = withStorage(c, func(d *data) (err error) {
		var hold *store.Hold
		if d.conf.Origin.Content.URL != "" {
			hold, err = store.ReleaseHold(ctx, d.bucket())
		} else if err = d.openRows(ctx, false); err == nil {
			hold, err = store.Local{Rows: d.db, Blobs: d.blobs, Exists: catalog.Exists(d.db)}.ReleaseHold(ctx)
		}
		ended = statusOf(store.Status{Hold: hold}).Hold
		return err
	})
	return ended, err
}

func statusOf(s store.Status) cli.StorageStatus {
	out := cli.StorageStatus{Behind: s.Behind}
	if s.Hold != nil {
		out.Hold = &cli.DeletionHold{Reason: s.Hold.Reason, Since: s.Hold.Since}
	}
	return out
}

// withStorage calls fn with the data of an origin, and closes what fn has opened of it.
func withStorage(c conf.Config, fn func(*data) error) error {
	log, err := logger()
	if err != nil {
		return err
	}
	if err := migrate.Settings(&c); err != nil {
		return err
	}
	d := &data{conf: c, log: log.WithOptions(zap.IncreaseLevel(zap.DPanicLevel))} // the command prints the outcome
	handBack := chown.Later(c.Node.DataDir, c.Origin.Content.URL)
	return errors.Join(fn(d), d.close(), handBack())
}

// openRows opens the database that lists the content, and the content if it is in the data folder.
func (d *data) openRows(ctx context.Context, write bool) (err error) {
	if d.conf.Origin.DatabaseFile != "" {
		return d.connect(ctx, write)
	}
	if err := damage.Find(d.conf).Err(); err != nil {
		return err
	}
	if _, err := os.Stat(filepath.Join(d.conf.Node.DataDir, "blobs")); err != nil {
		return fmt.Errorf("%s contains no origin data: %w", d.conf.Node.DataDir, err)
	}
	if d.db, err = d.local("db"); err == nil && d.conf.Origin.Content.URL == "" {
		d.blobs, err = d.local("blobs")
	}
	if err != nil {
		return fmt.Errorf("open the data folder, which needs the origin to be stopped: %w", err)
	}
	return nil
}

// connect opens the shared database. To write, it waits for the lease.
func (d *data) connect(ctx context.Context, write bool) error {
	engine, err := openEngine(ctx, d.conf, d.log)
	if postgres.IsReadOnly(err) && !write {
		engine, err = openWith(ctx, d.conf, postgres.Config{ReadOnly: true, Log: d.log})
		d.replica = engine
	}
	if err != nil {
		return err
	}
	d.db = kv.UseEngine(engine, d.log)
	if d.open = append(d.open, d.db); !write {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, leaseWait)
	defer cancel()
	if err := engine.Lead(ctx, nil); err != nil {
		return fault.New("node/restore.connect", fault.Conflict, "%s: stop all origins first", fault.Detail(err))
	}
	return nil
}

func openEngine(ctx context.Context, c conf.Config, log *zap.Logger) (*postgres.Engine, error) {
	return openWith(ctx, c, postgres.Config{Log: log})
}

// openWith fills in the connection string and the node's name.
func openWith(ctx context.Context, c conf.Config, cfg postgres.Config) (*postgres.Engine, error) {
	url, err := textfile.ReadFile(c.Origin.DatabaseFile)
	if err != nil {
		return nil, fault.As("origin.database_file", fault.Invalid, err)
	}

	cfg.URL = strings.TrimSpace(string(url))
	cfg.Node = string(c.Node.Name)
	engine, err := postgres.Open(ctx, cfg)
	return engine, fault.Wrap("origin.database_file", err)
}

func (d *data) bucket() store.Bucket {
	return store.Bucket{Content: d.conf.Origin.Content, Rows: d.db, Log: d.log}
}

func (d *data) inspect(ctx context.Context) (store.Status, error) {
	if d.conf.Origin.Content.URL == "" {
		return store.Local{Rows: d.db, Blobs: d.blobs, Log: d.log}.Inspect(ctx)
	}
	return store.Inspect(ctx, d.bucket())
}
