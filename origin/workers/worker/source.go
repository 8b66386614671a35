package worker

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/media/encode"
)

// source is an uploaded file on this machine, or the blocks of it that were needed so far, with the chunks that were made
// from it. After another origin took over, it may ask for them again.
type source struct {
	cache    *sourceCache
	dir      string
	bytes    int64
	block    int64         // size of a block
	fetching chan struct{} // has an element while blocks are fetched
	got      atomic.Int64  // bytes received

	// cache.mu guards all below.
	users  int                   // runs that need it
	idle   time.Time             // since when there are none
	here   []bool                // blocks that are in the file
	kept   int64                 // bytes of finished chunks, or of the copy with an index
	making map[int]chan struct{} // by number of the chunk; has an element while a run makes it
}

func newSource(s *sourceCache, dir string, bytes int64) *source {
	block := blockSize(bytes)
	return &source{cache: s, dir: dir, bytes: bytes, block: block, fetching: make(chan struct{}, 1),
		here: make([]bool, (bytes+block-1)/block), making: map[int]chan struct{}{}}
}

func (s *source) file() string   { return filepath.Join(s.dir, "source") }
func (s *source) chunks() string { return filepath.Join(s.dir, "chunks") }

// create makes the folder with an empty file of the right size. Only create makes the file: if somebody deletes it, fetch must not
// put another one in its place, in which the blocks that were here would be zeros.
func (s *source) create() error {
	err := errors.Join(os.RemoveAll(s.dir), os.MkdirAll(s.dir, 0o700), os.WriteFile(s.file(), nil, 0o600), os.Truncate(s.file(), s.bytes))
	return fault.As("origin/workers/worker.create", fault.Unavailable, err)
}

// lost reports whether somebody deleted the file.
func (s *source) lost() bool {
	_, err := os.Stat(s.file())
	return errors.Is(err, os.ErrNotExist)
}

func (s *source) release() {
	s.cache.mu.Lock()
	defer s.cache.mu.Unlock()
	s.users--
	s.idle = time.Now()
}

// begin waits until no other run makes a chunk: an origin that lost contact gives it again, and so does the next leader,
// before the first run has noticed. The caller calls end after its run.
func (s *source) begin(ctx context.Context, chunk int) (end func(), err error) {
	s.cache.mu.Lock()
	run := s.making[chunk]
	if run == nil {
		run = make(chan struct{}, 1)
		s.making[chunk] = run
	}
	s.cache.mu.Unlock()
	select {
	case run <- struct{}{}:
		return func() { <-run }, nil
	case <-ctx.Done():
		return nil, fault.As("origin/workers/worker.begin", fault.Unavailable, ctx.Err())
	}
}

// whole is the range of all blocks.
func (s *source) whole() span[int] { return span[int]{0, len(s.here)} }

// at returns where blocks are in the file.
func (s *source) at(blocks span[int]) span[int64] {
	return span[int64]{int64(blocks.from) * s.block, min(int64(blocks.to)*s.block, s.bytes)}
}

// stored returns the bytes on disk. The caller holds cache.mu.
func (s *source) stored() int64 {
	sum := s.kept
	for _, here := range s.here {
		if here {
			sum += s.block
		}
	}
	return sum
}

// blocks returns which blocks are here.
func (s *source) blocks() []bool {
	s.cache.mu.Lock()
	defer s.cache.mu.Unlock()
	return slices.Clone(s.here)
}

// missing returns the first blocks of a range that are not here, an empty range if all are.
func (s *source) missing(want span[int]) span[int] {
	s.cache.mu.Lock()
	defer s.cache.mu.Unlock()
	for want.len() > 0 && s.here[want.from] {
		want.from++
	}
	end := want.from
	for end < want.to && !s.here[end] {
		end++
	}
	return span[int]{want.from, end}
}

// arrived notes that bytes from the beginning of a block on are in the file. An incomplete block does not count.
func (s *source) arrived(from int, bytes int64) {
	s.cache.mu.Lock()
	defer s.cache.mu.Unlock()
	end := int64(from)*s.block + bytes
	for b := from; b < len(s.here) && s.at(span[int]{b, b + 1}).to <= end; b++ {
		s.here[b] = true
	}
}

// opener requests a range of the uploaded file. The answer may end early.
type opener func(ctx context.Context, want span[int64]) (io.ReadCloser, error)

// fetch completes a range of blocks. Several runs can call it; one fetches.
func (s *source) fetch(ctx context.Context, want span[int], open opener) error {
	const op = "origin/workers/worker.fetch"
	select {
	case s.fetching <- struct{}{}:
		defer func() { <-s.fetching }()
	case <-ctx.Done():
		return fault.As(op, fault.Unavailable, ctx.Err())
	}
	f, err := os.OpenFile(s.file(), os.O_WRONLY, 0)
	if err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	defer func() {
		_ = f.Close()
		_ = os.Chtimes(s.file(), time.Time{}, time.Unix(0, 0)) // finished chunks belong to a file with this time
	}()
	for gap := s.missing(want); gap.len() > 0; gap = s.missing(want) {
		at, n := s.at(gap), int64(0)
		body, err := open(ctx, at)
		if err == nil {
			n, err = io.Copy(counter{io.NewOffsetWriter(f, at.from), &s.got}, io.LimitReader(body, at.len()))
			_ = body.Close() // read as far as it is needed
		}
		s.arrived(gap.from, n)
		switch {
		case ctx.Err() != nil:
			return fault.As(op, fault.Unavailable, ctx.Err())
		case err != nil && fault.KindOf(err) == fault.NotFound:
			return fault.Wrap(op, err)
		case errors.Is(err, syscall.ENOSPC):
			return fault.As(op, fault.Unavailable, err)
		case n < at.len():
			sleep(ctx, retryEvery)
		}
	}
	return nil
}

// keep counts a finished chunk, or deletes it if there is no space for it beside the source and its copy.
func (s *source) keep(j encode.Job, bytes int64) {
	s.cache.mu.Lock()
	defer s.cache.mu.Unlock()
	if j.Plan.Source.Copied {
		s.kept = s.bytes // the copy
	}
	if s.kept+bytes > s.bytes {
		_ = encode.Remove(j) // what is left goes with the source
		return
	}
	s.kept += bytes
}
