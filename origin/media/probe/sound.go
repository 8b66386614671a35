package probe

import (
	"context"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/media/soundtrack"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

const (
	// firstSeconds of the tracks are measured first. Most files need no more, so that transcoding starts soon.
	firstSeconds = "60"
	// meter prints a track's number and its peak so far, every 10 s of sound.
	meter = `[0:a:%d]aformat=sample_fmts=fltp,asetnsamples=n=480000:p=0,ametadata=delete,ametadata=add:key=track:value=%d,` +
		`astats=metadata=1:measure_perchannel=none:measure_overall=Peak_level,ametadata=print:file=-:direct=1`
)

// genericHandler is what programs write where an MP4 can have the name of a track.
var genericHandler = regexp.MustCompile(`(?i)handle|media|gpac|^(sound|audio|stereo|mono)$|^(gopro|dji|ambarella)|son apple`)

// soundTracks describes the audio tracks that can be decoded.
func (f finding) soundTracks() (out []soundtrack.Track) {
	for _, s := range f.rep.Streams {
		at := slices.IndexFunc(f.src.Audio, func(a model.AudioSource) bool { return a.Index == s.nth })
		if s.Type != "audio" || at < 0 {
			continue
		}
		marked := func(flags ...string) bool {
			return slices.ContainsFunc(flags, func(name string) bool { return s.Disposition[name] != 0 })
		}
		t := soundtrack.Track{AudioSource: f.src.Audio[at], Layout: strings.TrimPrefix(s.Layout, "unknown"),
			Version: marked("dub", "original", "karaoke", "hearing_impaired") || f.src.Demuxer == "mpeg"}
		t.Title, t.Default = s.title(), marked("default")
		if marked("visual_impaired", "descriptions") {
			t.Role = model.AudioDescription
		} else if marked("comment") {
			t.Role = model.Commentary
		}
		out = append(out, t)
	}
	return out
}

func (s stream) title() string {
	for _, tag := range []string{"title", "name", "handler_name"} {
		if text := trackTitle(s.Tags[tag]); text != "" && (tag != "handler_name" || !genericHandler.MatchString(text)) {
			return text
		}
	}
	return ""
}

// arrangeSound decides which tracks are mixed, offered or left out.
func (p *Prober) arrangeSound(ctx context.Context, path string, f *finding, choice soundtrack.Choice) error {
	if f.joinTurns() {
		return nil
	}
	tracks := f.soundTracks()
	for _, part := range [][]string{{"-t", firstSeconds}, nil} {
		if len(tracks) < 2 || soundtrack.Settled(tracks) {
			break
		}
		tracks = f.soundTracks()
		err := p.measureLevels(ctx, path, f.src.Demuxer, tracks, part)
		if _, damaged := errors.AsType[*sandbox.Failure](err); damaged {
			tracks = f.soundTracks()
			f.src.Notes = append(f.src.Notes, "The sound tracks could not be checked for silence: listen to the preview.")
			break
		}
		if err != nil {
			return err
		}
	}
	a, err := soundtrack.Arrange(tracks, choice, p.cfg.MaxAudio)
	f.src.Audio, f.src.Notes = a.Audio, append(f.src.Notes, a.Notes...)
	return err
}

// measureLevels decodes the tracks, and sets their Peak and Hash. Part has input options that limit the time.
func (p *Prober) measureLevels(ctx context.Context, path, demuxer string, tracks []soundtrack.Track, part []string) error {
	var meters, outputs []string
	for i, t := range tracks {
		label := fmt.Sprintf("[a%d]", i)
		meters, outputs = append(meters, fmt.Sprintf(meter, t.Index, i)+label), append(outputs, "-map", label)
	}
	args := slices.Concat([]string{"-v", "error", "-hide_banner", "-nostdin"}, Flags(), part,
		[]string{"-threads", "1", "-probesize", probeBytes, "-analyzeduration", probeTime, "-f", demuxer, "-i", sandbox.SourcePath,
			"-filter_complex_threads", "1", "-filter_complex", strings.Join(meters, ";")},
		outputs, []string{"-c:a", "pcm_f32le", "-f", "streamhash", "-hash", "murmur3", "-"})
	numbered := func(text string) *soundtrack.Track {
		if i, err := strconv.Atoi(text); err == nil && i >= 0 && i < len(tracks) {
			return &tracks[i]
		}
		return &soundtrack.Track{}
	}
	current := numbered("")
	out := &lines{take: func(line []byte) bool {
		key, value, _ := strings.Cut(string(line), "=")
		if n, isHash := strings.CutSuffix(key, ",a,murmur3"); isHash {
			numbered(n).Hash = value
		} else if key == "track" {
			current = numbered(value)
		} else if dB, err := strconv.ParseFloat(value, 64); err == nil && !math.IsNaN(dB) && strings.HasSuffix(key, "Peak_level") {
			current.Peak = max(current.Peak, math.Pow(10, dB/20))
		}
		return true
	}}
	limits := sandbox.Limits{Wall: p.cfg.Wall}
	return p.runner.Run(ctx, sandbox.Job{Tool: sandbox.FFmpeg, Args: args, Source: path, Stdout: out, Limits: limits})
}
