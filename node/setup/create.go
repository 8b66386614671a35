package setup

import (
	"errors"
	"os"
	"path/filepath"
	"slices"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/storage/filelock"
)

// pendingConfig is where the configuration of a first node waits until all its secrets are written.
func (f Files) pendingConfig() string { return f.Config + ".pending" }

// wasInterrupted reports whether the secrets are those of a command that did not finish. No node has used them, so
// they may be replaced.
func (f Files) wasInterrupted() bool {
	return exists(f.pendingConfig()) && !exists(f.Config) && !f.hasData()
}

func (f Files) hasData() bool {
	entries, _ := os.ReadDir(f.data) // makeFolders reports a missing permission
	return slices.ContainsFunc(entries, func(e os.DirEntry) bool { return e.Name() != "lost+found" })
}

// checkFirst is checkNew for the first node of a cluster.
func (f Files) checkFirst() error {
	if f.wasInterrupted() {
		return nil
	}
	return f.checkNew()
}

// createFirst writes the first node of a cluster. After a crash, either the node is complete or wasInterrupted is true.
func (f Files) createFirst(settings []byte, secrets []secretFile) error {
	if err := f.makeFolders(); err != nil {
		return err
	}

	unlock, busy := filelock.Try(f.secrets)
	defer unlock()
	if busy {
		return errors.New("another command is creating this node: wait for it")
	}
	if err := f.checkFirst(); err != nil { // another command may have finished meanwhile
		return err
	}

	if err := conf.WriteSecret(f.pendingConfig(), f.withHeading(settings)); err != nil {
		return err
	}
	if err := f.writeSecrets(secrets); err != nil {
		return err
	}
	if err := os.Rename(f.pendingConfig(), f.Config); err != nil {
		return err
	}
	return syncFolder(filepath.Dir(f.Config))
}

func syncFolder(path string) error {
	folder, err := os.Open(path)
	if err != nil {
		return err
	}
	defer folder.Close()
	return folder.Sync()
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
