package encode_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/test/harness/recording"
)

func TestChunksMakeOneVideo(t *testing.T) {
	b := box(t)
	tr := transcoder(t, b)
	cases := []struct{ name, file, args string }{
		{"30 fps with audio", "sound.mp4", "-map 0 -map 1 -t 10.5 -r 30 -c:a aac" + x264},
		{"29.97 fps, longer audio in two languages", "languages.mkv", "-map 0 -map 1 -map 1 -r 30000/1001 -vf trim=end=9 -c:a libopus" + x264},
		{"60 fps, shorter audio", "short.mp4", "-map 0 -map 2 -t 6 -c:a aac -ac 6" + x264},
		{"no audio, non-square pixels, one rendition", "sar.mp4", "-map 0 -t 5 -r 25 -vf scale=90:144,setsar=64/45" + x264},
		{"10 bit, 4:4:4, odd size", "odd.mkv", "-map 0 -t 5 -r 24 -vf scale=253:145,setsar=1 -c:v libx264 -preset ultrafast -pix_fmt yuv444p10le"},
		{"full range, HDR", "hdr.mkv", "-map 0 -t 3 -r 24 -c:v libx264 -preset ultrafast -pix_fmt yuv420p10le -color_primaries bt2020 -color_trc smpte2084 -colorspace bt2020nc"},
		{"interlaced", "fields.mp4", "-map 0 -t 5 -r 25 -flags +ildct+ilme -x264opts tff=1" + x264},
		{"frames in bursts", "bursts.mp4", "-map 0 -t 9 -vf fps=30,select='lt(mod(n,60),20)' -fps_mode vfr" + x264},
	}
	files := map[string]string{}
	for _, c := range cases {
		files[c.file] = c.args
	}
	files = recording.Make(t, "-f lavfi -i testsrc2=s=256x144:r=60:d=12 -f lavfi -i sine=d=12:r=44100 -f lavfi -i sine=d=2", files)
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			path := files[c.file]
			p := planOf(t, path)
			tracks, err := encode.Open(p, runAll(t, tr, path, p))
			if err != nil {
				t.Fatal(err)
			}
			for i, tk := range tracks {
				if tk.Name != p.Renditions[i].Name {
					t.Errorf("track %d is %s", i, tk.Name)
				}
				n := 0
				for _, s := range tk.Segments {
					n += s.Samples
				}
				if tk.Kind == model.VideoRendition && n != p.Frames {
					t.Errorf("%s has %d of %d frames", tk.Name, n, p.Frames)
				}
			}
		})
	}
}

func TestFinishedChunkIsNotEncodedAgain(t *testing.T) {
	b := box(t)
	counted := &counting{Runner: b}
	tr := transcoder(t, counted)
	path := made(t, "a.mp4", "-f lavfi -i testsrc2=s=64x64:r=30:d=2"+x264)
	p := planOf(t, path)
	dir := filepath.Join(t.TempDir(), "chunks")
	job := encode.Job{Source: path, Dir: dir, Plan: p, Chunk: p.Chunks[0]}
	run := func(want int32, why string) {
		t.Helper()
		if err := tr.RunChunk(t.Context(), job, nil); err != nil || counted.n.Load() != want {
			t.Fatalf("%s: %d runs, %v", why, counted.n.Load(), err)
		}
	}
	run(1, "first")
	run(1, "again")
	segment := filepath.Join(dir, "00000", p.Renditions[0].Name, "0.m4s")
	if err := os.Truncate(segment, 100); err != nil {
		t.Fatal(err)
	}
	if _, err := encode.Open(p, dir); fault.KindOf(err) != fault.NotFound {
		t.Errorf("damaged chunk: %v", err)
	}
	run(2, "after damage")
	if err := os.Chtimes(path, time.Now(), time.Now().Add(time.Hour)); err != nil {
		t.Fatal(err)
	}
	run(3, "after the source changed")
	if err := os.RemoveAll(filepath.Join(dir, "00000")); err != nil {
		t.Fatal(err)
	}
	if _, err := encode.Open(p, dir); fault.KindOf(err) != fault.NotFound {
		t.Errorf("missing chunk: %v", err)
	}
}

func TestCancelledChunkLeavesNothing(t *testing.T) {
	b := box(t)
	path := made(t, "a.mp4", "-f lavfi -i testsrc2=s=640x360:r=30:d=60"+x264)
	p, err := ladder.Plan(planOf(t, path).Source, ladder.Config{ChunkWindows: 15})
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(t.TempDir(), "chunks")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	err = transcoder(t, b).RunChunk(ctx, encode.Job{Source: path, Dir: dir, Plan: p, Chunk: p.Chunks[0]}, func(encode.Progress) { cancel() })
	if fault.KindOf(err) != fault.Unavailable {
		t.Errorf("cancelled: %v", err)
	}
	if left, _ := os.ReadDir(dir); len(left) != 0 {
		t.Errorf("left %v", left)
	}
}

func TestTruncatedSourceIsInvalid(t *testing.T) {
	b := box(t)
	path := made(t, "a.mp4", "-f lavfi -i testsrc2=s=256x144:r=30:d=10 -movflags +faststart -g 30"+x264)
	p := planOf(t, path)
	whole, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, whole[:len(whole)*6/10], 0o600); err != nil {
		t.Fatal(err)
	}
	var last error
	for _, c := range p.Chunks {
		if err := transcoder(t, b).RunChunk(t.Context(), encode.Job{Source: path, Dir: t.TempDir(), Plan: p, Chunk: c}, nil); err != nil {
			last = err
		}
	}
	if fault.KindOf(last) != fault.Invalid || fault.FieldOf(last) != "file" || !strings.Contains(fault.Detail(last), "damaged") {
		t.Error(last)
	}
}

func TestChunksWithDifferentInitSegmentsAreRejected(t *testing.T) {
	b := box(t)
	path := made(t, "a.mp4", "-f lavfi -i testsrc2=s=64x64:r=30:d=6"+x264)
	p := planOf(t, path)
	dir := runAll(t, transcoder(t, b), path, p)
	init := filepath.Join(dir, "00001", p.Renditions[0].Name, "init.mp4")
	bytesOf, err := os.ReadFile(init)
	if err != nil {
		t.Fatal(err)
	}
	at := bytes.Index(bytesOf, []byte("avcC")) + 5
	bytesOf[at+2]++ // the level
	if err := os.WriteFile(init, bytesOf, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := encode.Open(p, dir); err == nil || !strings.Contains(err.Error(), "a different init segment") {
		t.Error(err)
	}
}

func TestBadConfigurationsAreRefused(t *testing.T) {
	for _, c := range []encode.Config{{Preset: "placebo"}, {Threads: -1}} {
		if _, err := encode.New(c, &counting{}); fault.KindOf(err) != fault.Invalid {
			t.Errorf("%+v: %v", c, err)
		}
	}
	if _, err := encode.New(encode.Config{}, nil); fault.KindOf(err) != fault.Invalid {
		t.Error(err)
	}
}
