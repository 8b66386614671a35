package shop

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/internal/walletlist"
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
func (s *Handlers) mailLink(contract model.Address, id, address string, again bool) (passes.Order, error) {
	const op = "origin/api/shop.mailLink"
	o, err := s.Passes.Buyers.TrustMailbox(contract, id, address)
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

	o, err := s.mailLink(contract, id, in.Mail, true)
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
