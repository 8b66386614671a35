package edgeapi

import (
	"cmp"
	"context"
	"encoding/json"

	lru "github.com/hashicorp/golang-lru/v2"
	"golang.org/x/sync/singleflight"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
)

// maxVideos bounds the videos whose files are cached, at a few hundred bytes each.
const maxVideos = 16_384

// file is what a key check needs to know about one file of a published video.
type file struct {
	revision   string // of the video
	number     int
	first, end int // its key windows are first … end-1
	gate       gate
}

// gate is what a key check needs to know about a gate.
type gate struct {
	public bool
	digest string
}

// files are the files of a video as of a revision, the current one first.
type files struct {
	revision string
	all      []file
}

// fileCache saves reading a video's manifests for each key. Safe for concurrent use.
type fileCache struct {
	videos  *lru.Cache[model.VideoID, files]
	loading singleflight.Group
}

func newFileCache() *fileCache {
	// lru.New only fails for a size below 1.
	videos, _ := lru.New[model.VideoID, files](maxVideos)
	return &fileCache{videos: videos}
}

// readFiles reads the files of a published video, the current one first, and fails with NotFound for any other video. An
// edge may not know yet that a gate was changed, a file dropped or a video unpublished; the catalog always does.
func (s *Server) readFiles(ctx context.Context, id model.VideoID) ([]file, error) {
	const op = "origin/api/edgeapi.readFiles"
	revision, err := s.Facts.Revision(ctx, id)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	if known, ok := s.files.videos.Get(id); ok && known.revision == revision {
		return known.all, nil
	}
	all, err, _ := s.files.loading.Do(string(id)+"/"+revision, func() (any, error) {
		v, err := s.Facts.Facts(context.WithoutCancel(ctx), id) // other callers wait for the same result
		if err != nil {
			return nil, err
		}
		all, err := filesOf(&v, revision)
		if err == nil {
			s.files.videos.Add(id, files{revision, all})
		}
		return all, err
	})
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	return all.([]file), nil
}

func filesOf(v *model.PublicVideo, revision string) (out []file, err error) {
	for _, m := range append([]*model.Manifest{v.Manifest}, v.Previous...) {
		_, raw, _ := v.File(m.Number())
		var g struct {
			Public bool `json:"public"`
		}
		if err := json.Unmarshal(raw, &g); err != nil {
			return nil, fault.New("origin/api/edgeapi.filesOf", fault.Corrupt, "gate of video %q: %w", v.ID, err)
		}
		digest, err := receipt.GateDigest(raw)
		if err != nil {
			return nil, err
		}
		out = append(out, file{revision: revision, number: m.Number(), first: m.FirstWindow, end: m.KeyWindows, gate: gate{public: g.Public, digest: digest}})
	}
	return out, nil
}

// fileFor returns the file that a requested key belongs to. It fails with Expired if that is an earlier file that the
// session may not finish, so that its player opens a new session.
func fileFor(req keyRequest, all []file) (file, error) {
	current := all[0]
	switch {
	case req.Window >= current.end: // a replacement that is being packaged has its keys already
		return file{}, noWindow()
	case req.Window >= current.first:
		return current, nil
	}

	beganWith := cmp.Or(req.Session.File(), req.File)
	for _, f := range all[1:] {
		if f.number == beganWith && req.Window >= f.first && req.Window < f.end {
			return f, nil
		}
	}
	return file{}, replaced()
}

func replaced() error {
	return fault.New("origin/api/edgeapi.replaced", fault.Expired, "the video's file was replaced: open a new session")
}

// checkPreviewWindow returns nil if a key belongs to the current file of the video that a preview shows.
func checkPreviewWindow(req keyRequest, known *lookups) error {
	v, err := known.preview(req.Video)
	switch {
	case err != nil:
		return fault.Wrap("origin/api/edgeapi.checkPreviewWindow", err)
	case req.Window >= v.Manifest.KeyWindows:
		return noWindow()
	case req.Window < v.Manifest.FirstWindow:
		return replaced()
	}
	return nil
}
