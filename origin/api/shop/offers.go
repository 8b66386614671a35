package shop

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/net/weburl"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
)

const (
	maxOfferURL   = 2000 // bytes
	maxOfferWords = 200  // characters
	maxOfferSales = model.MaxOfferSales
)

// offerFields are the fields of an offer in the body of a request.
type offerFields struct {
	URL   rest.Optional[string] `json:"url"`
	Words rest.Optional[string] `json:"words"`
	Sales rest.Optional[[]struct {
		Chain    model.ChainID `json:"chain"`
		Contract string        `json:"contract"`
	}] `json:"sales"`

	// These are ignored, so that an offer can be sent back as it was read.
	Inherited []string        `json:"inherited"`
	Plans     json.RawMessage `json:"plans"`
	Warnings  json.RawMessage `json:"warnings"`
}

func (in offerFields) offer() (model.Offer, error) {
	offer := model.Offer{URL: weburl.Complete(in.URL.Value), Words: strings.TrimSpace(in.Words.Value)}
	for i, given := range in.Sales.Value {
		a, err := evm.ParseAddress(given.Contract)
		if err != nil {
			return offer, rest.Below(fmt.Sprintf("/sales/%d/contract", i), err)
		}
		offer.Sales = append(offer.Sales, model.SaleRef{Chain: given.Chain, Contract: a})
	}
	return offer, nil
}

type offerAnswer struct {
	*model.Offer
	Inherited []string       `json:"inherited,omitempty"`
	Warnings  []rest.Warning `json:"warnings,omitempty"`
}

// putOffer answers PUT /v1/videos/{video}/offer {url, words, sales}.
func (s *Handlers) putOffer(w http.ResponseWriter, r *http.Request, id model.VideoID, in offerFields) error {
	offer, err := in.offer()
	if err != nil {
		return err
	}
	if err := checkOffer(offer); err != nil {
		return err
	}

	v, err := s.Videos.Get(r.Context(), id)
	if err != nil {
		return err
	}
	if err := s.checkTestOffer(v, offer.Sales); err != nil {
		return err
	}

	sales, warnings, err := s.checkSales(r.Context(), offer.Sales, s.helpsThrough(v.Gate))
	if err != nil {
		return err
	}

	rest.NoteDetail(r, offerDetail(offer, sales))
	if err := s.Money.NoteOffer(account.CallerOf(r.Context()), *cmp.Or(v.Offer, &model.Offer{}), offer, sales); err != nil {
		return err
	}

	v, err = s.Videos.SetOffer(r.Context(), id, &offer)
	if err != nil {
		return err
	}
	rest.SetETag(w, etag.OfVideo(v))
	return rest.Send(w, http.StatusOK, offerAnswer{Offer: v.Offer, Warnings: warnings})
}

// offerDetail tells the audit log where an offer sends money.
func offerDetail(o model.Offer, read []model.Sale) map[string]string {
	var sales, payees []string
	for _, ref := range o.Sales {
		sales = append(sales, ref.Contract.String())
	}
	for _, sale := range read {
		payees = append(payees, sale.Creator.String())
	}

	detail := map[string]string{"url": o.URL, "sales": strings.Join(sales, ","), "creators": strings.Join(payees, ",")}
	maps.DeleteFunc(detail, func(_, value string) bool { return value == "" })
	return detail
}

// checkOffer checks what a creator shows to refused viewers.
func checkOffer(o model.Offer) error {
	const op = "origin/api/shop.checkOffer"
	u, err := url.Parse(o.URL)
	switch {
	case o.URL == "" && len(o.Sales) == 0:
		return fault.At(op, fault.Invalid, "/url", "give a url, sales or both; DELETE removes the offer")
	case o.URL == "" && o.Words != "":
		return fault.At(op, fault.Invalid, "/words", "words requires a url")
	case o.URL != "" && (err != nil || u.Scheme != "https" || u.Host == "" || u.User != nil || len(o.URL) > maxOfferURL):
		return fault.At(op, fault.Invalid, "/url", "%.100q: want a URL that starts with https://, without a password, of at most %d bytes", o.URL, maxOfferURL)
	case len([]rune(o.Words)) > maxOfferWords || strings.ContainsFunc(o.Words, func(r rune) bool { return !unicode.IsPrint(r) }):
		return fault.At(op, fault.Invalid, "/words", "want one line of at most %d characters", maxOfferWords)
	case len(o.Sales) > maxOfferSales:
		return fault.At(op, fault.TooLarge, "/sales", "%d sales, limit %d", len(o.Sales), maxOfferSales)
	}
	for i, sale := range o.Sales {
		if slices.Contains(o.Sales[:i], sale) {
			return fault.At(op, fault.Invalid, fmt.Sprintf("/sales/%d", i), "the sale is listed twice")
		}
	}
	return nil
}

