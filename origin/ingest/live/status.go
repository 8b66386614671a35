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
)

const (
	longKeyInterval = 4100 * time.Millisecond
	// maxSkew is how far a stream may be from real time without a warning.
	maxSkew = 10 * time.Second
)

// Status describes a video that is a show, also one that has ended.
func (s *Shows) Status(v model.Video) model.ShowStatus {
	out := model.ShowStatus{ID: v.ID, Title: v.Title, Show: *v.Show, WatchURL: v.WatchURL}
	sh := s.find(v.ID)
	if sh == nil || !v.Show.Open() {
		return out
	}
	sh.mu.Lock()
	defer sh.mu.Unlock()
	out.Seconds, out.Encoder, out.Refusal = sh.head.Manifest.Duration.Seconds(), sh.encoder, sh.refusal
	warn := func(applies bool, text string) {
		if applies {
			out.Warnings = append(out.Warnings, text)
		}
	}
	warn(sh.rec.KeyHash == nil, "the show has no stream key: reset it")
	warn(len(v.Gate) == 0, "nobody can watch until you say who may")
	warn(!v.Publish && v.PublishAt.IsZero(), "nobody can watch until you publish the show")
	warn(!v.PublishAt.IsZero() && sh.on != nil, "viewers wait until the scheduled time, but the recording has begun")
	out.Warnings = append(out.Warnings, slices.Sorted(maps.Values(sh.warnings))...)
	return out
}

func (sh *show) refused(reason string) {
	sh.mu.Lock()
	defer sh.mu.Unlock()
	sh.refusal = &model.ShowRefusal{At: time.Now().UTC().Truncate(time.Second), Reason: reason}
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
	if ahead := last.End - p.start - time.Since(p.began); ahead > maxSkew {
		sh.warn("pace", "the stream is faster than real time: give ffmpeg the option -re")
	} else if ahead < -maxSkew {
		sh.warn("pace", "the stream is slower than real time, so viewers stall: lower the bit rate or the resolution")
	}
	sh.mu.Lock()
	defer sh.mu.Unlock()
	sh.encoder = info
}
