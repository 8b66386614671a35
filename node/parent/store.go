package parent

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/handover"
	"github.com/streamgate/streamgate/internal/process/machine"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/filelock"
	"github.com/streamgate/streamgate/node/damage"
)

// releasesFolder is in the data folder.
const releasesFolder = "releases"

// Names in the folder of releases. streamgate.service and the packages' scripts know the last three.
const (
	stateFile     = "state.json"
	undoFile      = "undo"      // an operator asks for the committed release
	lockFile      = "lock"      // open while a parent runs
	committedLink = "committed" // to the folder of the committed program
	programFile   = "streamgate"
)

// store is the folder of releases. A program is on disk before the state names it, and the state is replaced
// atomically. Safe for concurrent use.
type store struct {
	dir     string
	reserve int64 // bytes that copies leave free
	lock    *os.File
	log     *zap.Logger

	mu    sync.Mutex // guards state
	state state
}

func openStore(dir string, name model.NodeName, reserve int64, log *zap.Logger) (*store, error) {
	const op = "node/parent.openStore"
	for _, d := range []string{filepath.Dir(dir), dir} {
		if err := os.MkdirAll(d, 0o700); err != nil {
			return nil, err
		}
		info, err := os.Lstat(d + "/.")
		if err != nil {
			return nil, err
		}
		if owner := info.Sys().(*syscall.Stat_t).Uid; os.Geteuid() == 0 && owner != 0 {
			return nil, fault.New(op, fault.Forbidden, "node.staged_upgrades would run programs from %s as root, and user %d can change them: start the node as that user", d, owner)
		}
	}
	lock, err := lockStore(dir, os.O_CREATE)
	if errors.Is(err, filelock.ErrBusy) {
		return nil, fault.New(op, fault.Conflict, "%s is already running: another process uses %s", name, filepath.Dir(dir))
	}
	if err != nil {
		return nil, err
	}
	s := &store{dir: dir, reserve: reserve, lock: lock, log: log}
	if err := s.load(); err != nil {
		s.close()
		return nil, err
	}
	return s, nil
}

func lockStore(dir string, flag int) (*os.File, error) {
	f, err := os.OpenFile(filepath.Join(dir, lockFile), os.O_RDONLY|syscall.O_NOFOLLOW|flag, 0o600)
	if err != nil {
		return nil, err
	}
	if err := filelock.Lock(f); err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

// removeStore deletes the folder of releases, unless a parent uses it.
func removeStore(dir string) (removed bool, err error) {
	lock, err := lockStore(dir, 0)
	if err != nil {
		return false, nil // there is none, or the node is running and its second start fails anyway
	}
	defer filelock.Close(lock)
	// The state goes first, so that an interruption leaves nothing that a later start would run.
	if err := os.RemoveAll(filepath.Join(dir, stateFile)); err != nil {
		return false, err
	}
	return true, os.RemoveAll(dir)
}

func (s *store) close() { _ = filelock.Close(s.lock) }

func (s *store) path(id string) string { return filepath.Join(s.dir, id, programFile) }

// load reads the state, and forgets programs that are gone or unusable.
func (s *store) load() error {
	if err := damage.FindInReleases(s.dir).Resolve(s.log); err != nil {
		return err
	}

	file := filepath.Join(s.dir, stateFile)
	raw, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = json.Unmarshal(raw, &s.state)
	}
	if err != nil {
		return fmt.Errorf("reading %s: %w; delete its folder to start with the installed program", file, err)
	}
	st := &s.state
	st.Programs = slices.DeleteFunc(st.Programs, func(p program) bool {
		_, err := os.Stat(s.path(p.ID))
		gone := errors.Is(err, fs.ErrNotExist) || p.Unusable
		if gone {
			st.Installed = "" // stage it again
		}
		return gone
	})
	if st.byID(st.Running) == nil {
		st.revert()
	}
	return compat.Check(file, st.Format, compat.First)
}

