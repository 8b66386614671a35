package shop

import (
	"cmp"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/fairshare"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/cards"
)

func (s *Handlers) sellsByCard() error {
	if s.Cards == nil {
		return fault.New("origin/api/shop.sellsByCard", fault.NotFound, "this origin does not sell by card")
	}
	return nil
}

// byLink is the delivery of a purchase as an unused claim link.
const byLink = "link"

type checkoutRequest struct {
	Sale        string `json:"sale"`
	Video       string `json:"video"`
	Series      string `json:"series"`
	Earlier     string `json:"earlier"`
	Alternative string `json:"alternative"`
	Replaces    string `json:"replaces"`
	Another     bool   `json:"another"`
	recipientBody
}

// startCheckout answers POST /v1/checkouts {sale, video, series, earlier, alternative, replaces, another} with a recipient
// as for a claim, or with deliver: "link" for none.
func (s *Handlers) startCheckout(w http.ResponseWriter, r *http.Request, in checkoutRequest) (err error) {
	n := cards.NewCheckout{Sale: in.Sale, Earlier: in.Earlier, Replaces: in.Replaces, Client: fairshare.Client(r.RemoteAddr).String()}
	n.Alternative = in.Alternative
	n.IsAnother = in.Another
	n.Language = languageOf(r)
	if len(in.Video) <= rest.MaxID { // it only decides which video is listed first
		n.Video = model.VideoID(in.Video)
	}
	if len(in.Series) <= rest.MaxID {
		n.Series = model.SeriesID(in.Series)
	}

	switch {
	case in.recipientBody == (recipientBody{Deliver: byLink}):
		n.AsLink = true
	case in.Deliver == byLink:
		err = fault.At("origin/api/shop.startCheckout", fault.Invalid, "/deliver", "a link is bought without a wallet or a passkey")
	case in.Replaces == "" || in.recipientBody != (recipientBody{}):
		n.To, err = s.recipientOf(r, in.recipientBody)
	}
	if err != nil {
		return err
	}

	if err := s.checkStock(in.Sale); err != nil {
		return err
	}

	out, err := s.Cards.Checkout(r.Context(), n)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, out)
}

// checkStock refuses a price that is not on sale.
func (s *Handlers) checkStock(sale string) error {
	price, err := s.Cards.Plan(sale)
	if err != nil {
		return err
	}

	stock, err := s.Offers.StockOf(price)
	if stock == catalog.Gone {
		return fault.At("origin/api/shop.checkStock", fault.Conflict, "/sale", "the pass is not on sale while it, or one of its courses, has no videos")
	}
	return err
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
