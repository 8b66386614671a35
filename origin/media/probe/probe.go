package probe

import (
	"context"
	"os"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/soundtrack"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

const op = "origin/media/probe.Run"

// Runner runs ffmpeg and ffprobe isolated from the system; *sandbox.Box implements it.
type Runner interface {
	Run(ctx context.Context, j sandbox.Job) error
}

// Config configures a Prober. Zero fields stand for the defaults.
type Config struct {
	MaxPixels   int           // largest picture, as coded and as shown; default 8192×4608
	MaxDuration time.Duration // longest video; default 6 h
	MaxAudio    int           // limit of audio renditions; default 8
	MaxRate     int           // highest frame rate of the output; default 60
	Wall        time.Duration // time limit for one run of ffprobe; default 5 min
}

// Defaults of Config.
const (
	defaultPixels   = 8192 * 4608
	defaultDuration = 6 * time.Hour
	defaultAudio    = 8
	defaultRate     = 60
	defaultWall     = 5 * time.Minute
)

const (
	minDuration = 500 * time.Millisecond
	minSide     = 16 // pixels; players show nothing smaller
	maxSide     = 16384
	// toolPixels is the largest picture that ffmpeg decodes. It is more than MaxPixels, so that a large cover does
	// not make ffmpeg reject the file.
	toolPixels = 8192 * 8192
	// MaxTracks is how many tracks of a file are read, which is ffmpeg's own limit.
	MaxTracks = 1000
	// maxReport is the limit for ffprobe's report, enough for a file with MaxTracks.
	maxReport = 8 << 20
)

// Prober probes uploads. It is safe for concurrent use.
type Prober struct {
	cfg    Config
	runner Runner

	mu   sync.Mutex
	able map[string]bool // codecs that ffmpeg decodes; nil until asked; guarded by mu
}

// New makes a Prober.
func New(cfg Config, r Runner) (*Prober, error) {
	if r == nil {
		return nil, fault.New("origin/media/probe.New", fault.Invalid, "runner is missing")
	}
	for v, otherwise := range map[*int]int{&cfg.MaxPixels: defaultPixels, &cfg.MaxAudio: defaultAudio, &cfg.MaxRate: defaultRate} {
		if *v == 0 {
			*v = otherwise
		}
		if *v < 0 {
			return nil, fault.New("origin/media/probe.New", fault.Invalid, "limit %d is negative", *v)
		}
	}
	if cfg.MaxDuration == 0 {
		cfg.MaxDuration = defaultDuration
	}
	if cfg.Wall == 0 {
		cfg.Wall = defaultWall
	}
	return &Prober{cfg: cfg, runner: r}, nil
}

// Run probes the file at an absolute path.
func (p *Prober) Run(ctx context.Context, path string) (model.Source, error) {
	return p.RunWith(ctx, path, soundtrack.Choice{})
}

// RunWith is Run for an upload that has chosen how its audio tracks are used.
func (p *Prober) RunWith(ctx context.Context, path string, sound soundtrack.Choice) (model.Source, error) {
	found, err := p.inspect(ctx, path)
	if err != nil {
		return model.Source{}, err
	}
	if err := p.tryDecode(ctx, path, &found); err != nil {
		return model.Source{}, err
	}
	if err := p.findOldX264(ctx, path, &found); err != nil {
		return model.Source{}, err
	}
	if err := p.arrangeSound(ctx, path, &found, sound); err != nil {
		return model.Source{}, err
	}
	if found.src.Card != nil {
		return p.measureAudio(ctx, path, found)
	}
	able, err := indexed(path, found.src.Demuxer)
	if err != nil {
		return model.Source{}, err
	}
	found.src.Copied = !able || found.rep.hidden
	seen, err := p.scan(ctx, path, found)
	if err != nil {
		return model.Source{}, err
	}
	if len(seen.times) == 1 && isPhoto(found.src) {
		return model.Source{}, refuse(fault.Unsupported, "the file is a photo, not a video")
	}
	return p.timing(found, seen)
}

// isPhoto reports whether a file with a single frame is a photo and not a very short film.
func isPhoto(src model.Source) bool {
	return len(src.Audio) == 0 && (src.Demuxer == "gif" || src.Demuxer == "apng" || src.Demuxer == "mov")
}

// finding is what inspect learns from the header of a file.
type finding struct {
	rep     report
	src     model.Source
	picture stream // the picture track, or the cover of an audio-only file
}

// inspect reads the header and chooses the tracks.
func (p *Prober) inspect(ctx context.Context, path string) (finding, error) {
	info, err := os.Stat(path)
	if err != nil {
		return finding{}, fault.As(op, fault.NotFound, err)
	}
	if info.Size() == 0 {
		return finding{}, refuse(fault.Invalid, "the file is empty")
	}
	able, err := p.codecs(ctx)
	if err != nil {
		return finding{}, err
	}
	rep, err := p.report(ctx, path)
	if err != nil {
		return finding{}, p.explain(err, path)
	}
	if err := p.describeTypicalPicture(ctx, path, rep); err != nil {
		return finding{}, p.explain(err, path)
	}
	found, err := p.chooseTracks(rep, able)
	found.src.SizeBytes = info.Size()
	found.src.Chapters = rep.chapters()
	if err != nil && found.src.Demuxer == "" {
		return found, otherFileType(path, err)
	}
	return found, err
}
