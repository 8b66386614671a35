package encode_test

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/streamgate/streamgate/origin/media/encode"
)

func TestProgressIncreasesToTheChunksFrames(t *testing.T) {
	b := box(t)
	path := made(t, "a.mp4", "-f lavfi -i testsrc2=s=256x144:r=30:d=8 -f lavfi -i sine=d=8"+x264+"-c:a aac")
	p := planOf(t, path)
	for _, c := range p.Chunks {
		var seen []encode.Progress
		if err := transcoder(t, b).RunChunk(t.Context(), encode.Job{Source: path, Dir: t.TempDir(), Plan: p, Chunk: c}, func(pr encode.Progress) { seen = append(seen, pr) }); err != nil {
			t.Fatal(err)
		}
		last := encode.Progress{}
		for _, pr := range seen {
			if pr.Done <= last.Done {
				t.Errorf("chunk %d: %v", c.Number, seen)
			}
			last = pr
		}
		if want := max(c.Count, 0); c.Audio == "" && last != (encode.Progress{Done: want, Total: want}) || c.Audio != "" && last.Done < p.Frames-2 {
			t.Errorf("chunk %d ends with %+v", c.Number, last)
		}
	}
}

func TestProgressOutputMayBeSplitAnywhere(t *testing.T) {
	const said = "frame=1\nfps=0.00\nout_time_us=-577014000\nprogress=continue\nframe=30\nout_time_us=1000000\nframe=29\nframe=x\nframe=900\nprogress=end\n"
	for size := 1; size < len(said); size += 7 {
		var video, audio []int
		v := encode.Reports(60, 0, func(p encode.Progress) { video = append(video, p.Done) })
		a := encode.Reports(60, 30e-6, func(p encode.Progress) { audio = append(audio, p.Done) })
		for rest := said; rest != ""; rest = rest[min(size, len(rest)):] {
			fmt.Fprint(v, rest[:min(size, len(rest))])
			fmt.Fprint(a, rest[:min(size, len(rest))])
		}
		if d := cmp.Diff([][]int{{1, 30, 60}, {30}}, [][]int{video, audio}); d != "" {
			t.Errorf("in pieces of %d: %s", size, d)
		}
	}
}

func FuzzProgress(f *testing.F) {
	f.Add([]byte("frame=10\nout_time_us=99999999999999\nprogress=end\n"))
	f.Add(bytes.Repeat([]byte("x"), 4096))
	f.Fuzz(func(t *testing.T, b []byte) {
		tell := func(p encode.Progress) {
			if p.Done < 1 || p.Done > p.Total {
				t.Errorf("%+v", p)
			}
		}
		_, _ = encode.Reports(60, 0, tell).Write(b)
		_, _ = encode.Reports(60, 30e-6, tell).Write(b)
	})
}
