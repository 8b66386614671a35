package probe

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// How much of a track is decoded as a test: the first seconds of audio; the key frames at the start of the picture and,
// if those are damaged, over a longer part.
const (
	firstAudio  = "%+10"
	firstFrames = "%+#10"
	moreFrames  = "%+20"
	// minPackets packets without a single decoded frame prove that a track cannot be decoded.
	minPackets = 10
	// maxTried is the limit of packets and frames that are counted.
	maxTried = 200_000
)

// nothing is the refusal for a file whose tracks are empty, such as a reference movie.
const nothing = "the file has neither picture nor sound: it is damaged, or names other files that hold them. Export the film as one file"

// tryDecode decodes the beginning of the chosen tracks. Audio that cannot be decoded is left out; a picture that cannot be
// decoded is a refusal.
func (p *Prober) tryDecode(ctx context.Context, path string, f *finding) error {
	if f.rep.hidden { // ffprobe cannot decode a sketch: errors show up when chunks are transcoded
		if f.src.Card != nil {
			f.showCard()
		}
		return nil
	}
	if f.src.Card == nil {
		if err := p.tryDecodePicture(ctx, path, f); err != nil {
			return err
		}
	}
	if err := p.tryDecodeAudio(ctx, path, f); err != nil {
		return err
	}
	return p.tryDecodeCover(ctx, path, f)
}

func (p *Prober) tryDecodePicture(ctx context.Context, path string, f *finding) error {
	which := "V:" + strconv.Itoa(f.src.Picture)
	for _, interval := range []string{firstFrames, moreFrames} {
		t, err := p.decode(ctx, path, f.src.Demuxer, which, interval, "-skip_frame", "nokey")
		switch {
		case err != nil:
			return err
		case t.encrypted:
			return refuse(fault.Unsupported, encryptedByDRM)
		case len(t.packets) == 0 && len(f.src.Audio) > 0:
			f.src.Notes = append(f.src.Notes, "The picture track is empty: the title is shown instead.")
			f.showCard()
			return nil
		case len(t.packets) == 0:
			return refuse(fault.Invalid, nothing)
		case t.frames[f.picture.Index] > 0 || t.keys == 0:
			return nil
		case interval == moreFrames && t.keys > 1:
			return refuse(fault.Unsupported, "the picture (%s) cannot be decoded: it is damaged or has an unknown codec. Export the film as H.264 or HEVC", f.picture.codecName())
		}
	}
	return nil // not sure: errors show up when chunks are transcoded
}

// tryDecodeCover shows the title if the cover cannot be decoded.
func (p *Prober) tryDecodeCover(ctx context.Context, path string, f *finding) error {
	if f.src.Card == nil || !f.src.Card.Cover {
		return nil
	}
	t, err := p.decode(ctx, path, f.src.Demuxer, strconv.Itoa(f.picture.Index), "%+#1")
	if err == nil && t.frames[f.picture.Index] == 0 {
		f.showCard()
		f.src.Notes = append(f.src.Notes, "The cover cannot be decoded: the title is shown instead.")
	}
	return err
}

func (p *Prober) tryDecodeAudio(ctx context.Context, path string, f *finding) error {
	if len(f.src.Audio) == 0 {
		return nil
	}
	t, err := p.decode(ctx, path, f.src.Demuxer, "a", firstAudio)
	if err != nil {
		return err
	}
	indexes := map[int]int{} // from the number of an audio track to its index in the file
	for _, s := range f.rep.Streams {
		if s.Type == "audio" {
			indexes[s.nth] = s.Index
		}
	}
	silent := len(t.packets) == 0 // ffprobe found no audio packet in the whole file
	f.src.Audio = slices.DeleteFunc(f.src.Audio, func(a model.AudioSource) bool {
		at := indexes[a.Index]
		switch {
		case silent:
			f.src.Notes = append(f.src.Notes, fmt.Sprintf("Sound track %d is left out: it is empty.", a.Index+1))
		case t.frames[at] == 0 && t.packets[at] >= minPackets:
			f.src.Notes = append(f.src.Notes, fmt.Sprintf("Sound track %d is left out: it cannot be decoded (%s).", a.Index+1, a.Codec))
		default:
			return false
		}
		return true
	})
	switch {
	case f.src.Card == nil || len(f.src.Audio) > 0:
		return nil
	case t.encrypted:
		return refuse(fault.Unsupported, encryptedByDRM)
	case silent:
		return refuse(fault.Invalid, nothing)
	}
	return refuse(fault.Unsupported, "the sound cannot be decoded: it is damaged or has an unknown codec")
}

// trial counts packets and decoded frames, by the index of their track in the file.
type trial struct {
	packets, frames map[int]int
	keys            int // key frames that are shown
	encrypted       bool
	lines           int
}

func (p *Prober) decode(ctx context.Context, path, demuxer, streams, interval string, more ...string) (*trial, error) {
	t := &trial{packets: map[int]int{}, frames: map[int]int{}}
	args := append([]string{"-v", "error", "-hide_banner"}, Flags()...)
	args = append(append(args, "-f", demuxer), more...)
	args = append(args, "-select_streams", streams, "-read_intervals", interval,
		"-show_entries", "packet=stream_index,flags:packet_side_data=side_data_type:frame=stream_index", "-of", "csv", sandbox.SourcePath)
	out := &lines{take: t.take}
	err := p.runner.Run(ctx, sandbox.Job{Tool: sandbox.FFprobe, Args: args, Source: path, Stdout: out, Limits: sandbox.Limits{Wall: p.cfg.Wall}})
	var damaged *sandbox.Failure
	if err == nil || out.over || errors.As(err, &damaged) && damaged.Limit == "" && damaged.Code == 1 {
		return t, nil
	}
	return t, p.explain(err, path)
}

// take counts a line such as "packet,0,K__,side_data,Encryption info" or "frame,0".
func (t *trial) take(line []byte) bool {
	f := bytes.Split(line, []byte(","))
	if len(f) < 2 {
		return true
	}
	index, err := strconv.Atoi(string(f[1]))
	if err != nil || index < 0 || index >= MaxTracks {
		return true
	}
	switch string(f[0]) {
	case "packet":
		t.packets[index]++
		// A key frame outside the edit list of an MP4 is decoded, but its picture is discarded.
		if len(f) > 2 && bytes.HasPrefix(f[2], []byte("K")) && !bytes.Contains(f[2], []byte("D")) {
			t.keys++
		}
		t.encrypted = t.encrypted || bytes.Contains(line, []byte("Encryption info"))
	case "frame":
		t.frames[index]++
	}
	t.lines++
	return t.lines < maxTried
}
