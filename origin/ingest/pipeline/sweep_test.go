package pipeline_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/ingest/pipeline"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/media/encode"
)

// actors records what a Sweeper asks the videos to do.
type actors struct{ *origin }

func (a actors) Delete(_ context.Context, id model.VideoID) error {
	a.removed = append(a.removed, "video "+string(id))
	return nil
}

func (a actors) Purge(_ context.Context, id model.VideoID) error {
	a.removed = append(a.removed, "deleted video "+string(id))
	return nil
}

func (a actors) UploadCompleted(_ context.Context, id model.VideoID, upload string) (model.Video, error) {
	a.videos[id] = model.Video{State: model.Uploaded, Upload: upload}
	return a.videos[id], nil
}

func (a actors) UploadEnded(_ context.Context, id model.VideoID, _ string) (model.Video, error) {
	a.removed = append(a.removed, "file of "+string(id))
	return model.Video{}, nil
}

func TestSweepRemovesWhatNoVideoNeeds(t *testing.T) {
	now := time.Now()
	failed := func(days time.Duration) *model.Video {
		return &model.Video{State: model.Failed, Upload: "u", UpdatedAt: now.Add(-days * 24 * time.Hour)}
	}
	replacing := func(id model.VideoID) *model.Video {
		return &model.Video{State: model.Uploading, Upload: "u", Replaces: &model.Replaces{Video: id}}
	}
	unfinished, complete := upload.Info{Size: 1}, upload.Info{Size: 1, Offset: 1, Handed: true}
	visitors := upload.Info{Size: 1, Offset: 1, Handed: true, Creator: "link:1"}
	for name, c := range map[string]struct {
		video   *model.Video
		upload  upload.Info
		removed string
		chunks  bool // are kept
	}{
		"deleted video":                   {nil, complete, "uploads of v", false},
		"superseded upload":               {&model.Video{State: model.Uploading, Upload: "newer"}, unfinished, "upload u", false},
		"cancelled upload":                {&model.Video{State: model.Created}, unfinished, "upload u", false},
		"superseded file":                 {&model.Video{State: model.Transcoding, Upload: "newer"}, complete, "upload u", true},
		"file to be handed over":          {&model.Video{State: model.Created}, upload.Info{Size: 1, Offset: 1}, "", false},
		"running upload":                  {&model.Video{State: model.Uploading, Upload: "u"}, unfinished, "", false},
		"transcoding":                     {&model.Video{State: model.Transcoding, Upload: "u"}, complete, "", true},
		"published":                       {&model.Video{State: model.Published, Upload: "u"}, complete, "upload u", false},
		"archive":                         {nil, upload.Info{Archive: true}, "", false},
		"recent failure":                  {failed(6), visitors, "", true},
		"old failure of a visitor's file": {failed(7), visitors, "file of v", false},
		"old failure of the team's file":  {failed(7), complete, "", false},
		"replacement":                     {replacing("waiting"), unfinished, "", false},
		"replacement that was given up":   {replacing("a"), unfinished, "video v", false},
		"replacement of a deleted video":  {replacing("gone"), unfinished, "video v", false},
	} {
		t.Run(name, func(t *testing.T) {
			c.upload.ID, c.upload.Video = "u", "v"
			o := &origin{videos: map[model.VideoID]model.Video{"waiting": {Replacement: "v"}}, uploads: []upload.Info{c.upload}}
			if c.video != nil {
				o.videos["v"] = *c.video
			}
			p := build(t, o)
			chunks := chunksOf(t, p, "v")
			if err := (&pipeline.Sweeper{Pipeline: p, Videos: actors{o}}).Sweep(t.Context(), now); err != nil {
				t.Fatal(err)
			}
			if want := slices.DeleteFunc([]string{c.removed}, func(s string) bool { return s == "" }); !slices.Equal(o.removed, want) {
				t.Errorf("removed %q, want %q", o.removed, want)
			}
			if exists(chunks) != c.chunks {
				t.Errorf("chunks kept: %v, want %v", !c.chunks, c.chunks)
			}
		})
	}
}