// adopt commits the program in a file if the store has no committed one.
func (s *store) adopt(file string, r handover.Release) error {
	if st := s.get(); st.byID(st.Committed) != nil {
		s.link(st.Committed)
		return nil
	}
	id, err := s.copy(file)
	if err != nil {
		return err
	}
	r.StagedAt = time.Now().UTC()
	return s.update(func(st *state) error {
		*st = state{Programs: []program{{ID: id, Release: r}}, Committed: id, Running: id, DataFormat: max(st.DataFormat, r.Formats.WritesAfterCommit)}
		return nil
	})
}

// get returns a copy of the state.
func (s *store) get() *state {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.state.clone()
}

func (s state) clone() *state {
	s.Programs = slices.Clone(s.Programs)
	return &s
}

// update changes the state and stores it. After an error, nothing has changed.
func (s *store) update(change func(*state) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	next := s.state.clone()
	if err := change(next); err != nil {
		return err
	}
	if err := s.write(next); err != nil {
		return err
	}
	s.state = *next
	s.link(next.Committed)
	return nil
}

// note is update for what must take effect even if the disk is full.
func (s *store) note(change func(*state)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change(&s.state)
	if err := s.write(&s.state); err != nil {
		s.log.Error("state of releases is only in memory", zap.Error(err))
	}
}

func (s *store) write(st *state) error {
	st.Format = compat.First
	raw, err := json.MarshalIndent(st, "", "  ")
	if err != nil {
		return err
	}
	return conf.WriteSecret(filepath.Join(s.dir, stateFile), raw)
}

// link points the service at the committed program. A stale link only means an older parent, which reads the state too.
func (s *store) link(id string) {
	link := filepath.Join(s.dir, committedLink)
	if old, _ := os.Readlink(link); old == id {
		return
	}
	_ = os.Remove(link + ".new") // left by a crash
	if err := errors.Join(os.Symlink(id, link+".new"), os.Rename(link+".new", link)); err != nil {
		s.log.Warn("link to the committed release not updated", zap.Error(err))
	}
}

// copy copies a program into the store, unless it is there, and returns its ID. The ID is empty if the file cannot be read.
func (s *store) copy(file string) (id string, err error) {
	from, err := os.Open(file)
	if err != nil {
		return "", err
	}
	defer from.Close()
	sum := sha256.New()
	size, err := io.Copy(sum, from)
	if err != nil {
		return "", err
	}
	id = hex.EncodeToString(sum.Sum(nil)[:8])
	if _, err := os.Stat(s.path(id)); err == nil {
		return id, nil
	}
	if free := int64(machine.DiskFree(s.dir)); free < size+s.reserve {
		return id, fmt.Errorf("%s has %d MiB free, and a copy of the program needs %d MiB with node.min_free_bytes: free some space", s.dir, free>>20, (size+s.reserve)>>20)
	}
	folder := filepath.Dir(s.path(id))
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return id, err
	}
	to, err := os.CreateTemp(folder, "partial")
	if err != nil {
		return id, err
	}
	defer os.Remove(to.Name()) // fails after the rename
	_, err = io.Copy(to, io.NewSectionReader(from, 0, size))
	if err := errors.Join(err, to.Chmod(0o700), to.Sync(), to.Close()); err != nil {
		return id, err
	}
	return id, errors.Join(os.Rename(to.Name(), s.path(id)), syncFolder(folder), syncFolder(s.dir))
}

func syncFolder(dir string) error {
	f, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

// prune deletes the programs that the state does not name. It must not run during a copy.
func (s *store) prune() {
	st := s.get()
	entries, _ := os.ReadDir(s.dir) // the next call tries again
	for _, e := range entries {
		if e.IsDir() && st.byID(e.Name()) == nil {
			if err := os.RemoveAll(filepath.Join(s.dir, e.Name())); err != nil {
				s.log.Warn("old release not deleted", zap.Error(err))
			}
		}
	}
}
