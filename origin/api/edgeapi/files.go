package edgeapi

import (
	"context"
	"encoding/json"

	lru "github.com/hashicorp/golang-lru/v2"
	"golang.org/x/sync/singleflight"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
)

const (
	// maxVideos bounds the videos whose files are cached, at a few hundred bytes each.
	maxVideos = 16_384
	// maxUnbound bounds the remembered sessions of older edges, at about 200 bytes each. One that is forgotten has to
	// start again if its file is replaced.
	maxUnbound = 200_000
)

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

// sessionFile says that a session got a key of a file while that was the current one.
type sessionFile struct {
	session model.SessionID
	video   model.VideoID
	number  int
}

// fileCache saves reading a video's manifests for each key. Safe for concurrent use.
type fileCache struct {
	videos  *lru.Cache[model.VideoID, files]
	loading singleflight.Group
	unbound *lru.Cache[sessionFile, struct{}] // of sessions whose id names no file
}

func newFileCache() *fileCache {
	// lru.New only fails for a size below 1.
	videos, _ := lru.New[model.VideoID, files](maxVideos)
	unbound, _ := lru.New[sessionFile, struct{}](maxUnbound)
	return &fileCache{videos: videos, unbound: unbound}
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
func (s *Server) fileFor(req keyRequest, all []file) (file, error) {
	current := all[0]
	switch {
	case req.Window >= current.end: // a replacement that is being packaged has its keys already
		return file{}, noWindow()
	case req.Window >= current.first:
		return current, nil
	}
	for _, f := range all[1:] {
		// An edge that names no file decides by the current gate, so it can prove no other.
		if req.Window >= f.first && req.Window < f.end && s.beganWith(req, f) && (req.File != 0 || f.gate == current.gate) {
			return f, nil
		}
	}
	return file{}, replaced()
}

// beganWith reports whether a session began with a file.
func (s *Server) beganWith(req keyRequest, f file) bool {
	switch {
	case req.Session.File() != 0:
		return req.Session.File() == f.number
	case req.File != 0: // the edge has compared the ticket's time with that of the replacement
		return req.File == f.number
	}
	_, ok := s.files.unbound.Get(sessionFile{req.Session, req.Video, f.number})
	return ok
}

// noteFile remembers that a session of an older edge gets a key of a file.
func (s *Server) noteFile(req keyRequest, f file) {
	if req.Session.File() == 0 {
		s.files.unbound.Add(sessionFile{req.Session, req.Video, f.number}, struct{}{})
	}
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
