package transcribe

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"go.uber.org/zap"
	"golang.org/x/text/language"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/media/caption"
	"github.com/streamgate/streamgate/origin/media/speech"
)

const (
	// maxOpen limits the jobs that have not ended.
	maxOpen = 10_000
	// maxLength keeps the captions of fast speech, at three bytes a character, below the 1 MiB of a track.
	maxLength = 6 * time.Hour
)

// Videos reads videos; *catalog.Catalog implements it.
type Videos interface {
	Get(ctx context.Context, id model.VideoID) (model.Video, error)
}

// Tracks saves the result; texttrack.Tracks implements it.
type Tracks interface {
	PutAutomatic(ctx context.Context, id model.VideoID, file int, spoken language.Tag, cues []caption.Cue) (model.Caption, error)
}

// Sound reads a video's sound; speech.Source implements it.
type Sound interface {
	ReadPiece(ctx context.Context, m *model.Manifest, from, length time.Duration) (speech.Piece, error)
}

// Server transcribes; speech.Client implements it.
type Server interface {
	Transcribe(ctx context.Context, p speech.Piece, spoken language.Tag) ([]speech.Passage, error)
}

// Sealer encrypts the transcripts of pieces; *crypt.Sealer implements it.
type Sealer interface {
	Seal(secret []byte, about string) []byte
	Open(sealed []byte, about string) ([]byte, error)
}

// Config configures a Service. All fields but Server, Host and Model are required.
type Config struct {
	Server      Server // nil if the operator has set up none
	Host, Model string // of that server, to show to creators
	PieceLength time.Duration
	Store       *kv.Bucket
	Secrets     Sealer
	Videos      Videos
	Tracks      Tracks
	Sound       Sound
	Log         *zap.Logger
}

// Settings say whether and where captions are generated.
type Settings struct {
	Available bool   `json:"available"`
	Host      string `json:"host,omitempty"` // that hears the sound
	Model     string `json:"model,omitempty"`
	// NewVideos is the language in which all new videos get captions; empty if they get none.
	NewVideos string `json:"new_videos_language,omitempty"`
}

// Service has the jobs. Safe for concurrent use.
type Service struct {
	Config
	wake chan struct{} // capacity 1

	mu        sync.Mutex // guards the rest, and is held while a job is written
	newVideos string
	open      map[model.VideoID]*entry // the jobs that have not ended; each write replaces the entry
	running   model.VideoID
	stop      context.CancelFunc // ends the step of running
}

type entry struct {
	job
	lacksFile bool // until its video changes
	changes   int  // of its video
}

// Open reads the jobs. The caller must call Run.
func Open(cfg Config) (*Service, error) {
	const op = "origin/ingest/transcribe.Open"
	s := &Service{Config: cfg, wake: make(chan struct{}, 1), open: map[model.VideoID]*entry{}}
	stored, err := cfg.Store.Get([]byte(settingsKey))
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return nil, fault.Wrap(op, err)
	}
	s.newVideos = string(stored)

	err = cfg.Store.Scan([]byte(jobPrefix), nil, func(key, value []byte) (bool, error) {
		var j job
		if err := json.Unmarshal(value, &j); err != nil {
			cfg.Log.Warn("unreadable request for captions skipped", zap.ByteString("key", key), zap.Error(err))
		} else if !j.HasEnded() {
			s.open[j.Video] = &entry{job: j}
		}
		return true, nil
	})
	return s, fault.Wrap(op, err)
}

// Settings returns the present settings.
func (s *Service) Settings() Settings {
	s.mu.Lock()
	defer s.mu.Unlock()
	return Settings{Available: s.Server != nil, Host: s.Host, Model: s.Model, NewVideos: s.newVideos}
}

