package upload

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// staging is the folder of the uploads. It is accessed through os.Root, so no name can lead out of it.
type staging struct {
	dir    string
	root   *os.Root
	copies *copies // nil without Config.Copies
}

func openStaging(dir string) (*staging, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fault.As("origin/ingest/upload.openStaging", fault.Unavailable, err)
	}
	abs, err := filepath.Abs(dir)
	if err != nil {
		return nil, fault.Wrap("origin/ingest/upload.openStaging", err)
	}
	root, err := os.OpenRoot(abs)
	return &staging{dir: abs, root: root}, fault.As("origin/ingest/upload.openStaging", fault.Unavailable, err)
}

// randomName returns 26 letters and digits, 130 random bits.
func randomName() string { return strings.ToLower(rand.Text()) }

func (s *staging) path(r record) string { return filepath.Join(s.dir, r.ID, r.File) }

// create makes the empty file and then the record, both synced.
func (s *staging) create(r record) error {
	if err := s.root.Mkdir(r.ID, 0o700); err != nil {
		return err
	}
	f, err := s.root.OpenFile(filepath.Join(r.ID, r.File), os.O_CREATE|os.O_EXCL|os.O_RDWR, 0o600)
	if err != nil {
		return errors.Join(err, s.remove(r.ID))
	}
	err = errors.Join(f.Sync(), f.Close(), s.syncDir(r.ID))
	if err == nil {
		err = s.writeRecord(r)
	}
	if err != nil {
		return errors.Join(err, s.remove(r.ID))
	}
	return nil
}

// writeLocal replaces a small file atomically: after a crash it has the old or the new content.
func (s *staging) writeLocal(name string, data []byte) error {
	tmp := name + ".tmp"
	f, err := s.root.OpenFile(tmp, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	if err := s.root.Rename(tmp, name); err != nil {
		return err
	}
	return s.syncDir(".")
}

// mark notes that the bytes after offset have no verified checksum yet.
func (s *staging) mark(id string, offset int64) error {
	return s.writeLocal(id+markSuffix, strconv.AppendInt(nil, offset, 10))
}

// unmark removes the mark, once the bytes are verified or cut off.
func (s *staging) unmark(id string) error {
	if err := s.root.Remove(id + markSuffix); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return s.syncDir(".")
}

// empty deletes an upload's bytes but not its record.
func (s *staging) empty(id string) error {
	return errors.Join(s.copies.forget(id, false), s.root.RemoveAll(id), s.syncDir("."))
}

// remove deletes an upload, its record first. It is not an error if there is none.
func (s *staging) remove(id string) error {
	if err := s.copies.forget(id, true); err != nil {
		return err
	}

	err := s.root.Rename(id+recordSuffix, id+removedSuffix)
	if errors.Is(err, syscall.ENOSPC) { // a longer name can need a block, and this deletion may be what frees one
		err = s.root.Remove(id + recordSuffix)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}

	if err := errors.Join(s.syncDir("."), s.root.RemoveAll(id+markSuffix), s.root.RemoveAll(id)); err != nil {
		return err
	}
	return s.root.RemoveAll(id + removedSuffix)
}

func (s *staging) syncDir(name string) error {
	d, err := s.root.Open(name)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}

// load reads all records and deletes what a crash left behind. Records that cannot be read are returned by file name
// and left for an operator: the disk is damaged, because records are written atomically, or they were written by a
// later release. Bytes whose record is missing are left too.
func (s *staging) load() (records []record, broken map[string]error, err error) {
	entries, err := os.ReadDir(s.dir)
	if err != nil {
		return nil, nil, err
	}
	known, broken := map[string]bool{}, map[string]error{}
	for _, e := range entries {
		if hasLostRecord(s.dir, e.Name()) {
			known[e.Name()] = true
		}

		id, is := strings.CutSuffix(e.Name(), recordSuffix)
		if !is {
			continue
		}
		known[id] = true
		r, err := s.readRecord(e.Name())
		if err != nil {
			broken[e.Name()] = err
			continue
		}
		records = append(records, r)
	}
	for _, e := range entries {
		id := strings.TrimSuffix(strings.TrimSuffix(e.Name(), markSuffix), recordSuffix)
		if !known[id] {
			if err := s.root.RemoveAll(e.Name()); err != nil {
				return nil, nil, err
			}
		}
	}
	return records, broken, nil
}

// open opens an upload's file for writing.
func (s *staging) open(r record) (*os.File, error) {
	return s.root.OpenFile(filepath.Join(r.ID, r.File), os.O_RDWR, 0)
}

// resume finds an upload's offset after a start. It cuts off the bytes without a verified checksum and syncs the rest.
// touched is when bytes last arrived.
func (s *staging) resume(r record) (offset int64, touched time.Time, err error) {
	if r.Outcome != nil {
		return r.Size, r.SettledAt, s.empty(r.ID) // a crash may have prevented the deletion of the bytes
	}
	f, err := s.open(r)
	if err != nil {
		return 0, touched, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	st, err := f.Stat()
	if err != nil {
		return 0, touched, err
	}
	offset, touched = min(st.Size(), r.Size), st.ModTime()
	switch raw, merr := s.root.ReadFile(r.ID + markSuffix); {
	case merr == nil:
		from, perr := strconv.ParseInt(string(raw), 10, 64)
		if perr != nil || from < 0 {
			return 0, touched, fmt.Errorf("bad mark of upload %s: %q", r.ID, raw)
		}
		offset = min(offset, from)
	case !errors.Is(merr, fs.ErrNotExist):
		return 0, touched, merr
	}
	if offset != st.Size() {
		if err := f.Truncate(offset); err != nil {
			return 0, touched, err
		}
	}
	return offset, touched, errors.Join(f.Sync(), s.unmark(r.ID))
}
