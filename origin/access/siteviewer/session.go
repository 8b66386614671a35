package siteviewer

import (
	"cmp"
	"context"
	"net/netip"
	"net/url"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/internal/net/site"
	"github.com/streamgate/streamgate/internal/security/ticket"
	"github.com/streamgate/streamgate/origin/account"
)

const (
	// defaultSession, minSession and maxSession are how long a session lasts. The gate can end it at any block.
	defaultSession = time.Hour
	minSession     = time.Minute
	maxSession     = 24 * time.Hour
	// keepForSessions is how long edges may need what concerns the sessions of a link.
	keepForSessions = maxSession + time.Hour
	// maxEdges is how many edges a player learns.
	maxEdges = 4
)

// SessionRequest is a site's request to show a video to one of its viewers.
type SessionRequest struct {
	Site    model.Site
	Account string
	Video   model.VideoID
	Client  netip.Addr     // where the viewer is; may be invalid
	Life    time.Duration  // 0 for an hour
	By      account.Caller // the session does not outlast it
}

// Session is an open session. HLS and Events have the ticket, so a player needs nothing else.
type Session struct {
	model.SessionInfo
	HLS    string `json:"hls"`
	HLSAV1 string `json:"hls_av1,omitempty"`
	Events string `json:"events"`
	// Edges lists others where the ticket is valid too, best first.
	Edges []string `json:"edges,omitempty"`
	// Wallet is the linked wallet that the gate lets in; zero for a public video.
	Wallet model.Wallet `json:"wallet,omitzero"`
}

// Open asks the gate about the account's wallets, and opens a session for the first one that it lets in. It fails
// with a *Refusal if the gate refuses all, or if no wallet is linked.
//
// The ticket works at every edge. The edge that gets it decides again, and from then on at each block.
func (v *Viewers) Open(ctx context.Context, in SessionRequest) (Session, error) {
	const op = "origin/access/siteviewer.Open"
	life := cmp.Or(in.Life, defaultSession)
	if life < minSession || life > maxSession {
		return Session{}, fault.At(op, fault.Invalid, "/expires_in", "%v: want %v to %v", life, minSession, maxSession)
	}
	if err := site.CheckAccount(in.Account); err != nil {
		return Session{}, fault.Wrap(op, err)
	}
	facts, err := v.Videos.Facts(ctx, in.Video)
	if err != nil {
		return Session{}, fault.Wrap(op, err)
	}
	if !site.HasHost(facts.Sites, in.Site.Host()) {
		return Session{}, offSite(in.Site)
	}
	edges := v.Edges(ctx, in.Client)
	if len(edges) == 0 {
		return Session{}, fault.New(op, fault.Unavailable, "no edge is in the cluster")
	}
	now := v.Now()
	c := ticket.Claims{Video: in.Video, Site: in.Site.Host(), Opened: now, Expires: in.By.Cap(now.Add(life))}
	r := model.Receipt{Decision: model.Granted, Rule: "public", Video: in.Video, DecidedAt: now}
	if gate.IsPublic(facts.Gate) {
		return v.session(in, c, r, "", facts.Manifest, edges)
	}
	l, verdict, err := v.choose(ctx, in, facts)
	if err != nil {
		return Session{}, err
	}
	if c.Expires.After(l.ExpiresAt) {
		c.Expires = l.ExpiresAt
	}
	c.Wallet = l.Wallet
	if c.Login, err = v.Messages.Visit(model.Login(l.Login), in.Video, c.Expires); err != nil {
		return Session{}, fault.Wrap(op, err)
	}
	if l.Voucher != nil {
		c.Voucher = l.Voucher.ID()
		// The sessions of a link share the voucher, and an earlier one may last longer than this one.
		if err := v.Catalog.KeepVoucher(ctx, *l.Voucher, now.Add(keepForSessions)); err != nil {
			return Session{}, fault.Wrap(op, err)
		}
	}
	for _, b := range verdict.Blocks {
		c.AtLeast = append(c.AtLeast, model.BlockRef{Chain: b.Chain, Number: b.Number})
	}
	return v.session(in, c, decided(r, l.Wallet, verdict), l.ID, facts.Manifest, edges)
}

// choose returns the first link whose wallet the gate lets in, the newest first. Otherwise, it returns the refusal of
// the newest.
func (v *Viewers) choose(ctx context.Context, in SessionRequest, facts model.PublicVideo) (Link, model.Verdict, error) {
	const op = "origin/access/siteviewer.choose"
	all, err := v.Of(in.Site, in.Account)
	if err != nil {
		return Link{}, model.Verdict{}, fault.Wrap(op, err)
	}
	if len(all) == 0 {
		return Link{}, model.Verdict{}, notLinked(in)
	}
	var first model.Verdict
	for i, l := range all {
		var verdict model.Verdict
		if l.Voucher != nil {
			verdict, err = v.Watchers.DecideVouched(ctx, facts.Gate, *l.Voucher, nil)
		} else {
			verdict, err = v.Watchers.Decide(ctx, facts.Gate, l.Wallet, nil)
		}
		if err != nil {
			return Link{}, model.Verdict{}, fault.Wrap(op, err)
		}
		if verdict.Allowed {
			return l, verdict, nil
		}
		if i == 0 {
			first = verdict
		}
	}
	return Link{}, first, v.refuse(ctx, in, facts, all[0].Wallet, first)
}

func (v *Viewers) session(in SessionRequest, c ticket.Claims, r model.Receipt, login model.LoginID, file *model.Manifest,
	edges []model.EdgeChoice,
) (Session, error) {
	const op = "origin/access/siteviewer.session"
	c.Session = model.NewSessionID(login).ForFile(file.Number())
	t, err := v.Tickets.Seal(c)
	if err != nil {
		return Session{}, fault.Wrap(op, err)
	}
	if r, err = v.Receipts.Sign(r); err != nil {
		return Session{}, fault.Wrap(op, err)
	}
	err = v.keep(Opened{ID: c.Session, Site: in.Site, Account: in.Account, Video: c.Video, Maker: in.By.Maker(), CreatedAt: c.Opened.UTC(), ExpiresAt: c.Expires.UTC()})
	if err != nil {
		return Session{}, fault.Wrap(op, err)
	}
	base := edges[0].URL
	out := Session{SessionInfo: model.SessionInfo{Session: c.Session, Video: c.Video, State: model.Active, Node: edges[0].Edge, Block: r.BlockNumber, ExpiresAt: c.Expires.UTC(), Receipt: &r},
		HLS: base + "/play/" + string(t) + "/master.m3u8", Events: base + "/v1/sessions/" + string(c.Session) + "/events?ticket=" + url.QueryEscape(string(t)), Wallet: c.Wallet}
	if file != nil && file.AV1 != nil {
		out.HLSAV1 = base + "/play/" + string(t) + "/" + model.AV1Master
	}
	for _, e := range edges[1:min(len(edges), maxEdges)] {
		out.Edges = append(out.Edges, e.URL)
	}
	return out, nil
}

// decided adds what a watcher answered to a receipt.
func decided(r model.Receipt, w model.Wallet, v model.Verdict) model.Receipt {
	b := v.Block()
	r.Rule, r.Wallet, r.ChainID, r.BlockNumber, r.BlockHash = v.Rule, w, b.Chain, b.Number, b.Hash
	return r
}
