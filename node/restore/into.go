package restore

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/chown"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/node/passive"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/transfer/backup"
	"github.com/streamgate/streamgate/origin/transfer/replica"
)

// serviceUser is the user of the packages' service.
const serviceUser = "streamgate"

// Restore implements cli.Backups. The configuration is written last: a node exists once it has one.
func (v Verbs) Restore(ctx context.Context, from conf.Backup, o cli.RestoreOptions, watch func(cli.BackupProgress)) (r cli.Restored, err error) {
	a, err := open(ctx, from, false)
	if err != nil {
		return r, err
	}
	s, err := a.Find(ctx, model.NodeName(o.Node), o.Backup)
	if err != nil {
		return r, err
	}
	log, err := logger()
	if err != nil {
		return r, err
	}
	n := &node{ctx: ctx, environ: v.Environ, config: conf.SystemFile, embedded: o.Embedded, from: from, log: log}
	if o.DataDir != "" {
		if n.dir, err = filepath.Abs(o.DataDir); err != nil {
			return r, err
		}
		n.config = filepath.Join(n.dir, backup.ConfigFile)
	}
	if err := n.checkNew(); err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, n.data.close()) }()
	missing, err := a.Restore(ctx, s, backup.Target{File: n.file, Database: n.database, Content: n.content}, o.Partly, to(watch))
	if err == nil {
		err = n.finish()
	}
	if err != nil {
		if n.root != nil {
			err = fmt.Errorf("%w\nnothing was started; before you try again, delete what was restored: %s", err, strings.Join(n.created(), ", "))
		}
		return r, err
	}
	r = cli.Restored{Backup: cli.Backup(s.Summary()), Config: n.config, Problems: problems(missing), BackupsOff: !n.makesBackups, Passive: n.whyPassive,
		Hold: statusOf(store.Status{Hold: n.data.history.Held()}).Hold}
	r.Backup.Node = string(n.conf.Node.Name) // those of origins that share a database have no node
	return r, nil
}

// node is a node that is being restored.
type node struct {
	ctx      context.Context //nolint:containedctx // of the call, for backup.Target
	dir      string          // for all files; empty for the places that they had
	config   string          // file
	embedded bool            // everything is in the data folder
	from     conf.Backup     // with the files that the operator has passed
	environ  []string
	log      *zap.Logger

	yaml   bytes.Buffer
	conf   conf.Config
	root   *os.Root // the data folder
	data   data
	bucket objects.Store   // with the content; nil if it is in the data folder
	files  []string        // and new folders, outside the data folder
	theirs map[string]bool // settings of files that variables name
	kept   []string        // files that existed

	original   passive.Original
	whyPassive string

	makesBackups bool
	newFolders   []string // for data and content
	newBucket    bool     // it had no content before
}

// created lists what an unfinished restore leaves behind.
func (n *node) created() []string {
	out := append([]string{n.conf.Node.DataDir}, n.files...)
	if n.dir != "" {
		out = []string{n.dir}
	}
	if n.conf.Origin.DatabaseFile != "" && n.data.db != nil {
		out = append(out, "the tables of the PostgreSQL database")
	}
	if n.bucket != nil && n.newBucket {
		out = append(out, "the content of "+n.bucket.String())
	}
	return out
}

// checkNew fails if there is a node.
func (n *node) checkNew() error {
	if n.dir != "" {
		return empty(n.dir)
	}
	if _, err := os.Stat(n.config); !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s exists, so this machine has a node already: nothing was changed. "+
			"If nobody needs that node, delete it first (docs/packages.md#remove). To try a copy instead, use --data", n.config)
	}
	return nil
}

// empty fails if a folder has any files.
func empty(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if len(entries) > 0 {
		return fmt.Errorf("%s has files, for example %s: nothing was changed. Choose a new folder, or delete it if nobody needs it", dir, entries[0].Name())
	}
	return nil
}