func TestTheTrashExpiresUnlessTheCatalogMayBeBehind(t *testing.T) {
	now := time.Now()
	for paused, want := range map[bool][]string{false: {"deleted video old"}, true: nil} {
		o := &origin{trash: []catalog.Deleted{{ID: "old", ExpiresAt: now.Add(-time.Second)}, {ID: "new", ExpiresAt: now.Add(time.Second)}}}
		sweeper := pipeline.Sweeper{Pipeline: build(t, o), Videos: actors{o}, Paused: func() bool { return paused }}
		if err := sweeper.ExpireTrash(t.Context(), now); err != nil || !slices.Equal(o.removed, want) {
			t.Errorf("paused %v: removed %q, %v", paused, o.removed, err)
		}
	}
}

func TestSweepResetsAVideoWhoseUploadWasNeverStored(t *testing.T) {
	o := &origin{videos: map[model.VideoID]model.Video{"v": {State: model.Uploading, Upload: "lost"}, "w": {State: model.Uploading, Upload: "u"}}}
	if err := (&pipeline.Sweeper{Pipeline: build(t, o), Videos: actors{o}}).Sweep(t.Context(), time.Now()); err != nil || !slices.Equal(o.removed, []string{"file of v"}) {
		t.Errorf("removed %q, %v", o.removed, err)
	}
}

func TestSweepHandsOverAFileThatAnOlderDatabaseStillWaitsFor(t *testing.T) {
	o := &origin{videos: map[model.VideoID]model.Video{"v": {State: model.Uploading, Upload: "u"}, "w": {State: model.Uploading, Upload: "running"}},
		uploads: []upload.Info{{ID: "u", Video: "v", Size: 1, Offset: 1, Handed: true}, {ID: "running", Video: "w", Size: 1}}}
	err := (&pipeline.Sweeper{Pipeline: build(t, o), Videos: actors{o}, Paused: func() bool { return true }}).Sweep(t.Context(), time.Now())
	if err != nil || o.videos["v"].State != model.Uploaded || o.videos["w"].State != model.Uploading {
		t.Errorf("%s and %s, %v", o.videos["v"].State, o.videos["w"].State, err)
	}
}

func TestSweepRemovesNothingWithoutAReliableCatalog(t *testing.T) {
	for video, paused := range map[model.VideoID]bool{"unreadable": false, "gone": true} {
		o := &origin{uploads: []upload.Info{{ID: "u", Video: video}}}
		p := build(t, o)
		chunks := chunksOf(t, p, video)
		err := (&pipeline.Sweeper{Pipeline: p, Videos: actors{o}, Paused: func() bool { return paused }}).Sweep(t.Context(), time.Now())
		if (err == nil) != paused || len(o.removed) > 0 || !exists(chunks) {
			t.Errorf("%s: removed %q, chunks kept: %v; %v", video, o.removed, exists(chunks), err)
		}
	}
}

func TestStuckUploadDoesNotKeepTheRestOfADeletedVideo(t *testing.T) {
	o := &origin{uploadErr: errors.New("the bucket does not answer")}
	p := build(t, o)
	chunks := chunksOf(t, p, "b")
	if err := p.Remove(t.Context(), model.Video{ID: "b"}); !errors.Is(err, o.uploadErr) || exists(chunks) || !slices.Contains(o.removed, "content of b") {
		t.Errorf("removed %q, chunks kept: %v; %v", o.removed, exists(chunks), err)
	}
}

type transcoder func(encode.Job) error

func (f transcoder) RunChunk(_ context.Context, j encode.Job, _ func(encode.Progress)) error {
	return f(j)
}

func TestChunkThatEndsAfterItsVideoWasDeletedLeavesNothing(t *testing.T) {
	for _, deleted := range []bool{false, true} {
		o := &origin{videos: map[model.VideoID]model.Video{"v": {}}}
		p := build(t, o).On(transcoder(func(j encode.Job) error {
			if deleted {
				delete(o.videos, "v")
			}
			return os.MkdirAll(j.Dir, 0o700)
		}))
		if err := p.RunChunk(t.Context(), "v", model.Plan{}, model.Chunk{}, nil); err != nil || exists(filepath.Join(p.Dir, "v")) == deleted {
			t.Errorf("deleted: %v, chunks kept: %v; %v", deleted, deleted, err)
		}
	}
}

func chunksOf(t *testing.T, p *pipeline.Pipeline, id model.VideoID) string {
	t.Helper()
	dir := filepath.Join(p.Dir, string(id))
	if err := os.MkdirAll(filepath.Join(dir, "00001"), 0o700); err != nil {
		t.Fatal(err)
	}
	return dir
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
