package store

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"sync"

	ipld "github.com/ipfs/go-ipld-format"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Spool keeps short-lived blobs, with the CIDs that a Store would give them. Its file has no name, so no backup,
// migration or gateway sees them, and a crash leaves nothing behind. It is safe for concurrent use.
type Spool struct {
	file *os.File

	mu     sync.Mutex // guards the rest
	size   int64
	blocks map[string]*io.SectionReader // by CID
}

// NewSpool makes an empty spool on the disk of a folder. The caller closes it.
func NewSpool(dir string) (*Spool, error) {
	const op = "origin/store.NewSpool"
	file, err := os.CreateTemp(dir, ".spool-")
	if err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	if err := os.Remove(file.Name()); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fault.As(op, fault.Unavailable, errors.Join(err, file.Close()))
	}
	return &Spool{file: file, blocks: map[string]*io.SectionReader{}}, nil
}

// PutBlob adds the data of r, and returns its CIDs.
func (s *Spool) PutBlob(ctx context.Context, r io.Reader) (model.Blob, error) {
	return importBlob(ctx, "origin/store.Spool.PutBlob", spoolDAG{spool: s}, r)
}

// spoolDAG receives the blocks of a blob. The importer calls no method but Add.
type spoolDAG struct {
	ipld.DAGService
	spool *Spool
}

// Add appends a block to the file.
func (d spoolDAG) Add(_ context.Context, n ipld.Node) error {
	s, data := d.spool, n.RawData()
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, err := s.file.WriteAt(data, s.size); err != nil {
		return fault.As("origin/store.Spool.Add", fault.Unavailable, err)
	}
	s.blocks[n.Cid().String()] = io.NewSectionReader(s.file, s.size, int64(len(data)))
	s.size += int64(len(data))
	return nil
}

// Block returns a raw block, or nil if the spool does not have it.
func (s *Spool) Block(cid string) ([]byte, error) {
	s.mu.Lock()
	section := s.blocks[cid]
	s.mu.Unlock()
	if section == nil {
		return nil, nil
	}
	data := make([]byte, section.Size())
	if _, err := section.ReadAt(data, 0); err != nil {
		return nil, fault.As("origin/store.Spool.Block", fault.Unavailable, err)
	}
	return data, nil
}

// Bytes returns the size of all blocks.
func (s *Spool) Bytes() int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.size
}

// Close deletes the blobs.
func (s *Spool) Close() error {
	return fault.As("origin/store.Spool.Close", fault.Internal, s.file.Close())
}
