package catalog_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/origin/catalog"
)

func TestViewersGetTheBeginningOfAVideoWhileTheRestIsTranscoded(t *testing.T) {
	c := open(t, catalog.Config{})
	beginning := func(seconds int) *model.Manifest {
		return &model.Manifest{Video: "v", Duration: time.Duration(seconds) * time.Second, Whole: time.Hour, Renditions: []model.RenditionContent{{Bandwidth: 1}}}
	}
	told := func() string {
		t.Helper()
		all, err := c.Feed().Read(0, 0)
		if err != nil {
			t.Fatal(err)
		}
		var out []string
		for _, e := range all {
			var what struct{ What string }
			if err := json.Unmarshal(e.Payload, &what); err != nil {
				t.Fatal(err)
			}
			out = append(out, what.What)
		}
		return strings.Join(out, " ")
	}
	v, err := c.Create(t.Context(), model.Video{ID: "v", Title: "T", State: model.Transcoding, Upload: "u", Gate: json.RawMessage(`{"public":true}`), Beginning: beginning(4)})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.Facts(t.Context(), "v"); fault.KindOf(err) != fault.NotFound || v.Playable {
		t.Errorf("not to be published: %v, %+v", err, v)
	}
	v.Publish = true
	v = put(t, c, v)
	if got, err := c.Get(t.Context(), "v"); err != nil || cmp.Diff(v, got) != "" || !got.Playable || got.Manifest != nil {
		t.Errorf("%v %s", err, cmp.Diff(v, got))
	}
	if page, err := c.List(t.Context(), catalog.ListQuery{}); err != nil || !page.Videos[0].Playable {
		t.Errorf("%+v, %v", page, err)
	}
	facts, err := c.Facts(t.Context(), "v")
	if err != nil || facts.Manifest.Duration != 4*time.Second || facts.Manifest.Whole != time.Hour {
		t.Errorf("%+v, %v", facts, err)
	}
	if gate, err := c.Gate(t.Context(), "v"); err != nil || string(gate) != `{"public":true}` {
		t.Errorf("gate %s, %v", gate, err)
	}
	v.Done = []int{1}
	v = put(t, c, v) // edges need not know
	v.Beginning = beginning(8)
	v = put(t, c, v)

	v.State, v.Reason = model.Failed, "damaged"
	v = put(t, c, v)
	if facts, err = c.Facts(t.Context(), "v"); err != nil || facts.Manifest.Whole != 0 || facts.Manifest.Duration != 8*time.Second {
		t.Errorf("nothing follows after a failure: %+v, %v", facts.Manifest, err)
	}
	v.State, v.Beginning, v.Manifest = model.Published, nil, &model.Manifest{Video: "v", Duration: time.Hour}
	v = put(t, c, v)
	if facts, err = c.Facts(t.Context(), "v"); err != nil || facts.Manifest.Duration != time.Hour {
		t.Errorf("%+v, %v", facts.Manifest, err)
	}
	if err := c.Delete(t.Context(), "v", v.Epoch); err != nil {
		t.Fatal(err)
	}
	if got, want := told(), "published grown grown published removed"; got != want {
		t.Errorf("edges are told %q, want %q", got, want)
	}
}

// An older release that gives the video another file leaves the beginning of the old one.
func TestBeginningOfAnotherUploadIsIgnored(t *testing.T) {
	db := database(t, "")
	defer db.Close()
	c := over(t, catalog.Config{}, db)
	_, err := c.Create(t.Context(), model.Video{ID: "v", State: model.Transcoding, Upload: "first", Publish: true, Gate: json.RawMessage(`{}`), Beginning: &model.Manifest{}})
	if err != nil {
		t.Fatal(err)
	}
	rows := db.Bucket("catalog_videos").WithFormat(compat.Videos)
	raw, err := rows.Get([]byte("v"))
	if err == nil {
		err = rows.Put([]byte("v"), []byte(strings.Replace(string(raw), `"upload":"first"`, `"upload":"second"`, 1)))
	}
	if err != nil {
		t.Fatal(err)
	}
	if v, err := c.Get(t.Context(), "v"); err != nil || v.Upload != "second" || v.Beginning != nil || v.Playable {
		t.Errorf("%+v, %v", v, err)
	}
}
