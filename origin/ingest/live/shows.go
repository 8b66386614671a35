package live

import (
	"context"
	"io"
	"maps"
	"slices"
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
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
	// maxRefusals is how many shows keep their latest refusal. Ended shows have them too.
	maxRefusals = 4 * maxOpen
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
	Reconnect  time.Duration // how long an interrupted show waits for its encoder, unless it has a limit of its own
	Smaller    int           // how many shows at a time get a second rendition
	Dir        string        // on whose disk rehearsals are spooled
	MinFree    int64         // bytes that they leave free there
	Log        *zap.Logger
}

// Videos reads and changes the videos of shows.
type Videos interface {
	Get(ctx context.Context, id model.VideoID) (model.Video, error)
	// ShowSchedule returns a video with only its Show and PublishAt, or false if there is none. It must not block.
	ShowSchedule(id model.VideoID) (model.Video, bool)
	EditShow(ctx context.Context, id model.VideoID, e model.ShowEdit) error
	// SetShow records a state, and the manifest unless it is nil.
	SetShow(ctx context.Context, id model.VideoID, state model.ShowState, reason string, m *model.Manifest) error
	// PrepareTranscode fails if Transcode would not use the file. It discards a replacement that has failed.
	PrepareTranscode(ctx context.Context, v model.Video, size int64) error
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
	rehearsals        rehearsals
	refusals          *lru.Cache[model.VideoID, *model.ShowRefusal]

	saving sync.Mutex // held while a record or the history of a key is changed; taken after a show's turn

	mu   sync.Mutex // guards open
	open map[model.VideoID]*show
}

// Open loads the shows that have not ended. The caller must call Run.
func Open(cfg Config, p Parts) (*Shows, error) {
	s := &Shows{Parts: p, cfg: cfg, rows: rowsIn(p.DB), open: map[model.VideoID]*show{},
		encoders: make(chan struct{}, maxEncoders), smaller: make(chan struct{}, cfg.Smaller)}
	s.refusals, _ = lru.New[model.VideoID, *model.ShowRefusal](maxRefusals) // fails only for a size below 1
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
	defer s.rehearsals.discardIf(keptRehearsal.isFinished)
	tick := time.NewTicker(reviewEvery)
	defer tick.Stop()
	for {
		all := s.all()
		s.Metrics.count(all)
		s.rehearsals.discardExpired(time.Now())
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

// lockOpen returns a show with its turn held, or fails with Conflict if it has ended.
func (s *Shows) lockOpen(ctx context.Context, id model.VideoID) (sh *show, unlock func(), err error) {
	if sh, err = s.showOf(ctx, id); err != nil {
		return nil, nil, err
	}
	if sh != nil {
		sh.turn.Lock()
		if sh.record().Ending == "" {
			return sh, sh.turn.Unlock, nil
		}
		sh.turn.Unlock()
	}
	return nil, nil, fault.New("origin/ingest/live.lockOpen", fault.Conflict, "show %s has ended: create another", id)
}

// Head returns the head of a show or a rehearsal that has begun, and a channel that is closed when there is a newer one.
func (s *Shows) Head(id model.VideoID) (*hls.Head, <-chan struct{}, error) {
	if out := s.outputOf(id); out != nil {
		if head, changed := out.watch(); begun(head) {
			return head, changed, nil
		}
	}
	return nil, nil, fault.New("origin/ingest/live.Head", fault.NotFound, "show %.80q is not running", id)
}

func (s *Shows) outputOf(id model.VideoID) *output {
	if sh := s.find(id); sh != nil {
		return sh.output
	}
	if r := s.rehearsals.withID(id); r != nil {
		return r.output
	}
	return nil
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
