package api_test

import (
	"context"
	"net/netip"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/access/preview"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/api"
)

// previewer is an api.Previews whose links name what was asked for.
type previewer struct{ *preview.Previews }

func (p previewer) StartPreview(_ context.Context, by account.Caller, g model.PreviewGrant, studio model.Site, _ netip.Addr) (api.Preview, error) {
	r, err := p.Make(by, g, studio, "")
	return api.Preview{ID: r.Video, ExpiresAt: r.GoodUntil, URL: "https://edge/" + string(g.Video) + "/" + string(g.As) + "/" + g.Member + "/" + g.Browser}, err
}

func (previewer) SignPreview(id model.VideoID, _ model.Wallet, _ model.PreviewGrant, until time.Time) (model.Receipt, error) {
	return model.Receipt{Video: id, GoodUntil: until, Signature: string(id)}, nil
}

func (w *origin) previews(db *kv.DB) previewer {
	p, err := preview.Open(db, previewer{}, w.catalog)
	must(w.t, err)
	return previewer{p}
}

func TestPreviewsNeedAReadyVideoWithAGate(t *testing.T) {
	w := open(t, cluster{})
	var v model.Video
	w.want(201, &v, "POST", "/v1/videos", `{"title":"Ribs"}`)
	path := "/v1/videos/" + string(v.ID) + "/previews"
	w.want(409, nil, "POST", path, `{"as":"holder"}`)
	if _, err := w.videos.change(t.Context(), v.ID, func(m *model.Video) { m.Manifest = &model.Manifest{} }); err != nil {
		t.Fatal(err)
	}
	w.want(409, nil, "POST", path, `{"as":"holder"}`) // no gate
	if _, err := w.videos.SetGate(t.Context(), v.ID, []byte(`{"public":true}`)); err != nil {
		t.Fatal(err)
	}
	w.want(409, nil, "POST", path, `{"as":"sold"}`)
	if _, err := w.videos.SetGate(t.Context(), v.ID, []byte(`{"allow":["`+held+`"]}`)); err != nil {
		t.Fatal(err)
	}
	var p api.Preview
	w.want(201, &p, "POST", path, `{"as":"sold"}`)
	if p.URL != "https://edge/"+string(v.ID)+"/sold/admin/" {
		t.Errorf("%+v", p)
	}
	w.want(400, nil, "POST", path, `{"as":"king"}`)
	w.want(404, nil, "POST", "/v1/videos/nothing/previews", `{}`)
}
