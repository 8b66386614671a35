package probe

import (
	"context"
	"encoding/json"
	"errors"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/media/soundtrack"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

const recordingPrefix = "StreamGate show, typical picture at "

// RecordingComment returns the comment that marks a file as the recording of a show. Its sound tracks take turns, and
// its picture at this time has the format of most of the show.
func RecordingComment(typicalAt time.Duration) string {
	return recordingPrefix + typicalAt.Round(time.Millisecond).String()
}

// showRecording reverses RecordingComment.
func (r report) showRecording() (typicalAt time.Duration, ok bool) {
	text, ok := strings.CutPrefix(r.Format.Tags["comment"], recordingPrefix)
	typicalAt, err := time.ParseDuration(text)
	return typicalAt, ok && err == nil
}

// describeTypicalPicture replaces what a report says about the first picture of a show's recording.
func (p *Prober) describeTypicalPicture(ctx context.Context, path string, r report) error {
	typicalAt, ok := r.showRecording()
	if !ok || len(r.Streams) == 0 || r.Streams[0].Type != "video" {
		return nil
	}
	args := append([]string{"-v", "error", "-hide_banner"}, Flags()...)
	args = append(args, "-f", "mov", "-select_streams", "0", "-read_intervals",
		strconv.FormatFloat(typicalAt.Seconds(), 'f', 3, 64)+"%+#4", "-show_entries",
		"frame=width,height,sample_aspect_ratio,pix_fmt,color_space,color_transfer,interlaced_frame", "-of", "json",
		sandbox.SourcePath)
	out := &sandbox.Buffer{Limit: maxReport}
	err := p.runner.Run(ctx,
		sandbox.Job{Tool: sandbox.FFprobe, Args: args, Source: path, Stdout: out, Limits: sandbox.Limits{Wall: p.cfg.Wall}})
	if _, damaged := errors.AsType[*sandbox.Failure](err); err != nil && !damaged {
		return err
	}
	var decoded struct {
		Frames []struct {
			stream
			Interlaced int `json:"interlaced_frame"`
		}
	}
	_ = json.Unmarshal(out.Bytes, &decoded) // without a frame, the first picture decides
	if len(decoded.Frames) > 0 {
		frame, s := decoded.Frames[0], &r.Streams[0]
		s.Width, s.Height, s.SAR = frame.Width, frame.Height, frame.SAR
		s.Pixels, s.Space, s.Transfer = frame.Pixels, frame.Space, frame.Transfer
		s.Fields = "progressive"
		if frame.Interlaced == 1 {
			s.Fields = "tt" // the deinterlacer reads the order from each frame
		}
	}
	return nil
}

// joinTurns makes one rendition of the sound tracks of a show's recording. It reports false for any other file.
func (f *finding) joinTurns() bool {
	_, ok := f.rep.showRecording()
	if !ok || len(f.src.Audio) < 2 {
		return false
	}
	f.src.Audio = soundtrack.InTurns(f.soundTracks())
	return true
}
