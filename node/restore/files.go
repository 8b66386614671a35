package restore

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/transfer/backup"
)

// inMemory is a file that is read when it is closed.
type inMemory struct {
	*bytes.Buffer
	done func() error
}

// Close implements io.Closer.
func (m inMemory) Close() error { return m.done() }

// file implements backup.Target. The configuration comes first.
func (n *node) file(f backup.File) (io.WriteCloser, error) {
	const op = "node/restore.file"
	if f.Name == backup.ConfigFile {
		return inMemory{&n.yaml, n.readConfig}, nil
	}
	if n.root == nil {
		return nil, fault.New(op, fault.Corrupt, "the backup does not begin with a configuration, but with %q", f.Name)
	}
	if name, is := strings.CutPrefix(f.Name, backup.DataFiles); is {
		if err := n.root.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			return nil, err
		}
		return n.root.OpenFile(name, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	}
	if name, is := strings.CutPrefix(f.Name, backup.SecretFiles); is && filepath.Base(name) == name {
		return n.create(filepath.Join(filepath.Dir(n.conf.Cluster.TLS.Cert), name))
	}
	setting := backup.Paths(&n.conf)[f.Setting]
	if setting == nil {
		return nil, fault.New(op, fault.Unsupported, "this release does not know the setting %q of a file: use the release that made the backup", f.Setting)
	}
	path := *setting
	if path == "" || n.theirs[f.Setting] && exists(path) {
		return inMemory{&bytes.Buffer{}, func() error { return nil }}, nil // the restored node does not need it
	}
	if n.dir == "" && n.passed(f.Setting, path) {
		n.kept = append(n.kept, path)
		return inMemory{&bytes.Buffer{}, func() error { return nil }}, nil
	}
	if n.dir != "" && !n.theirs[f.Setting] {
		path = filepath.Join(n.dir, "secrets", filepath.Base(*setting))
		if exists(path) { // files of the same name in different folders
			path = filepath.Join(n.dir, "secrets", f.Setting)
		}
		before := *setting
		for _, p := range backup.Paths(&n.conf) {
			if *p == before {
				*p = path
			}
		}
	}
	return n.create(path)
}

// passed reports whether a setting's file is the key, the credentials or the CA with which the backup is being read.
// It may be newer than the one in the backup.
func (n *node) passed(setting, path string) bool {
	var flag string
	switch {
	case setting == "backup.key_file":
		flag = n.from.KeyFile
	case slices.Contains([]string{"backup.credentials_file", "origin.content.credentials_file"}, setting):
		flag = n.from.CredentialsFile
	case strings.HasSuffix(setting, ".ca_file"):
		flag = n.from.CAFile
	}
	a, aerr := os.Stat(flag)
	b, berr := os.Stat(path)
	return aerr == nil && berr == nil && os.SameFile(a, b)
}

// compareWith returns a writer whose Close fails unless it has received what an existing file has.
func (n *node) compareWith(path string) io.WriteCloser {
	want := &bytes.Buffer{}
	return inMemory{want, func() error {
		have, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		if !bytes.Equal(have, want.Bytes()) {
			return fault.New("node/restore.file", fault.Conflict, "%s exists and differs from the file in the backup: move it away, or name it in the setting's STREAMGATE_* variable to keep it", path)
		}
		n.kept = append(n.kept, path)
		return nil
	}}
}

// create creates a file outside the data folder, unless an identical one is there.
func (n *node) create(path string) (io.WriteCloser, error) {
	if exists(path) {
		return n.compareWith(path), nil
	}
	if dir := filepath.Dir(path); !exists(dir) {
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return nil, err
		}
		n.files = append(n.files, dir)
	}
	f, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, err
	}
	n.files = append(n.files, path)
	return f, nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
