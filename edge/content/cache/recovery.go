package cache

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

// openingFile names the generation that is being opened. If opening it kills the process, the
// next process deletes it instead.
const openingFile = "opening"

// openGenerations recovers what a previous process left on disk, even after a crash. It deletes
// what it cannot open, because all of it can be fetched again. If it returns an error, the result
// may still have some generations.
func openGenerations(dir string, limit, reserve int64, inUse func(string) bool, m *Metrics, log *zap.Logger) (*generations, error) {
	const op = "edge/content/cache.openGenerations"
	s := &generations{dir: dir, limit: limit, reserve: reserve, inUse: inUse, metrics: m, log: log, entries: map[digestBytes]*entry{}}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	marker := filepath.Join(dir, openingFile)
	fatal, err := os.ReadFile(marker)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	folders, err := os.ReadDir(dir) // sorted by name
	if err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	for _, f := range folders {
		number, err := strconv.ParseUint(f.Name(), 10, 64)
		if err != nil || folderName(number) != f.Name() || f.Name() == string(fatal) {
			s.discard(f.Name(), "not a cache generation, or the process crashed while opening it")
			continue
		}
		s.next = number + 1
		if err := os.WriteFile(marker, []byte(f.Name()), 0o600); err != nil {
			return s, fault.As(op, fault.Unavailable, err)
		}
		s.recover(f.Name())
	}
	if err := os.Remove(marker); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return s, fault.As(op, fault.Unavailable, err)
	}
	for s.count() > 1 && s.size() > s.limit { // the limit may be lower than before
		s.deleteOldest(nil)
	}
	return s, nil
}

// recover opens one generation and lists its blocks.
func (s *generations) recover(folder string) {
	g, err := openGeneration(filepath.Join(s.dir, folder), s.reserve, s.log)
	if err != nil {
		s.discard(folder, err.Error())
		return
	}
	found := map[digestBytes]int64{}
	err = g.blocks.Sizes(func(key []byte, size int64) {
		if len(key) == len(digestBytes{}) {
			found[digestBytes(key)] = size
		}
	})
	if err != nil {
		s.discard(folder, err.Error())
		_ = g.close() // its files are deleted already
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.all = append(s.all, g)
	for key, size := range found {
		s.addEntry(g, key, &entry{gen: g, size: size + entryOverhead})
	}
}

// discard deletes a folder that cannot be used.
func (s *generations) discard(folder, reason string) {
	if folder != openingFile {
		s.metrics.rebuilt.Inc()
		s.log.Warn("deleting a part of the cache on disk", zap.String("folder", folder), zap.String("reason", reason))
	}
	if err := os.RemoveAll(filepath.Join(s.dir, folder)); err != nil {
		s.log.Error("deleting a part of the cache on disk failed", zap.String("folder", folder), zap.Error(err))
	}
}
