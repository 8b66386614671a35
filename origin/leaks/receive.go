package leaks

import (
	"context"
	"errors"
	"io"
	"os"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Receive stores a piece of a trace's copy. A piece may be sent again, but must leave no gap. The last one starts the trace.
func (s *Service) Receive(video model.VideoID, id string, offset int64, piece io.Reader) (Trace, error) {
	const op = "origin/leaks.Receive"
	j, err := s.find(video, id)
	if err != nil {
		return Trace{}, err
	}
	if !j.piece.TryLock() {
		return Trace{}, fault.New(op, fault.Unavailable, "another piece of the copy is still arriving")
	}
	defer j.piece.Unlock()
	t := s.update(j, nil)
	switch {
	case t.State != Receiving: // the answer to the last piece was lost, or the trace has failed
		return t, nil
	case offset < 0 || offset > t.Received:
		return t, fault.At(op, fault.Conflict, "offset", "%d: the origin has %d bytes of the copy", offset, t.Received)
	}
	n, err := j.write(offset, io.LimitReader(whileWanted{piece, j}, t.Size-offset))
	if err != nil {
		return t, fault.Wrap(op, err)
	}
	if more, _ := io.CopyN(io.Discard, piece, 1); more > 0 {
		return t, fault.New(op, fault.TooLarge, "the copy is larger than the %d bytes that were announced", t.Size)
	}
	if offset+n > t.Received { // a repeated piece does not prolong the wait
		defer j.wake()
	}
	return s.update(j, func(t *Trace) {
		t.Received = max(t.Received, offset+n)
		if t.Received == t.Size && t.State == Receiving {
			t.State = Waiting
		}
	}), nil
}

func (j *job) write(offset int64, piece io.Reader) (int64, error) {
	const op = "origin/leaks.write"
	f, err := os.OpenFile(j.path(), os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return 0, fault.Hide(op, fault.Unavailable, "the copy cannot be stored", err)
	}
	n, err := io.Copy(io.NewOffsetWriter(f, offset), piece)
	if err = errors.Join(err, f.Close()); err != nil {
		return 0, fault.Hide(op, fault.Unavailable, "the piece was not stored: send it again", err)
	}
	return n, nil
}

// whileWanted reads a piece until its trace ends. An open file takes up the disk even after it is deleted.
type whileWanted struct {
	piece io.Reader
	job   *job
}

func (w whileWanted) Read(p []byte) (int, error) {
	select {
	case <-w.job.cleared:
		return 0, errors.New("the trace has ended")
	default:
		return w.piece.Read(p)
	}
}

func (j *job) wake() {
	select {
	case j.arrived <- struct{}{}:
	default:
	}
}

// awaitCopy returns when the whole copy has arrived.
func (s *Service) awaitCopy(ctx context.Context, j *job) error {
	for s.update(j, nil).State == Receiving {
		select {
		case <-j.arrived:
		case <-time.After(pieceWait):
			return fault.New("origin/leaks.awaitCopy", fault.Invalid, "no piece of the copy has arrived for %.0f minutes", pieceWait.Minutes())
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}
