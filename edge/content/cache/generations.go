package cache

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// generationCount is the number of parts into which the disk space is divided. Badger frees
	// the space of single values late, and only by rewriting others (docs/decisions on the segment
	// cache). Deleting a whole database frees its space at once.
	generationCount = 8
	// maxEntries limits the blocks of a generation, and thus the memory for their keys.
	maxEntries = 30_000
	// entryOverhead is roughly what a block costs on disk in addition to its bytes.
	entryOverhead = 150
	// The cache leaves freeShare times the node's reserve free, so that a full cache does not harm
	// the node.
	freeShare = 2
)

// generations keeps blocks on disk in several databases. New blocks go to the newest one. When
// the disk space is used up, the oldest is deleted, after the blocks in use were copied to the
// newest.
type generations struct {
	dir     string
	limit   int64 // bytes
	reserve int64
	inUse   func(blob string) bool // reports whether the blob is in memory
	metrics *Metrics
	log     *zap.Logger

	mu      sync.RWMutex // guards the rest; a single goroutine adds blocks, but any reader may give up a generation
	entries map[digestBytes]*entry
	all     []*generation // oldest first
	bytes   int64
	next    uint64 // number of the next one
}

// entry is where a block is.
type entry struct {
	gen  *generation
	size int64
	blob string // of the block; empty after a restart
	used atomic.Bool
}

// generation is one database in a folder of its own.
type generation struct {
	dir    string
	db     *kv.DB
	blocks *kv.Bucket
	bytes  int64 // guarded by generations.mu, like count
	count  int

	reading sync.RWMutex // readers of db hold a read lock; closing it takes the write lock
	closed  bool
}

func openGeneration(dir string, reserve int64, log *zap.Logger) (g *generation, err error) {
	defer func() { // Badger may panic when its files are damaged
		if p := recover(); p != nil {
			err = fault.New("edge/content/cache.openGeneration", fault.Corrupt, "%s: %v", dir, p)
		}
	}()
	db, err := kv.Open(kv.Config{Dir: dir, Bulk: true, Reserve: reserve, Log: log})
	if err != nil {
		return nil, err
	}
	return &generation{dir: dir, db: db, blocks: db.Bucket("b")}, nil
}

// read returns a copy of a block, or fails with NotFound.
func (g *generation) read(key digestBytes) ([]byte, error) {
	g.reading.RLock()
	defer g.reading.RUnlock()
	if g.closed {
		return nil, fault.New("edge/content/cache.read", fault.NotFound, "the generation was removed")
	}
	return g.blocks.Get(key[:])
}

// close waits for readers, then closes the database.
func (g *generation) close() error {
	g.reading.Lock()
	defer g.reading.Unlock()
	if g.closed {
		return nil
	}
	g.closed = true
	return g.db.Close()
}

// find returns the entry of a block, or nil if the block is not on disk.
func (s *generations) find(key digestBytes) *entry {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.entries[key]
}

// forget removes the entry of an unreadable block. Its bytes stay until its generation is
// deleted.
func (s *generations) forget(key digestBytes, e *entry) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.entries[key] == e {
		delete(s.entries, key)
	}
}

// put writes a block unless it is on disk already. If it fails, it also returns the kind of
// degradation. Only one goroutine may call it.
func (s *generations) put(key digestBytes, data []byte, blob string) (degradation, error) {
	if s.find(key) != nil {
		return "", nil
	}
	if err := s.makeRoom(); err != nil {
		return full, err
	}
	g := s.newest()
	if g == nil || g.count >= maxEntries || g.bytes+int64(len(data)) > s.share() {
		var err error
		if g, err = s.startNext(); err != nil {
			return failing, err
		}
	}
	return failing, s.write(g, key, data, blob)
}

// share is the limit of one generation in bytes.
func (s *generations) share() int64 { return s.limit / generationCount }

func (s *generations) newest() *generation {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if len(s.all) == 0 {
		return nil
	}
	return s.all[len(s.all)-1]
}

func (s *generations) write(g *generation, key digestBytes, data []byte, blob string) error {
	if err := g.blocks.Put(key[:], data); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Contains(s.all, g) { // a reader has given it up meanwhile
		return fault.New("edge/content/cache.write", fault.Unavailable, "generation %q is unreadable", g.dir)
	}
	s.addEntry(g, key, &entry{gen: g, size: int64(len(data)) + entryOverhead, blob: blob})
	return nil
}

