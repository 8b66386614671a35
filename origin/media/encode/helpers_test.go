package encode_test

import (
	"context"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/test/harness/recording"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestMain(m *testing.M) {
	sandbox.Enter() // the sandbox starts this binary again
	os.Exit(m.Run())
}

// small is the ladder for tests: chunks of one key window, 4 s.
var small = ladder.Config{MaxHeight: 144, ChunkWindows: 1}

// isolated and prober are an origin's sandbox and its prober, for all tests.
var (
	isolated = sync.OnceValues(func() (*sandbox.Box, error) { return sandbox.New(context.Background(), sandbox.NewMetrics(nil)) })
	prober   = sync.OnceValues(func() (*probe.Prober, error) {
		b, err := isolated()
		if err != nil {
			return nil, err
		}
		return probe.New(probe.Config{}, b)
	})
)

func box(t *testing.T) *sandbox.Box {
	t.Helper()
	tier.Slow(t)
	tier.Needs(t, "ffmpeg")
	b, err := isolated()
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func made(t *testing.T, name, args string) string {
	t.Helper()
	return recording.Make(t, args, map[string]string{name: ""})[name]
}

func planOf(t *testing.T, path string) model.Plan {
	t.Helper()
	pr, err := prober()
	if err != nil {
		t.Fatal(err)
	}
	src, err := pr.Run(t.Context(), path)
	if err != nil {
		t.Fatal(err)
	}
	p, err := ladder.Plan(src, small)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func transcoder(t *testing.T, r encode.Runner) *encode.Transcoder {
	t.Helper()
	tr, err := encode.New(encode.Config{Preset: "ultrafast", Threads: 2}, r)
	if err != nil {
		t.Fatal(err)
	}
	return tr
}

const x264 = " -c:v libx264 -preset ultrafast -pix_fmt yuv420p "

type counting struct {
	encode.Runner
	n atomic.Int32
}

func (c *counting) Run(ctx context.Context, j sandbox.Job) error {
	c.n.Add(1)
	return c.Runner.Run(ctx, j)
}

// runAll makes all chunks, the last one first, because their order must not matter.
func runAll(t *testing.T, tr *encode.Transcoder, path string, p model.Plan) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "chunks")
	for i := len(p.Chunks) - 1; i >= 0; i-- {
		if err := tr.RunChunk(t.Context(), encode.Job{Source: path, Dir: dir, Plan: p, Chunk: p.Chunks[i]}, nil); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}
