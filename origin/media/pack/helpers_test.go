package pack_test

import (
	"bytes"
	"context"
	"image"
	"image/color"
	"image/jpeg"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/origin/media/pack"
	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestMain(m *testing.M) {
	sandbox.Enter() // the sandbox starts this binary again
	os.Exit(m.Run())
}

const video = model.VideoID("abc234")

// origin has everything that packing needs: a sandbox, a store and keys.
type origin struct {
	box   *sandbox.Box
	store *store.Store
	keys  *crypt.Keys
	mu    sync.Mutex            // guards files
	files map[string]model.Blob // files of the latest tree
}

// isolated is the sandbox of all tests.
var isolated = sync.OnceValues(func() (*sandbox.Box, error) { return sandbox.New(context.Background(), sandbox.NewMetrics(nil)) })

func newOrigin(t testing.TB) *origin {
	t.Helper()
	tier.Slow(t)
	tier.Needs(t, "ffmpeg")
	box, err := isolated()
	if err != nil {
		t.Fatal(err)
	}
	// On disk, because an in-memory database cannot hold the blocks of a large segment.
	db, err := kv.Open(kv.Config{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	s, err := store.New(store.Config{}, store.NewKV(db, "blob"), store.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	keys, err := crypt.NewKeys(db.Bucket("key"), bytes.Repeat([]byte{7}, 32))
	if err != nil {
		t.Fatal(err)
	}
	return &origin{box: box, store: s, keys: keys}
}

// PutBlob implements pack.Blobs.
func (h *origin) PutBlob(ctx context.Context, r io.Reader) (model.Blob, error) {
	return h.store.PutBlob(ctx, video, r)
}

// PutTree implements pack.Blobs.
func (h *origin) PutTree(ctx context.Context, files map[string]model.Blob) (string, error) {
	h.mu.Lock()
	h.files = files
	h.mu.Unlock()
	var entries []store.Entry
	for path, b := range files {
		entries = append(entries, store.Entry{Path: path, Blob: b})
	}
	return h.store.PutTree(ctx, video, entries)
}

func (h *origin) bytes(ctx context.Context, b model.Blob) ([]byte, error) {
	var out []byte
	for _, l := range b.Blocks() {
		part, err := h.store.Block(ctx, l.CID)
		if err != nil {
			return nil, err
		}
		out = append(out, part...)
	}
	return out, nil
}

// ServeHTTP serves the files and the keys as an edge does.
func (h *origin) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	path := strings.TrimPrefix(r.URL.Path, "/")
	if n, ok := strings.CutPrefix(path, "key/"); ok {
		window, err := strconv.Atoi(n)
		if err == nil {
			var key [crypt.KeyBytes]byte
			if key, err = h.keys.Key(r.Context(), video, window); err == nil {
				_, _ = w.Write(key[:])
				return
			}
		}
		http.NotFound(w, r)
		return
	}
	h.mu.Lock()
	b, ok := h.files[path]
	h.mu.Unlock()
	if !ok {
		http.NotFound(w, r)
		return
	}
	data, err := h.bytes(r.Context(), b)
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	_, _ = w.Write(data)
}

func made(t testing.TB, args ...string) string {
	t.Helper()
	tier.Slow(t)
	path := filepath.Join(t.TempDir(), "source.mp4")
	all := append([]string{"-hide_banner", "-nostdin", "-v", "error", "-y"}, append(args, path)...)
	if out, err := exec.Command("ffmpeg", all...).CombinedOutput(); err != nil {
		t.Fatalf("ffmpeg %v: %v: %s", args, err, out)
	}
	return path
}

// flashing is a video of six seconds, each of which starts with a white frame and a beep. It is encoded in two chunks of two
// segments, and packed.
type flashing struct {
	*origin
	path   string
	plan   model.Plan
	dir    string // of the chunks
	tracks []encode.Track
	m      *model.Manifest
}

func newFlashing(t *testing.T) flashing {
	t.Helper()
	f := flashing{origin: newOrigin(t), dir: filepath.Join(t.TempDir(), "work")}
	f.path = made(t, "-f", "lavfi", "-i", "color=black:s=640x360:r=30:d=6,drawbox=c=white:t=fill:enable='lt(mod(n,30),1)'",
		"-f", "lavfi", "-i", "aevalsrc='if(lt(mod(t,1),0.1),sin(2*PI*1000*t),0)':s=48000:d=6",
		"-c:v", "libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p", "-c:a", "aac")
	f.plan = planOf(t, f.origin, f.path, ladder.Config{KeyWindow: 2, ChunkWindows: 1})
	f.tracks = encoded(t, f.origin, f.path, f.dir, "ultrafast", 1, f.plan)
	f.m = packed(t, f.origin, f.path, f.plan, f.tracks)
	return f
}

// TestPackedVideo has the tests of a video that is made only once.
func TestPackedVideo(t *testing.T) {
	f := newFlashing(t)
	t.Run("plays in sync", f.playsInSync)
	t.Run("playlists have the required tags", f.playlistsHaveTheRequiredTags)
	t.Run("only the window's key decrypts a segment", f.onlyTheWindowsKeyDecryptsASegment)
	t.Run("poster from a frame shows the right frame", f.posterShowsTheRightFrame)
	t.Run("grown video is the same as one that is packed at once", f.grownVideoIsTheSame)
	t.Run("chunks without preview pictures stay usable", f.chunksWithoutPreviewsStayUsable)
}

func planOf(t testing.TB, h *origin, path string, cfg ladder.Config) model.Plan {
	t.Helper()
	p, err := probe.New(probe.Config{}, h.box)
	if err != nil {
		t.Fatal(err)
	}
	src, err := p.Run(t.Context(), path)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := ladder.Plan(src, cfg)
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

// encoded makes all chunks with two workers and opens the result.
func encoded(t testing.TB, h *origin, path, dir, preset string, threads int, plan model.Plan) []encode.Track {
	t.Helper()
	tr, err := encode.New(encode.Config{Preset: preset, Threads: threads}, h.box)
	if err != nil {
		t.Fatal(err)
	}
	queue := make(chan model.Chunk, len(plan.Chunks))
	for _, c := range plan.Chunks {
		queue <- c
	}
	close(queue)
	var workers sync.WaitGroup
	for range 2 {
		workers.Go(func() {
			for c := range queue {
				if err := tr.RunChunk(t.Context(), encode.Job{Source: path, Dir: dir, Plan: plan, Chunk: c}, nil); err != nil {
					t.Errorf("chunk %d: %v", c.Number, err)
				}
			}
		})
	}
	workers.Wait()
	tracks, err := encode.Open(plan, dir)
	if err != nil {
		t.Fatal(err)
	}
	return tracks
}

func packed(t testing.TB, h *origin, path string, plan model.Plan, tracks []encode.Track) *model.Manifest {
	t.Helper()
	poster, err := pack.Poster(t.Context(), h.box, path, plan.Source)
	if err != nil {
		t.Fatal(err)
	}
	m, err := pack.Packer{Blobs: h, Keys: h.keys}.Pack(t.Context(), pack.Job{Video: video, Plan: plan, Tracks: tracks, Poster: poster})
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// scene draws a light and a dark half, with vertical bars as fine as the writing on a sign.
func scene(t testing.TB, width, height, bar int) *image.RGBA {
	t.Helper()
	m := image.NewRGBA(image.Rect(0, 0, width, height))
	for y := range height {
		for x := range width {
			shade := uint8(60)
			if x >= width/2 {
				shade = 160
			}
			if x/bar%2 == 0 {
				shade += 60
			}
			m.SetRGBA(x, y, color.RGBA{shade, shade, shade, 255})
		}
	}
	return m
}

func jpegOf(t testing.TB, m image.Image) []byte {
	t.Helper()
	var out bytes.Buffer
	if err := jpeg.Encode(&out, m, &jpeg.Options{Quality: 95}); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func decoded(t testing.TB, b []byte) image.Image {
	t.Helper()
	m, err := jpeg.Decode(bytes.NewReader(b))
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func grey(m image.Image, x, y int) int {
	return int(color.GrayModel.Convert(m.At(x, y)).(color.Gray).Y)
}
