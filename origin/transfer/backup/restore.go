package backup

import (
	"context"
	"io"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/store"
)

// Target is an empty origin.
type Target struct {
	// File creates a file. Files come first, so that the others can depend on the configuration.
	File func(File) (io.WriteCloser, error)
	// Database opens a database once, after all files are closed.
	Database func(name string) (*kv.DB, error)
	// Content opens the store once, after all files are closed.
	Content func() (*store.Store, error)
}

// Restore copies a backup into an empty origin. It fails at the first object that is missing or damaged,
// except with partly: then it leaves out the videos concerned and returns them as problems.
func (a *Archive) Restore(ctx context.Context, s Snapshot, to Target, partly bool, report Report) ([]Problem, error) {
	const op = "origin/transfer/backup.Restore"
	p := &restoring{Archive: a, s: s, report: report, total: s.Bytes()}
	for _, g := range s.Groups {
		if g.Kind == Files {
			if err := p.files(ctx, g, to); err != nil {
				return nil, fault.Wrap(op, err)
			}
		}
	}
	for _, g := range s.Groups {
		if g.Kind == Rows {
			if err := p.rows(ctx, g, to); err != nil {
				return nil, fault.Wrap(op, err)
			}
		}
	}
	content, err := to.Content()
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	var problems []Problem
	for _, g := range s.Groups {
		if g.Kind != Video {
			continue
		}
		err := p.video(ctx, g, content)
		if k := fault.KindOf(err); err != nil && partly && (k == fault.NotFound || k == fault.Corrupt) {
			problems = append(problems, Problem{Kind: g.Kind, Name: g.Name, Title: g.Title, Says: fault.Detail(err)})
			continue
		}
		if err != nil {
			return nil, fault.New(op, fault.KindOf(err), "%s: %w", Problem{Kind: g.Kind, Name: g.Name, Title: g.Title, Says: "not restored"}, err)
		}
	}
	return problems, nil
}

type restoring struct {
	*Archive
	s      Snapshot
	report Report
	done   atomic.Int64 // bytes
	total  int64
}

func (r *restoring) folder(g Group) string { return r.folderOf(r.s.Node, g.Kind, g.Name) }

func (r *restoring) index(ctx context.Context, g Group) (i index, err error) {
	return i, r.readJSON(ctx, indexFolder+r.folder(g)+g.Index, &i)
}

// part reads a part.
func (r *restoring) part(ctx context.Context, g Group, p part) ([]byte, error) {
	b, err := r.read(ctx, dataFolder+r.folder(g)+p.Name)
	r.report(Progress{Step: string(g.Kind), Done: r.done.Add(p.Bytes), Total: r.total, Bytes: r.done.Load()})
	return b, err
}

func (r *restoring) files(ctx context.Context, g Group, to Target) error {
	i, err := r.index(ctx, g)
	if err != nil {
		return err
	}
	parts := i.Parts
	for _, f := range i.Files {
		if f.Parts > len(parts) {
			return fault.New("origin/transfer/backup.files", fault.Corrupt, "file %q has more parts than its index", f.Name)
		}
		out, err := to.File(f)
		if err != nil {
			return err
		}
		for _, p := range parts[:f.Parts] {
			var b []byte
			if b, err = r.part(ctx, g, p); err == nil {
				_, err = out.Write(b)
			}
			if err != nil {
				break
			}
		}
		if cerr := out.Close(); err == nil {
			err = cerr
		}
		if err != nil {
			return err
		}
		parts = parts[f.Parts:]
	}
	return nil
}

func (r *restoring) rows(ctx context.Context, g Group, to Target) error {
	i, err := r.index(ctx, g)
	if err != nil {
		return err
	}
	db, err := to.Database(g.Name)
	if err != nil {
		return err
	}
	for _, p := range i.Parts {
		b, err := r.part(ctx, g, p)
		if err != nil {
			return err
		}
		rows, err := readRows(b)
		if err != nil {
			return err
		}
		if err := db.Import(rows); err != nil {
			return err
		}
	}
	return nil
}

func (r *restoring) video(ctx context.Context, g Group, to *store.Store) error {
	i, err := r.index(ctx, g)
	if err != nil {
		return err
	}
	all, ctx := errgroup.WithContext(ctx)
	all.SetLimit(workers)
	for _, p := range i.Parts {
		all.Go(func() error {
			b, err := r.part(ctx, g, p)
			if err != nil {
				return err
			}
			blocks, err := readBlocks(b)
			if err != nil {
				return err
			}
			return to.PutBlocks(ctx, model.VideoID(g.Name), blocks)
		})
	}
	return all.Wait()
}
