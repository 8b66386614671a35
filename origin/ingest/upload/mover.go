package upload

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
)

// Mover copies the uploads of a server to where other origins find them, as Config.Copies does for new bytes. Calls
// of Copy must not overlap.
type Mover struct {
	server *Server
	to     *copies
	sent   map[string]copyState // by id
}

// copyState is what the copy of an upload has.
type copyState struct {
	record  []byte
	offset  int64
	cutBack int64 // upload.cutBack when the bytes were copied
}

// Mover makes a Mover to a destination that may already have some of the uploads.
func (s *Server) Mover(to objects.Store) *Mover {
	return &Mover{server: s, to: &copies{to}, sent: map[string]copyState{}}
}

// Copy copies what is missing at the destination, and deletes there what the server no longer has. It returns the bytes
// that it sent.
func (m *Mover) Copy(ctx context.Context) (bytes int64, err error) {
	const op = "origin/ingest/upload.Copy"
	there, err := m.to.list(ctx)
	if err != nil {
		return 0, fault.Wrap(op, err)
	}
	for _, u := range m.server.all() {
		id := m.server.recordOf(u).ID
		n, err := m.copyOne(ctx, u, there[id])
		bytes += n
		if errors.Is(err, fs.ErrNotExist) {
			continue // deleted meanwhile, and the copy below
		}
		if err != nil {
			return bytes, fault.Wrap(op, err)
		}
		delete(there, id)
	}
	for id := range there {
		delete(m.sent, id)
		if err := m.to.forget(id, true); err != nil {
			return bytes, fault.Wrap(op, err)
		}
	}
	return bytes, nil
}

func (m *Mover) copyOne(ctx context.Context, u *upload, there *storedUpload) (n int64, err error) {
	id := m.server.recordOf(u).ID
	record, err := m.server.disk.root.ReadFile(id + recordSuffix)
	if err != nil {
		return 0, err
	}
	at, known := m.sent[id]
	if cut := u.cutBack.Load(); !known || at.cutBack != cut {
		at = copyState{cutBack: cut}
	}
	offset := u.offset.Load()
	r, err := parseRecord(id, record)
	if err != nil {
		return 0, err
	}
	if offset = r.onDisk(offset); offset > 0 && at.offset == 0 && there != nil {
		if at.offset, err = m.same(ctx, r, there, offset); err != nil {
			return 0, err
		}
	}
	if at.offset == 0 && there != nil && len(there.parts) > 0 {
		if err := m.to.forget(id, false); err != nil {
			return 0, err
		}
	}
	if !bytes.Equal(at.record, record) {
		if err := m.to.putRecord(id, record); err != nil {
			return 0, err
		}
		at.record = record
	}
	if offset > at.offset {
		f, err := m.server.disk.open(r)
		if err != nil {
			return n, err
		}
		defer f.Close()
		for at.offset < offset {
			if err := ctx.Err(); err != nil {
				return n, fault.As("origin/ingest/upload.copyOne", fault.Unavailable, err)
			}
			next := min(at.offset+syncEvery, offset)
			if err := m.to.advance(f, id, at.offset, next); err != nil {
				return n, err
			}
			n, at.offset = n+next-at.offset, next
			m.sent[id] = at
		}
	}
	m.sent[id] = at
	return n, nil
}

// Pending returns how many bytes Copy would send.
func (m *Mover) Pending() (n int64) {
	for _, u := range m.server.all() {
		r := m.server.recordOf(u)
		n += max(0, r.onDisk(u.offset.Load())-m.sent[r.ID].offset)
	}
	return n
}

// same returns how many bytes of an upload a copy of an earlier run has: all without a gap, or none if one differs.
func (m *Mover) same(ctx context.Context, r record, there *storedUpload, offset int64) (int64, error) {
	have := there.offset()
	if have == 0 || have > offset {
		return 0, nil
	}
	f, err := m.server.disk.open(r)
	if err != nil {
		return 0, err
	}
	defer f.Close()
	for _, p := range there.parts {
		copied, err := m.to.objects.Get(ctx, partName(r.ID, p.from), 0, -1)
		if err != nil {
			return 0, err
		}
		equal, err := equalBytes(copied, io.NewSectionReader(f, p.from, p.size))
		if err = errors.Join(err, copied.Close()); err != nil || !equal {
			return 0, err
		}
	}
	return have, nil
}

func equalBytes(a, b io.Reader) (bool, error) {
	one, other := make([]byte, copyBytes), make([]byte, copyBytes)
	for {
		n, aerr := io.ReadFull(a, one)
		k, berr := io.ReadFull(b, other)
		if !bytes.Equal(one[:n], other[:k]) {
			return false, nil
		}
		for _, err := range []error{aerr, berr} {
			if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
				return false, err
			}
		}
		if aerr != nil || berr != nil {
			return true, nil
		}
	}
}

// Check fails if an upload at the destination differs from the server's in its record or its offset. Each byte was compared
// when it was copied. The caller holds the writers.
func (m *Mover) Check(ctx context.Context) error {
	const op = "origin/ingest/upload.Check"
	there, err := m.to.list(ctx)
	if err != nil {
		return fault.Wrap(op, err)
	}
	all := m.server.all()
	for _, u := range all {
		r := m.server.recordOf(u)
		f, offset := there[r.ID], r.onDisk(u.offset.Load())
		if f == nil || !f.record || f.offset() != offset {
			return fault.New(op, fault.Corrupt, "upload %s has %d bytes, and its copy differs", r.ID, offset)
		}
		record, err := objects.ReadAll(ctx, m.to.objects, recordName(r.ID), maxRecord)
		if err != nil {
			return fault.Wrap(op, err)
		}
		if !bytes.Equal(record, m.sent[r.ID].record) {
			return fault.New(op, fault.Corrupt, "the record of upload %s differs from its copy", r.ID)
		}
	}
	if len(there) != len(all) {
		return fault.New(op, fault.Corrupt, "there are %d uploads, and copies of %d", len(all), len(there))
	}
	return nil
}

// Hold lets requests wait before bytes count as received, and before uploads begin or end, until Release.
func (m *Mover) Hold(ctx context.Context) error { return m.server.writers.Pause(ctx) }

// Release lets them go on.
func (m *Mover) Release() { m.server.writers.Resume() }

// Use lets the server keep the copies from now on. The caller holds the writers.
func (m *Mover) Use(to objects.Store) { m.server.disk.copies = &copies{to} }

// recordOf returns the record of an upload.
func (s *Server) recordOf(u *upload) record {
	s.mu.Lock()
	defer s.mu.Unlock()
	return u.rec
}

// count runs something that changes an upload, unless a Mover holds the writers. Then it waits.
func (s *Server) count(change func() error) error {
	s.writers.Enter()
	defer s.writers.Leave()
	return change()
}
