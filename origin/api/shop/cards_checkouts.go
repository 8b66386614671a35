package shop

import (
	"cmp"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/net/fairshare"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/cards"
)

func (s *Handlers) sellsByCard() error {
	if s.Cards == nil {
		return fault.New("origin/api/shop.sellsByCard", fault.NotFound, "this origin does not sell by card")
	}
	return nil
}

// shopBody is what anybody who knows a sale's id may learn. It names no video.
type shopBody struct {
	Pass          string      `json:"pass_name"`
	Contract      string      `json:"contract"`
	Picture       []byte      `json:"picture,omitempty"`
	Prices        []shopPrice `json:"prices"`
	Now           time.Time   `json:"now"`
	SoldOut       bool        `json:"sold_out,omitempty"`
	Paused        bool        `json:"paused,omitempty"`
	Test          bool        `json:"test,omitempty"`
	PortalURL     string      `json:"portal_url,omitempty"`
	PasskeyDomain string      `json:"passkey_domain,omitempty"`
}

type shopPrice struct {
	Sale string `json:"sale"`
	cards.Terms
}

type saleRequest struct {
	Sale string `json:"sale"`
}

// readCardSale answers POST /v1/checkouts:readSale {sale}, so that nobody makes a passkey in vain.
func (s *Handlers) readCardSale(w http.ResponseWriter, _ *http.Request, in saleRequest) error {
	shop, err := s.Cards.Shop(in.Sale)
	if err != nil {
		return err
	}

	out := shopBody{Pass: shop.Collection.Name, Contract: evm.Checksum(shop.Collection.Contract), Prices: []shopPrice{},
		SoldOut: shop.SoldOut, Paused: shop.Paused, Test: shop.Test, PortalURL: shop.PortalURL, Now: shop.Now.UTC().Truncate(time.Second)}
	for _, sale := range shop.Sales {
		out.Prices = append(out.Prices, shopPrice{sale.ID, sale.Terms})
	}

	out.Picture, _ = s.Labels.Picture(shop.Collection.Contract) // the page works without one
	out.PasskeyDomain = s.passkeyDomain()
	return rest.Send(w, http.StatusOK, out)
}

type checkoutRequest struct {
	Sale     string `json:"sale"`
	Video    string `json:"video"`
	Earlier  string `json:"earlier"`
	Replaces string `json:"replaces"`
	recipientBody
}

// startCheckout answers POST /v1/checkouts {sale, video, earlier, replaces} with a recipient as for a claim.
func (s *Handlers) startCheckout(w http.ResponseWriter, r *http.Request, in checkoutRequest) (err error) {
	n := cards.NewCheckout{Sale: in.Sale, Earlier: in.Earlier, Replaces: in.Replaces, Client: fairshare.Client(r.RemoteAddr).String()}
	if len(in.Video) <= rest.MaxID { // it only decides which video is listed first
		n.Video = model.VideoID(in.Video)
	}

	if in.Replaces == "" || in.recipientBody != (recipientBody{}) {
		n.To, err = s.recipientOf(in.recipientBody)
	}
	if err != nil {
		return err
	}

	out, err := s.Cards.Checkout(r.Context(), n)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, out)
}

type receiptRequest struct {
	Secret string `json:"secret"`
}

// readCheckout answers POST /v1/checkouts:read {secret}.
func (s *Handlers) readCheckout(w http.ResponseWriter, r *http.Request, in receiptRequest) error {
	out, err := s.Cards.Receipt(r.Context(), in.Secret)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, out)
}

// takeStripeEvent answers POST /v1/cards/webhook.
func (s *Handlers) takeStripeEvent(w http.ResponseWriter, r *http.Request) error {
	body, err := rest.ReadBody(w, r)
	if err = cmp.Or(s.sellsByCard(), err); err != nil {
		return err
	}
	return rest.NoContent(w, s.Cards.Webhook(r.Header.Get("Stripe-Signature"), body))
}
