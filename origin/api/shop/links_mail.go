package shop

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// needMail returns an error that says what the operator must set up, unless the origin sends email.
func (s *Handlers) needMail() error {
	if !s.Mail.IsOn() {
		return fault.New("origin/api/shop.needMail", fault.Conflict,
			"this origin sends no email: the operator must set origin.mail, or an owner sets up email in the studio")
	}
	return nil
}

// checkRecipient fails unless email can be sent to an address.
func (s *Handlers) checkRecipient(address string) error {
	if _, err := relay.Address(address); err != nil {
		return cmp.Or(s.needMail(), fault.At("origin/api/shop.checkRecipient", fault.Invalid, "/mail", "want one email address"))
	}
	return s.needMail()
}

// canBeMailed reports whether the link of an order leads anywhere.
func canBeMailed(o passes.Order) bool { return !o.IsCancelled() && o.State != passes.OrderEnded }

// isErased reports whether an order has lost its person for good, and so takes no address.
func isErased(o passes.Order) bool { return o.ID == "" }

// mailLink sends the link of an order to an address, or to the one that it has.
func (s *Handlers) mailLink(r *http.Request, contract model.Address, id, address string, again bool) (passes.Order, error) {
	const op = "origin/api/shop.mailLink"
	o, err := s.Passes.Buyers.TrustMailbox(contract, account.CallerOf(r.Context()).Maker(), id, address)
	switch {
	case err != nil:
	case !canBeMailed(o):
		err = fault.New(op, fault.Conflict, "the order is %s, so its link does not work", o.State)
	case s.checkRecipient(o.Email) != nil:
		err = fault.At(op, fault.Invalid, "/mail", "the order has no address to which email can be sent")
	default:
		_, err = s.Mail.SendLinks([]passes.Order{o}, again)
	}
	return o, err
}

type mailRequest struct {
	ID   string `json:"order_id"`
	Mail string `json:"mail"`
}

// mailClaimLink answers POST /v1/passes/{contract}/claim_links:mail {order_id, mail?}.
func (s *Handlers) mailClaimLink(w http.ResponseWriter, r *http.Request, contract model.Address, in mailRequest) error {
	if err := s.needMail(); err != nil {
		return err
	}

	in.Mail = strings.TrimSpace(in.Mail)
	if in.Mail != "" {
		if err := s.checkRecipient(in.Mail); err != nil {
			return err
		}
	}

	id, err := s.linkableOrder(r, contract, in.ID)
	if err != nil {
		return err
	}

	o, err := s.mailLink(r, contract, id, in.Mail, true)
	if err != nil {
		return err
	}

	notePass(r, contract, "token_id", o.Token)
	return rest.Send(w, http.StatusAccepted, s.orderOf(r, o, in.ID, in.Mail))
}

// mailListed sends the unused links of an import, and notes the entries that cannot get theirs. made is nil in a dry run.
// If the import delivers to accounts, their owners are told too.
func (s *Handlers) mailListed(out *importAnswer, matches []passes.Match, made []passes.Order, delivers bool) error {
	// The loop finds these again, but knows the addresses of earlier imports too.
	out.Notes = slices.DeleteFunc(out.Notes, func(n textfile.Note) bool { return n.Reason == walletlist.NoEmail })
	var orders []passes.Order
	for i, listed := range out.Listed {
		o := passes.Order{ID: listed.ID, State: passes.OrderOpen}
		if made != nil {
			o = made[i]
		} else if known := matches[i].Order; known != nil && known.State != passes.OrderEnded {
			o = *known
		}
		if made == nil && !isErased(o) {
			o.Email = cmp.Or(listed.Email, o.Email)
		}
		switch status := s.Mail.StatusOf(o); {
		case o.State != passes.OrderOpen && !(delivers && o.InAccount && canBeMailed(o)), status.IsUnderWayOrSent():
		case o.Withheld: // noticeKeptTerms has added the note
		case s.checkRecipient(o.Email) != nil:
			out.notice(listed.Order, "no email is sent, because it has no address that works")
		default:
			orders = append(orders, o)
		}
	}
	emails := len(orders)
	out.Emails = &emails
	if made == nil {
		return nil
	}
	_, err := s.Mail.SendList(orders)
	return err
}

// reissueClaimLinks answers POST /v1/claim_links:reissue {created_by}. It gives new links to the orders whose links were
// revoked after a theft, and sends them to their buyers.
func (s *Handlers) reissueClaimLinks(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		CreatedBy string `json:"created_by"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	if in.CreatedBy == "" {
		return fault.At("origin/api/shop.reissueClaimLinks", fault.Invalid, "/created_by", "missing, want member:ID, key:ID or admin")
	}
	if err := s.hasLinks(); err != nil {
		return err
	}

	makers := s.Accounts.Through(in.CreatedBy)
	links, emails := 0, 0
	for _, c := range s.Passes.Collections.List() {
		made, err := s.reissue(c.Contract, makers, account.CallerOf(r.Context()).Maker())
		if err != nil {
			return err
		}
		links += len(made)

		made = slices.DeleteFunc(made, func(o passes.Order) bool { return o.Withheld || s.checkRecipient(o.Email) != nil })
		if len(made) == 0 {
			continue
		}
		if _, err := s.Mail.SendLinks(made, false); err != nil {
			return err
		}
		emails += len(made)
	}

	rest.NoteDetail(r, map[string]string{"created_by": in.CreatedBy, "links": strconv.Itoa(links)})
	return rest.Send(w, http.StatusOK, map[string]int{"links": links, "emails": emails})
}

// reissue returns the orders of some makers whose links were revoked, with new links.
func (s *Handlers) reissue(contract model.Address, makers map[string]bool, by account.Maker) ([]passes.Order, error) {
	all, err := s.Passes.Orders.Of(contract)
	if err != nil {
		return nil, err
	}

	var revoked []passes.NewOrder
	for _, o := range all {
		isPaid := o.PaidUntil.IsZero() || o.PaidUntil.After(time.Now()) // a new link would begin another period
		if o.State == passes.OrderEnded && makers[o.Maker.By] && isPaid && !isErased(o) {
			revoked = append(revoked, passes.NewOrder{ID: o.ID})
		}
	}
	if len(revoked) == 0 {
		return nil, nil
	}
	return s.Passes.Orders.Links(contract, by, revoked...)
}

// recoveryByMail reads the member recovery of a request.
func (s *Handlers) recoveryByMail(value string) (bool, error) {
	switch value {
	case "mail":
		return true, s.needMail()
	case "off":
		return false, nil
	}
	return false, fault.At("origin/api/shop.recoveryByMail", fault.Invalid, "/recovery", "%.20q: want mail or off", value)
}

type recoverySetting struct {
	Recovery string `json:"recovery"`
}

// setRecovery answers POST /v1/passes/{contract}:setRecovery {recovery}.
func (s *Handlers) setRecovery(w http.ResponseWriter, r *http.Request, contract model.Address, in recoverySetting) error {
	byMail, err := s.recoveryByMail(in.Recovery)
	if err != nil {
		return err
	}

	notePass(r, contract, "recovery", in.Recovery)
	c, err := s.Passes.Collections.SetRecovery(contract, byMail)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, s.collectionOf(c))
}
