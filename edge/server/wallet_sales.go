package server

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/edge/pages/gateinfo"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/plans"
)

const (
	// detailsTimeout bounds how long an answer waits for what a wallet has and can buy. The first read of a sale for a
	// token takes two to five calls in a row, to a provider that may be 300 ms away.
	detailsTimeout = 3 * time.Second
	// quickTimeout is for pages, which show what is known by then, and ask again for the rest.
	quickTimeout = 600 * time.Millisecond
)

// detailsContext ends when a request has waited long enough for the chain.
func detailsContext(r *http.Request) (context.Context, context.CancelFunc) {
	if r.URL.Query().Get("details") == "quick" {
		return context.WithTimeout(r.Context(), quickTimeout)
	}
	return context.WithTimeout(r.Context(), detailsTimeout)
}

// walletQuestion asks what a wallet can buy of an offer.
type walletQuestion struct {
	wallet model.Wallet
	offer  model.Offer
	gate   model.Gate
	// With rules, the gate's JSON, it also asks what the wallet had at the blocks.
	rules  json.RawMessage
	blocks []model.BlockRef
}

// readForWallet answers as far as the watchers do before ctx ends. It returns only sales that help through the gate.
func (s *Server) readForWallet(ctx context.Context, q walletQuestion) (out model.RefusalDetails, isPartial bool) {
	if s.Refusals == nil {
		return out, false
	}

	refs := s.salesToRead(q)
	out, _ = s.Refusals.Describe(ctx, q.rules, q.wallet, q.blocks, refs) // a failure leaves a gap

	lacksRules := q.rules != nil && len(out.Rules) == 0 && len(q.gate.Chains()) > 0
	isMissing := func(ref model.SaleRef) bool {
		_, knowledge := s.GateInfo.Sale(ref)
		return knowledge != gateinfo.NotASale && !slices.ContainsFunc(out.Sales, func(sale model.Sale) bool { return sale.SaleRef == ref })
	}
	isPartial = lacksRules || slices.ContainsFunc(refs, isMissing)

	out.Sales = slices.DeleteFunc(out.Sales, func(sale model.Sale) bool { return !plans.SoldBy(sale).Helps(q.gate) })
	return out, isPartial
}

// salesToRead leaves out the sales that are known not to help, and has closed ones only if there is room.
func (s *Server) salesToRead(q walletQuestion) []model.SaleRef {
	refs := slices.DeleteFunc(plans.Sales(q.offer), func(ref model.SaleRef) bool {
		sale, knowledge := s.GateInfo.Sale(ref)
		return knowledge == gateinfo.Known && !plans.SoldBy(sale).Helps(q.gate)
	})
	if len(refs) > plans.Max {
		refs = slices.DeleteFunc(refs, func(ref model.SaleRef) bool {
			sale, knowledge := s.GateInfo.Sale(ref)
			return knowledge == gateinfo.Known && !sale.Open
		})
	}
	return refs[:min(len(refs), plans.Max)]
}

// whoPays asks a video's origin for which claims it pays. The function waits for the answer; without one, nobody pays.
func (s *Server) whoPays(ctx context.Context, video model.VideoID, o model.Offer) func() model.ClaimsPaid {
	var paid model.ClaimsPaid
	var asking sync.WaitGroup
	if s.Claims != nil && video != "" && len(o.Sales) > 0 {
		// An origin that is away must not delay those who pay for themselves.
		asking.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, quickTimeout)
			defer cancel()
			paid, _ = s.Claims.ClaimsPaid(ctx, video)
		})
	}
	return func() model.ClaimsPaid {
		asking.Wait()
		return paid
	}
}

// saleForWallet answers GET /v1/videos/{video}/sales/{sale}?chain= with how the viewer's wallet buys a plan now.
func (s *Server) saleForWallet(w http.ResponseWriter, r *http.Request) error {
	const op = "edge/server.saleForWallet"
	video := model.VideoID(r.PathValue("video"))
	viewer, err := s.viewerOf(r, video)
	if err != nil {
		return err
	}
	v, err := s.publicVideo(r.Context(), video)
	if err != nil {
		return err
	}
	gate, err := s.Gate(v.Gate)
	if err != nil {
		return fault.As(op, fault.Internal, err)
	}

	notOffered := fault.New(op, fault.NotFound, "the video does not offer this sale")
	ref, isOffered := namedSale(r, v.Offer)
	if !isOffered || gate.Public {
		return notOffered
	}

	ctx, cancel := detailsContext(r)
	defer cancel()
	offer := model.Offer{Sales: []model.SaleRef{ref}}
	awaitPaid := s.whoPays(ctx, video, offer)
	details, isPartial := s.readForWallet(ctx, walletQuestion{wallet: viewer.Wallet, offer: offer, gate: gate})
	paid := awaitPaid()
	switch {
	case isPartial:
		return fault.New(op, fault.Stale, "the sale cannot be read now: try again")
	case len(details.Sales) == 0:
		return notOffered
	}

	w.Header().Set("Cache-Control", "no-store")
	reply.JSON(w, http.StatusOK, offerTo(viewer.Wallet, details.Sales[0], paid))
	return nil
}

// namedSale finds the sale of a request in an offer, which may be nil.
func namedSale(r *http.Request, o *model.Offer) (model.SaleRef, bool) {
	chain := r.URL.Query().Get("chain")
	for _, ref := range plans.Sales(*cmp.Or(o, &model.Offer{})) {
		isOnChain := chain == "" || chain == strconv.FormatUint(uint64(ref.Chain), 10)
		if isOnChain && strings.EqualFold(ref.Contract.String(), r.PathValue("sale")) {
			return ref, true
		}
	}
	return model.SaleRef{}, false
}
