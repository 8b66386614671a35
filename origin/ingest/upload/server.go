package upload

import (
	"context"
	"encoding/json"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/writepause"
)

// Info describes an upload.
type Info struct {
	ID        string
	Video     model.VideoID // the video that it belongs to
	Creator   string
	Title     string // from the metadata, may be empty
	Filename  string // from the metadata, for display only: never a path
	Size      int64  // announced bytes
	Offset    int64  // bytes on disk, equal to Size once the upload is complete
	Path      string // of the file, empty once it is deleted
	CreatedAt time.Time
	Handed    bool // its video has accepted the complete file
	// ExpiresAt is when the upload is deleted if nothing more happens. It applies only to archives
	// and unfinished uploads.
	ExpiresAt time.Time
	// For archives only.
	Archive     bool            // the upload is an archive
	Fingerprint string          // from the metadata: lets the creator's client recognize the file
	Outcome     json.RawMessage // result of the import, nil until Settle

	AudioTracks string // from the metadata, for soundtrack.ParseChoice
	Trace       bool   // from the metadata, for a new video
	Supplied    bool   // it comes through Add, since the start of this server
}

// Server receives uploads. It is an http.Handler for Config.Base and the paths below it. The caller authenticates the
// requests and keeps Run running.
type Server struct {
	cfg     Config
	disk    *staging
	events  Events
	metrics *Metrics
	mu      sync.Mutex // guards the rest
	uploads map[string]*upload
	holds   int                             // calls of HoldAll that were not released
	turns   map[model.VideoID]chan struct{} // videos for which an upload is being created; closed when that ends
	writers writepause.Barrier              // they wait there when a Mover switches to copies
}

// upload is one upload in memory.
type upload struct {
	lock     *lock
	rec      record        // written by the lock's holder while it has Server.mu; read with either
	offset   atomic.Int64  // bytes on disk; written by the lock's holder
	written  atomic.Int64  // bytes in the file, synced or not, if a request has written to it
	ended    *ending       // why it is to be deleted, nil while it is not; guarded by Server.mu
	cutBack  atomic.Int64  // how often the offset went back
	touched  atomic.Int64  // when bytes last arrived, Unix nanoseconds
	reported atomic.Int64  // when Progress was last called, Unix nanoseconds
	created  atomic.Bool   // the creation has finished: requests may find the upload
	gone     bool          // deleted; read and written by the lock's holder
	surplus  bool          // copies of bytes after the offset are left; read and written by the lock's holder
	missing  []part        // bytes that another origin received; only fetch uses it
	fetched  chan struct{} // closed when the file has them; nil if none were missing
}

// whole reports whether the file has all bytes up to the offset.
func (u *upload) whole() bool {
	select {
	case <-u.fetched:
		return true
	default:
		return u.fetched == nil
	}
}

func (u *upload) complete() bool { return u.offset.Load() == u.rec.Size }

// New opens the folder and resumes the uploads in it.
func New(cfg Config, events Events, metrics *Metrics) (*Server, error) {
	const op = "origin/ingest/upload.New"
	if err := cfg.fill(); err != nil {
		return nil, err
	}
	if events == nil || metrics == nil {
		return nil, fault.New(op, fault.Invalid, "events or metrics are missing")
	}
	disk, err := openStaging(cfg.Dir)
	if err != nil {
		return nil, err
	}
	s := &Server{cfg: cfg, disk: disk, events: events, metrics: metrics, uploads: map[string]*upload{}, turns: map[model.VideoID]chan struct{}{}}
	if cfg.Copies != nil {
		disk.copies = &copies{cfg.Copies}
		ctx, cancel := context.WithTimeout(context.Background(), copyTimeout)
		defer cancel()
		return s, fault.Wrap(op, s.restore(ctx))
	}

	for path, reason := range Damaged(cfg.Dir) {
		cfg.Log.Error("damaged file ignored", zap.String("file", path), zap.String("reason", reason),
			zap.String("see", "docs/runbooks/damaged-files.md#uploads"))
	}

	records, broken, err := disk.load()
	if err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	for name, err := range broken {
		cfg.Log.Error("unreadable upload record ignored", zap.String("file", name), zap.Error(err))
	}
	for _, r := range records {
		offset, touched, err := disk.resume(r)
		if err != nil {
			cfg.Log.Error("upload not resumed", zap.String("upload", r.ID), zap.Error(err))
			continue
		}
		u := &upload{lock: newLock(), rec: r}
		u.offset.Store(offset)
		u.touched.Store(touched.UnixNano())
		u.created.Store(true)
		s.uploads[r.ID] = u
		s.metrics.pending.Add(float64(r.Size - offset))
	}
	return s, nil
}

// Lookup returns an upload, NotFound if there is none. The file at Info.Path may be read once the upload is complete,
// until Remove.
func (s *Server) Lookup(id string) (Info, error) {
	u := s.find(id)
	if u == nil {
		return Info{}, fault.New("origin/ingest/upload.Lookup", fault.NotFound, "no upload %.40q", id)
	}
	return s.info(u), nil
}

// Exists reports whether there is such an upload, or one is being created with this id.
func (s *Server) Exists(id string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.uploads[id] != nil
}

// Await is Lookup for a file that is read at once. It waits until the file has been fetched from the origin that
// received it.
func (s *Server) Await(ctx context.Context, id string) (Info, error) {
	if u := s.find(id); u != nil && u.fetched != nil {
		select {
		case <-u.fetched:
		case <-ctx.Done():
			return Info{}, errFetching(id)
		}
	}
	return s.Lookup(id)
}

// List returns all uploads, in no order. After a crash there may be some that their videos do not need; the caller
// removes them.
func (s *Server) List() []Info {
	all := s.all()
	infos := make([]Info, 0, len(all))
	for _, u := range all {
		infos = append(infos, s.info(u))
	}
	return infos
}

// find returns an upload whose creation has finished, else nil.
func (s *Server) find(id string) *upload {
	s.mu.Lock()
	defer s.mu.Unlock()
	u := s.uploads[id]
	if u == nil || !u.created.Load() {
		return nil
	}
	return u
}

// all returns the uploads whose creation has finished.
func (s *Server) all() []*upload {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := make([]*upload, 0, len(s.uploads))
	for _, u := range s.uploads {
		if u.created.Load() {
			all = append(all, u)
		}
	}
	return all
}

func (s *Server) info(u *upload) Info {
	s.mu.Lock()
	r := u.rec
	s.mu.Unlock()
	path := s.disk.path(r)
	if r.Outcome != nil {
		path = ""
	}
	return Info{
		ID: r.ID, Video: r.Video, Creator: r.Creator, Title: r.Title, Filename: r.Filename, AudioTracks: r.AudioTracks,
		Trace: r.Trace,
		Size:  r.Size, Offset: u.offset.Load(), Path: path, CreatedAt: r.CreatedAt, ExpiresAt: s.expires(u), Handed: r.Handed,
		Archive: r.Archive, Fingerprint: r.Fingerprint, Outcome: r.Outcome, Supplied: r.supplied,
	}
}
