// Package chown hands files that an operator's command created as root over to the service's user,
// who could not open them otherwise.
package chown

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// GiveBack gives root's files in some folders to the owner of another folder. It does nothing if that is root, or if this
// process is not root. Missing folders and the addresses of buckets are ignored.
func GiveBack(owned string, folders ...string) error {
	info, err := os.Stat(local(owned))
	if errors.Is(err, fs.ErrNotExist) || os.Geteuid() != 0 {
		return nil
	}
	if err != nil {
		return err
	}
	owner, is := info.Sys().(*syscall.Stat_t)
	if !is || owner.Uid == 0 {
		return nil
	}
	for _, folder := range folders {
		err = errors.Join(err, filepath.WalkDir(local(folder), func(path string, _ fs.DirEntry, err error) error {
			return give(path, err, owner)
		}))
	}
	return err
}

// Later is called before a command writes to a node's data folder and to other folders. The function that it returns gives
// root's files in each folder to that folder's owner, and the folders that are new to the owner of the data.
func Later(dataDir string, folders ...string) func() error {
	created := Missing(folders...)
	return func() error {
		err := GiveBack(dataDir, append(created, dataDir)...)
		for _, folder := range folders {
			err = errors.Join(err, GiveBack(folder, folder))
		}
		return err
	}
}

// Missing returns the topmost folders that creating some folders would make.
func Missing(folders ...string) (tops []string) {
	for _, folder := range folders {
		top := ""
		for path := local(folder); filepath.IsAbs(path); path = filepath.Dir(path) {
			if _, err := os.Lstat(path); !errors.Is(err, fs.ErrNotExist) {
				break
			}
			top = path
		}
		if top != "" {
			tops = append(tops, top)
		}
	}
	return tops
}

// local returns the path of a folder that is named like a bucket.
func local(folder string) string { return strings.TrimPrefix(folder, "file://") }

// give gives a file of root to an owner. Others may delete it meanwhile.
func give(path string, err error, owner *syscall.Stat_t) error {
	info, gone := os.Lstat(path)
	if errors.Is(gone, fs.ErrNotExist) {
		return nil
	}
	if err = errors.Join(err, gone); err != nil {
		return err
	}
	if of, is := info.Sys().(*syscall.Stat_t); !is || of.Uid != 0 {
		return nil
	}
	if err := os.Lchown(path, int(owner.Uid), int(owner.Gid)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
