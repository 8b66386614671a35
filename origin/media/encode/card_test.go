package encode_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// The test encodes a podcast of 7.3 s in several chunks and decodes the result.
func TestAudioOnlyVideoShowsItsCard(t *testing.T) {
	b := box(t)
	sound := "-f lavfi -i sine=d=7.3:r=44100 "
	for name, c := range map[string]struct {
		path string
		rgb  [3]byte // colour of the first pixel
	}{
		"cover": {made(t, "a.mp3", sound+"-f lavfi -i color=red:s=300x300:r=1:d=1 -map 0 -map 1 -frames:v 1 -c:v png -disposition:v:0 attached_pic -id3v2_version 3"), [3]byte{254, 0, 0}},
		"title": {made(t, "a.flac", sound), [3]byte{0x20, 0x24, 0x2c}},
	} {
		t.Run(name, func(t *testing.T) {
			plan := planOf(t, c.path)
			plan.Source.Card.Title = "Folge 1"
			dir := t.TempDir()
			tr := transcoder(t, b)
			for _, chunk := range plan.Chunks {
				if err := tr.RunChunk(t.Context(), encode.Job{Source: c.path, Dir: dir, Plan: plan, Chunk: chunk}, nil); err != nil {
					t.Fatal(err)
				}
			}
			tracks, err := encode.Open(plan, dir)
			if err != nil {
				t.Fatal(err)
			}
			raw := decodeRGB(t, tracks[0])
			r := tracks[0].Rendition
			size := r.Width * r.Height * 3
			if frames := len(raw) / size; plan.Frames != 73 || frames != 73 {
				t.Errorf("%d frames planned, %d decoded, want 73", plan.Frames, frames)
			}
			for frame := 0; len(raw) >= size; frame++ {
				for i, want := range c.rgb {
					if off := int(raw[i]) - int(want); off < -4 || off > 4 {
						t.Fatalf("frame %d starts with colour %v, want %v", frame, raw[:3], c.rgb)
					}
				}
				raw = raw[size:]
			}
		})
	}
}

// decodeRGB decodes a whole track into RGB.
func decodeRGB(t *testing.T, track encode.Track) []byte {
	t.Helper()
	all, err := os.ReadFile(track.InitPath)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range track.Segments {
		b, err := os.ReadFile(s.Path)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, b...)
	}
	cmd := exec.Command("ffmpeg", "-hide_banner", "-v", "error", "-i", "pipe:0", "-f", "rawvideo", "-pix_fmt", "rgb24", "pipe:1")
	cmd.Stdin = bytes.NewReader(all)
	out, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestLongAudioOnlyVideoHasFewChunks(t *testing.T) {
	src := model.Source{Demuxer: "mp3", Width: 1280, Height: 720, FrameNum: 10, FrameDen: 1, Duration: 3 * time.Hour, Card: &model.Card{}, Audio: []model.AudioSource{{Channels: 2}}}
	p, err := ladder.Plan(src, ladder.Config{})
	if err != nil || len(p.Chunks) != 20 || len(p.Renditions) != 3 {
		t.Fatalf("%d chunks, %d renditions, %v", len(p.Chunks), len(p.Renditions), err)
	}
}

// Titles may contain commands of libass and of ffmpeg's filters. They must be drawn as text.
func TestCommandsInTitlesAreDrawnAsText(t *testing.T) {
	b := box(t)
	for title, ink := range map[string]bool{
		"Folge 1":                              true,
		`{\alpha&HFF&}`:                        true, // invisible if it were a command
		`{\pos(-900,0)}Folge\N\h%{n}':;[x],=`:  true,
		strings.Repeat("Donaudampfschiff", 12): true,
		"\u202e\n\t ":                          false,
		"":                                     false,
		"\U0010FFFD":                           false, // in no font
	} {
		src := model.Source{Width: 320, Height: 180, FrameNum: 10, FrameDen: 1, Card: &model.Card{Title: title}}
		dir := t.TempDir()
		d := encode.Drawing{Filter: "format=gray[out]", Dir: dir, Args: []string{"-map", "[out]", "-frames:v", "1", "-f", "rawvideo", "card"}, Limits: sandbox.Limits{Wall: time.Minute}}
		if err := encode.Draw(t.Context(), b, "", src, d); err != nil {
			t.Fatalf("%q: %v", title, err)
		}
		raw, err := os.ReadFile(filepath.Join(dir, "card"))
		if err != nil {
			t.Fatal(err)
		}
		bright := 0
		for _, v := range raw {
			if v > 128 {
				bright++
			}
		}
		if (bright > 20) != ink {
			t.Errorf("%q: %d bright pixels", title, bright)
		}
		if left, _ := os.ReadDir(dir); len(left) != 1 {
			t.Errorf("%q left %v", title, left)
		}
	}
}
