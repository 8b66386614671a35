package backup

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// ConfigFile is the name of the configuration in a backup.
	ConfigFile = "streamgate.yaml"
	// DataFiles is the folder for files of the data folder, SecretFiles for others beside the node's
	// certificate, and settingFiles for those that settings name.
	DataFiles    = "data/"
	SecretFiles  = "secrets/"
	settingFiles = "settings/"
	// masterKey is the setting with the file without which no video of a backup can be played.
	masterKey = "origin.master_key_file"
)

// madeAgain are parts of the data folder that are not copied as files: databases, what the node makes
// again, and what is left from before the origin moved to a shared database.
var madeAgain = []string{"db", "events", "blobs", "index", "cache", "work", "checks", "moved.json", "uploads-before-move"}

// NodeFiles lists the files that a node needs besides its databases: its configuration with all
// variables applied, the files that settings name, and those in its data folder.
func NodeFiles(c conf.Config) ([]File, error) {
	const op = "origin/transfer/backup.NodeFiles"
	var err error
	if c.Node.DataDir, err = filepath.Abs(c.Node.DataDir); err != nil {
		return nil, fault.Wrap(op, err)
	}
	var named []File
	settings := Paths(&c)
	known := map[string]bool{}
	for _, setting := range sortedKeys(settings) {
		p := settings[setting]
		if *p == "" {
			continue
		}
		if *p, err = filepath.Abs(*p); err != nil {
			return nil, fault.Wrap(op, err)
		}
		info, err := os.Stat(*p)
		if errors.Is(err, fs.ErrNotExist) && setting != masterKey {
			continue
		}
		if err != nil {
			return nil, fault.New(op, fault.Invalid, "%s: %w", setting, err)
		}
		if !info.Mode().IsRegular() || known[*p] {
			continue // a certificate and its key can be one file
		}
		known[*p] = true
		named = append(named, File{Name: settingFiles + setting, Setting: setting, path: *p})
	}
	// Certificates of a CA that was replaced, for nodes that were away then.
	former, err := filepath.Glob(filepath.Join(filepath.Dir(c.Cluster.TLS.Cert), "*-former.pem"))
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	for _, path := range former {
		named = append(named, File{Name: SecretFiles + filepath.Base(path), path: path})
	}

	unusedKey := filepath.Join(filepath.Dir(c.Cluster.TLS.Cert), conf.PayingKeyFile)
	if _, err := os.Stat(unusedKey); err == nil && c.Origin.Claims.KeyFile == "" {
		named = append(named, File{Name: SecretFiles + conf.PayingKeyFile, path: unusedKey})
		known[unusedKey] = true
	}

	yaml, err := conf.WriteChanged(c)
	if err != nil {
		return nil, err
	}
	out := append([]File{{Name: ConfigFile, data: yaml}}, named...)
	for _, url := range []string{c.Backup.URL, c.Origin.Content.URL} { // they can be folders
		known[filepath.Clean(strings.TrimPrefix(url, "file://"))] = true
	}
	for _, name := range madeAgain {
		known[filepath.Join(c.Node.DataDir, name)] = true
	}
	err = below(c.Node.DataDir, known, func(path string) error {
		rel, err := filepath.Rel(c.Node.DataDir, path)
		out = append(out, File{Name: DataFiles + filepath.ToSlash(rel), path: path})
		return err
	})
	return out, fault.Wrap(op, err)
}

// below calls fn with the files below a folder, except for the paths in skip. Subfolders come first: an
// upload's bytes are in one, and the files beside it say how many of them are valid.
func below(dir string, skip map[string]bool, fn func(path string) error) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) { // deleted meanwhile
		return nil
	}
	if err != nil {
		return err
	}
	slices.SortStableFunc(entries, func(a, b fs.DirEntry) int {
		switch {
		case a.IsDir() == b.IsDir():
			return 0
		case a.IsDir():
			return -1
		}
		return 1
	})
	for _, e := range entries {
		path := filepath.Join(dir, e.Name())
		switch {
		case skip[path]:
		case e.IsDir():
			err = below(path, skip, fn)
		case e.Type().IsRegular():
			err = fn(path)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// Paths returns the settings that name one file each, such as "origin.master_key_file".
func Paths(c *conf.Config) map[string]*string {
	out := map[string]*string{}
	addPaths(reflect.ValueOf(c).Elem(), "", out)
	return out
}

func addPaths(v reflect.Value, prefix string, out map[string]*string) {
	pair := v.Type() == reflect.TypeFor[conf.TLS]() || v.Type() == reflect.TypeFor[conf.KeyPair]()
	for i := range v.NumField() {
		name, _, _ := strings.Cut(v.Type().Field(i).Tag.Get("yaml"), ",")
		switch f := v.Field(i); {
		case f.Kind() == reflect.Struct:
			addPaths(f, prefix+name+".", out)
		case f.Kind() == reflect.String && (pair || strings.HasSuffix(name, "_file")):
			out[prefix+name] = f.Addr().Interface().(*string)
		case f.Kind() == reflect.Slice && strings.HasSuffix(name, "_files"):
			for i := range f.Len() {
				out[fmt.Sprintf("%s%s-%d", prefix, name, i+1)] = f.Index(i).Addr().Interface().(*string)
			}
		}
	}
}

// SkipRow reports whether the rows of a bucket in the database "db" are made again: what watchers know of the
// chains, the list of blocks in a bucket, and the positions of feeds. With new feeds, edges read everything again after
// a restore.
func SkipRow(bucket string) bool {
	return strings.HasPrefix(bucket, "chain_") || slices.Contains([]string{"content", "catalog_feed", "publisher", "cursor"}, bucket)
}
