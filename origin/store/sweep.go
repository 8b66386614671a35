package store

import (
	"context"
	"fmt"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
)

const (
	// A crash strands the objects that were being stored. More than manyStrays, or more than putsAtOnce that are over
	// one in strayShare of all objects, suggest a database that is behind.
	manyStrays, strayShare = 1000, 20
	// clockSlack is how far the bucket's clock may be ahead of the operator's.
	clockSlack = time.Minute
)

// Swept is the result of comparing a bucket with its database.
type Swept struct {
	Objects      int   // with blocks
	Unreferenced int   // of them, those that the database neither uses nor has deleted
	Bytes        int64 // of those
	Queries      int
}

// Sweep gives tombstones to strays: objects that the database does not know. If they are implausibly many, it puts
// deletion on hold instead. In a bucket without a mark, or in a gap, nothing else vouches for the database, so one is
// too many.
func (o *Objects) Sweep(ctx context.Context) (Swept, error) {
	const op = "origin/store.Sweep"
	began, h := time.Now(), o.History
	if err := h.Sync(ctx); err != nil || !h.MayDelete() {
		return Swept{}, fault.Wrap(op, err)
	}
	row, err := parseMarks(h.rows.Get(h.key))
	if err != nil {
		return Swept{}, fault.Wrap(op, err)
	}
	approved := h.hold.Load().released().Add(clockSlack) // an operator has given up what was there by then
	var suspects []string
	suspected, unvouched := 0, false
	s, err := o.survey(ctx, func(strays []objects.Object) error {
		var names []string
		for _, stray := range strays {
			if stray.Modified.Before(approved) {
				names = append(names, stray.Name)
				continue
			}
			unvouched = unvouched || inGap(row.Gaps, stray.Modified)
			if suspected++; suspected <= manyStrays {
				suspects = append(suspects, stray.Name)
			}
		}
		return o.bury(names)
	})
	if err != nil {
		return s, fault.Wrap(op, err)
	}
	err = h.syncAnd(ctx, func(ctx context.Context) error {
		if suspected > manyStrays || suspected > putsAtOnce && suspected*strayShare > s.Objects || suspected > 0 && h.unmarked || unvouched {
			return h.suspend(ctx, fmt.Sprintf("the database does not know %d of the bucket's %d objects, so it may be an older copy", suspected, s.Objects))
		}
		err := o.bury(suspects)
		if err == nil && len(row.Gaps) > 0 {
			err = h.update(func(r *marksRow) { r.Gaps = nil })
		}
		if err != nil || !h.unmarked {
			return err
		}
		h.sweptClean = true
		return h.sync(ctx)
	})
	if err == nil {
		o.log.Info("bucket swept", zap.Int("objects", s.Objects), zap.Int("unreferenced", s.Unreferenced), zap.Int("queries", s.Queries), zap.Duration("took", time.Since(began)))
	}
	return s, fault.Wrap(op, err)
}

// bury writes tombstones.
func (o *Objects) bury(names []string) error {
	if len(names) == 0 {
		return nil
	}
	var b Batch
	for _, name := range names {
		b.Put = append(b.Put, o.tombstone(name))
	}
	return o.rows.Write(b)
}

// survey compares the listing with the rows, a batch at a time, and calls found, unless it is nil, with the strays of each.
func (o *Objects) survey(ctx context.Context, found func([]objects.Object) error) (s Swept, err error) {
	var batch []objects.Object
	compare := func() error {
		strays, err := o.strays(batch, &s)
		batch = batch[:0]
		for _, stray := range strays {
			s.Unreferenced++
			s.Bytes += stray.Size
		}
		if err != nil || found == nil {
			return err
		}
		return found(strays)
	}
	for object, err := range o.objects.List(ctx, objectPrefix, "") {
		if err != nil {
			return s, err
		}
		if keyOf(object.Name) == nil {
			continue
		}
		s.Objects++
		if batch = append(batch, object); len(batch) == batchRows {
			if err := compare(); err != nil {
				return s, err
			}
		}
	}
	err = compare()
	return s, err
}

// strays returns the objects that have neither a row nor a tombstone.
func (o *Objects) strays(listed []objects.Object, s *Swept) (left []objects.Object, err error) {
	if left, err = o.without(listed, s, keyOf); err != nil || len(left) == 0 {
		return nil, err
	}
	o.mu.Lock() // waits for the rows of objects that are being stored
	defer o.mu.Unlock()
	if left, err = o.without(left, s, keyOf); err != nil {
		return nil, err
	}
	return o.without(left, s, tombstoneKey)
}

// without returns the objects for whose key there is no row.
func (o *Objects) without(listed []objects.Object, s *Swept, key func(name string) []byte) (left []objects.Object, err error) {
	if len(listed) == 0 {
		return nil, nil
	}
	keys, has := make([][]byte, len(listed)), make([]bool, len(listed))
	for i, object := range listed {
		keys[i] = key(object.Name)
	}
	s.Queries++
	if err := o.read(keys, func(i int, _ []byte) { has[i] = true }); err != nil {
		return nil, err
	}
	for i, object := range listed {
		if !has[i] {
			left = append(left, object)
		}
	}
	return left, nil
}
