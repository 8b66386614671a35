package migrate

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/store"
)

// claimTime is how long a move waits for the database. After a crash, this origin still seems to use it for some
// seconds.
const claimTime = 15 * time.Second

// Rows in the database: which move is filling it, and the name of the origin that has moved there.
var markKey, formerKey = []byte("moving in"), []byte("former origin")

// Destination is a database and a bucket that an origin moves to. The origin leads the database.
type Destination struct {
	Engine  *postgres.Engine
	Rows    *kv.DB
	Objects objects.Store
	// Backend and Content are nil until the bucket belongs to the database, and if the origin's content is there
	// already.
	Backend store.Backend
	Content *store.Store
	at      conf.Content
	log     *zap.Logger
}

// Open connects to the destination that the configuration names, and makes this origin its leader.
func Open(ctx context.Context, c conf.Config, log *zap.Logger) (d *Destination, err error) {
	const op = "origin/transfer/migrate.Open"
	url, err := textfile.ReadFile(c.Origin.DatabaseFile)
	if err != nil {
		return nil, fault.New(op, fault.Invalid, "read the connection string file: %w", err)
	}
	at := c.Origin.Content
	d = &Destination{at: at, log: log}
	d.Engine, err = postgres.Open(ctx, postgres.Config{URL: strings.TrimSpace(string(url)), Node: string(c.Node.Name),
		Address: c.Cluster.Advertised(c.Cluster.PeerAddr), Log: log.Named("database")})
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	waiting, cancel := context.WithTimeout(ctx, claimTime)
	defer cancel()
	if err := d.Engine.Lead(waiting, nil); err != nil {
		return nil, errors.Join(fault.New(op, fault.Conflict, "another origin uses the database: stop it until this one has moved (%s)", fault.Detail(err)), d.Engine.Close())
	}
	d.Rows = kv.UseEngine(d.Engine, log)
	if d.Objects, err = objects.Open(objects.Config{URL: at.URL, CredentialsFile: at.CredentialsFile, CAFile: at.CAFile, Env: conf.AWSVariables(), Log: log}); err != nil {
		return nil, errors.Join(fault.Wrap(op, err), d.Engine.Close())
	}
	return d, nil
}

// Close disconnects, so that other origins can lead.
func (d *Destination) Close() error { return d.Engine.Close() }

// check fails if there is data of anything but the move with an id. KeepContent says that the origin's content is in
// the bucket already.
func (d *Destination) check(ctx context.Context, id string, keepContent bool) error {
	const op = "origin/transfer/migrate.check"
	was, err := d.Rows.Bucket(sharedBucket).Get(markKey)
	begun := err == nil && string(was) == id // by an earlier run
	switch {
	case err == nil && !begun:
		return fault.New(op, fault.Conflict, "another origin has begun to move into this database: finish that, or name an empty database")
	case err != nil && fault.KindOf(err) != fault.NotFound:
		return fault.Wrap(op, err)
	case err != nil:
		if err := d.checkNoRows(); err != nil {
			return err
		}
	}
	if keepContent {
		return nil
	}
	if begun { // the bucket can be another one than in the earlier run
		switch _, err := d.Objects.Head(ctx, store.OwnerObject); {
		case err == nil:
			return d.openContent(ctx)
		case fault.KindOf(err) != fault.NotFound:
			return fault.Wrap(op, err)
		}
	}
	return d.checkNoObjects(ctx)
}

// checkNoRows fails if the database has data of other origins.
func (d *Destination) checkNoRows() error {
	const op = "origin/transfer/migrate.checkNoRows"
	names, err := d.Rows.Buckets()
	if err != nil {
		return fault.Wrap(op, err)
	}
	for _, name := range names {
		if moves(name) || name == sharedBucket {
			return fault.New(op, fault.Conflict, "the database has data of other origins (%q): name an empty database", name)
		}
	}
	return nil
}

// checkNoObjects fails if anything is in the bucket.
func (d *Destination) checkNoObjects(ctx context.Context) error {
	const op = "origin/transfer/migrate.checkNoObjects"
	for o, err := range d.Objects.List(ctx, "", "") {
		if err != nil {
			return fault.Wrap(op, err)
		}
		return fault.New(op, fault.Conflict, "%s has data already, for example %q: name an empty bucket or folder, or another prefix in the bucket", d.Objects, o.Name)
	}
	return nil
}

// claim marks the destination, which was checked, as being filled by a move.
func (d *Destination) claim(ctx context.Context, id string, keepContent bool) error {
	if err := d.Rows.Bucket(sharedBucket).Put(markKey, []byte(id)); err != nil || keepContent {
		return fault.Wrap("origin/transfer/migrate.claim", err)
	}
	return d.openContent(ctx)
}

// openContent makes the bucket belong to the database. It fails if it belongs to another one.
func (d *Destination) openContent(ctx context.Context) error {
	const op = "origin/transfer/migrate.openContent"
	backend, _, err := store.OpenBucket(ctx, store.Bucket{Content: d.at, Rows: d.Rows, MustClaim: true, Log: d.log})
	if err != nil {
		return fault.Wrap(op, err)
	}
	d.Backend = backend
	d.Content, err = store.New(store.Config{Verify: true}, backend, store.NewMetrics(prometheus.NewRegistry()))
	return fault.Wrap(op, err)
}

// probe checks that objects can be stored and deleted.
func (d *Destination) probe(ctx context.Context) error {
	const name = "uploads/probe"
	if err := d.Objects.Put(ctx, name, strings.NewReader("probe"), 5, nil); err != nil {
		return err
	}
	return d.Objects.Delete(ctx, name)
}

// Enter is called whenever an origin begins to lead a database. It fails while a move fills it, and finishes the move
// of this origin.
func Enter(rows *kv.DB, n conf.Node) (State, error) {
	const op = "origin/transfer/migrate.Enter"
	s, err := ReadState(n.DataDir)
	if err != nil {
		return s, err
	}
	mark := rows.Bucket(sharedBucket)
	switch id, err := mark.Get(markKey); {
	case err != nil && fault.KindOf(err) != fault.NotFound:
		return s, fault.Wrap(op, err)
	case err == nil && (!s.Moved() || string(id) != s.ID):
		return s, fault.At(op, fault.Conflict, "origin.database_file", "an origin is moving into this database: start this one when 'streamgate migrate' has finished there")
	case err == nil:
		err := rows.Update(func(t *kv.Txn) error {
			return errors.Join(t.Put(mark, formerKey, []byte(n.Name)), t.Delete(mark, markKey))
		})
		if err != nil {
			return s, fault.Wrap(op, err)
		}
	}
	if !s.Moved() || s.Started {
		return s, nil
	}
	// The uploads are in the bucket. Their folder belongs to the old data from now on.
	err = os.Rename(filepath.Join(n.DataDir, "uploads"), filepath.Join(n.DataDir, formerUploads))
	if err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, fs.ErrExist) { // it exists after an earlier move
		return s, fault.As(op, fault.Unavailable, err)
	}
	s.Started = true
	return s, s.write(n.DataDir)
}

// Former returns the name of the origin that has moved into a database, empty if none has.
func Former(rows *kv.DB) (model.NodeName, error) {
	name, err := rows.Bucket(sharedBucket).Get(formerKey)
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return "", fault.Wrap("origin/transfer/migrate.Former", err)
	}
	return model.NodeName(name), nil
}
