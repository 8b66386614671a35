package shop

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// maxListedSales bounds the sales that one request reads from the chain.
const maxListedSales = 64

// passSale is a sale as its creator follows it.
type passSale struct {
	Contract string `json:"contract"`
	passes.Terms
	State   string `json:"state"` // awaiting_wallet, preparing, open, sold_out, ending, over or failed
	Detail  string `json:"detail,omitempty"`
	Sold    uint32 `json:"sold"`
	Balance string `json:"balance_wei,omitempty"`
	Offers  int    `json:"offers"` // how many videos offer it

	TokenBalance string `json:"balance,omitempty"`

	Deploy       *Transaction `json:"deploy,omitempty"`
	Transactions *SaleActions `json:"transactions,omitempty"`
}

func passSaleOf(own passes.Sale) passSale {
	out := passSale{Contract: evm.Checksum(own.Contract), Terms: own.Terms, Detail: own.Detail, Sold: own.Sold}
	switch {
	case own.State == passes.Failed:
		out.State = "failed"
	case own.Closed:
		out.State = "over"
	case own.Ending:
		out.State = "ending"
	case own.ByCreator && own.State == passes.Waiting:
		out.State = "awaiting_wallet"
	default:
		out.State = "preparing" // until a watcher has seen it
	}
	return out
}

// withChain adds what a watcher has read about a sale.
func (s *Handlers) withChain(out passSale, seen model.Sale) passSale {
	actions := s.Cluster.SaleActions(seen)
	out.Contract, out.Sold, out.Balance, out.Transactions = evm.Checksum(seen.Contract), seen.Sold, seen.Balance, &actions
	terms := passes.TermsOf(seen)
	terms.FirstID = out.FirstID
	out.Terms, out.TokenBalance = terms, seen.TokenBalance
	switch {
	case seen.Sold >= seen.Supply:
		out.State = "sold_out"
	case out.State == "failed" || out.State == "over" || out.State == "ending":
	case seen.Open:
		out.State = "open"
	case seen.CanMint || seen.Ended || seen.Sold > 0 || out.State == "":
		out.State = "over"
	default:
		out.State = "preparing"
	}
	return out
}

// readSales reads sales through a watcher, and tells the collections what it has seen.
func (s *Handlers) readSales(ctx context.Context, refs []model.SaleRef) (map[model.SaleRef]model.Sale, error) {
	out := map[model.SaleRef]model.Sale{}
	for some := range slices.Chunk(refs, maxOfferSales) {
		sales, err := s.Cluster.Sales(ctx, some, model.Wallet{})
		if err != nil {
			return nil, err
		}
		s.observe(sales)
		for _, seen := range sales {
			out[seen.SaleRef] = seen
		}
	}
	return out, nil
}

func (s *Handlers) observe(sales []model.Sale) {
	if s.Passes != nil {
		for _, seen := range sales {
			s.Passes.Sales.Observe(seen)
		}
	}
}

// listPassSales answers GET /v1/passes/{contract}/sales?chain= with the sales that were made here, newest first,
// and those that the videos of the pass offer. Those for a token have a list of their own.
func (s *Handlers) listPassSales(w http.ResponseWriter, r *http.Request, pass model.TokenRef) error {
	var refs []model.SaleRef
	known, offers := map[model.SaleRef]passSale{}, map[model.SaleRef]int{}
	if s.isOwn(pass) {
		for _, one := range s.Passes.Sales.Of(pass.Contract) {
			ref := model.SaleRef{Chain: pass.Chain, Contract: one.Contract}
			refs, known[ref] = append(refs, ref), passSaleOf(one)
		}
	}

	for _, v := range s.Cluster.PassVideos(pass) {
		for _, ref := range v.Offer.Sales {
			if offers[ref]++; ref.Chain == pass.Chain && len(refs) < maxListedSales && !slices.Contains(refs, ref) {
				refs = append(refs, ref)
			}
		}
	}

	seen, err := s.readSales(r.Context(), refs)
	if err != nil {
		return err
	}

	var forCoins, forTokens []passSale
	for _, ref := range refs {
		one := known[ref]
		if seen[ref].Pass == pass.Contract {
			one = s.withChain(one, seen[ref])
		}
		one.Offers = offers[ref]
		switch {
		case one.State == "":
		case one.TokenPrice.IsZero():
			forCoins = append(forCoins, one)
		default:
			forTokens = append(forTokens, one)
		}
	}
	return rest.SendListWith(w, "sales", forCoins, "", map[string]any{"token_sales": rest.Listed(forTokens)})
}

// sellPasses answers POST /v1/passes/{contract}/sales.
func (s *Handlers) sellPasses(w http.ResponseWriter, r *http.Request, c passes.Collection) error {
	in := struct {
		saleTerms
		ByWallet bool `json:"by_wallet"`
	}{saleTerms: defaultTerms()}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}

	terms, err := s.termsOf(r.Context(), c.Chain, in.saleTerms, c.Lasts)
	if err != nil {
		return err
	}

	made, data, err := s.Passes.Sales.Sell(r.Context(), c.Contract,
		passes.NewSale{Terms: terms, ByCreator: in.ByWallet, Key: saleKey(r)})
	if err != nil {
		return err
	}

	out := passSaleOf(made)
	detail := map[string]string{"contract": c.Contract.String(), "sale": out.Contract, "creator": made.Creator.String()}
	if price := made.TokenPrice; price.IsZero() {
		detail["price_wei"] = made.Price
	} else {
		detail["price"] = evm.TokenAmount(price.Amount, price.Currency)
	}

	rest.NoteDetail(r, detail)
	if out.State == "awaiting_wallet" {
		deploy := s.Cluster.SaleDeployment(c.Chain, data)
		out.Deploy = &deploy
	}
	return rest.Send(w, http.StatusAccepted, out)
}