// A creator offers a sale as soon as it is made. Its block may take a moment until watchers have read it.
const (
	saleTries = 10
	saleAgain = 200 * time.Millisecond
)

// salesOf reads sales. If one is missing, salesOf looks again for two seconds.
func (s *Handlers) salesOf(ctx context.Context, refs []model.SaleRef) ([]model.Sale, error) {
	for tries := 1; ; tries++ {
		sales, err := s.Cluster.Sales(ctx, refs, model.Wallet{})
		if err != nil || len(sales) >= len(refs) || tries == saleTries {
			s.observe(sales)
			return sales, err
		}
		select {
		case <-time.After(saleAgain):
		case <-ctx.Done():
			return nil, fault.As("origin/api/shop.salesOf", fault.Unavailable, ctx.Err())
		}
	}
}

// checkSales rejects contracts that are not sales, and warns about sales that cannot sell or do not help. Without a
// watcher it only warns, as for gates.
func (s *Handlers) checkSales(ctx context.Context, refs []model.SaleRef, helps func(model.Sale) bool) ([]model.Sale, []rest.Warning, error) {
	if len(refs) == 0 {
		return nil, nil, nil
	}
	sales, err := s.salesOf(ctx, refs)
	if err != nil {
		return nil, []rest.Warning{{Field: "/sales", Detail: "the sales were not checked because no watcher could read them (" + fault.Public(err) + ")"}}, nil
	}

	var out []rest.Warning
	for i, ref := range refs {
		at := fmt.Sprintf("/sales/%d", i)
		n := slices.IndexFunc(sales, func(s model.Sale) bool { return s.SaleRef == ref })
		switch {
		case n < 0:
			return nil, nil, fault.At("origin/api/shop.checkSales", fault.Invalid, at,
				"there is no sale at %s on chain %d: make one with 'streamgate contract sell'", evm.Checksum(ref.Contract), ref.Chain)
		case !sales[n].CanMint:
			out = append(out, rest.Warning{Field: at,
				Detail: "the sale may not mint passes yet: streamgate contract grant-role " + evm.Checksum(sales[n].Pass) + " minter " + evm.Checksum(ref.Contract)})
		case !sales[n].Open:
			out = append(out, rest.Warning{Field: at, Detail: "the sale is over or sold out"})
		case !helps(sales[n]):
			out = append(out, rest.Warning{Field: at, Detail: unhelpfulSale(sales[n])})
		}
	}
	return sales, out, nil
}

// getOffer answers GET /v1/videos/{video}/offer.
func (s *Handlers) getOffer(w http.ResponseWriter, r *http.Request, id model.VideoID) error {
	v, err := s.Videos.Get(r.Context(), id)
	if err != nil {
		return err
	}
	rest.SetETag(w, etag.OfVideo(v))

	own := *cmp.Or(v.Offer, &model.Offer{})
	offered := *cmp.Or(s.Offers.OfferOf(v), &model.Offer{})
	if own.IsZero() && offered.IsZero() {
		return fault.New("origin/api/shop.getOffer", fault.NotFound, "the video has no offer: PUT one")
	}

	// What is stored stays in the answer even if viewers do not get it, because programs send the answer back.
	out := offerAnswer{Offer: &model.Offer{URL: own.URL, Words: own.Words, Sales: slices.Clone(own.Sales)}}
	if own.URL == "" && offered.URL != "" {
		out.URL, out.Words = offered.URL, offered.Words
		out.Inherited = append(out.Inherited, "url")
	}
	if len(own.Sales) == 0 && len(offered.Sales) > 0 {
		out.Inherited = append(out.Inherited, "sales")
	}
	for _, ref := range offered.Sales {
		if len(out.Sales) < maxOfferSales && !slices.Contains(out.Sales, ref) {
			out.Sales = append(out.Sales, ref)
		}
	}

	out.Plans, out.Warnings = s.review(r.Context(), offered, own.Sales, v.Gate)
	return rest.Send(w, http.StatusOK, out)
}

// deleteOffer answers DELETE /v1/videos/{video}/offer.
func (s *Handlers) deleteOffer(w http.ResponseWriter, r *http.Request, id model.VideoID) error {
	_, err := s.Videos.SetOffer(r.Context(), id, nil)
	return rest.NoContent(w, err)
}

// checkTestOffer refuses sales on real networks in the offer of a test video, whoever sets it.
func (s *Handlers) checkTestOffer(v model.Video, sales []model.SaleRef) error {
	if v.Creator != catalog.TestCreator || s.IsTestChain == nil {
		return nil
	}
	for i, sale := range sales {
		if !s.IsTestChain(sale.Chain) {
			return fault.At("origin/api/shop.checkTestOffer", fault.Forbidden, fmt.Sprintf("/sales/%d/chain", i),
				"chain %d is not a test network, and the video was made with a test key: use a test network such as Sepolia (11155111), or a live video", sale.Chain)
		}
	}
	return nil
}
