package probe

import (
	"context"
	"regexp"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// Before build 151 (2017), x264 wrote 4:4:4 in a way that a decoder must know of. Only the first frame names the build,
// so a chunk that seeks past it would decode garbage.
const firstRightX264 = 151

var x264Build = regexp.MustCompile(`x264 - core (\d{1,4})`)

// findOldX264 sets Source.X264Build for such a file.
func (p *Prober) findOldX264(ctx context.Context, path string, f *finding) error {
	if f.src.Card != nil || f.src.VideoCodec != "h264" ||
		!strings.Contains(f.picture.Pixels, "444") && !strings.HasPrefix(f.picture.Pixels, "gbr") {
		return nil
	}
	var first firstBytes
	args := append(Flags(), "-nostdin", "-v", "error", "-f", f.src.Demuxer, "-i", sandbox.SourcePath,
		"-map", "0:V:"+strconv.Itoa(f.src.Picture), "-c", "copy", "-frames", "1", "-f", "rawvideo", "pipe:1")
	err := p.runner.Run(ctx, sandbox.Job{Tool: sandbox.FFmpeg, Args: args, Source: path, Stdout: &first,
		Limits: sandbox.Limits{Wall: p.cfg.Wall}})
	if found := x264Build.FindSubmatch(first); found != nil {
		if build, _ := strconv.Atoi(string(found[1])); build < firstRightX264 {
			f.src.X264Build = build
		}
	}
	return fault.Wrap("origin/media/probe.findOldX264", err)
}

// firstBytes keeps the first 4 KiB that are written to it.
type firstBytes []byte

func (h *firstBytes) Write(b []byte) (int, error) {
	*h = append(*h, b[:min(len(b), 4<<10-len(*h))]...)
	return len(b), nil
}
