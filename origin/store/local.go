package store

import (
	"context"
	"fmt"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// Local is the content in a data folder. A partial restore of the folder can leave Rows behind Blobs.
type Local struct {
	Rows, Blobs *kv.DB
	Commits     *Commits // of Rows; nil for a caller that does not Run
	Trust       Trust    // in Rows, if it is behind
	// Exists reports whether Rows has a video. Only Open needs it.
	Exists func(model.VideoID) (bool, error)
	Log    *zap.Logger
}

func (l Local) history() *History {
	return newHistory(l.Rows, "marks of blobs", newBlobsPlace(l.Blobs), l.Commits, l.Trust, l.Log)
}

// Open returns the History of the content. It fails with Conflict if the database is refused.
func (l Local) Open(ctx context.Context) (*History, error) {
	h := l.history()
	if err := l.holdUnknown(ctx, h); err != nil {
		return nil, fault.Wrap("node.data_dir", err)
	}
	return h, fault.Wrap("node.data_dir", h.open(ctx, false)) // an origin starts with a full disk
}

// holdUnknown puts deletion on hold if content without a mark belongs to a video that the database lacks.
func (l Local) holdUnknown(ctx context.Context, h *History) error {
	if c, err := h.compare(ctx); err != nil || c.mark != "" || h.hold.Load() != nil {
		return err
	}
	videos, err := l.Blobs.Bucket("blob").Folders([]byte(heldPrefix))
	if err != nil {
		return err
	}
	for _, id := range videos {
		known, err := l.Exists(model.VideoID(id))
		if err != nil {
			return err
		}
		if !known {
			return h.suspend(ctx, fmt.Sprintf("the database does not know the content of video %s, so it may be an older copy", id))
		}
	}
	return nil
}

// Inspect is the function of the same name for a data folder.
func (l Local) Inspect(ctx context.Context) (Status, error) { return l.history().status(ctx) }

// ReleaseHold is the function of the same name for a data folder.
func (l Local) ReleaseHold(ctx context.Context) (*Hold, error) {
	return release(ctx, newBlobsPlace(l.Blobs), time.Now())
}
