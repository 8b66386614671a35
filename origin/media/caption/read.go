package caption

import (
	"bytes"
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

const (
	// maxOutput is the limit for ffprobe's output. The captions of a long film take up 1 MB there.
	maxOutput = 64 << 20
	// maxCues is how many captions of a track are kept, enough for one in every second of the longest video.
	maxCues = 1 << 15
	// readWithin limits the time for one track. ffprobe may have to read the whole file.
	readWithin = 15 * time.Minute
	// guessed is how long a caption is shown if the file does not say it.
	guessed = 5 * time.Second
)

// Cue is one caption.
type Cue struct {
	From, To time.Duration
	Text     string // the payload of a WebVTT cue
	Top      bool   // at the top of the picture instead of the bottom
}

// Track is a text track with at least one caption, in the order of time.
type Track struct {
	model.CaptionSource
	Cues []Cue
}

// Runner runs ffprobe isolated from the system; *sandbox.Box implements it.
type Runner interface {
	Run(ctx context.Context, j sandbox.Job) error
}

// Read reads the captions of a source. Tracks without text are left out. An error concerns the whole file; a video does not
// need captions, so callers may go on without them.
func Read(ctx context.Context, box Runner, path string, src model.Source) ([]Track, error) {
	var out []Track
	for _, c := range src.Captions {
		packets, err := read(ctx, box, path, src.Demuxer, c.Index)
		if err != nil {
			return nil, fault.Wrap("origin/media/caption.Read", fmt.Errorf("track %d: %w", c.Index+1, err))
		}
		if cues := decode(c, packets, src.Duration); len(cues) > 0 {
			out = append(out, Track{CaptionSource: c, Cues: cues})
		}
	}
	return out, nil
}

// packet is a packet of a text track as it is in the file. Its time counts from the start of the source.
type packet struct {
	at, length time.Duration // length is 0 if the file does not say it
	data       []byte
}

// read reads the packets of a track.
func read(ctx context.Context, box Runner, path, demuxer string, track int) ([]packet, error) {
	var out limited
	args := append([]string{"-v", "error", "-hide_banner", "-f", demuxer}, probe.Flags()...)
	args = append(args, "-select_streams", "s:"+strconv.Itoa(track), "-show_packets", "-show_data",
		"-show_entries", "packet=pts_time,duration_time,data:format=start_time", "-of", "json", sandbox.SourcePath)
	if err := box.Run(ctx, sandbox.Job{Tool: sandbox.FFprobe, Args: args, Source: path, Stdout: &out, Limits: sandbox.Limits{Wall: readWithin}}); err != nil {
		return nil, err
	}
	return parse(out.Bytes())
}

// limited collects output up to maxOutput.
type limited struct{ bytes.Buffer }

// Write fails above the limit, which ends the run.
func (l *limited) Write(b []byte) (int, error) {
	if l.Len()+len(b) > maxOutput {
		return 0, io.ErrShortBuffer
	}
	return l.Buffer.Write(b)
}

// parse reads ffprobe's report.
func parse(report []byte) ([]packet, error) {
	var r struct {
		Packets []struct {
			At     string `json:"pts_time"`
			Length string `json:"duration_time"`
			Data   string
		}
		Format struct {
			Start string `json:"start_time"`
		}
	}
	if err := json.Unmarshal(report, &r); err != nil {
		return nil, fault.As("origin/media/caption.parse", fault.Corrupt, err)
	}
	start, _ := seconds(r.Format.Start)
	var out []packet
	for _, p := range r.Packets[:min(len(r.Packets), maxCues)] {
		at, ok := seconds(p.At)
		if !ok {
			continue
		}
		length, _ := seconds(p.Length)
		out = append(out, packet{at: at - start, length: max(0, length), data: dumped(p.Data)})
	}
	slices.SortStableFunc(out, func(a, b packet) int { return cmp.Compare(a.at, b.at) })
	return out, nil
}

// maxSeconds keeps times of damaged files within the range of a time.Duration.
const maxSeconds = 1e8

func seconds(s string) (time.Duration, bool) {
	f, err := strconv.ParseFloat(s, 64)
	if err != nil || !(f > -maxSeconds && f < maxSeconds) {
		return 0, false
	}
	return time.Duration(f * float64(time.Second)), true
}

// dumped reads a hex dump with lines such as "00000010: 6f6f 6420  ood ".
func dumped(s string) []byte {
	var out []byte
	for line := range strings.Lines(s) {
		_, line, _ = strings.Cut(line, ": ")
		digits, _, _ := strings.Cut(line, "  ")
		b, err := hex.DecodeString(strings.ReplaceAll(strings.TrimSpace(digits), " ", ""))
		if err != nil {
			return out
		}
		out = append(out, b...)
	}
	return out
}
