package siteviewer

import (
	"context"
	"encoding/json"
	"errors"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const club, shop = model.Site("https://club.example"), model.Site("https://shop.example")

var start = time.Date(2026, 3, 4, 5, 6, 7, 0, time.UTC)

// fakes stands for everything around the Viewers. A message is "account id", and the first byte of the wallet is
// that of the id.
type fakes struct {
	now      time.Time
	holders  []byte // first bytes of the wallets that the gate lets in
	gate     string
	sites    []model.Site
	sealed   []ticket.Claims
	closings []model.Closing
	vouchers []model.Voucher
	until    time.Time // of the latest voucher
	failing  error     // of KeepClosings
	denied   []model.Event
}

func (w *fakes) Issue(req LinkRequest) (Challenge, error) {
	return Challenge{Message: req.Account}, nil
}

func (w *fakes) Verify(_ context.Context, host, message, signature, _ string) (Signed, error) {
	account, id, _ := strings.Cut(message, " ")
	if signature != "signed at "+host {
		return Signed{}, fault.New("test", fault.Unauthorized, "not signed")
	}
	s := Signed{Account: account, Wallet: model.Wallet{id[0]}, Until: start.Add(2 * day).Truncate(day), ID: model.LoginID(id), Login: model.Login("login " + id)}
	if strings.HasPrefix(id, "safe") {
		s.Voucher = &model.Voucher{Chain: 1, Wallet: s.Wallet, Signature: []byte(id)}
	}
	return s, nil
}

func (w *fakes) Visit(l model.Login, v model.VideoID, _ time.Time) (model.Login, error) {
	return l + model.Login(" for "+v), nil
}

func (w *fakes) Facts(_ context.Context, id model.VideoID) (model.PublicVideo, error) {
	if id != "film" {
		return model.PublicVideo{}, fault.New("test", fault.NotFound, "no such video")
	}
	return model.PublicVideo{ID: id, Gate: json.RawMessage(w.gate), Sites: w.sites, Offer: &model.Offer{Sales: []model.SaleRef{{Chain: 1}}}}, nil
}

func (w *fakes) Decide(_ context.Context, _ json.RawMessage, who model.Wallet, _ []model.BlockRef) (model.Verdict, error) {
	return model.Verdict{Allowed: slices.Contains(w.holders, who[0]), Rule: "erc721", Reason: "holds no token", Satisfy: "get a pass", Blocks: []model.BlockRef{{Chain: 1, Number: 7}}}, nil
}

func (w *fakes) DecideVouched(ctx context.Context, gate json.RawMessage, v model.Voucher, at []model.BlockRef) (model.Verdict, error) {
	return w.Decide(ctx, gate, v.Wallet, at)
}

func (w *fakes) Describe(context.Context, json.RawMessage, model.Wallet, []model.BlockRef, []model.SaleRef) (model.RefusalDetails, error) {
	return model.RefusalDetails{Rules: []model.Requirement{{Rule: "erc721"}}}, nil
}

func (w *fakes) KeepVoucher(_ context.Context, v model.Voucher, until time.Time) error {
	w.vouchers, w.until = append(w.vouchers, v), until
	return nil
}

func (w *fakes) KeepClosings(_ context.Context, c []model.Closing) error {
	if w.failing == nil {
		w.closings = append(w.closings, c...)
	}
	return w.failing
}

func (w *fakes) Seal(c ticket.Claims) (model.Ticket, error) {
	w.sealed = append(w.sealed, c)
	return "ticket", nil
}

func (w *fakes) Sign(r model.Receipt) (model.Receipt, error) {
	r.Signature = "signature"
	return r, nil
}

func open(t *testing.T) (*Viewers, *fakes) {
	t.Helper()
	db, err := kv.Open(kv.Config{})
	must(t, err)
	t.Cleanup(func() { _ = db.Close() })
	w := &fakes{now: start, gate: `{"erc721":{}}`, sites: []model.Site{club, shop}}
	v, err := New(Config{DB: db, Messages: w, Videos: w, Watchers: w, Catalog: w, Tickets: w, Receipts: w, Now: func() time.Time { return w.now },
		Edges: func(context.Context, netip.Addr) []model.EdgeChoice {
			return []model.EdgeChoice{{Edge: "e1", URL: "https://e1"}, {Edge: "e2", URL: "https://e2"}}
		},
		Denied: func(e model.Event) { w.denied = append(w.denied, e) }})
	must(t, err)
	return v, w
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// link links the wallet of an id to an account.
func link(t *testing.T, v *Viewers, at model.Site, account, id string) Link {
	t.Helper()
	l, err := v.Add(t.Context(), at, account, "key:k", account+" "+id, "signed at "+at.Host(), "")
	must(t, err)
	return l
}

func wantRefusal(t *testing.T, err error, kind, rule string) *Refusal {
	t.Helper()
	r, ok := errors.AsType[*Refusal](err)
	if !ok || r.Type != fault.ProblemBase+kind || r.Rule != rule || r.Satisfy == "" || r.Status != 403 {
		t.Fatalf("%v %+v, want %s by %s", err, r, kind, rule)
	}
	return r
}

func TestTheGateDecidesForTheLinkedWallet(t *testing.T) {
	v, w := open(t)
	visit := SessionRequest{Site: club, Account: "ada", Video: "film"}
	_, err := v.Open(t.Context(), visit)
	wantRefusal(t, err, "not-linked", "link")
	link(t, v, club, "ada", "a000000001")
	for range 2 { // players ask again
		_, err = v.Open(t.Context(), visit)
		r := wantRefusal(t, err, "denied", "erc721")
		if r.Wallet[0] != 'a' || r.Block != 7 || len(r.Rules) != 1 || r.Link.URL != "https://e1/watch/film" {
			t.Errorf("%+v", r)
		}
	}
	if len(w.denied) != 1 || w.denied[0].Type != model.AccessDenied {
		t.Errorf("events %+v", w.denied)
	}
	w.holders = []byte("a")
	s, err := v.Open(t.Context(), visit)
	must(t, err)
	c := w.sealed[0]
	if s.HLS != "https://e1/play/ticket/master.m3u8" || !slices.Equal(s.Edges, []string{"https://e2"}) || !s.ExpiresAt.Equal(start.Add(time.Hour)) || c.Session.Login() != "a000000001" {
		t.Errorf("%+v", s)
	}
	if c.Site != "club.example" || c.Login != "login a000000001 for film" || c.Wallet[0] != 'a' || len(c.AtLeast) != 1 {
		t.Errorf("ticket %+v", c)
	}
}

func TestLinksBelongToOneSiteAndAccount(t *testing.T) {
	v, w := open(t)
	w.holders = []byte("ab")
	link(t, v, club, "ada", "a000000001")
	for _, visit := range []SessionRequest{{Site: shop, Account: "ada"}, {Site: club, Account: "ad"}, {Site: club, Account: "adam"}, {Site: club, Account: "bob"}} {
		visit.Video = "film"
		_, err := v.Open(t.Context(), visit)
		wantRefusal(t, err, "not-linked", "link")
	}
	for _, account := range []string{"", "ada\x00", strings.Repeat("a", 65)} {
		if _, err := v.Open(t.Context(), SessionRequest{Site: club, Account: account, Video: "film"}); err == nil || fault.KindOf(err) != fault.Invalid {
			t.Errorf("account %q: %v", account, err)
		}
	}
	if _, err := v.Add(t.Context(), shop, "ada", "", "ada b000000001", "signed at club.example", ""); err == nil {
		t.Error("a message for another site was accepted")
	}
	if _, err := v.Add(t.Context(), club, "eve", "", "ada b000000001", "signed at club.example", ""); err == nil {
		t.Error("a message for another account was accepted")
	}
	w.sites = []model.Site{shop}
	_, err := v.Open(t.Context(), SessionRequest{Site: club, Account: "ada", Video: "film"})
	wantRefusal(t, err, "denied", "site")
}

func TestEndedLinksOpenNothingAndEndTheirSessions(t *testing.T) {
	v, w := open(t)
	w.holders = []byte("a")
	l := link(t, v, club, "ada", "a000000001")
	if same := link(t, v, club, "ada", "a000000001"); same.ID != l.ID {
		t.Errorf("the same message made %+v", same)
	}
	if mine, err := v.LinksOf(l.Wallet); err != nil || len(mine) != 1 || mine[0].ID != l.ID || mine[0].Site != club || mine[0].Account != "ada" {
		t.Errorf("the owner sees %+v, %v", mine, err)
	}
	if _, err := v.End(t.Context(), l.ID, func(l Link) bool { return l.Site == shop }); err == nil || fault.KindOf(err) != fault.NotFound {
		t.Errorf("another site ends the link: %v", err)
	}
	w.failing = fault.New("test", fault.Unavailable, "the disk is full")
	if _, err := v.End(t.Context(), l.ID, func(Link) bool { return true }); err == nil {
		t.Error("the link ended without its sessions")
	}
	w.failing = nil // the next attempt must find the link
	_, err := v.End(t.Context(), l.ID, func(Link) bool { return true })
	must(t, err)
	if len(w.closings) != 1 || w.closings[0].ID != "a000000001" || !w.closings[0].IsLogin() {
		t.Errorf("closings %+v", w.closings)
	}
	_, err = v.Open(t.Context(), SessionRequest{Site: club, Account: "ada", Video: "film"})
	wantRefusal(t, err, "not-linked", "link")
	if _, err := v.Add(t.Context(), club, "ada", "", "ada a000000001", "signed at club.example", ""); err == nil || fault.KindOf(err) != fault.Conflict {
		t.Errorf("the message of an ended link: %v", err)
	}
	if mine, err := v.LinksOf(l.Wallet); err != nil || len(mine) != 0 {
		t.Errorf("%+v, %v", mine, err)
	}
}

func TestAccountsHaveFewWalletsAndAnyOfThemOpens(t *testing.T) {
	v, w := open(t)
	for i, id := range []string{"a000000001", "b000000001", "c000000001", "d000000001", "e000000001", "f000000001", "f000000002"} {
		w.now = start.Add(time.Duration(i) * time.Second)
		link(t, v, club, "ada", id)
	}
	all, err := v.Of(club, "ada")
	must(t, err)
	if len(all) != maxWallets || all[0].ID != "f000000002" || all[maxWallets-1].ID != "b000000001" {
		t.Errorf("%+v", all)
	}
	w.holders = []byte("b")
	s, err := v.Open(t.Context(), SessionRequest{Site: club, Account: "ada", Video: "film"})
	if err != nil || s.Wallet[0] != 'b' {
		t.Errorf("%+v, %v", s, err)
	}
}

func TestContractAccountsKeepTheirVoucher(t *testing.T) {
	v, w := open(t)
	w.holders = []byte("s")
	link(t, v, club, "ada", "safe000001")
	for _, life := range []time.Duration{24 * time.Hour, time.Minute} {
		_, err := v.Open(t.Context(), SessionRequest{Site: club, Account: "ada", Video: "film", Life: life})
		must(t, err)
	}
	if len(w.vouchers) != 2 || w.sealed[0].Voucher != w.vouchers[0].ID() {
		t.Errorf("vouchers %+v, ticket %+v", w.vouchers, w.sealed[0])
	}
	if w.until.Before(w.sealed[0].Expires) {
		t.Errorf("the voucher ends at %v, before the first session at %v", w.until, w.sealed[0].Expires)
	}
}

func TestSessionsEndWithTheLink(t *testing.T) {
	v, w := open(t)
	w.holders = []byte("a")
	l := link(t, v, club, "ada", "a000000001")
	w.now = l.ExpiresAt.Add(-time.Minute)
	s, err := v.Open(t.Context(), SessionRequest{Site: club, Account: "ada", Video: "film"})
	if err != nil || !s.ExpiresAt.Equal(l.ExpiresAt) {
		t.Errorf("%+v, %v", s, err)
	}
	w.now = l.ExpiresAt
	_, err = v.Open(t.Context(), SessionRequest{Site: club, Account: "ada", Video: "film"})
	wantRefusal(t, err, "not-linked", "link")
}

func TestPublicVideosNeedNoLink(t *testing.T) {
	v, w := open(t)
	w.gate = `{"public":true}`
	if _, err := v.Open(t.Context(), SessionRequest{Site: club, Account: "ada", Video: "film"}); err != nil || !w.sealed[0].Wallet.IsZero() {
		t.Errorf("%+v, %v", w.sealed, err)
	}
}

func TestLinksAreListedInPages(t *testing.T) {
	v, _ := open(t)
	for _, who := range []string{"ann", "bob", "cat"} {
		link(t, v, club, who, who[:1]+"000000001")
	}
	link(t, v, shop, "dan", "d000000001")
	var seen []string
	q := Query{Site: club, Size: 2}
	for range 3 {
		p, err := v.List(q)
		must(t, err)
		for _, l := range p.Links {
			seen = append(seen, l.Account)
		}
		if q.After = p.Next; q.After == "" {
			break
		}
	}
	if !slices.Equal(seen, []string{"ann", "bob", "cat"}) {
		t.Errorf("%q", seen)
	}
	if p, err := v.List(Query{Size: 10}); err != nil || len(p.Links) != 4 {
		t.Errorf("%+v, %v", p, err)
	}
}
