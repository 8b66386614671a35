package worker_test

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/workers/worker"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// meter counts the bytes of sources that a worker receives.
type meter struct {
	http.RoundTripper
	bytes atomic.Int64
}

func (m *meter) RoundTrip(r *http.Request) (*http.Response, error) {
	resp, err := m.RoundTripper.RoundTrip(r)
	if err == nil && strings.HasSuffix(r.URL.Path, "/source") {
		resp.Body = metered{resp.Body, m}
	}
	return resp, err
}

type metered struct {
	io.ReadCloser
	m *meter
}

func (b metered) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	b.m.bytes.Add(int64(n))
	return n, err
}

// picture is a source with about 7 MB.
const picture = "-f lavfi -i testsrc2=s=256x144:r=25:d=30,noise=alls=12:allf=t "

func TestPartsOfASourceGiveTheSameChunks(t *testing.T) {
	o := start(t, 0)
	for i, c := range []struct{ name, file, args string }{
		{"index at the end, late sound", "a.mp4", picture + "-itsoffset 1.7 -f lavfi -i sine=d=27" + x264 + "-bf 3 -g 60 -c:a aac"},
		{"index at the beginning", "a.mov", picture + "-c:v mjpeg -q:v 8 -movflags +faststart"},
		{"open GOPs", "a.mkv", picture + "-f lavfi -i sine=d=30" + x264 + "-x264-params open-gop=1:bframes=3:b-adapt=0:keyint=50 -c:a libopus"},
		{"webm", "a.webm", picture + "-c:v libvpx -deadline realtime -cpu-used 8 -b:v 3M -g 80"},
		{"edit list", "b.mp4", "-ss 3.3 -i " + made(t, "a.mp4", picture+x264+"-g 100") + " -c copy"},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.Variant(t, i)
			path := made(t, c.file, c.args)
			p := o.plan(path)
			info, err := os.Stat(path)
			must(t, err)
			if p.Source.Copied || len(p.Chunks) < 5 {
				t.Fatalf("%d chunks, copied %t", len(p.Chunks), p.Source.Copied)
			}
			client := o.client("worker-1")
			m := &meter{RoundTripper: client.Transport}
			client.Transport = m
			var runs atomic.Int32
			_, stop := o.workWith(worker.Config{Slots: 1, Whole: 1}, client, "worker-1", counted{o.box, &runs}, o.addr)
			defer stop()
			v := model.VideoID("v" + strings.ReplaceAll(c.name, " ", "-"))
			must(t, <-o.submit(v, path, p, func() {}, p.Chunks[2]))
			one := m.bytes.Load()
			t.Logf("%d of %d bytes in %d runs for a chunk", one, info.Size(), runs.Load())
			if one > info.Size()*2/3 { // these videos are short
				t.Errorf("fetched %d of %d bytes for a chunk", one, info.Size())
			}
			// The sound, if there is any, needs the rest.
			all := []model.Chunk{p.Chunks[0], p.Chunks[len(p.Chunks)-2], p.Chunks[len(p.Chunks)-1]}
			ended := o.submit(v, path, p, func() {}, all...)
			for range all {
				must(t, <-ended)
			}
			if sum := m.bytes.Load(); sum > info.Size() {
				t.Errorf("fetched %d of %d bytes", sum, info.Size())
			}
			here := t.TempDir()
			for _, c := range append(all, p.Chunks[2]) {
				must(t, o.enc.RunChunk(t.Context(), encode.Job{Source: path, Dir: here, Plan: p, Chunk: c}, nil))
			}
			same(t, here, filepath.Join(o.dir, string(v)))
		})
	}
}
