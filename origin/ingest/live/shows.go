// Package live runs shows on an origin (decision 91).
//
// The catalog only knows that a show is running. Its head is here: a broadcast cuts and encrypts what an encoder sends,
// adds each part to the head at once, and each segment when it is stored. Edges follow the head. At the end, the stored
// segments become the video's manifest.
package live

import (
	"context"
	"io"
	"maps"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/media/pack"
)

const (
	maxOpen     = 1000 // shows that have not ended
	maxEncoders = 32
	// maxWindows is how many keys a show gets at its start: enough for six hours and 2,000 connections.
	maxWindows = 8192
	// silentAfter is how long an encoder may send nothing until viewers are told, and another may take over.
	silentAfter = 2 * time.Second
	reviewEvery = 250 * time.Millisecond
	retryAfter  = 10 * time.Second
)

// Config has the limits of shows. All fields are required.
type Config struct {
	MaxBitrate int64 // bits a second
	MaxLength  time.Duration
	Reconnect  time.Duration // how long an interrupted show waits for its encoder
	Smaller    int           // how many shows at a time get a second rendition
	Log        *zap.Logger
}

// Videos reads and changes the videos of shows.
type Videos interface {
	Get(ctx context.Context, id model.VideoID) (model.Video, error)
	// SetShow records a state, and the manifest unless it is nil.
	SetShow(ctx context.Context, id model.VideoID, state model.ShowState, reason string, m *model.Manifest) error
	// Transcode makes a file the replacement of a video's content.
	Transcode(ctx context.Context, v model.Video, size int64, file io.Reader) error
}

// Content stores the blobs of videos; *pipeline.Pipeline implements it.
type Content interface {
	BlobsOf(id model.VideoID) pack.Blobs
	// Remove removes everything of a deleted video.
	Remove(ctx context.Context, v model.Video) error
}

// Blocks reads and deletes stored content; *store.Store implements it.
type Blocks interface {
	pack.Blocks
	Release(ctx context.Context, owner model.VideoID, b model.Blob) error
}

// Parts are the services that shows use. All are required.
type Parts struct {
	DB      *kv.DB
	Videos  Videos
	Content Content
	Blocks  Blocks
	Keys    *crypt.Keys
	Sandbox pack.Runner
	Metrics *Metrics
}

// Shows are the open shows of an origin. Safe for concurrent use.
type Shows struct {
	Parts
	cfg               Config
	rows              rows
	encoders, smaller chan struct{} // have an element for each that runs

	mu   sync.Mutex // guards open
	open map[model.VideoID]*show
}

// Open loads the shows that have not ended. The caller must call Run.
func Open(cfg Config, p Parts) (*Shows, error) {
	s := &Shows{Parts: p, cfg: cfg, rows: rowsIn(p.DB), open: map[model.VideoID]*show{},
		encoders: make(chan struct{}, maxEncoders), smaller: make(chan struct{}, cfg.Smaller)}
	records, err := s.rows.all()
	for id, rec := range records {
		if err == nil {
			s.open[id], err = s.load(id, rec)
		}
	}
	return s, fault.Wrap("origin/ingest/live.Open", err)
}

// Run notices silent encoders and ends shows, until ctx ends.
func (s *Shows) Run(ctx context.Context) error {
	var chores sync.WaitGroup
	defer chores.Wait()
	tick := time.NewTicker(reviewEvery)
	defer tick.Stop()
	for {
		all := s.all()
		s.Metrics.count(all)
		for _, sh := range all {
			if sh.review(time.Now()) {
				chores.Go(func() { sh.chore(ctx) })
			}
		}
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
	}
}

func (s *Shows) all() []*show {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Values(s.open))
}

func (s *Shows) find(id model.VideoID) *show {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.open[id]
}

// Room fails if no further show can be created.
func (s *Shows) Room() error {
	if len(s.all()) >= maxOpen {
		return fault.New("origin/ingest/live.Room", fault.Conflict,
			"%d shows have not ended, which is the limit: end or delete some", maxOpen)
	}
	return nil
}

// video returns the video of a show, NotFound for any other.
func (s *Shows) video(ctx context.Context, id model.VideoID) (model.Video, error) {
	v, err := s.Videos.Get(ctx, id)
	if err == nil && v.Show == nil {
		err = fault.New("origin/ingest/live.video", fault.NotFound, "video %s is not a show", id)
	}
	return v, err
}

// showOf returns a show, or nil if it has ended.
func (s *Shows) showOf(ctx context.Context, id model.VideoID) (*show, error) {
	if v, err := s.video(ctx, id); err != nil || !v.Show.Open() {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.open[id] == nil {
		s.open[id] = s.newShow(id, record{})
	}
	return s.open[id], nil
}

// Head returns the head of a show that has begun, and a channel that is closed when there is a newer one.
func (s *Shows) Head(id model.VideoID) (*hls.Head, <-chan struct{}, error) {
	if sh := s.find(id); sh != nil {
		sh.mu.Lock()
		defer sh.mu.Unlock()
		if begun(sh.head) {
			return sh.head, sh.changed, nil
		}
	}
	return nil, nil, fault.New("origin/ingest/live.Head", fault.NotFound, "show %.80q is not running", id)
}

// Running lists the shows that have begun and not ended.
func (s *Shows) Running() (ids []model.VideoID) {
	for _, sh := range s.all() {
		if h := sh.current(); begun(h) && !h.Ended {
			ids = append(ids, sh.id)
		}
	}
	slices.Sort(ids)
	return ids
}

// End ends a show, and returns when its recording plays. It may be repeated.
func (s *Shows) End(ctx context.Context, id model.VideoID) error {
	sh, err := s.showOf(ctx, id)
	if sh != nil {
		sh.turn.Lock()
		defer sh.turn.Unlock()
		err = sh.end(ctx, "the creator ended the show")
	}
	return fault.Wrap("origin/ingest/live.End", err)
}

// Deleted reports that a video was deleted. If it is a show, its encoder is stopped.
func (s *Shows) Deleted(id model.VideoID) {
	if sh := s.find(id); sh != nil {
		sh.mu.Lock()
		defer sh.mu.Unlock()
		sh.unchecked = true
	}
}
