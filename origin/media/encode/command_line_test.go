package encode_test

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
)

var rewrite = flag.Bool("rewrite", false, "accept the new command lines in testdata")

func TestCommandLines(t *testing.T) {
	eng := []model.AudioSource{{Index: 0, Language: "eng", Channels: 6, Codec: "ac3"}}
	cases := []struct {
		name  string
		src   model.Source
		chunk int
	}{
		{"first", model.Source{Demuxer: "mov", Width: 1280, Height: 720, Duration: 20 * time.Second, FrameNum: 30, FrameDen: 1, Audio: eng}, 0},
		{"last", model.Source{Demuxer: "mov", Width: 1280, Height: 720, Duration: 20 * time.Second, FrameNum: 30, FrameDen: 1, Audio: eng}, 1},
		{"audio", model.Source{Demuxer: "mov", Width: 1280, Height: 720, Duration: 20 * time.Second, FrameNum: 30, FrameDen: 1, Audio: eng}, 2},
		{"middle_ntsc_interlaced_hdr", model.Source{Demuxer: "matroska", Width: 1920, Height: 1080, Duration: time.Minute, FrameNum: 30000, FrameDen: 1001, Interlaced: true, HDR: true}, 1},
		{"single_rung", model.Source{Demuxer: "matroska", Width: 96, Height: 64, Duration: 2 * time.Second, FrameNum: 25, FrameDen: 1}, 0},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			p, err := ladder.Plan(c.src, ladder.Config{ChunkWindows: 4})
			if err != nil {
				t.Fatal(err)
			}
			got := strings.Join(encode.Args(p, p.Chunks[c.chunk], encode.Config{Preset: "veryfast", Threads: 4}), "\n") + "\n"
			path := filepath.Join("testdata", c.name+".args")
			if *rewrite {
				if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			want, _ := os.ReadFile(path)
			if d := cmp.Diff(string(want), got); d != "" {
				t.Error(d)
			}
		})
	}
}
