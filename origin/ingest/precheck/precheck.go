package precheck

import (
	"context"
	"errors"
	"io"
	"os"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/container"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// defaultAtOnce is the default limit of checks at a time. Each has a sparse file of up to maxBytes and a run of
	// the probe.
	defaultAtOnce = 4
	// lookTime is the time limit for the probe. Clients wait half a minute at most for an answer.
	lookTime = 20 * time.Second
)

// Prober checks a file of which only some parts are there; *probe.Prober implements it.
type Prober interface {
	// Look returns a fault of Kind Invalid, Unsupported or TooLarge if the file is not accepted.
	Look(ctx context.Context, path string) (model.Source, error)
}

// Config configures a Checker. Dir is required.
type Config struct {
	Dir    string // private folder for sparse files; emptied by New
	AtOnce int    // limit of checks at a time, default 4
	// Room returns an error if a file of this size would not be accepted, whatever it contains. If
	// Room is nil, there is no limit.
	Room func(ctx context.Context, size int64) error
	// Guest reports whether the caller is outside the team, and so leaves half of the checks to it. It may be nil.
	Guest func(ctx context.Context) bool
	Log   *zap.Logger
}

// Checker checks files before they are uploaded. It is safe for concurrent use.
type Checker struct {
	cfg    Config
	prober Prober
	slots  chan struct{}
}

// New makes a checker. It empties the folder, where a crash may have left files.
func New(cfg Config, prober Prober) (*Checker, error) {
	const op = "origin/ingest/precheck.New"
	if cfg.Dir == "" || prober == nil || cfg.AtOnce < 0 {
		return nil, fault.New(op, fault.Invalid, "Dir or prober is missing, or AtOnce is negative")
	}
	if cfg.AtOnce == 0 {
		cfg.AtOnce = defaultAtOnce
	}
	if cfg.Room == nil {
		cfg.Room = func(context.Context, int64) error { return nil }
	}
	if cfg.Log == nil {
		cfg.Log = zap.NewNop()
	}
	if err := errors.Join(os.RemoveAll(cfg.Dir), os.MkdirAll(cfg.Dir, 0o700)); err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	return &Checker{cfg: cfg, prober: prober, slots: make(chan struct{}, cfg.AtOnce)}, nil
}

// States of an answer.
const (
	More    = "more"    // send all parts in Want with the next request
	Taken   = "taken"   // the file will be accepted unless another part is damaged
	Unknown = "unknown" // cannot be decided without the whole file
)

// Answer is the result of a check. Refusals are errors instead.
type Answer struct {
	State string  `json:"state"`
	Want  []Range `json:"want,omitempty"`
	// Found describes the content of an accepted file.
	Found *Found `json:"found,omitempty"`
}

// Found is what the parts reveal about a file.
type Found struct {
	Container  string   `json:"container"`
	Width      int      `json:"width,omitempty"` // as displayed; 0 for audio only
	Height     int      `json:"height,omitempty"`
	Duration   float64  `json:"duration_seconds,omitempty"` // 0 if the header has none
	VideoCodec string   `json:"video_codec,omitempty"`
	Audio      []Track  `json:"audio"`
	Notes      []string `json:"notes"` // messages for people: what will be left out
}

// Track is an audio track.
type Track struct {
	Codec    string `json:"codec"`
	Channels int    `json:"channels"`
	Language string `json:"language,omitempty"`
}

// Parts returns the next part of the file, io.EOF after the last.
type Parts func() (offset int64, r io.Reader, err error)

