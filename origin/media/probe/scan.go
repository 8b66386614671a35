package probe

import (
	"context"
	"errors"
	"math"
	"slices"
	"strconv"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

const (
	// maxLine is the longest line of a scan that is read. A line has only a few numbers.
	maxLine = 256
	// maxPacketRate is the highest frame rate of a source.
	maxPacketRate = 240
	// maxTicks is the limit for timestamps: years, in any time base.
	maxTicks = 1 << 50
)

// scanned is what the packets show. Times are in seconds from the start of the source.
type scanned struct {
	times []float64 // of the frames, ascending
	key   float64   // time of the first frame that can be decoded
	tail  float64   // duration of the last frame, 0 if unknown
	sound float64   // end of the last audio packet, 0 without audio
	cut   bool      // the file ended before ffprobe expected it
}

// scan demuxes the whole file without decoding it, and returns the times of the frames.
func (p *Prober) scan(ctx context.Context, path string, f finding) (scanned, error) {
	if _, _, ok := ratio(f.picture.TimeBase, "/"); !ok {
		return scanned{}, refuse(fault.Invalid, "the video has no time base")
	}
	tool, args, rec := p.listed(f)
	if f.src.Copied {
		tool, args, rec = p.copied(f)
	}
	rec.limit = int(p.cfg.MaxDuration.Seconds() * maxPacketRate)
	err := p.runner.Run(ctx, sandbox.Job{Tool: tool, Args: args, Source: path, Stdout: &lines{take: rec.take}, Limits: sandbox.Limits{Wall: p.cfg.Wall}})
	if rec.over {
		return scanned{}, refuse(fault.TooLarge, "the video has more frames than %v at %d frames per second", p.cfg.MaxDuration, maxPacketRate)
	}
	var failed *sandbox.Failure
	switch {
	case err == nil:
	case errors.As(err, &failed) && failed.Limit == "" && failed.Code == 1:
		rec.cut = true // so it reports a damaged end; the times show how much is missing
	default:
		return scanned{}, p.explain(err, path)
	}
	if len(rec.times) == 0 {
		return scanned{}, refuse(fault.Invalid, "the video has no frames")
	}
	slices.Sort(rec.times)
	return rec.scanned, nil
}

// listed prepares a scan with ffprobe, for files with reliable timestamps.
func (p *Prober) listed(f finding) (sandbox.Tool, []string, *packets) {
	start, _ := strconv.ParseFloat(f.rep.Format.Start, 64) // "N/A" is 0
	rec := &packets{picture: f.picture.Index, units: map[int]float64{}, start: start, read: readListed}
	for _, s := range f.rep.Streams {
		if s.Index == f.picture.Index || s.Type == "audio" && f.uses(s.nth) {
			rec.units[s.Index] = s.unit()
		}
	}
	args := append([]string{"-v", "error", "-hide_banner"}, Flags()...)
	return sandbox.FFprobe, append(args, "-f", f.src.Demuxer, "-show_entries", "packet=stream_index,pts,duration,flags", "-of", "csv=p=0", sandbox.SourcePath), rec
}

// copied prepares a scan of the packets as ffmpeg would write them into the copy that the chunks are made from. There,
// timestamps that jump or wrap around are corrected.
func (p *Prober) copied(f finding) (sandbox.Tool, []string, *packets) {
	args := append([]string{"-v", "error", "-hide_banner", "-nostdin"}, CopyArgs(f.src)...)
	return sandbox.FFmpeg, append(args, "-f", "framecrc", "-"), &packets{units: map[int]float64{}, read: readCopied}
}

// uses reports whether an audio track is used.
func (f finding) uses(nth int) bool {
	for _, a := range f.src.Audio {
		if a.Index == nth {
			return true
		}
	}
	return false
}

// unit returns the duration of a tick in seconds, 0 if the track has no time base.
func (s stream) unit() float64 {
	num, den, ok := ratio(s.TimeBase, "/")
	if !ok {
		return 0
	}
	return float64(num) / float64(den)
}

// packets collects the lines of a scan.
type packets struct {
	scanned
	picture   int             // index of the picture track
	units     map[int]float64 // seconds a tick, by track; other tracks are ignored
	start     float64         // timestamp at which playback begins, in seconds
	last      float64         // time of the latest frame so far
	keyed     bool            // key is set
	hiddenKey bool            // the edit list has hidden a key frame, so the frames after it can be decoded
	limit     int             // of frames
	over      bool            // the limit was exceeded
	read      func(line []byte, units map[int]float64) (packet, bool)
}

// packet is one line of a scan. Times are in ticks.
type packet struct {
	track        int
	at, duration int64
	key          bool
	hidden       bool // by an edit list: it is decoded, but not shown
}

// take records a packet. It returns false once there are too many frames.
func (r *packets) take(line []byte) bool {
	k, ok := r.read(line, r.units)
	unit := r.units[k.track]
	if !ok || unit <= 0 || k.at > maxTicks || k.at < -maxTicks {
		return true
	}
	if k.hidden {
		// A file that was cut without re-encoding begins at the key frame before the cut.
		r.hiddenKey = r.hiddenKey || (k.key && k.track == r.picture)
		return true
	}
	if k.duration < 0 || k.duration > maxTicks {
		k.duration = 0
	}
	at, duration := float64(k.at)*unit-r.start, float64(k.duration)*unit
	if k.track != r.picture {
		r.sound = max(r.sound, at+duration)
		return true
	}
	if len(r.times) == 0 || at >= r.last {
		r.last, r.tail = at, duration
	}
	if (k.key || r.hiddenKey) && !r.keyed {
		r.key, r.keyed = math.Max(0, at), true
	}
	r.times = append(r.times, at)
	r.over = len(r.times) > r.limit
	return !r.over
}
