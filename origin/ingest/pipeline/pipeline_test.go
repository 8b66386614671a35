package pipeline_test

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/pipeline"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// origin has the video "a" in its catalog and records what is deleted.
type origin struct {
	pipeline.Store // methods that the tests do not call
	pipeline.Keys
	owners  []model.VideoID
	haveKey bool
	removed []string
}

func (o *origin) Get(_ context.Context, id model.VideoID) (model.Video, error) {
	if id != "a" {
		return model.Video{}, fault.New("catalog", fault.NotFound, "no video %s", id)
	}
	return model.Video{ID: id, Manifest: &model.Manifest{KeyWindows: 1}}, nil
}
func (o *origin) Title(id model.VideoID) (string, error) {
	v, err := o.Get(context.Background(), id)
	return v.Title, err
}
func (o *origin) Text(context.Context, model.VideoID, string) ([]byte, error) { return nil, nil }
func (o *origin) KeepTexts(context.Context, model.VideoID, ...string) error   { return nil }
func (o *origin) Owners(context.Context) ([]model.VideoID, error)             { return o.owners, nil }
func (o *origin) Drop(_ context.Context, id model.VideoID) (int, error) {
	o.removed = append(o.removed, "content of "+string(id))
	return 1, nil
}
func (o *origin) Release(_ context.Context, _ model.VideoID, b model.Blob) error {
	o.removed = append(o.removed, b.CID)
	return nil
}

// keys is the key store of origin.
type keys struct{ *origin }

func (k keys) Drop(_ context.Context, id model.VideoID) error {
	k.removed = append(k.removed, "keys of "+string(id))
	return nil
}
func (k keys) Have(context.Context, model.VideoID, int) (bool, error) { return k.haveKey, nil }

// uploads is the upload server of origin.
type uploads struct{ *origin }

func (u uploads) Await(_ context.Context, id string) (upload.Info, error) {
	return upload.Info{Path: "/uploads/" + id}, nil
}
func (u uploads) Remove(_ context.Context, id string) error {
	u.removed = append(u.removed, "upload "+id)
	return nil
}

type ffmpeg struct{}

func (ffmpeg) Run(_ context.Context, path string) (model.Source, error) {
	return model.Source{Card: &model.Card{}}, nil
}
func (ffmpeg) RunChunk(context.Context, encode.Job, func(encode.Progress)) error { return nil }

type noSandbox struct{}

func (noSandbox) Run(context.Context, sandbox.Job) error { return nil }

