// Package inventory remembers which parts a data folder has had, so that a lost one is not taken for one that was never
// made.
//
// Each entry is an empty folder. That cannot be truncated, and no release backs it up, so a
// restored node starts without expectations.
package inventory

import (
	"os"
	"path/filepath"
)

// Entry returns the path of the entry for a file or folder in the data folder.
func Entry(path string) string {
	return filepath.Join(filepath.Dir(path), "expected", filepath.Base(path))
}

// Add records that a file or folder exists. Call it once that is on disk.
func Add(path string) error { return os.MkdirAll(Entry(path), 0o700) }

// Remove forgets a file or folder.
func Remove(path string) error { return os.RemoveAll(Entry(path)) }

// Has reports whether a file or folder has existed.
func Has(path string) bool {
	_, err := os.Stat(Entry(path))
	return err == nil
}
