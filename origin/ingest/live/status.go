package live

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/cutter"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

const (
	longKeyInterval = 4100 * time.Millisecond
	// maxSkew is how far a stream may be from real time without a warning.
	maxSkew = 10 * time.Second
	// lengthNotice is how long before the length limit the creator is warned.
	lengthNotice = 30 * time.Minute
)

// Status describes a video that is a show, also one that has ended.
func (s *Shows) Status(v model.Video) model.ShowStatus {
	out := model.ShowStatus{ID: v.ID, Title: v.Title, Show: *v.Show, WatchURL: v.WatchURL}
	out.Refusal, _ = s.refusals.Peek(v.ID)
	sh := s.find(v.ID)
	if sh == nil || !v.Show.Open() {
		return out
	}
	limit := s.pauseLimit(v.Show)
	out.PublishAt = v.PublishAt
	out.Seconds = sh.current().Manifest.Duration.Seconds()
	out.MaxLengthSeconds = int(s.cfg.MaxLength.Seconds())
	out.PauseLimitSeconds = int(limit.Seconds())
	if paused, isPaused := sh.pausedFor(time.Now()); isPaused && v.PublishAt.IsZero() {
		out.PauseSecondsLeft = new(int(math.Ceil(max(0, limit-paused).Seconds())))
	}
	if r := s.rehearsals.ofShow(v.ID); r != nil && v.Show.State == model.ShowWaiting {
		h := r.current()
		out.Rehearsal = &model.Rehearsal{StartedAt: r.startedAt, Seconds: h.Manifest.Duration.Seconds(), Running: !h.Ended}
	}
	out.Warnings = sh.advice(v)
	sh.mu.Lock()
	defer sh.mu.Unlock()
	out.Encoder = sh.encoder
	out.KeyReused = sh.rec.KeyReused
	out.Warnings = append(out.Warnings, slices.Sorted(maps.Values(sh.warnings))...)
	return out
}

// advice returns the warnings that follow from the state of an open show.
func (sh *show) advice(v model.Video) (warnings []string) {
	warn := func(applies bool, format string, args ...any) {
		if applies {
			warnings = append(warnings, fmt.Sprintf(format, args...))
		}
	}
	rec, length := sh.record(), sh.current().Manifest.Duration
	maxLength := sh.shows.cfg.MaxLength
	warn(maxLength-length <= min(lengthNotice, maxLength/2), "the show ends in %v, when it reaches the length limit of %v",
		(maxLength - length).Round(time.Second), maxLength)
	warn(rec.KeyHash == nil && rec.KeyMovedTo == "", "the show has no stream key: reset it")
	warn(rec.KeyMovedTo != "", "the show has no stream key, because show %s has taken it over: reset it", rec.KeyMovedTo)
	warn(len(v.Gate) == 0, "nobody can watch until you say who may")
	warn(!v.Publish && v.PublishAt.IsZero(), "nobody can watch until you publish the show")
	warn(!v.PublishAt.IsZero() && length > 0, "viewers wait until the scheduled time, but the recording has begun")
	if b := sh.broadcast(); b != nil {
		warn(b.conn.BandwidthTest, "the encoder runs a bandwidth test, which viewers never get: "+
			"remove ?bandwidthtest from its stream key before the show")
		warn(b.silent(), "nothing has arrived from the encoder for %v: check its connection", b.silence().Round(time.Second))
	}
	return warnings
}

// accepted forgets what was wrong with earlier streams.
func (sh *show) accepted(f encoder.Format) {
	sh.shows.refusals.Remove(sh.id)
	hasBegun := begun(sh.current())
	sh.mu.Lock()
	defer sh.mu.Unlock()
	sh.encoder = &model.EncoderInfo{Codecs: f.Codecs(), Width: f.Picture.Width, Height: f.Picture.Height}
	// The small rendition does not return once a show has lost it.
	maps.DeleteFunc(sh.warnings, func(subject, _ string) bool { return subject != smallSubject || !hasBegun })
}

// warn sets the warning about a subject.
func (sh *show) warn(subject, text string) {
	sh.mu.Lock()
	defer sh.mu.Unlock()
	sh.warnings[subject] = text
}

// measure describes the source's segment that ends with a piece.
func (p *packer) measure(last cutter.Piece) {
	sh, f, seconds := p.show, last.Format, p.source.segment.Duration.Seconds()
	info := &model.EncoderInfo{Codecs: f.Codecs(), Width: f.Picture.Width, Height: f.Picture.Height,
		Bitrate: int(float64(8*len(p.source.plain)) / seconds), FrameRate: math.Round(10*float64(p.frames)/seconds) / 10}
	if p.frames = 0; f.HasPicture() {
		info.KeyFrameSeconds = p.cutter.KeyInterval.Round(100 * time.Millisecond).Seconds()
	}
	if p.cutter.KeyInterval > longKeyInterval {
		sh.warn("keys", fmt.Sprintf("key frames are %v s apart, so viewers start slowly and some lag far behind: "+
			"set the interval to 2 s (in OBS: Settings, Output, Advanced, Keyframe Interval)", info.KeyFrameSeconds))
	}
	if p.cutter.LongestFrame > hls.PartTarget {
		sh.warn("frames", "the encoder has left out frames, so viewers may stall: lower its bit rate, or fix its frame rate")
	}
	if f.Picture.Unusual {
		sh.warn("colours", "most phones cannot show this colour format: use NV12 in OBS, or -pix_fmt yuv420p in ffmpeg")
	}
	if !p.closing { // the last segment has waited for the end of the connection, which says nothing about its pace
		sh.checkPace(last.End - p.start - time.Since(p.began))
	}
	sh.mu.Lock()
	defer sh.mu.Unlock()
	sh.encoder = info
}

// checkPace warns while a stream is far ahead of real time, or far behind it.
func (sh *show) checkPace(ahead time.Duration) {
	switch {
	case ahead > maxSkew:
		sh.warn("pace", "the stream is faster than real time: give ffmpeg the option -re")
	case ahead < -maxSkew:
		sh.warn("pace", "the stream is slower than real time, so viewers stall: lower the bit rate or the resolution")
	default: // it may have caught up after a stall
		sh.mu.Lock()
		defer sh.mu.Unlock()
		delete(sh.warnings, "pace")
	}
}
