package upload

import (
	"context"
	"errors"
	"io"
	"net/http"
	"syscall"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Supplied is a file that the origin itself makes or fetches.
type Supplied struct {
	io.Reader
	Size        int64
	AudioTracks string // for soundtrack.ParseChoice
	// Interrupt ends a read that waits. It is nil if reads do not wait for long.
	Interrupt func()
}

// Add uploads such a file, within the same limits as any other. It returns the file's own error if reading fails.
func (s *Server) Add(ctx context.Context, v model.Video, file Supplied) error {
	const op = "origin/ingest/upload.Add"
	if err := s.checkSize(file.Size); err != nil {
		return fault.As(op, fault.TooLarge, err)
	}
	source := &suppliedReader{Supplied: file, left: file.Size}
	b := &body{r: source, rc: http.NewResponseController(nil), idle: s.cfg.Idle} // without deadlines
	stop := func() {
		b.stop(errReplaced)
		if file.Interrupt != nil {
			file.Interrupt()
		}
	}
	u, err := s.admit(ctx, record{ID: randomName(), File: randomName(), Video: v.ID, Creator: v.Creator, Size: file.Size,
		AudioTracks: file.AudioTracks, CreatedAt: s.cfg.Now().UTC().Round(0), supplied: true}, stop)
	if err != nil {
		return fault.Wrap(op, err)
	}
	defer u.lock.release()
	err = s.receive(ctx, u, b, nil)
	switch {
	case errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT):
		err = errNoSpace(file.Size)
	case source.err != nil && s.endOf(u) == nil:
		err = source.err
	}
	return fault.Wrap(op, err)
}

// suppliedReader remembers why a file could not be read to its end.
type suppliedReader struct {
	Supplied
	left int64
	err  error
}

// Read implements io.Reader.
func (r *suppliedReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	r.left -= int64(n)
	if err == io.EOF && r.left > 0 { //nolint:errorlint // io.Reader promises io.EOF itself
		err = fault.New("origin/ingest/upload.Add", fault.Unavailable, "the file ended %d bytes early", r.left)
	}
	if err != io.EOF { //nolint:errorlint // as above
		r.err = err
	}
	return n, err
}
