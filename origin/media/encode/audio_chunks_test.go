package encode_test

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/cmaf"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
)

// samples decodes a track to mono.
func samples(t *testing.T, tk encode.Track) []float32 {
	t.Helper()
	paths := []string{tk.InitPath}
	for _, s := range tk.Segments {
		paths = append(paths, s.Path)
	}
	var whole []byte
	for _, path := range paths {
		b, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		whole = append(whole, b...)
	}
	path := filepath.Join(t.TempDir(), "whole.mp4")
	if err := os.WriteFile(path, whole, 0o600); err != nil {
		t.Fatal(err)
	}
	raw, err := exec.Command("ffmpeg", "-v", "error", "-i", path, "-ac", "1", "-f", "f32le", "-").Output()
	if err != nil {
		t.Fatal(err)
	}
	out := make([]float32, len(raw)/4)
	if err := binary.Read(bytes.NewReader(raw), binary.LittleEndian, out); err != nil {
		t.Fatal(err)
	}
	return out
}

// loudest returns the largest difference between two signals.
func loudest(a, b []float32) float64 {
	most := 0.0
	for i := range a {
		most = max(most, math.Abs(float64(a[i]-b[i])))
	}
	return most
}

func TestAudioChunksJoinLikeASingleRun(t *testing.T) {
	b := box(t)
	tr := transcoder(t, b)
	// A tone makes every wrong sample audible; the bursts make the encoder change its window.
	const tone = " -f lavfi -i aevalsrc='0.4*sin(2*PI*(200+20*t)*t)+0.3*gt(mod(t,0.37),0.33)*sin(2*PI*3000*t)':s=44100:d=24 "
	for name, file := range map[string]string{"a.mp4": "r=25", "b.mkv": "r=50"} {
		t.Run(name, func(t *testing.T) {
			path := made(t, name, "-f lavfi -i testsrc2=s=64x64:d=24:"+file+tone+x264+"-c:a aac -b:a 192k")
			p, err := ladder.Plan(planOf(t, path).Source, ladder.Config{MaxHeight: 144, ChunkWindows: 6}) // few chunks of pictures
			if err != nil {
				t.Fatal(err)
			}
			one := p.Chunks[len(p.Chunks)-1]
			tracks := map[string]encode.Track{}
			for how, cuts := range map[string][]int{"whole": {0, one.Segments}, "parts": {0, 4, 8, one.Segments}} {
				parts := p
				parts.Chunks = slices.Clone(p.Chunks[:len(p.Chunks)-1])
				for i := range cuts[1:] {
					parts.Chunks = append(parts.Chunks, model.Chunk{Number: len(parts.Chunks), Audio: one.Audio, FirstSegment: cuts[i], Segments: cuts[i+1] - cuts[i]})
				}
				all, err := encode.Open(parts, runAll(t, tr, path, parts))
				if err != nil {
					t.Fatal(how, err)
				}
				tracks[how] = all[len(all)-1]
			}
			want, got := samples(t, tracks["whole"]), samples(t, tracks["parts"])
			if len(got) != len(want) {
				t.Fatalf("%d samples, a single run has %d", len(got), len(want))
			}
			for i, s := range tracks["whole"].Segments {
				if o := tracks["parts"].Segments[i]; o.Start != s.Start || o.Samples != s.Samples {
					t.Errorf("segment %d: %+v, a single run has %+v", i, o, s)
				}
			}
			// Both are compressed, so they differ a little everywhere.
			usual := loudest(got[:7*48000], want[:7*48000])
			for _, at := range []int{8, 16} {
				if d := loudest(got[at*48000-3000:at*48000+3000], want[at*48000-3000:at*48000+3000]); d > 0.02 {
					t.Errorf("the sound differs by %.3f around %d s, elsewhere by %.3f", d, at, usual)
				}
			}
		})
	}
}

func TestLongFilmsHaveTheirAudioSegmentsInPlace(t *testing.T) {
	p, err := ladder.Plan(model.Source{Demuxer: "mov", Width: 64, Height: 64, FrameNum: 30000, FrameDen: 1001, Duration: 4 * time.Hour,
		Audio: []model.AudioSource{{Channels: 2}}}, ladder.Config{})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range p.Chunks {
		if c.Audio == "" {
			continue
		}
		tk := encode.Track{Rendition: p.Renditions[len(p.Renditions)-1], Init: cmaf.Init{Handler: "soun", Timescale: ladder.AudioRate, Channels: 2, Skip: ladder.AudioFrame}}
		from, to, _ := ladder.AudioRange(p, c)
		for at, n := from, c.FirstSegment+1; at < to; n++ {
			end := min(to, ladder.AudioStart(p, n))
			tk.Segments = append(tk.Segments, encode.Segment{Segment: cmaf.Segment{Start: uint64(at), Duration: uint64(end - at)}})
			at = end
		}
		if err := encode.Check(p, c, tk); err != nil {
			t.Error(fmt.Errorf("chunk %d: %w", c.Number, err))
		}
	}
}
