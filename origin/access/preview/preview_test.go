package preview_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/access/preview"
)

// signer signs nothing, and remembers what was closed.
type signer struct{ closed []model.Closing }

func (s *signer) SignPreview(id model.VideoID, w model.Wallet, g model.PreviewGrant, until time.Time) (model.Receipt, error) {
	return model.Receipt{Video: id, Wallet: w, Preview: &g, GoodUntil: until, Signature: string(id)}, nil
}

func (s *signer) KeepClosings(_ context.Context, c []model.Closing) error {
	s.closed = append(s.closed, c...)
	return nil
}

func TestPreviewsEndByThemselvesAndWithTheirMember(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &signer{}
		p := preview.New(s, s)
		start := func(member string) model.Receipt {
			t.Helper()
			r, err := p.Make(model.PreviewGrant{Video: "film", Member: member, As: model.AsHolder})
			if err != nil {
				t.Fatal(err)
			}
			return r
		}
		ann, ben := start("ann"), start("ben")
		if v, err := p.Video(ann.Video); v != "film" || err != nil || !ann.Video.IsPreview() || ann.Wallet == ben.Wallet {
			t.Errorf("%q, %v, %+v", v, err, ann)
		}
		if err := p.End(t.Context(), func(member string) bool { return member == "ann" }); err != nil || len(s.closed) != 1 || s.closed[0].Wallet != ann.Wallet || !s.closed[0].IsLogin() {
			t.Errorf("%v, closed %+v", err, s.closed)
		}
		if _, err := p.Video(ann.Video); fault.KindOf(err) != fault.NotFound {
			t.Errorf("the preview of a member who left: %v", err)
		}
		if _, err := p.Video(ben.Video); err != nil {
			t.Error(err)
		}
		for range 49 {
			start("ben")
		}
		if _, err := p.Make(model.PreviewGrant{Member: "ben"}); fault.KindOf(err) != fault.TooMany {
			t.Errorf("too many previews: %v", err)
		}
		time.Sleep(preview.TTL)
		if _, err := p.Video(ben.Video); fault.KindOf(err) != fault.NotFound {
			t.Errorf("after its time: %v", err)
		}
		start("ben")
	})
}