// SetNewVideos gives all videos that are created from now on captions in a language, or none if it is empty.
func (s *Service) SetNewVideos(spoken string) (err error) {
	if spoken != "" {
		if spoken, err = s.checkRequest(spoken, "/new_videos_language"); err != nil {
			return err
		}
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.Store.Put([]byte(settingsKey), []byte(spoken)); err != nil {
		return fault.Wrap("origin/ingest/transcribe.SetNewVideos", err)
	}
	s.newVideos = spoken
	return nil
}

// checkRequest returns the canonical form of a language. It is never guessed: a model that guesses wrong translates.
func (s *Service) checkRequest(spoken, field string) (string, error) {
	const op = "origin/ingest/transcribe.checkRequest"
	tag, err := language.Parse(spoken)
	_, confidence := tag.Base()
	switch {
	case s.Server == nil:
		return "", fault.New(op, fault.Conflict, "this site has no transcription server: its operator must set origin.transcription.url")
	case err != nil || confidence != language.Exact:
		return "", fault.At(op, fault.Invalid, field, "%.40q: want the language that is spoken, such as en or pt-BR", spoken)
	}
	return tag.String(), nil
}

// Request has captions generated for a video, which need not be ready yet. After a failure, it continues where that was.
func (s *Service) Request(ctx context.Context, id model.VideoID, spoken string) (Status, error) {
	const op = "origin/ingest/transcribe.Request"
	spoken, err := s.checkRequest(spoken, "/language")
	if err != nil {
		return Status{}, err
	}
	v, err := s.Videos.Get(ctx, id)
	if err != nil {
		return Status{}, fault.Wrap(op, err)
	}
	if why := whyNot(v); why != "" {
		return Status{}, fault.New(op, fault.Conflict, "%s", why)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	old, err := s.readJob(id)
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return Status{}, fault.Wrap(op, err)
	}

	j := newJob(id, spoken)
	switch isOpen := s.open[id] != nil; {
	case isOpen && old.Language != spoken:
		return Status{}, fault.At(op, fault.Conflict, "/language", "captions in %s are being generated: wait for them, or cancel that", old.Language)
	case isOpen && s.running == id:
		return s.statusOf(old), nil
	case old.Language == spoken && old.State != Done:
		j.progress, j.DoneSeconds, j.TotalSeconds = old.progress, old.DoneSeconds, old.TotalSeconds
	}
	return j.Status, fault.Wrap(op, s.enqueue(j))
}

func newJob(id model.VideoID, spoken string) job {
	return job{Video: id, Status: Status{State: Waiting, Language: spoken, RequestedAt: time.Now().UTC().Round(time.Millisecond)}}
}

// enqueue needs s.mu.
func (s *Service) enqueue(j job) error {
	if s.open[j.Video] == nil && len(s.open) >= maxOpen {
		return fault.New("origin/ingest/transcribe.enqueue", fault.TooMany, "%d videos are waiting for captions: try again later", maxOpen)
	}

	defer s.wakeUp()
	return s.writeJob(j, nil)
}

func (s *Service) wakeUp() {
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

// whyNot says why a video can have no captions generated, and is empty if it can, now or once it has its file.
func whyNot(v model.Video) string {
	switch {
	case v.Replaces != nil:
		return "this is the next file of another video: generate the captions of that one"
	case !hasFile(v):
	case speech.SoundOf(v.Manifest) == nil:
		return "the video has no sound"
	case v.Manifest.Duration > maxLength:
		return "the video is longer than 6 hours, which is the limit for generated captions"
	}
	return ""
}

// hasFile is false for a show until its recording is transcoded.
func hasFile(v model.Video) bool { return v.Manifest != nil && !v.Manifest.IsShow() }

// Status returns the state of a video's latest job, NotFound if it has none.
func (s *Service) Status(id model.VideoID) (Status, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	j, err := s.readJob(id)
	return s.statusOf(j), err
}

// statusOf needs s.mu.
func (s *Service) statusOf(j job) Status {
	switch {
	case j.HasEnded():
	case s.Server == nil:
		j.Reason = "this site has no transcription server at present"
	case j.Reason == "" && (s.running == j.Video || j.Pieces > 0):
		j.State = Running
	}
	return j.Status
}

// Forget ends a video's job, and deletes it with its pieces. It is no error if there is none.
func (s *Service) Forget(id model.VideoID) error {
	const op = "origin/ingest/transcribe.Forget"
	s.mu.Lock()
	defer s.mu.Unlock()

	if has, err := s.Store.Has(jobKey(id)); err != nil || !has {
		return fault.Wrap(op, err)
	}
	if err := s.Store.Delete(jobKey(id)); err != nil {
		return fault.Wrap(op, err)
	}

	delete(s.open, id)
	if s.running == id {
		s.stop()
	}
	return fault.Wrap(op, s.deletePieces(id))
}

// Added requests the captions of a new video, if all new videos get some and it has no request.
func (s *Service) Added(v model.Video) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.Server == nil || s.newVideos == "" || v.Replaces != nil || s.open[v.ID] != nil {
		return nil
	}

	j := newJob(v.ID, s.newVideos)
	j.IsAutomatic = true
	return fault.Wrap("origin/ingest/transcribe.Added", s.enqueue(j))
}

// Changed says that a video was written, so that it may have its file now.
func (s *Service) Changed(v model.Video) {
	if !hasFile(v) {
		return
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if e := s.open[v.ID]; e != nil {
		e.lacksFile = false
		e.changes++
		s.wakeUp()
	}
}
