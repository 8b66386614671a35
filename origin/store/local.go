package store

import (
	"context"
	"fmt"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// ImportOwner begins the ids that hold the blocks of an archive during its import. No database knows them.
const ImportOwner = "import-"

const (
	// deletedPrefix begins the rows of databaseBucket that allow the deletion of a video's content: deleted/<video>.
	deletedPrefix = "deleted/"
	// deletedKeep is how long such a row lasts. An origin that stays down for longer after a crash holds deletion.
	deletedKeep = 7 * 24 * time.Hour
)

// Local is the content in a data folder. A partial restore of the folder can leave Rows behind Blobs.
type Local struct {
	Rows, Blobs *kv.DB
	Commits     *Commits // of Rows; nil for a caller that does not Run
	Trust       Trust    // in Rows, if it is behind
	// Exists reports whether Rows has a video. Only Open and ReleaseHold need it.
	Exists func(model.VideoID) (bool, error)
	Log    *zap.Logger
}

func (l Local) history() *History {
	return newHistory(l.Rows, "marks of blobs", newBlobsPlace(l.Blobs), l.Commits, l.Trust, l.Log)
}

// Open returns the History of the content. It fails with Conflict if the database is refused.
func (l Local) Open(ctx context.Context) (*History, error) {
	h := l.history()
	h.firstCheck = func(ctx context.Context, _ comparison) error { return l.holdUnknown(ctx, h) }
	return h, fault.Wrap("node.data_dir", h.open(ctx, false)) // an origin starts with a full disk
}

// Deleting records that a video is about to be deleted, so that content which a crash leaves behind causes no hold.
func (l Local) Deleting(id model.VideoID) error {
	return fault.Wrap("origin/store.Deleting", l.Rows.Bucket(databaseBucket).PutTTL([]byte(deletedPrefix+id), nil, deletedKeep))
}

// holdUnknown puts deletion on hold if content belongs to an unknown video. A matching mark does not rule that out,
// because older releases store content without advancing it.
func (l Local) holdUnknown(ctx context.Context, h *History) error {
	unknown, err := l.unknown()
	if err != nil || len(unknown) == 0 {
		return err
	}
	return h.suspend(ctx, fmt.Sprintf("the database does not know the content of video %s, so it may be an older copy", unknown[0]))
}

// unknown returns the videos with content that the database neither has nor has deleted.
func (l Local) unknown() (ids []model.VideoID, err error) {
	owners, err := l.Blobs.Bucket("blob").Folders([]byte(heldPrefix))
	if err != nil {
		return nil, err
	}
	for _, owner := range owners {
		if strings.HasPrefix(owner, ImportOwner) {
			continue
		}
		known, err := l.Exists(model.VideoID(owner))
		if err == nil && !known {
			known, err = l.Rows.Bucket(databaseBucket).Has([]byte(deletedPrefix + owner))
		}
		if err != nil {
			return nil, err
		}
		if !known {
			ids = append(ids, model.VideoID(owner))
		}
	}
	return ids, nil
}

// Inspect is the function of the same name for a data folder.
func (l Local) Inspect(ctx context.Context) (Status, error) { return l.history().status(ctx) }

// ReleaseHold is the function of the same name for a data folder. It gives up the videos that are unknown at this
// moment, and no later ones.
func (l Local) ReleaseHold(ctx context.Context) (*Hold, error) {
	p := newBlobsPlace(l.Blobs)
	if hold, err := readRecord[Hold](ctx, p, holdObject); err != nil || hold.active() == nil {
		return nil, err
	}
	unknown, err := l.unknown()
	if err != nil {
		return nil, fault.Wrap("origin/store.ReleaseHold", err)
	}
	for _, id := range unknown {
		if err := l.Deleting(id); err != nil {
			return nil, err
		}
	}
	return release(ctx, p, time.Now())
}
