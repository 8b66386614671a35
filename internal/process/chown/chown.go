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
