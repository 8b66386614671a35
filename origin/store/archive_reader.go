package store

import (
	"context"
	"io"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
)

// ArchiveReader reads an archive's CAR from any offset. It is not safe for concurrent use.
type ArchiveReader struct {
	ctx  context.Context //nolint:containedctx // io.ReadSeeker takes no context
	a    *Archive
	at   int64
	from int64  // offset of have
	have []byte // the part of the CAR that was read last: the header or a section
	err  error
}

// Reader returns a reader of the CAR. What it has read is only valid if Err returns nil.
func (a *Archive) Reader(ctx context.Context) *ArchiveReader {
	return &ArchiveReader{ctx: ctx, a: a, have: a.header}
}

// Err returns the first error of Read other than io.EOF.
func (r *ArchiveReader) Err() error { return r.err }

// Read reads from the current offset.
func (r *ArchiveReader) Read(p []byte) (int, error) {
	if r.err != nil {
		return 0, r.err
	}
	if r.at >= r.a.Size {
		return 0, io.EOF
	}
	if r.at < r.from || r.at >= r.from+int64(len(r.have)) {
		if r.err = r.load(); r.err != nil {
			return 0, r.err
		}
	}
	n := copy(p, r.have[r.at-r.from:])
	r.at += int64(n)
	return n, nil
}

// Seek moves to an offset of the CAR without reading anything.
func (r *ArchiveReader) Seek(offset int64, whence int) (int64, error) {
	switch whence {
	case io.SeekCurrent:
		offset += r.at
	case io.SeekEnd:
		offset += r.a.Size
	}
	if offset < 0 {
		return 0, fault.New("origin/store.Seek", fault.Invalid, "offset %d is negative", offset)
	}
	r.at = offset
	return offset, nil
}

// load reads the part of the CAR at the current offset.
func (r *ArchiveReader) load() error {
	const op = "origin/store.ArchiveReader"
	if err := r.ctx.Err(); err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	k, hit := slices.BinarySearchFunc(r.a.list, r.at, func(s section, at int64) int { return int(min(max(s.at-at, -1), 1)) })
	if !hit {
		k--
	}
	if k < 0 {
		r.from, r.have = 0, r.a.header
		return nil
	}
	s := r.a.list[k]
	data, err := r.a.block(r.ctx, s.id)
	if err != nil {
		return fault.Wrap(op, err)
	}
	if int64(len(data)) != s.size {
		return fault.New(op, fault.Corrupt, "block %s is %d bytes, its link says %d", s.id, len(data), s.size)
	}
	r.from, r.have = s.at, append(s.head(), data...)
	return nil
}
