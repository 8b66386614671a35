package migrate

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/internal/process/chown"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/node/damage"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/transfer/migrate"
)

// stopped moves an origin that does not run.
func stopped(ctx context.Context, c conf.Config, to migrate.Target, dryRun bool, report func(migrate.Progress)) (st migrate.Status, err error) {
	if err := damage.Find(c).Err(); err != nil {
		return st, err
	}

	state, err := migrate.ReadState(c.Node.DataDir)
	if err != nil || state.Moved() {
		return migrate.Status{State: migrate.Done, Summary: &state.Summary, Target: &state.Target}, err
	}
	log, err := obs.NewLogger("console", "warn")
	if err != nil {
		return st, err
	}
	log = log.WithOptions(zap.AddStacktrace(zap.DPanicLevel))
	defer func() {
		dirs := []string{c.Node.DataDir}
		// A folder that was refused has files of others.
		if state, _ := migrate.ReadState(c.Node.DataDir); state.Target == to || dryRun && err == nil {
			dirs = append(dirs, to.ContentURL)
		}
		err = errors.Join(err, chown.GiveBack(c.Node.DataDir, dirs...))
	}()
	d, err := open(ctx, c, log)
	defer func() { err = errors.Join(err, d.close()) }()
	if err != nil {
		return st, fmt.Errorf("the node does not answer at %s (admin.addr), and its data cannot be opened: %w", c.Admin.Addr, err)
	}
	if dryRun {
		sum, err := migrate.Check(ctx, c, to, d.origin, log)
		return migrate.Status{State: migrate.Checked, Summary: &sum}, err
	}
	place, sum, err := migrate.Run(ctx, c, to, d.origin, log, report)
	if err != nil {
		return st, err
	}
	return migrate.Status{State: migrate.Done, Summary: &sum, Target: &to}, place.Close()
}

// data is the data folder of a stopped origin.
type data struct {
	databases []*kv.DB
	origin    migrate.Origin
}

func (d *data) close() (err error) {
	for _, db := range d.databases {
		err = errors.Join(err, db.Close())
	}
	return err
}

func open(ctx context.Context, c conf.Config, log *zap.Logger) (*data, error) {
	d := &data{}
	if _, err := os.Stat(filepath.Join(c.Node.DataDir, "blobs")); err != nil {
		return d, fmt.Errorf("%s contains no origin data: %w", c.Node.DataDir, err)
	}
	for _, name := range []string{"db", "events", "blobs"} {
		db, err := kv.Open(kv.Config{Dir: filepath.Join(c.Node.DataDir, name), Sync: true, Reserve: c.Node.MinFreeBytes, Log: log})
		if err != nil {
			return d, err
		}
		d.databases = append(d.databases, db)
	}
	rows, mover := d.databases[0].Movable()
	events, eventMover := d.databases[1].Movable()
	d.origin.Databases = []migrate.Database{{DB: rows, Mover: mover}, {DB: events, Mover: eventMover}}
	blobs := d.databases[2]
	var backend store.Backend
	if at := c.Origin.Content; at.URL == "" {
		var err error
		if d.origin.History, err = (store.Local{Rows: d.databases[0], Blobs: blobs, Exists: catalog.Exists(rows), Log: log}).Open(ctx); err != nil {
			return d, err
		}
		d.origin.ContentMover = store.NewMover(store.NewKV(blobs, "blob"))
		d.origin.ContentBytes = func() (sum int64, err error) {
			err = blobs.Bucket("blob").Sizes(func(_ []byte, size int64) { sum += size })
			return sum, err
		}
		backend = d.origin.ContentMover
	} else {
		var err error
		if backend, _, err = store.OpenBucket(ctx, store.Bucket{Content: at, Rows: rows, MustClaim: true, Log: log}); err != nil {
			return d, err
		}
	}
	var err error
	if d.origin.Content, err = store.New(store.Config{Verify: true}, backend, store.NewMetrics(prometheus.NewRegistry())); err != nil {
		return d, err
	}
	videos, err := catalog.Open(catalog.Config{}, rows)
	if err != nil {
		return d, err
	}
	d.origin.Title = func(id model.VideoID) string {
		title, _ := videos.Title(id) // it is only for messages
		return title
	}
	d.origin.Uploads, err = upload.New(upload.Config{Dir: filepath.Join(c.Node.DataDir, "uploads"), Log: log}, noEvents{}, upload.NewMetrics(prometheus.NewRegistry()))
	return d, err
}

// noEvents receives the events of a server without requests.
type noEvents struct{}

func (noEvents) Created(context.Context, upload.Info) (model.VideoID, error) {
	return "", fault.New("node/migrate.Created", fault.Unsupported, "the origin is not running")
}
func (noEvents) Progress(upload.Info)                         {}
func (noEvents) Completed(context.Context, upload.Info) error { return nil }
func (noEvents) Terminated(upload.Info)                       {}
