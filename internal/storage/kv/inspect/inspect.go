// Package inspect reads the files of a Badger database without changing them, and tells damage from what a crash leaves.
//
// Badger does not: when it opens a folder, it deletes the tables that a truncated manifest does not list, cuts logs off at
// their first bad entry, and panics on a truncated table. Yet it refuses the empty logs that its own crashes leave.
//
// Folder finds every file that was removed or truncated while it held live data. It reads the newest value log, but only the
// sizes of the others, so it does not find changed bytes in those.
package inspect

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/ristretto/v2/z"
)

const (
	tableSuffix    = ".sst"
	memtableSuffix = ".mem"
	valueLogSuffix = ".vlog"

	// The file of garbage statistics is a multiple of discardStep long.
	discardFile = "DISCARD"
	discardStep = 1 << 20
	// registryBytes is the size of a key registry without keys: an IV and registryText.
	registryBytes = 28
	registryText  = "Hello Badger"

	// maxAttempts limits how often Folder starts over because a running node has changed the files.
	maxAttempts = 3
)

// Damage is the error for a file without which the database would lose data.
type Damage struct {
	Path   string
	Reason string // continues a sentence that begins with Path
}

// Error implements error.
func (d *Damage) Error() string { return d.Path + " " + d.Reason }

// Report describes a folder without damage.
type Report struct {
	// Rebuilt are damaged files that hold no data. Badger writes them again after Tidy.
	Rebuilt []string

	emptyLogs    []string
	tornManifest string // its path, if it ends with an incomplete record
	manifestEnd  int64
}

// Tidy removes what would keep Badger from opening the folder. The caller must hold the folder's lock since Folder.
func (r Report) Tidy() error {
	for _, path := range slices.Concat(r.Rebuilt, r.emptyLogs) {
		if err := os.Remove(path); err != nil {
			return err
		}
	}

	if r.tornManifest == "" {
		return nil
	}
	return os.Truncate(r.tornManifest, r.manifestEnd)
}

// Exists reports whether a folder has any of the files that hold a database's data.
func Exists(dir string) bool {
	sizes, err := list(dir)
	return err != nil || hasDatabase(sizes) // Folder reports the error
}

func hasDatabase(sizes map[string]int64) bool {
	for name := range sizes {
		if name == badger.ManifestFilename || slices.Contains([]string{tableSuffix, memtableSuffix, valueLogSuffix}, filepath.Ext(name)) {
			return true
		}
	}
	return false
}

// Folder inspects a database, which need not exist. The error is a *Damage, unless the files cannot be read at all.
// Another process may have the database open; if that keeps adding and deleting files, Folder finds nothing.
func Folder(dir string) (Report, error) {
	for range maxAttempts {
		before, err := list(dir)
		if err != nil {
			return Report{}, err
		}

		f := folder{dir: dir, sizes: before}
		err = f.inspect()
		if err == nil {
			return f.report, nil
		}

		if after, _ := list(dir); maps.Equal(before, after) {
			return Report{}, err
		}
	}
	return Report{}, nil
}

// list returns the sizes of a folder's files by name.
func list(dir string) (map[string]int64, error) {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}

	sizes := map[string]int64{}
	for _, e := range entries {
		info, err := os.Stat(filepath.Join(dir, e.Name()))
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, err
		}
		sizes[e.Name()] = info.Size()
	}
	return sizes, nil
}

// folder is the state of one inspection.
type folder struct {
	dir    string
	sizes  map[string]int64
	report Report

	tables  []*table.Table // those that the manifest lists
	recent  []entry        // of the memtables
	newest  uint64         // version of the last commit in either
	unmap   []func()
	reading string // name of the file in use, which is to blame for a panic
}

func (f *folder) inspect() (err error) {
	if !hasDatabase(f.sizes) {
		return nil
	}

	// Badger's table reader trusts the lengths in a file, and a bad sector faults in a mapped one.
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if recover() != nil {
			err = f.damage(f.reading, "is truncated or corrupt")
		}
		for _, unmap := range f.unmap {
			unmap()
		}
	}()

	acknowledged := readAcknowledged(f.dir) // first, because a running node goes on committing
	for _, step := range []func() error{f.readMemtables, f.readTables, f.checkValueLogs, f.checkAuxiliaryFiles} {
		if err := step(); err != nil {
			return err
		}
	}
	return f.checkAcknowledged(acknowledged)
}

// checkAuxiliaryFiles looks at the two files that hold no data, because the database is not encrypted.
func (f *folder) checkAuxiliaryFiles() error {
	if f.sizes[discardFile]%discardStep != 0 {
		f.report.Rebuilt = append(f.report.Rebuilt, f.path(discardFile))
	}

	registry, err := os.ReadFile(f.path(badger.KeyRegistryFileName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	if len(registry) != registryBytes || !bytes.HasSuffix(registry, []byte(registryText)) {
		f.report.Rebuilt = append(f.report.Rebuilt, f.path(badger.KeyRegistryFileName))
	}
	return nil
}

func (f *folder) path(name string) string { return filepath.Join(f.dir, name) }

func (f *folder) damage(name, format string, args ...any) error {
	return &Damage{Path: f.path(name), Reason: fmt.Sprintf(format, args...)}
}

// numberedFile is a table or a log.
type numberedFile struct {
	name string
	id   uint64
}

// numbered returns the files of one kind, oldest first.
func (f *folder) numbered(suffix string) (files []numberedFile) {
	for name := range f.sizes {
		number, isOfKind := strings.CutSuffix(name, suffix)
		if id, err := strconv.ParseUint(number, 10, 32); isOfKind && err == nil {
			files = append(files, numberedFile{name, id})
		}
	}

	slices.SortFunc(files, func(a, b numberedFile) int { return cmp.Compare(a.id, b.id) })
	return files
}

// mapFile maps a file that is not empty, read-only, until the inspection ends.
func (f *folder) mapFile(name string) (*z.MmapFile, error) {
	f.reading = name
	file, err := os.Open(f.path(name))
	if err != nil {
		return nil, err
	}

	mapped, err := z.OpenMmapFileUsing(file, 0, false)
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	f.unmap = append(f.unmap, func() { _, _ = z.Munmap(mapped.Data), file.Close() }) // nothing was written
	return mapped, nil
}
