package video

import (
	"context"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/actors/transcode"
	"github.com/streamgate/streamgate/internal/model"
)

// Catalog stores the records durably. A write fails with fault.Conflict if its epoch is older than the
// record's, or its version is not the record's.
type Catalog interface {
	Create(ctx context.Context, v model.Video) (model.Video, error)
	Get(ctx context.Context, id model.VideoID) (model.Video, error)
	// EarlierFiles returns the earlier files of v that are still stored, newest first.
	EarlierFiles(ctx context.Context, v model.Video) ([]model.StoredFile, error)
	// Claim raises the record's epoch and returns the record.
	Claim(ctx context.Context, id model.VideoID) (model.Video, error)
	Put(ctx context.Context, v model.Video) (model.Video, error)
	// Delete also removes a video from the trash, whatever the epoch.
	Delete(ctx context.Context, id model.VideoID, epoch uint64) error
	MoveToTrash(ctx context.Context, id model.VideoID, epoch uint64) error
	RestoreFromTrash(ctx context.Context, id model.VideoID) (model.Video, error)
	// Stored is Get, but also finds a video in the trash.
	Stored(ctx context.Context, id model.VideoID) (model.Video, error)
	// Unfinished lists the videos that have a step to do: from the supply of a file to the packaging of new captions.
	Unfinished(ctx context.Context) ([]model.VideoID, error)
	// Scheduled returns the videos whose NextTime has come, and the next time after now, zero for none.
	Scheduled(now time.Time) (due []model.VideoID, next time.Time)
}

// Supplier uploads the file of a video that has a model.Supply. After Unavailable it is called again. The creator reads
// the text of any other error.
type Supplier interface {
	Supply(ctx context.Context, v model.Video) error
}

// Prober examines a video's upload. Errors of kind Invalid, Unsupported, TooLarge, Corrupt and
// Forbidden refuse the source; the creator reads their text.
type Prober interface {
	Probe(ctx context.Context, v model.Video) (model.Source, error)
}

// Planner decides how a source is transcoded. The same source always gets the same plan.
type Planner interface {
	Plan(src model.Source, traced bool) (model.Plan, error)
	// PlanAV1 plans the AV1 ladder of a packaged video. Errors refuse it as for Prober.
	PlanAV1(ctx context.Context, v model.Video) (model.Plan, error)
}

// Chunks runs chunks; a *transcode.Pool is one.
type Chunks interface {
	Submit(j transcode.Job)
	Cancel(v model.VideoID)
}

// Packager turns the finished chunks of v into stored, encrypted content. It may be called again for a
// packaged video, and may call progress from any goroutine. Errors refuse the source as for Prober.
// NotFound means that finished chunks are missing, and they are made again.
type Packager interface {
	Pack(ctx context.Context, v model.Video, progress func(done, total int)) (*model.Manifest, error)
	// Grow packs the finished beginning of v, after v.Beginning, and returns the longer one. Pack resumes
	// from there.
	Grow(ctx context.Context, v model.Video) (*model.Manifest, error)
	// PackText returns the manifest of a packaged video with v.Captions.
	PackText(ctx context.Context, v model.Video) (*model.Manifest, error)
	// PackAV1 returns the manifest of a packaged video with the ladder of a plan, or with none for nil. Conflict means
	// that it has to wait.
	PackAV1(ctx context.Context, v model.Video, plan *model.Plan) (*model.Manifest, error)
	// Restore returns the manifest of an earlier file as the next file of its video. No file may use its key windows.
	Restore(ctx context.Context, old *model.Manifest, as model.Replaces) (*model.Manifest, error)
	// StoreTexts stores the captions that exist only in v's packaged file, and returns their revisions by id.
	StoreTexts(ctx context.Context, v model.Video) (map[string]string, error)
	// StoreTrimmedTexts stores all captions of v as they are in an excerpt, and returns their revisions by id. A track
	// without captions there has none.
	StoreTrimmedTexts(ctx context.Context, v model.Video, e model.Excerpt) (map[string]string, error)
}

// Janitor decides which content is kept. All methods may be repeated.
type Janitor interface {
	// Tidy removes the upload and the chunks of a video that is packaged, or has given up that file.
	Tidy(ctx context.Context, v model.Video) error
	// Share lets a video use the content that was packaged for another record.
	Share(ctx context.Context, from, to model.VideoID) error
	// MoveUpload makes an upload that of another video.
	MoveUpload(ctx context.Context, upload string, to model.VideoID) error
	// Forget removes contents that v had before its file was replaced.
	Forget(ctx context.Context, v model.Video, roots []string) error
	// Discard removes the beginning of a file that v had before the one that is uploaded now. It stops when ctx ends.
	Discard(ctx context.Context, v model.Video, beginning *model.Manifest) error
	// EndUploads ends the uploads of a video that was deleted from the catalog.
	EndUploads(ctx context.Context, id model.VideoID) error
	// Remove removes everything of a video that was deleted from the catalog.
	Remove(ctx context.Context, v model.Video) error
}

// Ports are the collaborators of Videos. All are required.
type Ports struct {
	Catalog  Catalog
	Supplier Supplier
	Prober   Prober
	Planner  Planner
	Chunks   Chunks
	Packager Packager
	Janitor  Janitor
	// ParseGate reads a stored gate. It is a pure function.
	ParseGate func(json.RawMessage) (model.Gate, error)
	// AV1ByDefault is whether new files get an AV1 ladder unless their video says otherwise.
	AV1ByDefault bool
}