// readConfig reads the configuration, applies the variables and creates the data folder.
func (n *node) readConfig() (err error) {
	n.conf = conf.Default()
	if err := conf.Parse(n.yaml.Bytes(), &n.conf); err != nil {
		return err
	}
	n.original = passive.OriginalOf(n.conf)
	if n.dir != "" || n.embedded { // a copy must not change the data of the original
		n.conf.Origin.DatabaseFile, n.conf.Origin.Content = "", conf.Content{}
	}
	var variables conf.Config
	for _, c := range []*conf.Config{&n.conf, &variables} {
		if err := conf.ApplyVariables(n.environ, c); err != nil {
			return err
		}
	}
	n.theirs = map[string]bool{}
	for setting, path := range backup.Paths(&variables) {
		n.theirs[setting] = *path != ""
	}
	if n.embedded && n.conf.Origin.DatabaseFile+n.conf.Origin.Content.URL != "" {
		return fault.New("node/restore.readConfig", fault.Invalid, "--embedded and the variables for a database or a bucket contradict each other")
	}
	if n.dir != "" {
		n.conf.Node.DataDir, n.conf.Backup.URL = filepath.Join(n.dir, "data"), ""
	}
	if n.conf.Origin.DatabaseFile != "" { // say now what finish would say after the database is full
		if err := n.conf.Validate(); err != nil {
			return err
		}
	}

	n.newFolders = chown.Missing(n.conf.Node.DataDir, n.conf.Origin.Content.URL)
	if err := empty(n.conf.Node.DataDir); err != nil {
		return err
	}
	if err := os.MkdirAll(n.conf.Node.DataDir, 0o700); err != nil {
		return err
	}
	n.root, err = os.OpenRoot(n.conf.Node.DataDir)
	return err
}

// database implements backup.Target.
func (n *node) database(name string) (*kv.DB, error) {
	if n.data.db == nil {
		if err := n.checkBucket(); err != nil {
			return nil, err
		}
		d, err := openData(n.ctx, n.conf, n.log)
		if err == nil && n.conf.Origin.DatabaseFile != "" {
			err = isEmpty(d.db)
		}
		if err != nil {
			return nil, errors.Join(err, d.close())
		}
		n.data = d
	}
	switch name {
	case "db":
		return n.data.db, nil
	case "events":
		return n.data.events, nil
	}
	return nil, fault.New("node/restore.database", fault.Unsupported, "this release has no database %q: use the release that made the backup", name)
}

// checkBucket notes whether the bucket is in use. A copy needs one of its own, because the original may go on.
func (n *node) checkBucket() error {
	at := n.conf.Origin.Content
	if at.URL == "" {
		return nil
	}
	err := store.CheckUnused(n.ctx, store.Bucket{Content: at, Log: n.log})
	if n.newBucket = err == nil; n.newBucket || n.dir == "" {
		return nil
	}
	if fault.KindOf(err) != fault.Conflict {
		return err
	}
	return fault.At("node/restore.checkBucket", fault.Conflict, "origin.content.url", "--data restores a copy, which cannot share the bucket of an origin. The bucket is unchanged: leave it as it is. "+
		"To replace the origin, stop all origins and run the command without --data. To try the backup, set STREAMGATE_ORIGIN_CONTENT_URL to an empty bucket or prefix")
}

// isEmpty fails if a database has data.
func isEmpty(db *kv.DB) error {
	return db.Export(func(bucket string) bool { return bucket == kv.ProbeBucket }, func(row kv.StoredRow) error {
		return fault.At("node/restore.isEmpty", fault.Conflict, "origin.database_file",
			"the database already contains origin data, such as %q: nothing in it was changed. Use an empty one", row.Bucket())
	})
}

