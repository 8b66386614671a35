package upload

import (
	"context"
	"errors"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
)

// Share copies the uploads in the folder of a stopped server to where servers with Config.Copies find them.
func Share(ctx context.Context, dir string, to objects.Store) error {
	const op = "origin/ingest/upload.Share"
	disk, err := openStaging(dir)
	if err != nil {
		return err
	}
	defer disk.root.Close()
	records, broken, err := disk.load()
	if err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	for name, err := range broken {
		return fault.New(op, fault.Corrupt, "%s: %w", name, err)
	}
	for _, r := range records {
		if err := ctx.Err(); err != nil {
			return fault.As(op, fault.Unavailable, err)
		}
		if err := disk.share(r, &copies{to}); err != nil {
			return fault.Wrap(op, err)
		}
	}
	return nil
}

// Fetch is the opposite of Share: it replaces what is in the folder of a stopped server by the uploads that servers with
// Config.Copies would go on with.
func Fetch(ctx context.Context, dir string, from objects.Store, log *zap.Logger) error {
	const op = "origin/ingest/upload.Fetch"
	s, err := New(Config{Dir: dir, Copies: from, Log: log}, struct{ Events }{}, NewMetrics(prometheus.NewRegistry())) // it causes no events
	if err != nil {
		return fault.Wrap(op, err)
	}
	for _, u := range s.all() {
		if u.whole() {
			continue
		}
		if err := s.fetchOne(ctx, u); err != nil {
			return fault.New(op, fault.KindOf(err), "upload %s: %w", u.rec.ID, err)
		}
	}
	return nil
}

// share copies an upload, its record last.
func (s *staging) share(r record, to *copies) (err error) {
	offset, _, err := s.resume(r)
	if err != nil {
		return err
	}
	if r.Outcome == nil {
		f, err := s.open(r)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, f.Close()) }()
		for at := int64(0); at < offset; at += syncEvery {
			if err := to.advance(f, r.ID, at, min(offset, at+syncEvery)); err != nil {
				return err
			}
		}
	}
	raw, err := s.root.ReadFile(r.ID + recordSuffix)
	if err != nil {
		return err
	}
	return to.putRecord(r.ID, raw)
}