// addEntry adds the entry of a block. The caller holds s.mu.
func (s *generations) addEntry(g *generation, key digestBytes, e *entry) {
	s.entries[key] = e
	g.bytes, g.count = g.bytes+e.size, g.count+1
	s.bytes += e.size
	s.metrics.diskBytes.Set(float64(s.bytes))
}

// startNext starts a new generation, and deletes old ones until there is room for it.
func (s *generations) startNext() (*generation, error) {
	s.mu.Lock()
	number := s.next
	s.next++
	s.mu.Unlock()
	g, err := openGeneration(filepath.Join(s.dir, folderName(number)), s.reserve, s.log)
	if err != nil {
		return nil, err
	}
	s.mu.Lock()
	s.all = append(s.all, g)
	s.mu.Unlock()
	for s.count() > 1 && s.size()+s.share() > s.limit {
		s.deleteOldest(g)
	}
	return g, nil
}

// makeRoom deletes old generations as long as the node has too little free disk space, even if
// other programs use it.
func (s *generations) makeRoom() error {
	for {
		free, err := kv.Free(s.dir)
		if err != nil {
			return err
		}
		if free >= freeShare*s.reserve {
			return nil
		}
		if s.count() == 0 {
			return fault.New("edge/content/cache.makeRoom", fault.Unavailable, "disk of %q has %d MiB free, want %d MiB", s.dir, free>>20, freeShare*s.reserve>>20)
		}
		s.deleteOldest(nil)
	}
}

func (s *generations) count() int {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return len(s.all)
}

func (s *generations) size() int64 {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.bytes
}

// deleteOldest deletes the oldest generation. If copyTo is not nil, it first copies there the
// blocks that were read or whose blob is in memory. They may fill half of a generation; the other
// half is for new blocks. Readers may give up a generation at any time, so there may be none left.
func (s *generations) deleteOldest(copyTo *generation) {
	s.mu.Lock()
	if len(s.all) == 0 || s.all[0] == copyTo {
		s.mu.Unlock()
		return
	}
	g := s.all[0]
	var kept []digestBytes
	room := s.share() / 2
	for key, e := range s.entries {
		if e.gen != g {
			continue
		}
		if copyTo != nil && room >= e.size && (e.used.Load() || e.blob != "" && s.inUse(e.blob)) {
			kept = append(kept, key)
			room -= e.size
			continue
		}
		delete(s.entries, key)
		s.metrics.evicted.WithLabelValues("disk").Inc()
	}
	s.mu.Unlock()
	for _, key := range kept {
		s.copyBlock(key, g, copyTo)
	}
	s.remove(g)
	if err := g.close(); err != nil {
		s.log.Warn("closing a cache generation failed", zap.String("folder", g.dir), zap.Error(err))
	}
	s.deleteFolder(g)
}

// copyBlock copies a block to another generation. If reading or writing fails, it drops the block.
func (s *generations) copyBlock(key digestBytes, from, to *generation) {
	was := s.find(key)
	if was == nil || was.gen != from {
		return
	}
	data, err := from.read(key)
	if err == nil {
		err = s.write(to, key, data, was.blob)
	}
	if err != nil {
		s.forget(key, was)
	}
}

// remove removes a generation and all its entries from s.
func (s *generations) remove(g *generation) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i, each := range s.all {
		if each == g {
			s.all = append(s.all[:i:i], s.all[i+1:]...)
			s.bytes -= g.bytes
		}
	}
	for key, e := range s.entries {
		if e.gen == g {
			delete(s.entries, key)
		}
	}
	s.metrics.diskBytes.Set(float64(s.bytes))
}

// giveUp deletes a generation whose files cannot be read. It does not close the database, which
// may hold a lock for ever.
func (s *generations) giveUp(g *generation) {
	s.remove(g)
	s.metrics.rebuilt.Inc()
	s.log.Error("cache generation is unreadable: deleting it", zap.String("folder", g.dir))
	s.deleteFolder(g)
}

func (s *generations) deleteFolder(g *generation) {
	if err := os.RemoveAll(g.dir); err != nil {
		s.log.Error("deleting a cache generation failed", zap.String("folder", g.dir), zap.Error(err))
	}
}

func (s *generations) close() {
	s.mu.RLock()
	all := s.all
	s.mu.RUnlock()
	for _, g := range all {
		if err := g.close(); err != nil {
			s.log.Warn("closing a cache generation failed", zap.String("folder", g.dir), zap.Error(err))
		}
	}
}

// folderName returns the name of a generation's folder. The names sort in the order of the
// numbers.
func folderName(number uint64) string {
	const digits = "00000000"
	n := strconv.FormatUint(number, 10)
	return digits[:max(0, len(digits)-len(n))] + n
}
