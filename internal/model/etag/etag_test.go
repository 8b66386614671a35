package etag_test

import (
	"encoding/json"
	"fmt"
	"net/http/httptest"
	"reflect"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
)

func TestAWriteIsRefusedOnlyForThePartsThatItReplaces(t *testing.T) {
	read := model.Video{ID: "film", Title: "Knots", Captions: []model.Caption{{ID: "en"}}}
	tag := etag.OfVideo(read).ETag()
	title := func(text string) func(*model.Video) { return func(v *model.Video) { v.Title = text } }
	nothing := func(*model.Video) {}
	progress := func(v *model.Video) { v.State, v.Version, v.Done = model.Transcoding, 9, []int{1} }
	addTrack := func(v *model.Video) { v.Captions = []model.Caption{{ID: "en"}, {ID: "de"}} }

	for name, c := range map[string]struct {
		ifMatch          string
		meanwhile, write func(*model.Video)
		refused          string
	}{
		"nothing has changed":     {tag, nothing, title("Mine"), ""},
		"the same part":           {tag, title("Theirs"), title("Mine"), "title"},
		"the old value sent back": {tag, title("Theirs"), title("Knots"), "title"},
		"a retry":                 {tag, title("Mine"), title("Mine"), ""},
		"another part":            {tag, addTrack, title("Mine"), ""},
		"transcoding":             {tag, progress, title("Mine"), ""},
		"an unseen track removed": {tag, addTrack, func(v *model.Video) { v.Captions = read.Captions }, "captions/de"},
		"no condition":            {"", title("Theirs"), title("Mine"), ""},
		"any version":             {"*", title("Theirs"), title("Mine"), ""},
		"through nginx":           {"W/" + tag, nothing, title("Mine"), ""},
		"through Caddy":           {tag[:len(tag)-1] + `-gzip"`, nothing, title("Mine"), ""},
		"no ETag of ours":         {`"1"`, nothing, title("Mine"), "title"},
		"that of another video":   {etag.OfVideo(model.Video{ID: "other", Title: "Knots"}).ETag(), nothing, title("Mine"), "title"},
	} {
		t.Run(name, func(t *testing.T) {
			before := read
			c.meanwhile(&before)
			after := before
			c.write(&after)

			err := etag.Condition(c.ifMatch).Check(etag.OfVideo(before), etag.OfVideo(after))
			if fault.FieldOf(err) != c.refused || (err != nil && fault.KindOf(err) != fault.Changed) {
				t.Errorf("got %v, want a refusal for %q", err, c.refused)
			}
		})
	}
}

func TestStoringAVideoKeepsItsETag(t *testing.T) {
	v := model.Video{ID: "film", Gate: json.RawMessage(`{ "public": true }`), Sites: []model.Site{}, Metadata: map[string]string{}}
	raw, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}

	var stored model.Video
	if err := json.Unmarshal(raw, &stored); err != nil {
		t.Fatal(err)
	}
	if got, want := etag.OfVideo(stored).ETag(), etag.OfVideo(v).ETag(); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestTheLongestETagFitsIntoAKibibyte(t *testing.T) {
	var v model.Video
	for i := range 64 {
		v.Captions = append(v.Captions, model.Caption{ID: fmt.Sprint(i)})
	}
	if n := len(etag.OfVideo(v).ETag()); n > 1024 {
		t.Errorf("%d bytes", n)
	}
}

func TestEveryEditableFieldOfAVideoIsAPart(t *testing.T) {
	empty := etag.OfVideo(model.Video{})
	for field := range reflect.TypeFor[model.VideoEdit]().Fields() {
		if field.Name == "ClearMetadata" || field.Name == "JoinedAt" { // they say how other fields change
			continue
		}

		stored, _ := reflect.TypeFor[model.Video]().FieldByName(field.Name)
		name, _, _ := strings.Cut(stored.Tag.Get("json"), ",")
		if empty[name] == "" {
			t.Errorf("OfVideo lacks %s", field.Name)
		}
	}
}

func TestAConditionIsOnlyAboutTheVideoInThePath(t *testing.T) {
	r := httptest.NewRequestWithContext(t.Context(), "PATCH", "/v1/videos/film", nil)
	r.SetPathValue("video", "film")
	r.Header.Set("If-Match", `"a"`)

	ctx := etag.WithRequest(t.Context(), r)
	if own, other := etag.ForVideo(ctx, "film"), etag.ForVideo(ctx, "trailer"); own != `"a"` || other != "" {
		t.Errorf("the video has %q, and its trailer %q", own, other)
	}
}
