package node

import (
	"os"
	"path/filepath"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/filelock"
)

// lockData keeps a second process from running a node in the same data folder, until unlock is called or this
// process ends.
func lockData(n conf.Node) (unlock func(), err error) {
	const op = "node.lockData"
	if err := os.MkdirAll(n.DataDir, 0o700); err != nil {
		return nil, fault.New(op, fault.Unavailable, "cannot create the data folder: %w: allow this user to write there, or set node.data_dir", err)
	}
	unlock, busy := filelock.Try(n.DataDir)
	if !busy { // commands such as a restore only lock the database
		var unlockDB func()
		unlockDB, busy = filelock.Try(filepath.Join(n.DataDir, "db"))
		unlockDB()
	}
	if busy {
		unlock()
		return nil, fault.New(op, fault.Conflict, "%s is already running: another process uses its data folder %s. Stop that process first, or give this node its own node.data_dir", n.Name, n.DataDir)
	}
	return unlock, nil
}
