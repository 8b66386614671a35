package backup

import (
	"context"
	"slices"
	"strings"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/store"
)

// Databases are the databases of an origin, by their folder in the data folder. They are the same one if origins share it.
type Databases struct{ DB, Events *kv.DB }

// NodeSource returns the origin with a configuration as the source of a backup. It has the same groups of rows for every
// kind of database, so that a backup can be restored into any.
func NodeSource(c conf.Config, version string, d Databases, content *store.Store, title func(model.VideoID) (string, error)) Source {
	node, skipDB, skipEvents := c.Node.Name, SkipRow, func(string) bool { return false }
	if c.Origin.DatabaseFile != "" {
		node = model.EveryOrigin // whichever leads goes on with the others' backups
	}
	if d.DB == d.Events {
		skipDB = func(bucket string) bool { return SkipRow(bucket) || isEvent(bucket) }
		skipEvents = func(bucket string) bool { return !isEvent(bucket) }
	}
	return Source{Node: node, Version: version, Content: content,
		// An event moves from db to events, so this order misses none.
		Databases: []Database{{Name: "db", DB: d.DB, Skip: skipDB}, {Name: "events", DB: d.Events, Skip: skipEvents}},
		Title: func(id model.VideoID) string {
			t, err := title(id)
			if err != nil {
				return "" // it is only for messages
			}
			return t
		},
		Files: func() ([]File, error) { return NodeFiles(c) }}
}

// isEvent reports whether a bucket is in the database "events" of an origin that has its own databases: that of
// origin/events/event, origin/events/statistics and origin/events/webhook.
func isEvent(bucket string) bool {
	return slices.ContainsFunc([]string{"event", "statistics", "webhook"}, func(name string) bool { return bucket == name || strings.HasPrefix(bucket, name+"_") })
}

// Location returns how to reach the backups that a configuration names.
func Location(c conf.Backup, log *zap.Logger) objects.Config {
	return objects.Config{URL: c.URL, CredentialsFile: c.CredentialsFile, CAFile: c.CAFile, Env: conf.AWSVariables(),
		AccessKey: c.AccessKey, SecretKey: c.SecretKey, Dialer: c.Dialer(), Backups: true, Log: log}
}

// OpenPlace opens the archive that a configuration names. With create it makes a new one if there is none.
func OpenPlace(ctx context.Context, c conf.Backup, create bool, log *zap.Logger) (*Archive, error) {
	const op = "origin/transfer/backup.OpenPlace"
	key, err := textfile.ReadFile(c.KeyFile)
	if err != nil {
		return nil, fault.As(op, fault.Invalid, err)
	}
	if err := CheckKey(key); err != nil {
		return nil, fault.New(op, fault.Invalid, "%s: %s", c.KeyFile, fault.Detail(err))
	}
	target, err := objects.Open(Location(c, log))
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	return Open(ctx, Config{Objects: target, Key: key, Log: log}, create)
}

// CheckPlace returns an error if OpenPlace would fail because of the settings.
func CheckPlace(c conf.Backup) error {
	const op = "origin/transfer/backup.CheckPlace"
	if err := objects.Check(c.URL); err != nil {
		return fault.New(op, fault.Invalid, "backup.url: %s", fault.Detail(err))
	}
	key, err := textfile.ReadFile(c.KeyFile)
	if err == nil {
		err = CheckKey(key)
	}
	if err != nil {
		return fault.New(op, fault.Invalid, "backup.key_file: %s: 'streamgate backup key %s' makes a key", fault.Detail(err), c.KeyFile)
	}
	return nil
}
