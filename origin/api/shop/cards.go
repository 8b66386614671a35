package shop

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strconv"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/cards"
)

type cardsBody struct {
	cards.Status
	StandIn bool `json:"stand_in,omitempty"`
}

// getCards answers GET /v1/cards.
func (s *Handlers) getCards(w http.ResponseWriter, _ *http.Request) error {
	out := cardsBody{StandIn: s.StripeStandIn}
	if s.Cards != nil {
		out.Status = s.Cards.Status()
	}
	return rest.Send(w, http.StatusOK, out)
}

// connectCards answers PUT /v1/cards {key, force}.
func (s *Handlers) connectCards(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Key   string `json:"key"`
		Force bool   `json:"force"`
	}
	if err := s.whoPays(); err != nil {
		return err
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}

	who := account.CallerOf(r.Context())
	if err := s.Money.Allow(who); err != nil {
		return err
	}
	if err := s.Cards.Connect(r.Context(), in.Key, who.Actor(), in.Force); err != nil {
		return err
	}

	if a := s.Cards.Status().Account; a != nil {
		payee, _ := s.Cards.Payee()
		rest.NoteDetail(r, map[string]string{"account": a.Name, "live": strconv.FormatBool(a.Live), "payee": payee.Description})
	}
	return s.getCards(w, r)
}

// setCardOptions answers PATCH /v1/cards with the fields of CardOptionChanges.
func (s *Handlers) setCardOptions(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		CancelPage     rest.Optional[bool]   `json:"cancel_page"`
		WithdrawalPage rest.Optional[bool]   `json:"withdrawal_page"`
		YearlyNotice   rest.Optional[bool]   `json:"yearly_notice"`
		Consent        rest.Optional[bool]   `json:"consent"`
		ConsentText    rest.Optional[string] `json:"consent_text"`
		Invoices       rest.Optional[bool]   `json:"invoices"`
	}
	if err := s.whoPays(); err != nil {
		return err
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}

	detail := map[string]string{}
	err := s.Cards.SetOptions(r.Context(), func(o *cards.Options) {
		set := func(name string, option *bool, change rest.Optional[bool]) {
			if change.Given {
				*option = change.Value
				detail[name] = strconv.FormatBool(change.Value)
			}
		}
		set("cancel_page", &o.CancelPage, in.CancelPage)
		set("withdrawal_page", &o.WithdrawalPage, in.WithdrawalPage)
		set("yearly_notice", &o.YearlyNotice, in.YearlyNotice)
		set("consent", &o.Consent, in.Consent)
		set("invoices", &o.Invoices, in.Invoices)
		if in.ConsentText.Given {
			o.ConsentText = in.ConsentText.Value
			detail["consent_text"] = in.ConsentText.Value
		}
	})
	if err != nil {
		return err
	}

	rest.NoteDetail(r, detail)
	if err := s.Offers.PricesChanged(); err != nil { // edges then also read the footer again
		return err
	}
	return s.getCards(w, r)
}

// disconnectCards answers DELETE /v1/cards?force=.
func (s *Handlers) disconnectCards(w http.ResponseWriter, r *http.Request) error {
	if err := s.whoPays(); err != nil {
		return err
	}
	if err := s.Cards.Disconnect(r.Context(), r.URL.Query().Get("force") == "true"); err != nil {
		return err
	}
	return rest.NoContent(w, s.Offers.PricesChanged())
}

// listCardOrders answers GET /v1/card_orders?pass=&state=&token_id=&attention=.
func (s *Handlers) listCardOrders(w http.ResponseWriter, r *http.Request) error {
	query := r.URL.Query()
	size, token, err := rest.PageQuery(r, "pass", "state", "token_id", "attention")
	pass, bad := rest.OptionalWallet("pass", query.Get("pass"))
	if err = cmp.Or(err, bad); err != nil {
		return err
	}
	state := cards.State(query.Get("state"))
	if !slices.Contains([]cards.State{"", cards.Paid, cards.Fulfilled, cards.Unfulfilled, cards.Refunded, cards.Disputed}, state) {
		return fault.At("origin/api/shop.listCardOrders", fault.Invalid, "state", "%.20q: want paid, fulfilled, unfulfilled, refunded or disputed", state)
	}
	attention, err := strconv.ParseBool(cmp.Or(query.Get("attention"), "false"))
	if err != nil {
		return fault.At("origin/api/shop.listCardOrders", fault.Invalid, "attention", "want true or false")
	}

	var all []cards.Order
	if s.Cards != nil {
		all = s.Cards.Orders(cards.Filter{Contract: pass, State: state, Token: query.Get("token_id"), NeedsAttention: attention})
	}
	page, next, err := rest.PageOf(all, size, token, func(o cards.Order) string { return fmt.Sprint(math.MaxInt64-o.CreatedAt.Unix(), o.ID) })
	if err != nil {
		return err
	}
	return rest.SendListWith(w, "card_orders", page, next, map[string]any{"total": len(all)})
}

// changeCardOrder answers POST /v1/card_orders/{order}:refund, :settle, :stopRenewing and :dismiss.
func (s *Handlers) changeCardOrder(change func(*cards.Service, context.Context, string) (cards.Order, error)) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if err := s.whoPays(); err != nil {
			return err
		}
		o, err := change(s.Cards, r.Context(), r.PathValue("order"))
		if err != nil {
			return err
		}
		rest.NoteDetail(r, map[string]string{"contract": o.Contract.String(), "token_id": o.Token, "amount": o.Amount.String()})
		return rest.Send(w, http.StatusOK, o)
	}
}
