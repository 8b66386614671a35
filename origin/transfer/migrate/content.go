package migrate

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// workers is how many blocks are copied at a time. Each has up to 2 MiB.
	workers = 12
	// maxNamed limits how many damaged videos an error names.
	maxNamed = 10
)

// damaged collects the videos with blocks that cannot be read.
type damaged struct {
	mu  sync.Mutex // guards all
	all map[model.VideoID]bool
}

func (d *damaged) add(id model.VideoID) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.all[id] = true
}

func (m *move) errDamaged(d *damaged) error {
	if len(d.all) == 0 {
		return nil
	}
	var names string
	left := maxNamed
	for id := range d.all {
		if left--; left < 0 {
			break
		}
		names += "\n" + string(id) + " " + m.from.Title(id)
	}
	return fault.New("origin/transfer/migrate.content", fault.Corrupt, "the origin cannot read all blocks of %d videos, so nothing has moved: replace their files or delete them, and try again:%s", len(d.all), names)
}

// allContent copies and compares the blocks of all videos.
func (m *move) allContent(ctx context.Context) error {
	ids, err := m.from.Content.Owners(ctx)
	if err != nil {
		return err
	}
	bad := &damaged{all: map[model.VideoID]bool{}}
	var done atomic.Int64
	copying, within := errgroup.WithContext(ctx)
	copying.SetLimit(workers)
	for _, id := range ids {
		hashes, err := m.from.Content.Hashes(within, id)
		if err != nil {
			return cmp.Or(copying.Wait(), err) // a failed copy ends within, and says why
		}
		for hash := range slices.Chunk(hashes, hashBytes) {
			copying.Go(func() error {
				size, err := m.block(within, id, hash, bad)
				m.report(Progress{Step: Content, Done: done.Add(int64(size)), Total: m.total})
				return err
			})
		}
	}
	if err := copying.Wait(); err != nil {
		return err
	}
	if err := m.errDamaged(bad); err != nil {
		return err
	}
	there, err := m.to.Content.Owners(ctx)
	if err != nil {
		return err
	}
	for _, id := range slices.Concat(ids, there) { // that have lost blocks since an earlier run, or since the list was made
		if _, err := m.video(ctx, id); err != nil {
			return err
		}
	}
	return nil
}

// block copies a block, and returns its size.
func (m *move) block(ctx context.Context, id model.VideoID, hash []byte, bad *damaged) (int, error) {
	if err := ctx.Err(); err != nil {
		return 0, err
	}
	size, sent, err := m.from.Content.CopyBlock(ctx, m.to.Content, id, hash)
	if err != nil {
		switch fault.KindOf(err) {
		case fault.NotFound:
			lost, err := m.uses(ctx, id, hash)
			if lost {
				bad.add(id)
			}
			return 0, err // nil if it was deleted meanwhile
		case fault.Corrupt:
			bad.add(id)
			return 0, nil
		}
		return 0, err
	}
	if sent {
		m.sent.Add(int64(size))
	}
	return size, nil
}

// uses reports whether a video still has a block.
func (m *move) uses(ctx context.Context, id model.VideoID, hash []byte) (bool, error) {
	hashes, err := m.from.Content.Hashes(ctx, id)
	for some := range slices.Chunk(hashes, hashBytes) {
		if bytes.Equal(some, hash) {
			return true, err
		}
	}
	return false, err
}

// changedContent copies the blocks of videos that have changed since the last call, and returns how many blocks
// that were.
func (m *move) changedContent(ctx context.Context) (n int, err error) {
	if m.from.ContentMover == nil {
		return 0, nil
	}
	ids := m.from.ContentMover.Changed()
	for i, id := range ids {
		some, err := m.video(ctx, id)
		if err != nil {
			m.from.ContentMover.Again(ids[i:])
			return n, err
		}
		n += some
	}
	return n, nil
}

// video copies the blocks that a video does not have at the destination, and deletes others there.
func (m *move) video(ctx context.Context, id model.VideoID) (int, error) {
	missing, extra, err := m.from.Content.Difference(ctx, m.to.Content, id)
	if err != nil {
		return 0, err
	}
	bad := &damaged{all: map[model.VideoID]bool{}}
	copying, within := errgroup.WithContext(ctx)
	copying.SetLimit(workers)
	for _, hash := range missing {
		copying.Go(func() error {
			_, err := m.block(within, id, hash, bad)
			return err
		})
	}
	if err := copying.Wait(); err != nil {
		return 0, err
	}
	if err := m.errDamaged(bad); err != nil {
		return 0, err
	}
	if err := m.to.Content.ReleaseBlocks(ctx, id, extra); err != nil {
		return 0, err
	}
	return len(missing) + len(extra), nil
}
