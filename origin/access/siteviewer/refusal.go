package siteviewer

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// detailsTimeout bounds how long a refusal waits for its details.
	detailsTimeout = 3 * time.Second // one round trip to the provider, or the decision's own three again if a block has arrived
	// waitGap is the longest pause between the refusals of a viewer who is still waiting for a pass. Only the first is recorded.
	waitGap = 2 * time.Minute
)

// refused is a viewer whom a gate refused.
type refused struct {
	wallet model.Wallet
	video  model.VideoID
}

// Refusal is why a site's viewer gets no session, as problem+json. It has the same members as the refusals of edges.
type Refusal struct {
	fault.Problem
	Wallet  model.Wallet        `json:"wallet,omitzero"`
	Chain   model.ChainID       `json:"chain_id,omitempty"`
	Block   uint64              `json:"block_number,omitempty"`
	Pending bool                `json:"pending,omitempty"` // only confirmations are missing
	Rules   []model.Requirement `json:"rules,omitempty"`
	Omitted int                 `json:"rules_omitted,omitempty"`
	Link    *OfferLink          `json:"link,omitempty"`
}

// OfferLink leads to a page with passes.
type OfferLink struct {
	URL   string `json:"url"`
	Host  string `json:"host"`
	Words string `json:"words,omitempty"`
}

// Error says why.
func (r *Refusal) Error() string { return r.Detail }

func problem(kind, rule, detail, satisfy string) fault.Problem {
	return fault.Problem{Type: fault.ProblemBase + kind, Title: http.StatusText(http.StatusForbidden), Status: http.StatusForbidden, Rule: rule, Detail: detail, Satisfy: satisfy}
}

func offSite(s model.Site) *Refusal {
	return &Refusal{Problem: problem("denied", "site", "the video's creator does not allow it on "+string(s), "add the site to the video's list: streamgate video sites VIDEO --add "+string(s))}
}

func notLinked(in SessionRequest) *Refusal {
	return &Refusal{Problem: problem("not-linked", "link", "no wallet is linked to the account "+in.Account, "link a wallet: POST /v1/viewer_links:prepare")}
}

// refuse describes the refusal of a gate, and records it.
func (v *Viewers) refuse(ctx context.Context, in SessionRequest, facts model.PublicVideo, w model.Wallet, verdict model.Verdict) error {
	r, err := v.Receipts.Sign(decided(model.Receipt{Decision: model.Denied, Video: in.Video, DecidedAt: v.Now()}, w, verdict))
	if err != nil {
		return fault.Wrap("origin/access/siteviewer.refuse", err)
	}
	out := &Refusal{Problem: problem("denied", verdict.Rule, verdict.Reason, verdict.Satisfy), Wallet: w, Chain: r.ChainID, Block: r.BlockNumber, Pending: verdict.Pending}
	out.Receipt = r
	short, cancel := context.WithTimeout(ctx, detailsTimeout)
	defer cancel()
	if d, err := v.Watchers.Describe(short, facts.Gate, w, verdict.Blocks, nil); err == nil { // the refusal stands without them
		out.Rules, out.Omitted = d.Rules, d.Omitted
	}
	if facts.Offer != nil {
		out.Link = v.linkOf(ctx, in, *facts.Offer)
	}
	v.record(in, r, verdict)
	return out
}

// linkOf returns the creator's page, or that of the video if passes are sold there.
func (v *Viewers) linkOf(ctx context.Context, in SessionRequest, o model.Offer) *OfferLink {
	at := o.URL
	if edges := v.Edges(ctx, in.Client); at == "" && len(o.Sales) > 0 && len(edges) > 0 {
		at = edges[0].URL + "/watch/" + url.PathEscape(string(in.Video))
	}
	u, err := url.Parse(at)
	if err != nil || u.Host == "" {
		return nil
	}
	return &OfferLink{URL: at, Host: u.Host, Words: o.Words}
}

func (v *Viewers) record(in SessionRequest, r model.Receipt, verdict model.Verdict) {
	now, who := v.Now(), refused{r.Wallet, in.Video}
	last, known := v.recent.Get(who)
	v.recent.Add(who, now)
	if known && now.Sub(last) < waitGap {
		return
	}
	signed, err := json.Marshal(r)
	if err != nil {
		return // has only texts, numbers and times
	}
	data, err := json.Marshal(model.AccessData{Rule: r.Rule, Sentence: verdict.Reason, Pending: verdict.Pending,
		ChainID: r.ChainID, BlockNumber: r.BlockNumber, BlockHash: r.BlockHash, Receipt: signed})
	if err != nil {
		return
	}
	v.Denied(model.Event{Type: model.AccessDenied, Time: now.UTC(), Video: in.Video, Wallet: r.Wallet, Data: data, Key: r.Signature})
}
