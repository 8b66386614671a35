package store

import (
	"context"
	"maps"
	"slices"
	"sync"

	"github.com/ipfs/go-cid"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxDamaged limits the blocks that are remembered, and read again by each call of Damaged.
const maxDamaged = 32

// damagedBlocks has the blocks that reads have found corrupt since the start.
type damagedBlocks struct {
	mu  sync.Mutex // guards all
	all map[cid.Cid]bool
}

func (d *damagedBlocks) note(c cid.Cid) {
	d.mu.Lock()
	defer d.mu.Unlock()

	if d.all == nil {
		d.all = map[cid.Cid]bool{}
	}
	if len(d.all) < maxDamaged {
		d.all[c] = true
	}
}

func (d *damagedBlocks) forget(c cid.Cid) {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.all, c)
}

func (d *damagedBlocks) list() []cid.Cid {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Collect(maps.Keys(d.all))
}

// HasDamage reports whether Damaged may find anything. It reads nothing.
func (s *Store) HasDamage() bool { return len(s.damaged.list()) > 0 }

// Damaged returns the videos with a block that a read has found corrupt, and that still is.
func (s *Store) Damaged(ctx context.Context) (videos []model.VideoID, _ error) {
	for _, c := range s.damaged.list() {
		_, err := s.reads.Get(ctx, c)
		if err == nil || fault.KindOf(fromIPLD("origin/store.Damaged", err)) == fault.NotFound {
			s.damaged.forget(c)
			continue
		}

		holders, err := s.Holders(ctx, c.String())
		if err != nil {
			return nil, err
		}
		videos = append(videos, holders...)
	}
	return videos, nil
}
