package worker

import (
	"crypto/sha256"
	"encoding/hex"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// spread is the disk space for a source relative to its size: the file, and its chunks or a copy with an index.
	spread = 2
	// keepFor is how long a source stays after its last chunk, for the next ones.
	keepFor = 10 * time.Minute
)

// sourceCache holds the sources of the videos that this machine works on. When it needs space, it evicts the least
// recently used source that is not in use.
type sourceCache struct {
	dir   string
	limit int64

	mu  sync.Mutex // guards all, and the fields of its sources that say so
	all map[string]*source
}

func newSourceCache(dir string, limit int64) *sourceCache {
	return &sourceCache{dir: dir, limit: limit, all: map[string]*source{}}
}

// empty deletes everything.
func (s *sourceCache) empty() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	clear(s.all)
	if err := os.RemoveAll(s.dir); err != nil {
		return fault.As("origin/workers/worker.empty", fault.Unavailable, err)
	}
	return fault.As("origin/workers/worker.empty", fault.Unavailable, os.MkdirAll(s.dir, 0o700))
}

// room returns the size of the largest source that can be taken beside those in use.
func (s *sourceCache) room() int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return max(0, (s.limit-s.taken(true))/spread)
}

// taken returns the space that sources need. One in use may need its whole file, and as much again; the others need what they
// have. If busy is true, taken counts only those in use.
func (s *sourceCache) taken(busy bool) int64 {
	sum := int64(0)
	for _, src := range s.all {
		switch {
		case src.users > 0:
			sum += spread * src.bytes
		case !busy:
			sum += src.stored()
		}
	}
	return sum
}

// take reserves the space for a source. The caller releases it.
func (s *sourceCache) take(name string, bytes int64) (*source, error) {
	const op = "origin/workers/worker.take"
	s.mu.Lock()
	defer s.mu.Unlock()
	src := s.all[name]
	if src == nil || src.users == 0 && src.lost() {
		sum := sha256.Sum256([]byte(name)) // the name is from another machine
		src = newSource(s, filepath.Join(s.dir, hex.EncodeToString(sum[:16])), bytes)
		if err := src.create(); err != nil {
			return nil, fault.Wrap(op, err)
		}
		s.all[name] = src
	}
	src.users++
	for s.taken(false) > s.limit {
		if !s.drop(time.Now()) {
			src.users--
			return nil, fault.New(op, fault.Unavailable, "not enough disk space for a source of %d bytes", bytes)
		}
	}
	return src, nil
}

// drop deletes the source that was used longest ago, if that was before a time. It returns false if there is none.
func (s *sourceCache) drop(before time.Time) bool {
	oldest := ""
	for name, src := range s.all {
		if src.users == 0 && !src.idle.After(before) && (oldest == "" || src.idle.Before(s.all[oldest].idle)) {
			oldest = name
		}
	}
	if oldest == "" {
		return false
	}
	_ = os.RemoveAll(s.all[oldest].dir) // what is left goes when the worker ends
	delete(s.all, oldest)
	return true
}

// tidy deletes sources that were not used for a while.
func (s *sourceCache) tidy() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.drop(time.Now().Add(-keepFor)) {
		continue
	}
}
