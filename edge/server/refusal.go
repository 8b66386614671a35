package server

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"net/url"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Refusals tells what a refused wallet holds, and what is on sale. It must return when ctx ends.
type Refusals interface {
	Describe(ctx context.Context, gate json.RawMessage, w model.Wallet, at []model.BlockRef, sales []model.SaleRef) (model.RefusalDetails, error)
}

// refusal is the body of a refusal by a gate: the problem, and what the viewer can do about it.
type refusal struct {
	fault.Problem
	Wallet  model.Wallet        `json:"wallet,omitzero"`
	Chain   model.ChainID       `json:"chain_id,omitempty"`
	Block   uint64              `json:"block_number,omitempty"`
	Pending bool                `json:"pending,omitempty"` // only confirmations are missing
	Rules   []model.Requirement `json:"rules,omitempty"`
	Omitted int                 `json:"rules_omitted,omitempty"`
	Link    *offerLink          `json:"link,omitempty"`
	Partial bool                `json:"partial,omitempty"` // rules or sales were not read in time
	saleOffers
	planList
}

// offerLink is the creator's page, with the host that it leads to.
type offerLink struct {
	URL   string `json:"url"`
	Host  string `json:"host"`
	Words string `json:"words,omitempty"`
}

// deny tells the viewer which rule failed at which block, what their wallet has, and where to get a
// pass, and adds the receipt. Details that are not known in time are left out.
func (s *Server) deny(w http.ResponseWriter, r *http.Request, d *Denied) {
	kind := "denied"
	if d.Verdict.Full {
		kind = fault.SeatsTaken.String()
	}
	b := d.Verdict.Block()
	out := refusal{Problem: fault.Problem{
		Type: fault.ProblemBase + kind, Title: http.StatusText(http.StatusForbidden), Status: http.StatusForbidden,
		Detail: d.Verdict.Reason, Rule: d.Verdict.Rule, Satisfy: d.Verdict.Satisfy,
	}, Wallet: d.Receipt.Wallet, Chain: b.Chain, Block: b.Number, Pending: d.Verdict.Pending}
	if d.Receipt.Decision != "" { // no session was refused if a phone asked for another screen, or a viewer early
		out.Receipt = d.Receipt
	}
	if !d.Verdict.Full && !d.Receipt.Wallet.IsZero() {
		s.addDetails(r, d, &out)
	}
	reply.ProblemWith(w, r, &out.Problem, &out)
}

func (s *Server) addDetails(r *http.Request, d *Denied, out *refusal) {
	ctx, cancel := detailsContext(r)
	defer cancel()
	video := model.VideoID(r.PathValue("video"))
	v, err := s.publicVideo(ctx, video)
	if err != nil {
		return
	}
	gate, err := s.Gate(v.Gate)
	if err != nil {
		return
	}

	offer := *cmp.Or(v.Offer, &model.Offer{})
	awaitPaid := s.whoPays(ctx, video, offer)
	question := walletQuestion{wallet: d.Receipt.Wallet, offer: offer, gate: gate, rules: v.Gate, blocks: d.Verdict.Blocks}
	details, isPartial := s.readForWallet(ctx, question)

	out.Rules, out.Omitted = details.Rules, details.Omitted
	out.Partial = isPartial
	out.Link = linkOf(offer)
	out.saleOffers = newSaleOffers(details.Sales, d.Receipt.Wallet, awaitPaid())
	out.planList, _ = s.plansOf(offer, gate, details.Sales)
}

func linkOf(o model.Offer) *offerLink {
	u, err := url.Parse(o.URL)
	if err != nil || u.Scheme != "https" || u.Host == "" { // stored offers may predate that check
		return nil
	}
	return &offerLink{URL: o.URL, Host: u.Host, Words: o.Words}
}
