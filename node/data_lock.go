package node

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
)

// lockData keeps a second process from running a node in the same data folder, until unlock is called or this
// process ends.
func lockData(n conf.Node) (unlock func(), err error) {
	const op = "node.lockData"
	if err := os.MkdirAll(n.DataDir, 0o700); err != nil {
		return nil, fault.New(op, fault.Unavailable, "cannot create the data folder: %w: allow this user to write there, or set node.data_dir", err)
	}
	unlock, busy := tryLock(n.DataDir)
	if !busy { // older releases, and commands such as a restore, only lock the database
		var unlockDB func()
		unlockDB, busy = tryLock(filepath.Join(n.DataDir, "db"))
		unlockDB()
	}
	if busy {
		unlock()
		return nil, fault.New(op, fault.Conflict, "%s is already running: another process uses its data folder %s. Stop that process first, or give this node its own node.data_dir", n.Name, n.DataDir)
	}
	return unlock, nil
}

// tryLock locks a folder unless another process has. One that is missing, or whose file system has no locks, is not busy.
func tryLock(dir string) (unlock func(), busy bool) {
	f, err := os.Open(dir)
	if err != nil {
		return func() {}, false
	}
	fd := int(f.Fd())
	err = syscall.Flock(fd, syscall.LOCK_EX|syscall.LOCK_NB)
	return func() {
		_ = syscall.Flock(fd, syscall.LOCK_UN) // a child between fork and exec would keep the lock
		f.Close()
	}, errors.Is(err, syscall.EWOULDBLOCK)
}
