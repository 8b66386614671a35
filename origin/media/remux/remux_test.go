package remux_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/media/soundtrack"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/origin/media/pack"
	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/origin/media/remux"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/test/harness/marked"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestMain(m *testing.M) {
	sandbox.Enter() // the sandbox starts this binary again
	os.Exit(m.Run())
}

func noError(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// video is a packaged video in memory.
type video struct {
	manifest *model.Manifest
	keys     *crypt.Keys
	writing  sync.Mutex // guards blocks while the video is packed
	blocks   map[string][]byte
	reads    int
}

func (v *video) PutBlob(_ context.Context, r io.Reader) (model.Blob, error) {
	data, err := io.ReadAll(r)
	v.writing.Lock()
	defer v.writing.Unlock()
	name := fmt.Sprint(len(v.blocks))
	v.blocks[name] = data
	return model.Blob{CID: name, Size: int64(len(data))}, err
}

func (*video) PutTree(context.Context, map[string]model.Blob) (string, error) { return "root", nil }

func (v *video) Block(_ context.Context, cid string) ([]byte, error) {
	v.reads++
	if v.blocks[cid] == nil {
		return nil, errors.New("the block is gone")
	}
	return v.blocks[cid], nil
}

// transcode takes a file through the steps of an upload, in chunks of 4 s.
func transcode(t *testing.T, file string) *video {
	t.Helper()
	ctx, dir := t.Context(), t.TempDir()
	box, boxErr := sandbox.New(ctx, sandbox.NewMetrics(nil))
	db, dbErr := kv.Open(kv.Config{})
	noError(t, boxErr, dbErr)
	t.Cleanup(func() { _ = db.Close() })
	keys, keysErr := crypt.NewKeys(db.Bucket("key"), bytes.Repeat([]byte{7}, 32))
	prober, proberErr := probe.New(probe.Config{}, box)
	encoder, encoderErr := encode.New(encode.Config{}, box)
	noError(t, keysErr, proberErr, encoderErr)
	source, err := prober.RunWith(ctx, file, soundtrack.Choice{Separate: true})
	noError(t, err)
	plan, err := ladder.Plan(source, ladder.Config{ChunkWindows: 1})
	noError(t, err)
	for _, c := range plan.Chunks {
		noError(t, encoder.RunChunk(ctx, encode.Job{Source: file, Dir: dir, Plan: plan, Chunk: c}, nil))
	}
	tracks, err := encode.Open(plan, dir)
	noError(t, err)
	v := &video{keys: keys, blocks: map[string][]byte{}}
	v.manifest, err = pack.Packer{Blobs: v, Keys: keys}.Pack(ctx, pack.Job{Video: "abc234", Plan: plan, Tracks: tracks})
	noError(t, err)
	return v
}

func (v *video) open(t *testing.T, from, to time.Duration) *remux.File {
	t.Helper()
	f, err := remux.Source{Keys: v.keys, Blocks: v}.Open(t.Context(), v.manifest, from, to)
	noError(t, err)
	return f
}

func (v *video) save(t *testing.T, from, to time.Duration) string {
	t.Helper()
	f, path := v.open(t, from, to), filepath.Join(t.TempDir(), "film.mp4")
	data, err := io.ReadAll(f)
	noError(t, err, os.WriteFile(path, data, 0o600))
	if int64(len(data)) != f.Size() {
		t.Errorf("%d bytes, announced %d", len(data), f.Size())
	}
	return path
}

func (v *video) saveAll(t *testing.T) string { return v.save(t, 0, v.manifest.Duration) }

func TestAnExcerptIsTranscodedToExactlyItsFramesAndItsSound(t *testing.T) {
	tier.Slow(t)
	const ms = time.Millisecond
	type cut struct {
		from, to   time.Duration
		first, end int
	}
	for name, c := range map[string]struct {
		film marked.Film
		cuts []cut
	}{
		"25 fps": {marked.Film{Num: 25, Den: 1, Seconds: 14, Tracks: 1}, []cut{
			{3400 * ms, 9600 * ms, 85, 240},
			{0, 1520 * ms, 0, 38},
			{6000 * ms, 7960 * ms, 150, 199}, // from a key frame to just before the next
			{12_120 * ms, 14_000 * ms, 303, 350},
		}},
		"29.97 fps, times between frames": {marked.Film{Num: 30000, Den: 1001, Seconds: 14, Tracks: 1}, []cut{
			{5110 * ms, 12_700 * ms, 153, 381},
		}},
		"slides without sound": {marked.Film{Num: 5, Den: 1, Seconds: 14}, []cut{{4600 * ms, 9000 * ms, 23, 45}}},
	} {
		t.Run(name, func(t *testing.T) {
			whole := transcode(t, c.film.Make(t, "source.mp4"))
			for _, cut := range c.cuts {
				excerpt := transcode(t, whole.save(t, cut.from, cut.to))
				c.film.Check(t, excerpt.saveAll(t), cut.first, cut.end)
			}
		})
	}
}

func TestTheFileOfAWholeVideo(t *testing.T) {
	tier.Slow(t)
	film := marked.Film{Num: 25, Den: 1, Seconds: 10, Tracks: 3, Options: strings.Fields(
		"-metadata:s:a:0 language=eng -metadata:s:a:1 language=de -metadata:s:a:2 language=eng " +
			"-metadata:s:a:2 title=Régie -disposition:a:2 comment -c:a flac")}
	v := transcode(t, film.Make(t, "source.mkv"))
	file := v.saveAll(t)
	whole, err := os.ReadFile(file)
	noError(t, err)

	t.Run("has all frames and all sound in sync", func(t *testing.T) { film.Check(t, file, 0, 250) })
	t.Run("states its length, and is not fragmented", func(t *testing.T) {
		out, err := exec.Command("ffprobe", "-v", "warning", "-show_entries", "stream=duration", "-of", "csv=p=0", file).CombinedOutput()
		if err != nil || string(out) != strings.Repeat("10.000000\n", 4) || bytes.Contains(whole, []byte("moof")) {
			t.Errorf("ffprobe: %s, %v", out, err)
		}
	})
	t.Run("keeps languages, titles, roles and the default track", func(t *testing.T) {
		var got []string
		for _, r := range transcode(t, file).manifest.Renditions[1:] {
			got = append(got, fmt.Sprint(r.Name, ":", r.Language, ":", r.Title, ":", r.Role))
		}
		if got, want := strings.Join(got, " "), "audio:eng:: audio-deu:deu:: audio-eng:eng:Régie:commentary"; got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	})
	t.Run("resumes anywhere", func(t *testing.T) {
		for at := 1; at < len(whole); at += 997 {
			f := v.open(t, 0, v.manifest.Duration)
			_, seekErr := f.Seek(int64(at), io.SeekStart)
			rest, err := io.ReadAll(f)
			if noError(t, seekErr, err); !bytes.Equal(rest, whole[at:]) {
				t.Fatalf("other bytes from %d on", at)
			}
		}
	})
	t.Run("reads at most one segment between two pieces, also after a resume", func(t *testing.T) {
		f := v.open(t, 0, v.manifest.Duration)
		_, err := f.Seek(f.Size()/2, io.SeekStart)
		for piece := make([]byte, 32<<10); err == nil; {
			before := v.reads
			if _, err = f.Read(piece); v.reads > before+1 {
				t.Fatalf("one read took %d segments", v.reads-before)
			}
		}
	})
	t.Run("fails where a segment is missing", func(t *testing.T) {
		delete(v.blocks, v.manifest.Renditions[0].Segments[3].CID)
		f := v.open(t, 0, v.manifest.Duration)
		if n, err := io.Copy(io.Discard, f); err == nil || f.Err() == nil || n >= f.Size() {
			t.Errorf("%d of %d bytes, %v", n, f.Size(), err)
		}
	})
}
