package probe

import (
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// audioPadding is how many seconds longer than the picture the audio may be before the last frame
// is held for it: audio encoders pad their last packet.
const audioPadding = 0.05

// timing works out the duration and the frame rate from the packets, and refuses a file that is much shorter than its
// header says.
func (p *Prober) timing(f finding, s scanned) (model.Source, error) {
	src := f.src
	frame := frameTime(s.times)
	if num, den, ok := ratio(f.picture.Rate, "/"); ok && src.VideoCodec == "theora" {
		frame = float64(den) / float64(num) // Theora has no packets for repeated frames, but its header has the rate
	}
	if s.tail == 0 {
		s.tail = frame
	}
	end := s.times[len(s.times)-1] + s.tail
	start, _ := strconv.ParseFloat(f.rep.Format.Start, 64) // "N/A" is 0
	stated := statedDuration(f.picture, start)
	if !hasReliableDuration(src) {
		stated, s.cut = 0, false
	}
	if stated-max(end, s.sound) > max(1, stated/50) || s.cut && (stated == 0 || stated-end > 1) {
		return src, refuse(fault.Invalid, "the video breaks off after %s: the file is damaged or incomplete", seconds(end))
	}
	if s.sound > end+audioPadding {
		src.Held = toDuration(s.sound - end)
		end = s.sound
	}
	if math.IsNaN(end) || end > p.cfg.MaxDuration.Seconds() {
		return src, refuse(fault.TooLarge, "the video is longer than %v", p.cfg.MaxDuration)
	}
	src.Duration, src.Lead = toDuration(end), toDuration(s.key)
	if src.Duration < minDuration {
		return src, refuse(fault.Unsupported, "the video is shorter than %v", minDuration)
	}
	fps := 0.0
	if frame > 0 {
		fps = 1 / frame
	}
	g := p.outputRate(fps)
	src.FrameNum, src.FrameDen = g.num, g.den
	return src, nil
}

// hasReliableDuration reports whether the header's duration is reliable. For transport streams it is an estimate, and the header of a
// fragmented recording is written before its end is known.
func hasReliableDuration(src model.Source) bool {
	switch src.Demuxer {
	case "matroska", "avi", "asf":
		return true
	}
	return !src.Copied
}

func toDuration(s float64) time.Duration {
	return time.Duration(s * float64(time.Second)).Round(time.Microsecond)
}

// statedDuration returns the duration of a track according to the header, in seconds, 0 if the header has none for the track
// alone. Matroska stores the end time, on a clock that may not begin at 0.
func statedDuration(v stream, start float64) float64 {
	if d, err := strconv.ParseFloat(v.Duration, 64); err == nil && d > 0 {
		return d
	}
	parts := strings.Split(v.Tags["DURATION"], ":") // Matroska: 00:01:02.345000000
	if len(parts) != 3 {
		return 0
	}
	sum := 0.0
	for _, part := range parts {
		n, err := strconv.ParseFloat(part, 64)
		if err != nil || n < 0 || n > 1e6 {
			return 0
		}
		sum = sum*60 + n
	}
	return max(0, sum-start)
}

// seconds formats a duration for a message.
func seconds(s float64) string {
	return (time.Duration(max(0, s)*10) * time.Second / 10).Round(100 * time.Millisecond).String()
}
