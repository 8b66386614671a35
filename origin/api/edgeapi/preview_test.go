package edgeapi_test

import (
	"context"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
)

// previews is an edgeapi.Previews with one preview, of v1.
type previews struct{ id model.VideoID }

func (p previews) Video(id model.VideoID) (model.VideoID, error) {
	if id != p.id {
		return "", fault.New("test", fault.NotFound, "over")
	}
	return "v1", nil
}

func (p previews) Facts(_ context.Context, id model.VideoID) (model.PublicVideo, error) {
	_, err := p.Video(id)
	return model.PublicVideo{ID: id, Title: "unpublished", Manifest: &model.Manifest{FirstWindow: 2, KeyWindows: 4}}, err
}

func TestPreviewsGetKeysForTheGrantOfAnOrigin(t *testing.T) {
	o := start(t)
	edge := o.client(o.certs("edge-1", model.EdgeRole))
	until := time.Now().Add(time.Minute)
	grant := func(role model.Role, id model.VideoID, as model.PreviewAs, until time.Time) model.Receipt {
		s, err := receipt.NewSigner("node-9", o.certs("node-9", role).Current)
		must(t, err)
		r, err := s.SignPreview(id, model.Wallet{7}, model.PreviewGrant{Video: "v1", Member: "ann", As: as}, until)
		must(t, err)
		return r
	}
	good := grant(model.OriginRole, thePreview, model.AsHolder, until)
	for name, c := range map[string]struct {
		video  model.VideoID
		proof  model.Receipt
		login  model.LoginID
		status int
	}{
		"the grant":              {thePreview, good, receipt.PreviewLogin(good), 0},
		"signed by an edge":      {thePreview, grant(model.EdgeRole, thePreview, model.AsHolder, until), "", 403},
		"of a stranger":          {thePreview, grant(model.OriginRole, thePreview, model.AsStranger, until), "", 403},
		"for another preview":    {thePreview, grant(model.OriginRole, "preview-other", model.AsHolder, until), "", 403},
		"a preview that is over": {"preview-other", grant(model.OriginRole, "preview-other", model.AsHolder, until), "", 404},
		"after its time":         {thePreview, grant(model.OriginRole, thePreview, model.AsHolder, time.Now().Add(-time.Second)), "", 403},
		"for the video itself":   {"v1", good, "", 404},
		"for another session":    {thePreview, good, "aaaaaaaaaa", 403},
	} {
		login := c.login
		if login == "" {
			login = receipt.PreviewLogin(c.proof)
		}
		k := o.requestKey(t, edge, map[string]any{"video": c.video, "window": 3, "session": "abcdefghijklmnop" + string(login), "wallet": model.Wallet{7}, "proof": c.proof, "receipt": c.proof})
		if c.status == 0 && string(k.Key) != "0123456789abcdef" || c.status != 0 && (k.Problem == nil || k.Problem.Status != c.status) {
			t.Errorf("%s: key %q, %+v, want %d", name, k.Key, k.Problem, c.status)
		}
	}
}
