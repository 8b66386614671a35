package shop

import (
	"cmp"
	"context"
	"math"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// orderWait is how long an answer about an order waits for its transaction. Shops give their webhooks five seconds.
const orderWait = 3 * time.Second

// orderBody is an order as the team sees it.
type orderBody struct {
	passes.Order
	CanStillWatch bool `json:"can_still_watch,omitempty"` // it is cancelled, but its burn waits or has failed
	Unknown       bool `json:"unknown,omitempty"`         // only a cancellation has named it
	*mail.Status       // nil unless its link was to be sent by email
}

// orderOf describes an order to the caller. sent has the names and addresses of the request.
func (s *Handlers) orderOf(r *http.Request, o passes.Order, sent ...string) orderBody {
	status := s.mailStatus(o) // it depends on the address
	o.Name, o.Email = disclose(r, o.Name, sent...), disclose(r, o.Email, sent...)
	return orderBody{
		Order:         o,
		CanStillWatch: o.Phase == passes.PhaseBurning || o.Phase == passes.PhaseNotBurnt,
		Unknown:       !o.HadLink && o.Wallet.IsZero(),
		Status:        status,
	}
}

func (s *Handlers) mailStatus(o passes.Order) *mail.Status {
	if s.Mail == nil {
		return nil
	}
	return s.Mail.StatusOf(o)
}

// claimLink is an order with its link.
type claimLink struct {
	orderBody
	URL     string `json:"url"`
	Warning string `json:"warning,omitempty"`
}

func (s *Handlers) linkOf(r *http.Request, o passes.Order, sent ...string) claimLink {
	return claimLink{orderBody: s.orderOf(r, o, sent...), URL: s.PageURL(r) + "claim#" + o.Secret}
}

type newLinkRequest struct {
	passes.NewOrder
	Mail    string    `json:"mail"`
	Until   time.Time `json:"paid_until"`
	Deliver string    `json:"deliver"`
}

// makeClaimLink answers POST /v1/passes/{contract}/claim_links {order_id, name, email, mail, lasts_seconds or
// paid_until, again, deliver, language}.
func (s *Handlers) makeClaimLink(w http.ResponseWriter, r *http.Request, contract model.Address, in newLinkRequest) error {
	if !in.Until.IsZero() {
		if in.Lasts != 0 || in.Until.After(time.Now().AddDate(99, 0, 0)) {
			return fault.At("origin/api/shop.makeClaimLink", fault.Invalid, "/paid_until", "want a time within 99 years, and no lasts_seconds")
		}
		in.PaidUntil = in.Until.UTC().Truncate(time.Second)
	}

	address := strings.TrimSpace(in.Mail)
	if address != "" {
		if err := s.checkRecipient(address); err != nil {
			return err
		}
		in.Email = address
	}

	id, err := s.linkableOrder(r, contract, in.ID)
	if err != nil {
		return err
	}

	in.ID = id
	delivers, err := s.wantsDelivery(contract, "/deliver", in.Deliver)
	if err != nil {
		return err
	}
	if known, _ := s.Passes.Orders.With(contract, id); delivers && s.checkRecipient(cmp.Or(strings.TrimSpace(in.Email), known.Email, id)) != nil {
		return fault.At("origin/api/shop.makeClaimLink", fault.Invalid, "/email", "delivery to an account needs the buyer's email address")
	}

	if in.Again && in.Lasts == 0 && in.PaidUntil.IsZero() {
		in.PaidUntil = s.Cards.OwedUntil(contract, in.ID)
	}
	made, err := s.Passes.Orders.Links(contract, account.CallerOf(r.Context()).Maker(), in.NewOrder)
	if err == nil && delivers {
		made, err = s.deliver(contract, made)
	}
	if err != nil {
		return err
	}

	// A shop repeats its webhooks, also after a refund or an erasure, or after the creator has replaced the link.
	if address != "" && canBeMailed(made[0]) && !made[0].Withheld && !isErased(made[0]) {
		if made[0].Replaced { // it keeps the address that the creator gave it
			address = ""
		}
		if made[0], err = s.mailLink(r, contract, in.ID, address, false); err != nil {
			return err
		}
	}

	notePass(r, contract, "token_id", made[0].Token)
	out := s.linkOf(r, made[0], in.ID, in.Name, in.Email)
	if made[0].State == passes.OrderOpen {
		out.Warning = s.Passes.Payments.LinksWarning(contract)
	}
	return rest.Send(w, http.StatusOK, out)
}

type orderRequest struct {
	ID string `json:"order_id"`
}

type cancelRequest struct {
	orderRequest
	KeepMoney bool `json:"keep_money"`
}

// cancelClaimLink answers POST /v1/passes/{contract}/claim_links:cancel {order_id, keep_money}.
func (s *Handlers) cancelClaimLink(w http.ResponseWriter, r *http.Request, contract model.Address, in cancelRequest) (err error) {
	id, refunded := s.Cards.PassOrder(contract, in.ID), ""
	if !in.KeepMoney {
		if refunded, err = s.refundPass(r, contract, id, model.Wallet{}); err != nil {
			return err
		}
	}

	ctx, cancel := context.WithTimeout(r.Context(), orderWait)
	defer cancel()
	o, err := s.Passes.Orders.Cancel(ctx, contract, id)
	if err != nil {
		return err
	}

	if refunded != "" {
		o.Detail = cmp.Or(o.Detail, "refunded "+refunded)
	}
	notePass(r, contract, "token_id", o.Token)
	return rest.Send(w, http.StatusOK, s.orderOf(r, o, in.ID))
}

// replaceClaimLink answers POST /v1/passes/{contract}/claim_links:replace {order_id}.
func (s *Handlers) replaceClaimLink(w http.ResponseWriter, r *http.Request, contract model.Address, in orderRequest) error {
	id, err := s.linkableOrder(r, contract, in.ID)
	if err != nil {
		return err
	}

	o, err := s.Passes.Orders.Replace(contract, account.CallerOf(r.Context()).Maker(), id)
	if err != nil {
		return err
	}

	notePass(r, contract, "token_id", o.Token)
	return rest.Send(w, http.StatusOK, s.linkOf(r, o, in.ID))
}

type eraseRequest struct {
	Token string `json:"token_id"`
}

// eraseClaimLink answers POST /v1/passes/{contract}/claim_links:erase {token_id}.
func (s *Handlers) eraseClaimLink(w http.ResponseWriter, r *http.Request, contract model.Address, in eraseRequest) error {
	err := s.Passes.Buyers.EraseOrder(contract, in.Token)
	if err == nil {
		notePass(r, contract, "token_id", in.Token)
	}
	return rest.NoContent(w, err)
}

// listClaimLinks answers GET /v1/passes/{contract}/claim_links?q=&state=&mail_state=, newest first and without the links.
func (s *Handlers) listClaimLinks(w http.ResponseWriter, r *http.Request, contract model.Address) error {
	size, token, err := rest.PageQuery(r, "q", "state", "mail_state")
	if err != nil {
		return err
	}

	all, err := s.Passes.Orders.Of(contract)
	if err != nil {
		return err
	}

	counts, q, state := map[passes.OrderState]int{}, r.URL.Query().Get("q"), r.URL.Query().Get("state")
	mailCounts, mailState := map[mail.State]int{}, mail.State(r.URL.Query().Get("mail_state"))
	all = slices.DeleteFunc(all, func(o passes.Order) bool {
		counts[o.State]++
		var sent mail.State
		if status := s.mailStatus(o); status != nil {
			sent = status.State
			mailCounts[sent]++
		}
		if mailState != "" && mailState != sent {
			return true
		}
		return (state != "" && state != string(o.State)) || (o.Token != q && !matches(q, o.Wallet, o.ID, o.Name, o.Email))
	})
	page, next, err := rest.PageOf(all, size, token, func(o passes.Order) string {
		return strconv.FormatInt(math.MaxInt64-o.CreatedAt.UnixNano(), 10) + o.Token
	})
	if err != nil {
		return err
	}

	orders := make([]orderBody, len(page))
	for i, o := range page {
		orders[i] = s.orderOf(r, o)
	}

	more := map[string]any{"counts": counts}
	if len(mailCounts) > 0 {
		more["mail_counts"] = mailCounts
	}
	return rest.SendListWith(w, "claim_links", orders, next, more)
}
