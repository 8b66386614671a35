package encode_test

import (
	"context"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// writer replaces ffmpeg: it calls make with the path of the copy.
type writer struct {
	counting
	make func(path string) error
}

func (w *writer) Run(_ context.Context, j sandbox.Job) error {
	w.n.Add(1)
	return w.make(filepath.Join(j.Out, "source.mkv"))
}

func copied(t *testing.T) encode.Job {
	t.Helper()
	return encode.Job{Source: "/source.ts", Dir: t.TempDir(), Plan: model.Plan{Source: model.Source{Demuxer: "mpegts", Copied: true, Picture: 2,
		Audio: []model.AudioSource{{Index: 1, Codec: "aac"}, {Index: 4, Codec: "aac_latm"}}},
		Renditions: []model.Rendition{{Name: "audio", Kind: model.AudioRendition, Track: 1}, {Name: "audio-2", Kind: model.AudioRendition, Track: 4}}}}
}

func TestOneCopyServesAllChunks(t *testing.T) {
	w := &writer{make: func(path string) error { return os.WriteFile(path, []byte("film"), 0o600) }}
	tr, job := transcoder(t, w), copied(t)
	var chunks sync.WaitGroup
	for range 8 {
		chunks.Go(func() {
			in, err := tr.Entered(t.Context(), job)
			if err != nil {
				t.Error(err)
				return
			}
			if b, _ := os.ReadFile(in.Source); string(b) != "film" || in.Plan.Source.Demuxer != "matroska" || in.Plan.Source.Picture != 0 {
				t.Errorf("%q, %+v", b, in.Plan.Source)
			}
			if r := in.Plan.Renditions; r[0].Track != 0 || r[1].Track != 1 {
				t.Errorf("tracks of the copy: %+v", r)
			}
		})
	}
	chunks.Wait()
	if w.n.Load() != 1 || job.Plan.Renditions[1].Track != 4 {
		t.Errorf("%d copies; the original plan changed to %+v", w.n.Load(), job.Plan.Renditions)
	}
}

func TestSymlinkAsCopyIsRejected(t *testing.T) {
	w := &writer{make: func(path string) error { return os.Symlink("/etc/hostname", path) }}
	job := copied(t)
	for range 2 {
		if in, err := transcoder(t, w).Entered(t.Context(), job); fault.KindOf(err) != fault.Corrupt {
			t.Errorf("%s: %v", in.Source, err)
		}
	}
}
