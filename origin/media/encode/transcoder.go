package encode

import (
	"context"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// Runner runs ffmpeg isolated from the system; *sandbox.Box implements it.
type Runner interface {
	Run(ctx context.Context, j sandbox.Job) error
}

// Config configures a Transcoder. Zero fields stand for the defaults.
type Config struct {
	Preset  string        // x264 preset, ultrafast to slow; default veryfast
	Threads int           // threads of an encoder; default Threads(1)
	Wall    time.Duration // time limit for one chunk; default 4 h, because actors/transcode ends runs without progress
}

// maxThreads limits the threads of an encoder. Machines with more processors use them better for
// several chunks in parallel.
const maxThreads = 8

// Threads returns how many threads an encoder gets on a machine that makes this many chunks at a time: its share of the
// processors. More threads would wait for each other, which costs up to a fifth of the CPU time.
func Threads(chunks int) int {
	chunks = max(chunks, 1)
	return min((runtime.NumCPU()+chunks-1)/chunks, maxThreads)
}

// presets are the x264 presets that encode in reasonable time.
func presets() []string {
	return []string{"ultrafast", "superfast", "veryfast", "faster", "fast", "medium", "slow"}
}

// Transcoder makes chunks. It is safe for concurrent use with different chunks.
type Transcoder struct {
	cfg     Config
	runner  Runner
	copying chan struct{} // has an element while a source is being copied
}

// New makes a Transcoder.
func New(cfg Config, r Runner) (*Transcoder, error) {
	const op = "origin/media/encode.New"
	if cfg.Preset == "" {
		cfg.Preset = "veryfast"
	}
	if cfg.Threads == 0 {
		cfg.Threads = Threads(1)
	}
	if cfg.Wall == 0 {
		cfg.Wall = 4 * time.Hour
	}
	switch {
	case r == nil:
		return nil, fault.New(op, fault.Invalid, "runner is missing")
	case !slices.Contains(presets(), cfg.Preset):
		return nil, fault.At(op, fault.Invalid, "preset", "x264 preset %q, want one of %s", cfg.Preset, strings.Join(presets(), ", "))
	case cfg.Threads < 1:
		return nil, fault.At(op, fault.Invalid, "threads", "%d threads, minimum 1", cfg.Threads)
	}
	return &Transcoder{cfg: cfg, runner: r, copying: make(chan struct{}, 1)}, nil
}
