package shop

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/plans"
	"github.com/streamgate/streamgate/origin/rest"
)

// helpsThrough returns a function that reports whether a sale helps through a gate. Any may, while there is no gate.
func (s *Handlers) helpsThrough(gate json.RawMessage) func(model.Sale) bool {
	return func(sale model.Sale) bool { return len(gate) == 0 || plans.SoldBy(sale).Helps(s.Offers.Parsed(gate)) }
}

func unhelpfulSale(sale model.Sale) string {
	return fmt.Sprintf("viewers are not offered the sale %s, because its pass %.60q would not let them watch", evm.Checksum(sale.Contract), sale.PassName)
}

// review returns the plans that viewers are shown, and tells the creator what they are not shown.
func (s *Handlers) review(ctx context.Context, o model.Offer, stored []model.SaleRef, gate json.RawMessage) ([]model.OfferPlan, []rest.Warning) {
	refs := plans.Sales(o)
	for _, ref := range stored {
		if !slices.Contains(refs, ref) {
			refs = append(refs, ref)
		}
	}

	seen, err := s.readSales(ctx, refs)
	warnings := s.unhelpful(refs, seen, gate)
	if err != nil {
		warnings = append(warnings, rest.Warning{Detail: "the plans lack the sales on the chain, because no watcher could read them"})
	}

	shown := plans.Resolve(o, s.Offers.Parsed(gate), func(ref model.SaleRef) (model.Sale, bool) {
		sale, isKnown := seen[ref]
		return sale, isKnown
	})
	if shown.Omitted > 0 {
		warnings = append(warnings, rest.Warning{Detail: fmt.Sprintf("viewers are shown only the first %d plans: end some prices", plans.Max)})
	}
	return shown.Plans, warnings
}

// unhelpful warns of the open sales that do not help through a gate.
func (s *Handlers) unhelpful(refs []model.SaleRef, seen map[model.SaleRef]model.Sale, gate json.RawMessage) (out []rest.Warning) {
	helps := s.helpsThrough(gate)
	for _, ref := range refs {
		if seen[ref].Open && !helps(seen[ref]) {
			out = append(out, rest.Warning{Detail: unhelpfulSale(seen[ref])})
		}
	}
	return out
}

// GateWarnings tells a creator what a new gate means for the sales of a video.
func (s *Handlers) GateWarnings(ctx context.Context, before model.Video, gate json.RawMessage) []rest.Warning {
	if len(gate) == 0 || bytes.Equal(before.Gate, gate) {
		return nil
	}
	return s.lostPlans(ctx, before, gate)
}

// lostPlans reads the chain only for the sales of collections that were not made here.
func (s *Handlers) lostPlans(ctx context.Context, before model.Video, gate json.RawMessage) []rest.Warning {
	was := s.Offers.OfferOf(before)
	if was == nil {
		return nil
	}

	seen := map[model.SaleRef]model.Sale{}
	var unknown []model.SaleRef
	for _, ref := range plans.Sales(*was) {
		sale, isKnown := s.Offers.ManagedSale(ref)
		seen[ref] = sale
		if !isKnown {
			unknown = append(unknown, ref)
		}
	}
	read, _ := s.readSales(ctx, unknown) // the gate stands without this advice
	maps.Copy(seen, read)

	out := s.unhelpful(plans.Sales(*was), seen, gate)
	for _, p := range was.Plans {
		if detail := pageWarning(p, s.Offers.Parsed(before.Gate), s.Offers.Parsed(gate)); detail != "" {
			out = append(out, rest.Warning{Detail: detail})
		}
	}
	return out
}

// pageWarning says what a new gate means for a price by card or a link; empty if nothing.
func pageWarning(p model.OfferPlan, before, after model.Gate) string {
	kept := after.Rule.Contracts()
	dropsPass := slices.ContainsFunc(before.Rule.Contracts(), func(pass model.TokenRef) bool { return !slices.Contains(kept, pass) })
	switch {
	case after.Public:
	case p.Kind == model.CardPlan && !plans.GoodsOf(p).HelpsByCard(after):
		return fmt.Sprintf("viewers are not offered %.60q for %s, because it would not let them watch", p.PassName, p.Price)
	case p.Kind == model.LinkPlan && p.Pass.IsZero() && dropsPass:
		return fmt.Sprintf("viewers are still sent to %.200s: check that it sells a pass of the new gate", p.URL)
	}
	return ""
}