// Check checks a file of size bytes. If the file is not accepted, the error is the one that the
// upload would get.
func (c *Checker) Check(ctx context.Context, size int64, next Parts) (Answer, error) {
	const op = "origin/ingest/precheck.Check"
	if size <= 0 {
		return Answer{}, fault.At(op, fault.Invalid, "size", "want the size of the file in bytes, at least 1")
	}
	if err := c.cfg.Room(ctx, size); err != nil {
		return Answer{}, err
	}
	select {
	case c.slots <- struct{}{}:
		defer func() { <-c.slots }()
	default:
		return Answer{}, fault.New(op, fault.TooMany, "the limit of %d concurrent file checks is reached", cap(c.slots))
	}
	if limit := max(1, cap(c.slots)/2); len(c.slots) > limit && c.cfg.Guest != nil && c.cfg.Guest(ctx) {
		return Answer{}, fault.New(op, fault.TooMany, "test keys can start a file check only while fewer than %d are running: try again later", limit)
	}
	f, err := os.CreateTemp(c.cfg.Dir, "")
	if err != nil {
		return Answer{}, fault.As(op, fault.Unavailable, err)
	}
	defer func() {
		if err := errors.Join(f.Close(), os.Remove(f.Name())); err != nil {
			c.cfg.Log.Error("parts of a checked file not deleted", zap.String("file", f.Name()), zap.Error(err))
		}
	}()
	if f.Truncate(size) != nil {
		return Answer{State: Unknown}, nil // the file system has a lower limit, which the upload will report
	}
	have, err := receive(f, size, next)
	if err != nil {
		return Answer{}, err
	}
	want, err := wanted(f, size, have)
	switch {
	case errors.Is(err, errHidden):
		return Answer{State: Unknown}, nil
	case err != nil:
		return Answer{}, fault.As(op, fault.Unavailable, err)
	case slices.ContainsFunc(want, func(r Range) bool { return !have.cover(r) }):
		return Answer{State: More, Want: want}, nil
	case len(want) == 1 && want[0].Length == headBytes:
		// Without a separate index, the probe would search the hole for one.
		if err := f.Truncate(headBytes); err != nil {
			return Answer{}, fault.As(op, fault.Unavailable, err)
		}
	}
	return c.look(ctx, f.Name())
}

// receive writes the parts to their offsets.
func receive(f *os.File, size int64, next Parts) (have ranges, err error) {
	const op = "origin/ingest/precheck.receive"
	for total, parts := int64(0), 0; ; parts++ {
		offset, r, err := next()
		if err == io.EOF { //nolint:errorlint // Parts promises io.EOF itself
			return have, nil
		}
		if err != nil {
			return nil, err
		}
		if parts == maxParts {
			return nil, fault.New(op, fault.TooLarge, "more than %d parts: send only those in `want`", maxParts)
		}
		if offset < 0 || offset >= size {
			return nil, fault.At(op, fault.Invalid, "offset", "a part starts at byte %d, the file has %d", offset, size)
		}
		room := min(size-offset, maxBytes-total)
		n, err := io.Copy(io.NewOffsetWriter(f, offset), io.LimitReader(r, room+1))
		switch {
		case isDisk(err):
			return nil, fault.As(op, fault.Unavailable, err)
		case err != nil:
			return nil, fault.As(op, fault.Invalid, err)
		case n > size-offset:
			return nil, fault.At(op, fault.Invalid, "size", "the part at byte %d exceeds the file size of %d bytes", offset, size)
		case n > room:
			return nil, fault.New(op, fault.TooLarge, "the parts are larger than %d bytes: send only those in `want`", maxBytes)
		}
		total += n
		have = have.with(size, offset, n)
	}
}

// isDisk reports whether the error comes from the file and not from the network.
func isDisk(err error) bool {
	var p *os.PathError
	return errors.As(err, &p)
}

// look asks the prober. An internal error counts as Unknown, because the upload may still succeed.
func (c *Checker) look(ctx context.Context, path string) (Answer, error) {
	ctx, cancel := context.WithTimeout(ctx, lookTime)
	defer cancel()
	src, err := c.prober.Look(ctx, path)
	switch k := fault.KindOf(err); {
	case err == nil:
		return Answer{State: Taken, Found: found(src)}, nil
	case k == fault.Invalid || k == fault.Unsupported || k == fault.TooLarge:
		return Answer{}, err
	}
	c.cfg.Log.Warn("file could not be checked before its upload", zap.Error(err))
	return Answer{State: Unknown}, nil
}

// found makes the description for an answer.
func found(src model.Source) *Found {
	of, _ := container.Of(src.Demuxer)
	out := &Found{Container: of.Name, Width: src.Width, Height: src.Height, Duration: src.Duration.Seconds(), VideoCodec: src.VideoCodec,
		Audio: []Track{}, Notes: append([]string{}, src.Notes...)}
	for _, a := range src.Audio {
		out.Audio = append(out.Audio, Track{Codec: a.Codec, Channels: a.Channels, Language: a.Language})
	}
	return out
}
