package pipeline_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/soundtrack"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/ingest/pipeline"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// origin has the video "a" in its catalog and records what is deleted.
type origin struct {
	pipeline.Store // methods that the tests do not call
	trash          []catalog.Deleted
	pipeline.Keys
	owners    []model.VideoID
	haveKey   bool
	removed   []string
	videos    map[model.VideoID]model.Video // more videos
	uploads   []upload.Info
	uploadErr error
}

func (o *origin) Get(_ context.Context, id model.VideoID) (model.Video, error) {
	if v, ok := o.videos[id]; ok {
		v.ID = id
		return v, nil
	}
	if id == "unreadable" {
		return model.Video{}, fault.New("catalog", fault.Unavailable, "the database does not answer")
	}
	if id != "a" {
		return model.Video{}, fault.New("catalog", fault.NotFound, "no video %s", id)
	}
	return model.Video{ID: id, Manifest: &model.Manifest{KeyWindows: 1}}, nil
}
func (o *origin) Stored(ctx context.Context, id model.VideoID) (model.Video, error) {
	return o.Get(ctx, id)
}
func (o *origin) Trash() []catalog.Deleted { return o.trash }

func (o *origin) Has(id model.VideoID) bool {
	_, err := o.Get(context.Background(), id)
	return err == nil
}
func (o *origin) List(_ context.Context, q catalog.ListQuery) (page catalog.Page, _ error) {
	for id, v := range o.videos {
		if v.ID = id; v.State == q.State {
			page.Videos = append(page.Videos, v)
		}
	}
	return page, nil
}
func (o *origin) PutText(context.Context, model.VideoID, model.TextKind, []byte) (string, error) {
	return "", nil
}
func (o *origin) Block(context.Context, string) ([]byte, error)               { return nil, nil }
func (o *origin) Text(context.Context, model.VideoID, string) ([]byte, error) { return nil, nil }
func (o *origin) DropViewers(context.Context, model.VideoID) error            { return nil }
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
	switch id {
	case "lost":
		return upload.Info{}, fault.New("test", fault.NotFound, "no such upload")
	case "cut":
		return upload.Info{Path: "/uploads/cut", Offset: 1, Size: 2}, nil
	}
	return upload.Info{Path: "/uploads/" + id}, nil
}
func (u uploads) Remove(_ context.Context, id string) error {
	u.removed = append(u.removed, "upload "+id)
	return nil
}

func (uploads) Move(context.Context, string, model.VideoID) error { return errors.ErrUnsupported }

func (u uploads) RemoveAll(_ context.Context, id model.VideoID) error {
	u.removed = append(u.removed, "uploads of "+string(id))
	return u.uploadErr
}
func (u uploads) Exists(id string) bool { return id != "lost" }
func (u uploads) List() []upload.Info   { return u.uploads }

type ffmpeg struct{}

func (ffmpeg) RunWith(_ context.Context, path string, _ soundtrack.Choice) (model.Source, error) {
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
	if want := []string{"uploads of b", "keys of b", "content of b"}; !slices.Equal(o.removed[:3], want) {
		t.Errorf("removed %v, want %v", o.removed, want)
	}
}

func TestOnlyContentWithoutAVideoIsAnOrphan(t *testing.T) {
	o := &origin{owners: []model.VideoID{"a", "b"}}
	p := build(t, o)
	remove, err := p.FindOrphans(t.Context(), func(model.VideoID) bool { return true })
	if err != nil || len(o.removed) > 0 {
		t.Fatalf("finding has removed %v, %v", o.removed, err)
	}

	go func() {
		if err := remove(t.Context()); err != nil {
			t.Error(err)
		}
	}()
	p.AwaitRemovals()
	if want := []string{"keys of b", "content of b"}; !slices.Equal(o.removed, want) {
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

// The video itself plays, so the creator must not read that the server has lost it.
func TestAV1WithoutTheWholeUploadAsksForAReplacement(t *testing.T) {
	for _, id := range []string{"lost", "cut", "without-a-file"} {
		_, err := build(t, &origin{}).PlanAV1(t.Context(), model.Video{Upload: id, Plan: &model.Plan{}})
		if fault.KindOf(err) != fault.Unsupported || fault.Public(err) != model.AV1NeedsUpload {
			t.Errorf("%s: %v", id, err)
		}
	}
}

// recorder is a pipeline.Videos that records the title of a created video.
type recorder struct {
	pipeline.Videos
	title string
}

func (r *recorder) Create(_ context.Context, v model.Video) (model.Video, error) {
	r.title = v.Title
	return model.Video{ID: "new"}, nil
}
func (r *recorder) UploadStarted(_ context.Context, id model.VideoID, _ string) (model.Video, error) {
	return model.Video{ID: id}, nil
}

func TestUploadWithoutAVideoMakesOne(t *testing.T) {
	videos := &recorder{}
	e := &pipeline.UploadEvents{Videos: videos, Catalog: &origin{}, Log: zap.NewNop()}
	if id, err := e.Created(t.Context(), upload.Info{ID: "u", Video: "a"}); id != "a" || err != nil || videos.title != "" {
		t.Errorf("upload for a video: %s, %v, new video %q", id, err, videos.title)
	}
	if id, err := e.Created(t.Context(), upload.Info{ID: "u", Filename: "holiday.mp4"}); id != "new" || err != nil || videos.title == "" {
		t.Errorf("upload for none: %s, %v, new video %q", id, err, videos.title)
	}
}

func TestLinkTakesNoSecondFileAfterAFailure(t *testing.T) {
	o := &origin{videos: map[model.VideoID]model.Video{"failed": {State: model.Failed}, "new": {State: model.Created}}}
	e := &pipeline.UploadEvents{Videos: &recorder{}, Catalog: o, Log: zap.NewNop()}
	if _, err := e.Created(t.Context(), upload.Info{Video: "failed", Creator: "link:1"}); fault.KindOf(err) != fault.Conflict {
		t.Errorf("second file through a link: %v", err)
	}
	for _, u := range []upload.Info{{Video: "failed", Creator: "admin"}, {Video: "new", Creator: "link:1"}} {
		if _, err := e.Created(t.Context(), u); err != nil {
			t.Errorf("%s to %s: %v", u.Creator, u.Video, err)
		}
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
