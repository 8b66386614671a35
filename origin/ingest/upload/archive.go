package upload

import (
	"context"
	"encoding/json"

	"github.com/streamgate/streamgate/internal/fault"
)

// ArchiveType is the `filetype` in the metadata of an uploaded CAR archive. An archive belongs to
// no video and causes no events. It stays on disk, complete or not, until Settle deletes its
// bytes, its creator deletes it or it expires.
const ArchiveType = "application/vnd.ipld.car"

// settled reports whether an archive has an outcome. The bytes of a settled archive are deleted.
func (i Info) settled() bool { return i.Outcome != nil }

// Hold returns a complete archive and locks it until release is called: nobody can delete it, and
// it does not expire. For everyone but its creator the archive is NotFound.
func (s *Server) Hold(ctx context.Context, id, creator string) (i Info, release func(), err error) {
	const op = "origin/ingest/upload.Hold"
	u := s.find(id)
	if u == nil || !s.info(u).Archive || s.info(u).Creator != creator {
		return Info{}, nil, fault.New(op, fault.NotFound, "no archive %.40q", id)
	}
	if !u.lock.take(ctx, s.cfg.LockWait, nil) {
		return Info{}, nil, fault.New(op, fault.Conflict, "archive %s is in use", id)
	}
	i = s.info(u)
	switch {
	case s.endOf(u) != nil:
		err = fault.New(op, fault.NotFound, "no archive %.40q", id)
	case i.settled():
		err = fault.New(op, fault.Conflict, "archive %s was already imported or refused", id)
	case !u.whole():
		err = errFetching(id)
	case !u.complete():
		err = fault.New(op, fault.Conflict, "archive %s is incomplete: %d of %d bytes received", id, i.Offset, i.Size)
	default:
		return i, func() {
			u.touched.Store(s.cfg.Now().UnixNano()) // the time to expiry starts again, so that a failed import can be repeated
			u.lock.release()
		}, nil
	}
	u.lock.release()
	return Info{}, nil, err
}

// Settle stores the outcome of an archive durably and deletes its bytes. The caller must have
// locked the archive with Hold. The outcome stays until its creator deletes it or it expires.
func (s *Server) Settle(id string, outcome json.RawMessage) error {
	const op = "origin/ingest/upload.Settle"
	u := s.find(id)
	if u == nil || !u.rec.Archive || len(outcome) == 0 {
		return fault.New(op, fault.NotFound, "no archive %.40q, or an empty outcome", id)
	}
	r := u.rec
	r.Outcome, r.SettledAt = outcome, s.cfg.Now().UTC().Round(0)
	return fault.As(op, fault.Unavailable, s.count(func() error {
		if err := s.rewrite(u, r); err != nil {
			return err
		}
		return s.disk.empty(id) // if this fails, the next start deletes the bytes
	}))
}