// content implements backup.Target. Nothing is restored into a bucket of which it is not known whether it belongs to another
// origin.
func (n *node) content() (out *store.Store, err error) {
	if err := replica.Forget(n.data.db); err != nil {
		return nil, err
	}

	copied := n.dir != "" // the original may go on
	if copied {
		if err := store.Detach(n.data.db); err != nil {
			return nil, err
		}
	}
	out, n.bucket, err = n.data.content(n.ctx, store.Bucket{Restoring: !copied, Trust: store.Adopt, MustClaim: true})
	if err != nil && n.conf.Origin.DatabaseFile != "" { // only the rows said which bucket is theirs
		if cerr := clearRows(n.data.db); cerr != nil {
			return nil, errors.Join(err, cerr)
		}
		n.data.db = nil
	}
	return out, err
}

// clearRows empties a database that was empty before the restore, so that the next attempt can use it.
func clearRows(db *kv.DB) error {
	buckets, err := db.Buckets()
	for err == nil && len(buckets) > 0 {
		var rows []kv.StoredRow
		var next []byte
		if rows, next, err = db.Page(buckets[0], nil, nil); err != nil {
			break
		}
		keys := make([][]byte, len(rows))
		for i, r := range rows {
			keys[i] = r.Key
		}
		if err = db.Remove(keys); next == nil {
			buckets = buckets[1:]
		}
	}
	return err
}

// finish writes the configuration, and gives the files to the service.
func (n *node) finish() error {
	if n.conf.Origin.DatabaseFile != "" {
		if err := upload.Share(n.ctx, filepath.Join(n.conf.Node.DataDir, "uploads"), n.bucket); err != nil {
			return err
		}
	}
	if err := errors.Join(n.data.close(), n.root.Close()); err != nil {
		return err
	}
	if err := n.conf.Validate(); err != nil {
		return err
	}
	if err := n.settleBackups(); err != nil {
		return err
	}
	if err := n.markRestored(); err != nil {
		return err
	}
	b, err := conf.WriteChanged(n.conf)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(n.config), 0o755); err != nil {
		return err
	}
	if err := conf.WriteSecret(n.config, b); err != nil {
		return err
	}
	n.files = append(n.files, n.config)
	if n.dir != "" {
		return nil
	}
	return n.handOver()
}

// settleBackups finds out whether the restored node makes backups. A copy must not write to the bucket that was entered
// in the original's studio.
func (n *node) settleBackups() error {
	saved, err := studio.Read(n.conf)
	if err != nil {
		return err
	}

	if n.dir != "" && saved.Backups != nil {
		saved.Backups = nil
		saved.ChangedAt = saved.ChangedAt.Add(time.Millisecond) // newer than the copy in a shared database
		if err := saved.Write(n.conf); err != nil {
			return err
		}
	}

	n.makesBackups = saved.Apply(n.conf).Backup.URL != ""
	return nil
}

// handOver gives the files to the user that the service runs as, if there is one.
func (n *node) handOver() error {
	u, err := user.Lookup(serviceUser)
	if unknown := user.UnknownUserError(""); errors.As(err, &unknown) {
		return nil
	}
	if err != nil {
		return err
	}
	uid, uerr := strconv.Atoi(u.Uid)
	gid, gerr := strconv.Atoi(u.Gid)
	if err := errors.Join(uerr, gerr); err != nil {
		return err
	}
	for _, path := range append(n.files, n.conf.Node.DataDir) {
		if err := os.Lchown(path, uid, gid); err != nil {
			return err
		}
	}
	for _, path := range n.kept {
		info, err := os.Stat(path)
		if err == nil && info.Mode().Perm()&0o004 == 0 { // a public file, such as the system's CAs, keeps its owner
			err = os.Chown(path, uid, -1)
		}
		if err != nil {
			return err
		}
	}

	if err := chown.GiveBack(n.conf.Node.DataDir, n.newFolders...); err != nil {
		return err
	}
	return giveBack(n.conf.Node.DataDir, n.conf.Origin.Content.URL)
}
