package upload

import (
	"errors"
	"io"
	"os"
)

// append writes the body to the file, and advances the offset to what is on disk.
func (s *Server) append(u *upload, b *body, sum *checksum) (err error) {
	f, err := s.disk.open(u.rec)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	if err := s.count(func() error { return s.dropSurplus(u) }); err != nil {
		return err
	}
	from := u.offset.Load()
	if sum == nil {
		n, err := s.copy(f, u, b, io.Discard, true)
		if errors.Is(err, errOverrun) {
			return errors.Join(err, s.rollBack(f, u, from))
		}
		return errors.Join(err, s.commit(f, u, from+n))
	}
	if err := s.disk.mark(u.rec.ID, from); err != nil {
		return err
	}
	n, err := s.copy(f, u, b, sum.hash, false)
	if err == nil && !sum.ok() {
		err = errChecksum
	}
	if err != nil {
		err = errors.Join(err, s.rollBack(f, u, from))
	} else {
		err = s.commit(f, u, from+n)
	}
	return errors.Join(err, s.disk.unmark(u.rec.ID))
}

var (
	errOverrun  = errors.New("the body is longer than the rest of the upload")
	errChecksum = errors.New("the checksum does not match the bytes received")
)

// copy writes the body at the offset and returns the number of bytes written. With commit it also advances the offset,
// every syncEvery bytes.
func (s *Server) copy(f *os.File, u *upload, b *body, also io.Writer, commit bool) (n int64, err error) {
	from := u.offset.Load()
	buf := make([]byte, copyBytes)
	for last := int64(0); ; {
		k, rerr := b.Read(buf)
		if from+n+int64(k) > u.rec.Size {
			return n, errOverrun
		}
		w, werr := f.WriteAt(buf[:k], from+n)
		n += int64(w)
		u.written.Store(from + n)
		if werr != nil {
			return n, werr
		}
		_, _ = also.Write(buf[:k]) // a hash or io.Discard: never fails
		if u.rec.supplied {        // no client knows how much was sent
			s.progress(u)
		}
		switch {
		case rerr == io.EOF: //nolint:errorlint // io.Reader promises io.EOF itself
			return n, nil
		case rerr != nil:
			return n, rerr
		}
		if commit && n-last >= syncEvery {
			if err := s.commit(f, u, from+n); err != nil {
				return n, err
			}
			last = n
			s.progress(u)
		}
	}
}

// commit syncs the file, copies the new bytes, and then advances the offset.
func (s *Server) commit(f *os.File, u *upload, offset int64) error {
	if err := f.Sync(); err != nil {
		return err
	}
	return s.count(func() error {
		if err := s.disk.copies.advance(f, u.rec.ID, u.offset.Load(), offset); err != nil {
			return err
		}
		s.advance(u, offset)
		return nil
	})
}

// advance sets the offset.
func (s *Server) advance(u *upload, offset int64) {
	received := offset - u.offset.Swap(offset)
	s.metrics.received.Add(float64(max(received, 0))) // negative after a rollback
	s.metrics.pending.Sub(float64(received))
}

// rollBack sets the offset to where the request began, and deletes the bytes after it.
func (s *Server) rollBack(f *os.File, u *upload, offset int64) error {
	return s.count(func() error {
		u.cutBack.Add(1)
		u.written.Store(offset)
		u.surplus = u.surplus || u.offset.Load() > offset
		s.advance(u, offset) // first: what cannot be deleted now is deleted by the next request
		if err := f.Truncate(offset); err != nil {
			return err
		}
		return errors.Join(f.Sync(), s.dropSurplus(u))
	})
}

// dropSurplus deletes the copies of bytes that were rolled back.
func (s *Server) dropSurplus(u *upload) error {
	if !u.surplus {
		return nil
	}
	err := s.disk.copies.cut(u.rec.ID, u.offset.Load())
	u.surplus = err != nil
	return err
}

// isDisk reports whether the error comes from the file and not from the network.
func isDisk(err error) bool {
	var p *os.PathError
	return errors.As(err, &p)
}
