package api_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

func (v *videos) DropPrevious(ctx context.Context, id model.VideoID) (model.Video, error) {
	m, err := v.cat.Get(ctx, id)
	if err != nil {
		return m, err
	}
	m.Previous = nil
	return v.cat.Put(ctx, m)
}

func (v *videos) EarlierFiles(ctx context.Context, id model.VideoID) ([]model.FileStatus, error) {
	m, err := v.cat.Get(ctx, id)
	return []model.FileStatus{{File: 1, StoredUntil: m.CreatedAt, UndoWarnings: []string{"check the chapters"}}}, err
}

func (v *videos) Undo(ctx context.Context, id model.VideoID, u model.Undo) (model.Video, error) {
	m, err := v.cat.Get(ctx, id)
	m.Replaced = &model.Replaced{At: m.CreatedAt, RestoredFile: u.File}
	return m, err
}

func (v *videos) KeepFile(ctx context.Context, id model.VideoID, number int) (model.Video, error) {
	m, err := v.cat.Get(ctx, id)
	m.Kept = []model.KeptFile{{File: number, Root: "old", Until: m.CreatedAt}}
	return m, err
}

func (v *videos) ReleaseFile(ctx context.Context, id model.VideoID, _ int) (model.Video, error) {
	return v.cat.Get(ctx, id)
}

func TestCreatorDropsEarlierFilesAndReadsTheGateThatWaits(t *testing.T) {
	w := open(t, cluster{})
	w.want(201, nil, "POST", "/v1/videos", `{"title":"The new file"}`)
	_, err := w.catalog.Create(t.Context(), model.Video{ID: "film", State: model.Published,
		Manifest: &model.Manifest{Renditions: []model.RenditionContent{}}, Gate: []byte(`{"allow":[]}`),
		NextGate: &model.NextGate{Replacement: "made1", Gate: []byte(model.PublicGate)}, Previous: []model.OldCut{{Root: "old"}}})
	must(t, err)
	var v model.Video
	if w.want(200, &v, "POST", "/v1/videos/film:dropPrevious", ""); v.ID != "film" || len(v.Previous) != 0 {
		t.Errorf("%+v", v)
	}
	w.want(404, nil, "POST", "/v1/videos/none:dropPrevious", "")
	readsPublic := func() bool {
		return strings.Contains(string(w.want(200, nil, "GET", "/v1/videos/film/gate", "").Bytes), "public")
	}
	if !readsPublic() {
		t.Error("the gate is not the one that was set")
	}
	if w.want(204, nil, "DELETE", "/v1/videos/made1", ""); readsPublic() {
		t.Error("the gate is that of a file that was given up")
	}
}

func TestTestKeysLearnNothingOfLiveVideosAndSellOnlyOnTestNetworks(t *testing.T) {
	w := open(t, cluster{})
	w.want(201, nil, "POST", "/v1/videos", `{"title":"live secret"}`)
	_, key := w.key(`{"name":"ci","scopes":["videos:write"],"test":true}`)
	var test model.Video
	must(t, json.Unmarshal(w.as(key, "POST", "/v1/videos", `{"title":"trial"}`).Bytes, &test))
	if a := w.as(key, "GET", "/v1/videos?q=secrat", ""); a.StatusCode != 200 || strings.Contains(string(a.Bytes), "secret") {
		t.Errorf("%s %s", a.Status, a.Bytes)
	}
	if a := w.as(key, "GET", "/v1/videos?q=triel", ""); !strings.Contains(string(a.Bytes), `"did_you_mean":"trial"`) {
		t.Errorf("own video: %s", a.Bytes)
	}
	if live, none := w.as(key, "GET", "/v1/videos/made1", "").Problem(t), w.as(key, "GET", "/v1/videos/none", "").Problem(t); live.Detail != none.Detail {
		t.Errorf("a live video is %q, an unknown one %q", live.Detail, none.Detail)
	}
	path, contract := "/v1/videos/"+string(test.ID)+"/offer", evm.Checksum(wallet)
	offer := `{"sales":[{"chain":31337,"contract":"` + contract + `"},{"chain":1,"contract":"` + contract + `"}]}`
	if a := w.as(key, "PUT", path, offer); a.StatusCode != 403 || a.Problem(t).Field != "/sales/1/chain" {
		t.Errorf("a sale on a real network: %s %s", a.Status, a.Bytes)
	}
	w.want(403, nil, "PUT", path, offer) // not even by a member
	if a := w.as(key, "PUT", path, `{"url":"https://shop.example"}`); a.StatusCode != 200 {
		t.Errorf("an offer without sales: %s %s", a.Status, a.Bytes)
	}
}
