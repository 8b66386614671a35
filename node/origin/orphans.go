package origin

import (
	"context"
	"slices"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/store"
)

// orphansEvery is how often an origin checks whether the content that it has kept is due.
const orphansEvery = 10 * time.Minute

func isImport(id model.VideoID) bool { return strings.HasPrefix(string(id), store.ImportOwner) }

// removeOrphans finds the content of videos that the catalog lacks, before an import can add any, and removes it while the
// node serves. In a data folder that is final, so it waits until a day after a hold.
func (r *role) removeOrphans(ctx context.Context) error {
	match := func(model.VideoID) bool { return true }
	if r.history.local != nil && !r.history.MayDeleteForGood() {
		match = func(id model.VideoID) bool { return isImport(id) && r.history.Checked() }
		r.parts.AddService("content that a hold has kept", r.removeOrphansLater)
	}

	remove, err := r.pipeline.FindOrphans(ctx, match)
	if err != nil {
		return err
	}

	r.parts.AddService("content of deleted videos", func(ctx context.Context) error {
		if err := remove(ctx); err != nil && ctx.Err() == nil {
			r.Log.Warn("content of deleted videos stays until the next start", zap.Error(err))
		}
		<-ctx.Done()
		return nil
	})
	return nil
}

func (r *role) removeOrphansLater(ctx context.Context) error {
	tick := time.NewTicker(orphansEvery)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
		if !r.history.MayDeleteForGood() {
			continue
		}
		owners, err := r.store.Owners(ctx)
		if slices.ContainsFunc(owners, isImport) { // it gives its video content before the catalog has that
			continue
		}
		var remove func(context.Context) error
		if err == nil {
			remove, err = r.pipeline.FindOrphans(ctx, func(id model.VideoID) bool { return !isImport(id) })
		}
		if err == nil {
			err = remove(ctx)
		}
		if err == nil {
			tick.Stop()
		} else if ctx.Err() == nil {
			r.Log.Warn("content that the database does not know not removed yet", zap.Error(err))
		}
	}
}

// keepsContent reports whether a hold protects content in the data folder. A bucket has tombstones for that.
func (r *role) keepsContent(id model.VideoID) bool {
	return r.history.local != nil && r.history.Held() != nil && !isImport(id)
}

// keepsUploads is keepsContent for uploads, which are in the bucket only with a shared database.
func (r *role) keepsUploads() bool { return r.copies == nil && r.history.Held() != nil }

// keepsLeftovers reports whether uploads and chunks that the catalog does not know must stay.
func (r *role) keepsLeftovers() bool {
	return !r.history.MayDelete() || r.copies == nil && !r.history.MayDeleteForGood()
}
