package pack

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

const (
	// MaxPictureBytes is the largest picture that a creator may upload.
	MaxPictureBytes = 16 << 20
	// Limits of a poster that a creator chose. It must fit into one block.
	chosenWidth, chosenHeight = 1280, 720
	maxChosenBytes            = 1 << 20

	filmDemuxer     = "mov"
	pictureDecoders = "mjpeg,png,webp"
)

// pictures are the accepted image formats and their first bytes.
var pictures = []struct{ begins, at8, demuxer string }{
	{"\xff\xd8\xff", "", "jpeg_pipe"},
	{"\x89PNG\r\n\x1a\n", "", "png_pipe"},
	{"RIFF", "WEBP", "webp_pipe"},
}

// Picture makes a poster from a creator's JPEG, PNG or WebP. The picture is decoded and encoded again, so metadata and
// anything else hidden in the file is lost.
func Picture(ctx context.Context, box Runner, data []byte) ([]byte, error) {
	const op = "origin/media/pack.Picture"
	if len(data) > MaxPictureBytes {
		return nil, fault.New(op, fault.TooLarge, "the picture is %d bytes, limit %d", len(data), MaxPictureBytes)
	}
	for _, p := range pictures {
		if bytes.HasPrefix(data, []byte(p.begins)) && (p.at8 == "" || len(data) > 12 && string(data[8:12]) == p.at8) {
			return encodePicture(ctx, box, data, p.demuxer, 0)
		}
	}
	return nil, fault.New(op, fault.Unsupported, "unknown image format: send JPEG, PNG or WebP")
}

// Frame makes a poster from the frame of a packaged video at this time. read returns the bytes of a blob.
func Frame(ctx context.Context, box Runner, m *model.Manifest, keys Keys, at time.Duration, read func(context.Context, model.Blob) ([]byte, error)) ([]byte, error) {
	const op = "origin/media/pack.Frame"
	if at < 0 || at >= m.Duration {
		return nil, fault.At(op, fault.Invalid, "/at_seconds", "the video is only %.3f s long", m.Duration.Seconds())
	}
	rc := posterRendition(m)
	if rc == nil {
		return nil, fault.New(op, fault.Conflict, "the video has no picture track")
	}
	n := 0
	for ; n < len(rc.Segments)-1 && at >= rc.Segments[n].Duration; n++ {
		at -= rc.Segments[n].Duration
	}
	film, err := read(ctx, rc.Init)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	sealed, err := read(ctx, rc.Segments[n].Blob)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	key, err := keys.Key(ctx, m.Video, rc.Segments[n].Window)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	plain, err := hls.Decrypt(sealed, key, n)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	return encodePicture(ctx, box, append(bytes.Clone(film), plain...), filmDemuxer, seekTime(at, rc))
}

// seekTime returns where to seek in a segment for the frame that is shown at a time. That is half
// a frame before the frame begins, because ffmpeg returns the first frame after the seek time.
func seekTime(at time.Duration, rc *model.RenditionContent) time.Duration {
	if rc.FrameRate <= 0 {
		return at
	}
	frame := time.Duration(float64(time.Second) / rc.FrameRate)
	return max(0, at/frame*frame-frame/2)
}

// posterRendition returns the best rendition that is not larger than a poster, else the smallest one.
func posterRendition(m *model.Manifest) (out *model.RenditionContent) {
	for i := range m.Renditions {
		rc := &m.Renditions[i]
		if rc.Kind != model.VideoRendition || len(rc.Segments) == 0 {
			continue
		}
		fits := min(rc.Width, rc.Height) <= chosenHeight
		if out == nil || min(out.Width, out.Height) > chosenHeight || fits && rc.Width > out.Width {
			out = rc
		}
	}
	return out
}

// encodePicture makes a poster from the data with ffmpeg, in the sandbox.
func encodePicture(ctx context.Context, box Runner, data []byte, demuxer string, at time.Duration) ([]byte, error) {
	const op = "origin/media/pack.encodePicture"
	dir, err := os.MkdirTemp("", "streamgate-picture-")
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	defer os.RemoveAll(dir)
	in, out := filepath.Join(dir, "in"), filepath.Join(dir, "out")
	if err := os.Mkdir(out, 0o700); err != nil {
		return nil, fault.Wrap(op, err)
	}
	if err := os.WriteFile(in, data, 0o600); err != nil {
		return nil, fault.Wrap(op, err)
	}
	args := append([]string{"-hide_banner", "-nostdin", "-v", "error", "-y"}, probe.Flags()...)
	if demuxer != filmDemuxer {
		args = append(args, "-codec_whitelist", pictureDecoders)
	}
	args = append(args, "-f", demuxer)
	if at > 0 {
		args = append(args, "-ss", fmt.Sprintf("%.3f", at.Seconds()))
	}
	args = append(args, "-i", sandbox.SourcePath, "-map", "0:v:0", "-frames:v", "1",
		"-vf", fmt.Sprintf("scale=w='min(iw,%d)':h='min(ih,%d)':force_original_aspect_ratio=decrease:force_divisible_by=2,setsar=1,format=yuvj420p", chosenWidth, chosenHeight),
		"-map_metadata", "-1", "-q:v", "4", "-f", "image2", posterName)
	if err := box.Run(ctx, sandbox.Job{Tool: sandbox.FFmpeg, Source: in, Out: out, Limits: sandbox.Limits{Wall: posterWithin}, Args: args}); err != nil {
		if k := fault.KindOf(err); k == fault.Internal || k == fault.TooLarge {
			return nil, fault.New(op, fault.Invalid, "the picture cannot be decoded: %w", err)
		}
		return nil, fault.Wrap(op, err)
	}
	return readPoster(out, maxChosenBytes)
}