func build(t *testing.T, o *origin) *pipeline.Pipeline {
	t.Helper()
	p, err := pipeline.New(pipeline.Parts{Catalog: o, Store: o, Keys: keys{o}, Uploads: uploads{o}, Prober: ffmpeg{}, Transcoder: ffmpeg{},
		Sandbox: noSandbox{}, Dir: filepath.Join(t.TempDir(), "work"), Log: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestRemovedVideoLeavesNothingBehind(t *testing.T) {
	o := &origin{}
	p := build(t, o)
	chunks := filepath.Join(p.Dir, "b", "chunk-1")
	if err := os.MkdirAll(chunks, 0o700); err != nil {
		t.Fatal(err)
	}
	for range 2 { // Remove can be repeated
		if err := p.Remove(t.Context(), model.Video{ID: "b", Upload: "u"}); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := os.Stat(filepath.Dir(chunks)); !os.IsNotExist(err) {
		t.Errorf("chunks: %v", err)
	}
	if want := []string{"upload u", "content of b", "keys of b"}; !slices.Equal(o.removed[:3], want) {
		t.Errorf("removed %v, want %v", o.removed, want)
	}
}

func TestOnlyContentWithoutAVideoIsAnOrphan(t *testing.T) {
	o := &origin{owners: []model.VideoID{"a", "b"}}
	if err := build(t, o).RemoveOrphans(t.Context()); err != nil {
		t.Fatal(err)
	}
	if want := []string{"content of b"}; !slices.Equal(o.removed, want) {
		t.Errorf("removed %v, want %v", o.removed, want)
	}
}

func TestVideoWithoutItsKeysIsNotPlayable(t *testing.T) {
	o := &origin{}
	p := build(t, o)
	if err := p.Playable(t.Context(), "a"); fault.KindOf(err) != fault.Conflict {
		t.Errorf("without keys: %v, want Conflict", err)
	}
	o.haveKey = true
	if err := p.Playable(t.Context(), "a"); err != nil {
		t.Errorf("with its keys: %v", err)
	}
}

func TestNewUploadGetsNewKeys(t *testing.T) {
	o := &origin{}
	if _, err := build(t, o).Probe(t.Context(), model.Video{ID: "b", Upload: "second"}); err != nil || !slices.Equal(o.removed, []string{"keys of b"}) {
		t.Errorf("removed %v, %v", o.removed, err)
	}
}

func TestSourceWithoutAPictureShowsTheTitle(t *testing.T) {
	src, err := build(t, &origin{}).Probe(t.Context(), model.Video{Title: "A song", Upload: "u"})
	if err != nil || src.Card.Title != "A song" {
		t.Errorf("%+v, %v", src, err)
	}
}

// recorder is a pipeline.Videos that records the title of a created video.
type recorder struct {
	pipeline.Videos
	title string
	gone  bool
}

func (r *recorder) Create(_ context.Context, v model.Video) (model.Video, error) {
	r.title = v.Title
	return model.Video{ID: "new"}, nil
}
func (r *recorder) UploadStarted(_ context.Context, id model.VideoID, _ string) (model.Video, error) {
	return model.Video{ID: id}, nil
}
func (r *recorder) UploadCompleted(context.Context, model.VideoID, string) (model.Video, error) {
	if r.gone {
		return model.Video{}, fault.New("video", fault.NotFound, "deleted")
	}
	return model.Video{}, nil
}

func TestUploadWithoutAVideoMakesOne(t *testing.T) {
	videos := &recorder{}
	e := &pipeline.UploadEvents{Videos: videos, Log: zap.NewNop()}
	if id, err := e.Created(t.Context(), upload.Info{ID: "u", Video: "old"}); id != "old" || err != nil || videos.title != "" {
		t.Errorf("upload for a video: %s, %v, new video %q", id, err, videos.title)
	}
	if id, err := e.Created(t.Context(), upload.Info{ID: "u", Filename: "holiday.mp4"}); id != "new" || err != nil || videos.title == "" {
		t.Errorf("upload for none: %s, %v, new video %q", id, err, videos.title)
	}
}

func TestUploadOfADeletedVideoIsRemoved(t *testing.T) {
	o := &origin{}
	e := &pipeline.UploadEvents{Videos: &recorder{gone: true}, Uploads: uploads{o}, Log: zap.NewNop()}
	if err := e.Completed(t.Context(), upload.Info{ID: "u", Video: "gone"}); err != nil || !slices.Equal(o.removed, []string{"upload u"}) {
		t.Errorf("removed %v, %v", o.removed, err)
	}
}

func TestDiscardedBeginningLeavesTheChosenPoster(t *testing.T) {
	blob := func(id string) model.Blob { return model.Blob{CID: id, Size: 1} }
	poster := blob("poster")
	beginning := &model.Manifest{Master: blob("master"), Poster: &poster, Renditions: []model.RenditionContent{
		{Init: blob("init"), Segments: []model.Segment{{Blob: blob("s0")}, {Blob: blob("s1")}}}, {Init: blob("audio"), Segments: []model.Segment{{Blob: blob("a0")}}}}}
	for _, c := range []struct {
		chosen *model.Blob
		want   []string
	}{
		{nil, []string{"master", "poster", "init", "s0", "s1", "audio", "a0"}},
		{&poster, []string{"master", "init", "s0", "s1", "audio", "a0"}},
	} {
		o := &origin{}
		if err := build(t, o).Discard(t.Context(), model.Video{ID: "a", Poster: c.chosen}, beginning); err != nil || !slices.Equal(o.removed, c.want) {
			t.Errorf("removed %v, want %v; %v", o.removed, c.want, err)
		}
	}
}
