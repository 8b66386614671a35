package worker_test

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestChunksAreThoseOfTheOrigin(t *testing.T) {
	o := start(t, 0)
	o.work("worker-1", o.box, "127.0.0.1:1", o.addr) // nobody listens at the first address
	cases := []struct{ name, file, args string }{
		{"mp4 with audio", "a.mp4", "-f lavfi -i testsrc2=s=256x144:r=25:d=12 -f lavfi -i sine=d=12" + x264 + "-c:a aac"},
		{"mkv, HDR", "a.mkv", "-f lavfi -i testsrc2=s=256x144:r=24:d=5 -c:v libx264 -preset ultrafast -pix_fmt yuv420p10le -color_primaries bt2020 -color_trc smpte2084 -colorspace bt2020nc"},
		{"no index", "a.ts", "-f lavfi -i testsrc2=s=256x144:r=25:d=9 -f lavfi -i sine=d=9" + x264 + "-c:a aac"},
		{"audio only", "a.mp3", "-f lavfi -i sine=d=9"},
	}
	for i, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			tier.Variant(t, i)
			path := made(t, c.file, c.args)
			p := o.plan(path)
			if i == 2 && !p.Source.Copied {
				t.Error("the source has an index")
			}
			if i == 0 { // as in a long video, the sound comes in two parts
				last := len(p.Chunks) - 1
				rest := p.Chunks[last]
				p.Chunks[last].Segments = 4
				rest.Number, rest.FirstSegment, rest.Segments = last+1, 4, rest.Segments-4
				p.Chunks = append(p.Chunks, rest)
			}
			v := model.VideoID("v" + string(rune('0'+i)))
			ended := o.submit(v, path, p, func() {}, p.Chunks...)
			for range p.Chunks {
				must(t, <-ended)
			}
			here := t.TempDir()
			for _, c := range p.Chunks {
				must(t, o.enc.RunChunk(t.Context(), encode.Job{Source: path, Dir: here, Plan: p, Chunk: c}, nil))
			}
			same(t, here, filepath.Join(o.dir, string(v)))
			if _, err := encode.Open(p, filepath.Join(o.dir, string(v))); err != nil {
				t.Error(err)
			}
		})
	}
}

// same compares two folders, without the copy of a source.
func same(t *testing.T, want, got string) {
	t.Helper()
	files := 0
	must(t, filepath.WalkDir(want, func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() || filepath.Base(filepath.Dir(path)) == "copy" {
			return err
		}
		files++
		name, _ := filepath.Rel(want, path)
		a, err := os.ReadFile(path)
		must(t, err)
		if b, err := os.ReadFile(filepath.Join(got, name)); err != nil || !bytes.Equal(a, b) {
			t.Errorf("%s differs: %d and %d bytes, %v", name, len(a), len(b), err)
		}
		return nil
	}))
	if files == 0 {
		t.Error("no files")
	}
}

// held is a sandbox whose runs of a chunk do not end before release is closed.
type held struct {
	encode.Runner
	release chan struct{}
}

func (h held) Run(ctx context.Context, j sandbox.Job) error {
	err := h.Runner.Run(ctx, j)
	if j.Source != "" {
		select {
		case <-h.release:
		case <-ctx.Done():
			return fault.As("test", fault.Unavailable, ctx.Err())
		}
	}
	return err
}

func TestChunkOfALostWorkerRunsElsewhere(t *testing.T) {
	for name, lose := range map[string]func(l *netlab.Link, stop func()){
		"stopped": func(_ *netlab.Link, stop func()) { stop() },
		"cut off": func(l *netlab.Link, _ func()) { l.Refuse() },
		"frozen":  func(l *netlab.Link, _ func()) { l.Cut() },
	} {
		t.Run(name, func(t *testing.T) {
			o := start(t, 0)
			path := made(t, "a.mp4", "-f lavfi -i testsrc2=s=256x144:r=30:d=4"+x264)
			p := o.plan(path)
			l := netlab.NewLink(t, o.addr)
			release := make(chan struct{})
			first, stop := o.work("worker-1", held{o.box, release}, l.Addr())
			begun := make(chan struct{}, 100)
			ended := o.submit("v", path, p, func() { begun <- struct{}{} }, p.Chunks[0])
			<-begun
			lose(l, stop)
			o.work("worker-2", o.box, o.addr)
			must(t, <-ended)
			if _, err := encode.Open(p, filepath.Join(o.dir, "v")); err != nil {
				t.Error(err)
			}
			l.Mend()
			close(release)
			wait.Until(t, "its late result is refused", func() bool { return first.Status().Chunks == 0 })
			if len(ended) != 0 {
				t.Error("the chunk ended twice")
			}
		})
	}
}

func TestWorkerWithAnotherFFmpegGetsNothing(t *testing.T) {
	o := start(t, 0)
	w, _ := o.work("worker-1", other{o.box}, o.addr)
	wait.Until(t, "the worker is refused", func() bool { return w.Status().Err != nil })
	if err := w.Status().Err; fault.KindOf(err) != fault.Conflict {
		t.Error(err)
	}
}

// other is the sandbox of a machine with another ffmpeg.
type other struct{ encode.Runner }

func (other) Run(_ context.Context, j sandbox.Job) error {
	if j.Stdout == nil {
		return errors.ErrUnsupported // it has no AV1
	}
	_, err := j.Stdout.Write([]byte("ffmpeg version 1\nlibavcodec      1.  2.  3 /  1.  2.  3\n"))
	return err
}

// counted counts the runs of ffmpeg that read a source.
type counted struct {
	encode.Runner
	n *atomic.Int32
}

func (c counted) Run(ctx context.Context, j sandbox.Job) error {
	if j.Source != "" {
		c.n.Add(1)
	}
	return c.Runner.Run(ctx, j)
}

func TestNextLeaderGetsFinishedChunksAgain(t *testing.T) {
	o := start(t, 0)
	var runs atomic.Int32
	o.work("worker-1", counted{o.box, &runs}, o.addr)
	path := made(t, "a.mp4", "-f lavfi -i testsrc2=s=256x144:r=30:d=4"+x264)
	p := o.plan(path)
	must(t, <-o.submit("v", path, p, func() {}, p.Chunks[0]))
	must(t, os.RemoveAll(filepath.Join(o.dir, "v"))) // another origin has no chunks
	must(t, <-o.submit("v", path, p, func() {}, p.Chunks[0]))
	if _, err := encode.Open(p, filepath.Join(o.dir, "v")); err != nil || runs.Load() != 1 {
		t.Errorf("%d runs, %v", runs.Load(), err)
	}
}