// endPassSale answers POST /v1/passes/{contract}/sales/{sale}:end.
func (s *Handlers) endPassSale(w http.ResponseWriter, r *http.Request, c passes.Collection) error {
	at, err := rest.WalletOf("sale", r.PathValue("sale"))
	if err != nil {
		return err
	}

	notePass(r, c.Contract, "sale", at.String())
	if err := s.Passes.Sales.EndSale(c.Contract, at); err != nil {
		return err
	}

	ended := model.SaleRef{Chain: c.Chain, Contract: at}
	pass := refOf(c)
	withdraw := func(sales []model.SaleRef) []model.SaleRef {
		return slices.DeleteFunc(sales, func(ref model.SaleRef) bool { return ref == ended })
	}

	// The pass comes first, so that videos which inherit its sales get none of their own.
	if _, err := s.Offers.EditOffer(r.Context(), catalog.OfPass(pass), func(o *model.Offer) { o.Sales = withdraw(o.Sales) }); err != nil {
		return err
	}
	if _, err := s.editOffers(r.Context(), pass, withdraw); err != nil {
		return err
	}
	return rest.Send(w, http.StatusAccepted, struct{}{})
}

// offerPassSale answers POST /v1/passes/{contract}/sales/{sale}:offer?chain=. It adds the sale to the offer of each
// video of the pass, and to that of the pass for later videos.
func (s *Handlers) offerPassSale(w http.ResponseWriter, r *http.Request, pass model.TokenRef) error {
	at, err := rest.WalletOf("sale", r.PathValue("sale"))
	if err != nil {
		return err
	}

	notePass(r, pass.Contract, "sale", at.String())
	ref := model.SaleRef{Chain: pass.Chain, Contract: at}
	if sales, err := s.salesOf(r.Context(), []model.SaleRef{ref}); err != nil {
		return err
	} else if len(sales) == 0 || sales[0].Pass != pass.Contract {
		return fault.New("origin/api/shop.offerPassSale", fault.NotFound, "no sale of this pass is at %s", evm.Checksum(at))
	}

	full, finished := 0, s.finishedSales(r.Context())
	added, err := s.editOffers(r.Context(), pass, func(sales []model.SaleRef) []model.SaleRef {
		if slices.Contains(sales, ref) {
			return sales
		}
		if len(sales) >= maxOfferSales {
			sales = slices.DeleteFunc(sales, finished)
		}
		if len(sales) >= maxOfferSales {
			full++
			return sales
		}
		return append(sales, ref)
	})
	if err == nil {
		err = s.addToPassOffer(r.Context(), pass, ref, finished)
	}
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, map[string]int{"added": added, "full": full})
}

// addToPassOffer adds a sale to the offer that later videos inherit, if that has room or a finished sale to drop.
func (s *Handlers) addToPassOffer(ctx context.Context, pass model.TokenRef, sale model.SaleRef, finished func(model.SaleRef) bool) error {
	// The chain is read before the edit, during which the catalog takes no other write.
	isOver := map[model.SaleRef]bool{}
	if sales := s.Offers.SharedOffer(catalog.OfPass(pass)).Sales; len(sales) >= maxOfferSales {
		for _, ref := range sales {
			isOver[ref] = finished(ref)
		}
	}
	_, err := s.Offers.EditOffer(ctx, catalog.OfPass(pass), func(o *model.Offer) {
		o.Sales = slices.DeleteFunc(o.Sales, func(ref model.SaleRef) bool { return isOver[ref] })
		o.Add(model.Offer{Sales: []model.SaleRef{sale}})
	})
	return err
}

// finishedSales returns a function that reports whether a sale is over and has no money left. It reads each once.
func (s *Handlers) finishedSales(ctx context.Context) func(model.SaleRef) bool {
	known := map[model.SaleRef]bool{}
	return func(ref model.SaleRef) bool {
		if _, ok := known[ref]; !ok {
			seen, err := s.readSales(ctx, []model.SaleRef{ref})
			known[ref] = err == nil && !seen[ref].Open && cmp.Or(seen[ref].Balance, seen[ref].TokenBalance) == "0"
		}
		return known[ref]
	}
}

// editOffers changes the sales that the videos of a pass offer, and returns how many videos that changed.
func (s *Handlers) editOffers(
	ctx context.Context, pass model.TokenRef, edit func([]model.SaleRef) []model.SaleRef,
) (changed int, err error) {
	for _, v := range s.Cluster.PassVideos(pass) {
		offer := &model.Offer{URL: v.Offer.URL, Words: v.Offer.Words, Sales: edit(slices.Clone(v.Offer.Sales))}
		if slices.Equal(offer.Sales, v.Offer.Sales) {
			continue
		}
		if offer.URL == "" && len(offer.Sales) == 0 {
			offer = nil
		}
		if _, err := s.Videos.SetOffer(ctx, v.ID, offer); err == nil {
			changed++
		} else if fault.KindOf(err) != fault.NotFound {
			return changed, err
		}
	}
	return changed, nil
}
