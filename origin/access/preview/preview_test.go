package preview_test

import (
	"context"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/access/preview"
	"github.com/streamgate/streamgate/origin/account"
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

func openDB(t *testing.T) *kv.DB {
	t.Helper()
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	return db
}

func open(t *testing.T, db *kv.DB, s *signer) *preview.Previews {
	t.Helper()
	p, err := preview.Open(db, s, s)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestPreviewsOfAVideoCanBeEndedAfterARestart(t *testing.T) {
	db, s := openDB(t), &signer{}
	key := account.Caller{Kind: account.Key, ID: "k", ExpiresAt: time.Now().Add(preview.TTL / 2)}
	p, made := open(t, db, s), map[model.VideoID]model.Receipt{}
	for _, video := range []model.VideoID{"film", "other"} {
		r, err := p.Make(key, model.PreviewGrant{Video: video}, "", "")
		if err != nil || !r.GoodUntil.Equal(key.ExpiresAt) {
			t.Fatalf("until %v, want the key's expiry: %v", r.GoodUntil, err)
		}
		made[video] = r
	}
	if err := open(t, db, s).EndOf(t.Context(), "film"); err != nil || len(s.closed) != 1 || s.closed[0].ID != string(receipt.PreviewLogin(made["film"])) {
		t.Errorf("%v, closed %+v", err, s.closed)
	}
	if left := open(t, db, s).List(); len(left) != 1 || left[0].Video != "other" || left[0].By != "key:k" {
		t.Errorf("left: %+v", left)
	}
}

func TestPreviewsEndByThemselvesAndWithTheirMember(t *testing.T) {
	db := openDB(t)
	s := &signer{}
	p := open(t, db, s)
	start := func(member string) model.Receipt {
		t.Helper()
		r, err := p.Make(account.Caller{Kind: account.Member, ID: member}, model.PreviewGrant{Video: "film", Member: member, As: model.AsHolder}, "", "")
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	ann, ben := start("ann"), start("ben")
	if v, err := p.Video(ann.Video); v != "film" || err != nil || !ann.Video.IsPreview() || ann.Wallet == ben.Wallet {
		t.Errorf("%q, %v, %+v", v, err, ann)
	}
	if err := p.End(t.Context(), func(one preview.Preview) bool { return one.By == "member:ann" }); err != nil || len(s.closed) != 1 || s.closed[0].Wallet != ann.Wallet || !s.closed[0].IsLogin() {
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
	if _, err := p.Make(account.Caller{Kind: account.Member, ID: "ben"}, model.PreviewGrant{}, "", ""); fault.KindOf(err) != fault.TooMany {
		t.Errorf("too many previews: %v", err)
	}
	late, err := p.Make(account.Caller{Kind: account.Key, ID: "k", ExpiresAt: time.Now()}, model.PreviewGrant{Video: "film"}, "", "")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := p.Video(late.Video); fault.KindOf(err) != fault.NotFound {
		t.Errorf("after its time: %v", err)
	}
	if n := len(p.List()); n != 50 || time.Until(ben.GoodUntil) > preview.TTL {
		t.Errorf("%d previews count towards the limits; one lasts until %v", n, ben.GoodUntil)
	}
}
