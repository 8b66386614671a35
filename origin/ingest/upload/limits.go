package upload

import (
	"context"

	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/internal/fault"
)

// checkSize returns an error for a file over the size limit.
func (s *Server) checkSize(size int64) error {
	if size > s.cfg.MaxBytes {
		return fault.At("origin/ingest/upload.checkSize", fault.TooLarge, "Upload-Length", "the file is %d bytes, limit %d: send a smaller file, or ask the operator to raise origin.max_upload_bytes", size, s.cfg.MaxBytes)
	}
	return nil
}

// Room returns the error with which an upload of this size would be rejected now, or nil. It
// reserves nothing.
func (s *Server) Room(ctx context.Context, size int64) error {
	if err := s.checkSize(size); err != nil {
		return err
	}
	free, err := s.cfg.Free()
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.checkLimits(record{Creator: s.cfg.Creator(ctx), Size: size}, free)
}

// reserve checks the limits and counts the upload.
func (s *Server) reserve(u *upload) error {
	free, err := s.cfg.Free()
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.checkLink(u.rec); err != nil {
		return err
	}
	if err := s.checkLimits(u.rec, free); err != nil {
		return err
	}
	s.uploads[u.rec.ID] = u
	s.metrics.pending.Add(float64(u.rec.Size))
	return nil
}

// checkLimits checks the number of uploads, the creator's quota, the free space of the disk and the share of guests.
// An upload that the new one replaces does not count. The caller holds mu.
func (s *Server) checkLimits(rec record, free int64) error {
	var slots, guestSlots int
	var reserved, used, guestBytes int64
	space, share := free-s.cfg.MinFree, rec.share() // space is for all uploads, with the bytes that they have
	for _, o := range s.uploads {
		space += o.rec.onDisk(o.offset.Load())
		if rec.replaces(o) {
			continue
		}
		slots++
		reserved += o.rec.room()
		if o.rec.Creator == rec.Creator {
			used += o.rec.onDisk(o.rec.Size)
		}
		if o.rec.share() == share {
			guestSlots++
			guestBytes += o.rec.room()
		}
	}
	switch {
	case slots >= s.cfg.MaxUploads:
		return fault.New("origin/ingest/upload.checkLimits", fault.TooMany, "this origin has reached its limit of %d uploads: try again later", s.cfg.MaxUploads)
	case s.cfg.QuotaBytes > 0 && used+rec.Size > s.cfg.QuotaBytes:
		return errQuota(s.cfg.QuotaBytes, used)
	case reserved+rec.room() > space:
		return errNoSpace(rec.Size)
	case share != nil:
		return share.check(rec, guestSlots, guestBytes, s.cfg.MaxUploads, space)
	}
	return nil
}

// unreserve undoes reserve. The caller holds the upload's lock.
func (s *Server) unreserve(u *upload) {
	u.gone = true
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.uploads, u.rec.ID)
	s.metrics.pending.Sub(float64(u.rec.Size - u.offset.Load()))
}

// freeBytes returns the disk space that an unprivileged process may still use.
func freeBytes(dir string) (int64, error) {
	var s unix.Statfs_t
	if err := unix.Statfs(dir, &s); err != nil {
		return 0, fault.As("origin/ingest/upload.freeBytes", fault.Unavailable, err)
	}
	return int64(s.Bavail) * s.Bsize, nil
}
