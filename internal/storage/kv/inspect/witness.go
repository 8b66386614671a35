package inspect

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
)

const (
	// pidFile is written by Badger when it opens a folder, deleted when it closes it, and never read.
	pidFile = "LOCK"
	// witnessFormat has a fixed width, so that each write replaces the last.
	witnessFormat = "acknowledged %020d\n"
)

// Witness records the version of a database's last commit. After a crash, nothing else tells a memtable that has lost
// commits from one that never had them.
//
// The record is the second line of Badger's pid file. So it ends with a clean stop, which flushes the memtables, and
// whenever any release opens the database. It is written after the commit is on disk and is not synced itself, so it can
// be behind, but never ahead. Safe for concurrent use. A nil Witness records nothing.
type Witness struct {
	file   *os.File
	offset int64

	mu      sync.Mutex // guards version, and orders the writes
	version uint64
}

// NewWitness starts the record of an open database that syncs every commit. Version is that of its last commit.
func NewWitness(dir string, version uint64) (*Witness, error) {
	file, err := os.OpenFile(filepath.Join(dir, pidFile), os.O_WRONLY, 0)
	if err != nil {
		return nil, err
	}

	info, err := file.Stat()
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return &Witness{file: file, offset: info.Size(), version: version}, nil
}

// Committed records one more commit that has written something. Badger numbers those consecutively.
func (w *Witness) Committed() {
	if w == nil {
		return
	}

	w.mu.Lock()
	defer w.mu.Unlock()
	w.version++
	w.write(w.version)
}

// Suspend clears the record until the next commit. Call it after garbage collection, whose writes can push the last
// commit into a table. If that commit was a deletion, compaction may then drop every trace of it.
func (w *Witness) Suspend() {
	if w == nil {
		return
	}

	w.mu.Lock()
	defer w.mu.Unlock()
	w.write(0)
}

func (w *Witness) write(version uint64) {
	_, _ = w.file.WriteAt(fmt.Appendf(nil, witnessFormat, version), w.offset) // the commit stands; an older record is valid
}

// Close ends the record.
func (w *Witness) Close() error {
	if w == nil {
		return nil
	}
	return w.file.Close()
}

// readAcknowledged returns the version that a Witness has left, or 0.
func readAcknowledged(dir string) uint64 {
	raw, _ := os.ReadFile(filepath.Join(dir, pidFile)) // a clean stop leaves none

	var pid, version uint64
	if _, err := fmt.Sscanf(string(raw), "%d\n"+witnessFormat, &pid, &version); err != nil {
		return 0
	}
	return version
}

func (f *folder) checkAcknowledged(version uint64) error {
	if f.newest >= version {
		return nil
	}

	const loss = "the last %d commits before a crash are lost"
	memtables := f.numbered(memtableSuffix)
	if len(memtables) == 0 {
		return f.damage("*"+memtableSuffix, "is missing: "+loss, version-f.newest)
	}
	return f.damage(memtables[len(memtables)-1].name, "is truncated or corrupt: "+loss, version-f.newest)
}
