package catalog_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/origin/catalog"
)

func TestRewrittenVideoKeepsFieldsOfALaterRelease(t *testing.T) {
	db := database(t, t.TempDir())
	defer db.Close()
	c := over(t, catalog.Config{}, db)
	v := create(t, c, "v1")
	v.State, v.Source, v.Done = model.Packaged, &model.Source{}, []int{1}
	v.Manifest = &model.Manifest{Video: "v1", Renditions: []model.RenditionContent{{Codecs: "avc1"}}}
	put(t, c, v)
	// A later release adds a field to each stored object.
	rows, manifests := db.Bucket("catalog_videos").WithFormat(compat.Videos), db.Bucket("catalog_manifests")
	for _, b := range []interface {
		Get([]byte) ([]byte, error)
		Put(key, value []byte) error
	}{rows, manifests} {
		raw, err := b.Get([]byte("v1"))
		if err != nil {
			t.Fatal(err)
		}
		if err := b.Put([]byte("v1"), []byte(strings.ReplaceAll(string(raw), "{", `{"later":"x",`))); err != nil {
			t.Fatal(err)
		}
	}
	before, err := manifests.Get([]byte("v1"))
	if err != nil {
		t.Fatal(err)
	}
	if v, err = c.Claim(t.Context(), "v1"); err != nil {
		t.Fatal(err)
	}
	v.Title, v.Done = "renamed", nil
	put(t, c, v)
	var row struct {
		Title  string
		Later  string
		Done   []int `json:"chunks_done"`
		Source struct{ Later string }
	}
	raw, err := rows.Get([]byte("v1"))
	if err != nil || json.Unmarshal(raw, &row) != nil {
		t.Fatalf("%s, %v", raw, err)
	}
	if row.Title != "renamed" || row.Done != nil || row.Later != "x" || row.Source.Later != "x" {
		t.Errorf("row %s", raw)
	}
	if after, err := manifests.Get([]byte("v1")); err != nil || string(after) != string(before) {
		t.Errorf("manifest %s, %v, was %s", after, err, before)
	}
}

func TestVideoOfAnUnknownFormatIsNotChanged(t *testing.T) {
	db := database(t, t.TempDir())
	defer db.Close()
	c := over(t, catalog.Config{}, db)
	v := create(t, c, "v1")
	later := db.Bucket("catalog_videos").WithFormat(9)
	if err := later.Put([]byte("v1"), []byte("of a later release")); err != nil {
		t.Fatal(err)
	}
	_, err := c.Put(t.Context(), v)
	wantKind(t, err, fault.Unsupported)
	_, err = c.Get(t.Context(), "v1")
	wantKind(t, err, fault.Unsupported)
	wantKind(t, c.Delete(t.Context(), "v1", 9), fault.Unsupported)
	if raw, err := later.Get([]byte("v1")); err != nil || string(raw) != "of a later release" {
		t.Errorf("%s, %v", raw, err)
	}
}
