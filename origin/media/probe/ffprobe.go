package probe

import (
	"context"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/container"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// Flags returns the input options of ffmpeg and ffprobe that keep them from opening anything but the file. Every later
// read of a source uses them too, together with -f and its demuxer.
func Flags() []string {
	return []string{"-protocol_whitelist", "file", "-max_pixels", strconv.Itoa(toolPixels), "-threads", threads}
}

// threads is the number of decoder threads. By default ffmpeg starts one for each processor, and
// the sandbox does not have enough address space for those of a machine with a hundred processors.
const threads = "4"

// list runs ffprobe to list the tracks. Its warnings name a track that it cannot open.
func (p *Prober) list(ctx context.Context, path string) (report, error) {
	out := &sandbox.Buffer{Limit: maxReport}
	args := append([]string{"-v", "warning", "-hide_banner", "-format_whitelist", container.Demuxers()}, Flags()...)
	args = append(args, "-probesize", probeBytes, "-analyzeduration", probeTime, "-show_streams", "-show_chapters",
		"-show_entries", "format=format_name,start_time,duration:format_tags=comment", "-of", "json", sandbox.SourcePath)
	err := p.runner.Run(ctx, sandbox.Job{Tool: sandbox.FFprobe, Args: args, Source: path, Stdout: out, Limits: sandbox.Limits{Wall: p.cfg.Wall}})
	if out.Over {
		return report{}, refuse(fault.TooLarge, "the file has too many tracks or too much metadata")
	}
	if err != nil {
		return report{}, err
	}
	return readReport(out.Bytes)
}

// maxCodecs is the limit for the list of codecs. ffmpeg 9 prints 40 KB.
const maxCodecs = 1 << 20

// codecs returns the codecs that this machine's ffmpeg can decode, by their ffprobe names. It asks ffmpeg only once.
func (p *Prober) codecs(ctx context.Context) (map[string]bool, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.able != nil {
		return p.able, nil
	}
	out := &sandbox.Buffer{Limit: maxCodecs}
	if err := p.runner.Run(ctx, sandbox.Job{Tool: sandbox.FFprobe, Args: []string{"-v", "error", "-hide_banner", "-codecs"}, Stdout: out, Limits: sandbox.Limits{Wall: p.cfg.Wall}}); err != nil {
		return nil, fault.Wrap("origin/media/probe.codecs", err)
	}
	able := readCodecs(string(out.Bytes))
	if !able["h264"] {
		return nil, fault.New("origin/media/probe.codecs", fault.Unavailable, "ffmpeg cannot decode H.264, or its list of codecs has an unknown format")
	}
	p.able = able
	return able, nil
}

// readCodecs parses lines like " DEV.L. vp9  Google VP9 (decoders: vp9 libvpx-vp9 )", where D stands for decoding. The
// names of the decoders count as codecs too.
func readCodecs(list string) map[string]bool {
	able := map[string]bool{}
	for line := range strings.Lines(list) {
		if f := strings.Fields(line); len(f) > 2 && len(f[0]) == 6 && f[0][0] == 'D' && f[1] != "=" {
			able[f[1]] = true
			_, named, _ := strings.Cut(line, "(decoders: ")
			named, _, _ = strings.Cut(named, ")")
			for _, name := range strings.Fields(named) {
				able[name] = true
			}
		}
	}
	return able
}
