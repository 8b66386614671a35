package shop

import (
	"net/http"
	"slices"
	"strings"
	"unicode"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/label"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const privateLink = "the order is a membership by card: its link leads to the member's invoice, so it needs the scope " + account.SessionsRead

// seesCustomers reports whether the caller may learn names and email addresses. Knowing an order's id is not enough,
// because shops number their orders in sequence.
func seesCustomers(r *http.Request) bool {
	return account.CallerOf(r.Context()).May(account.SessionsRead)
}

// disclose returns a stored name or address if the caller may learn it, or has sent it in this request.
func disclose(r *http.Request, stored string, sent ...string) string {
	isStored := func(text string) bool {
		name, _ := label.TidyName(text) // an address may be too long for a name
		return name == stored || strings.EqualFold(strings.TrimSpace(text), stored)
	}
	if seesCustomers(r) || slices.ContainsFunc(sent, isStored) {
		return stored
	}
	return ""
}

// discloseID returns the id to show for an entry of a list. Its address can match an order with another id, and an id
// with letters may be a name or an earlier address.
func discloseID(r *http.Request, stored string, entry walletlist.Order) string {
	isNumber := !strings.ContainsFunc(stored, unicode.IsLetter)
	sent := append([]string{entry.ID, entry.Name, entry.Email}, entry.OtherIDs...)
	if isNumber || disclose(r, stored, sent...) != "" {
		return stored
	}
	return entry.ID
}

// hidesLink reports whether an order's link would show the caller a name and an address, on an invoice at Stripe.
func (s *Handlers) hidesLink(r *http.Request, o passes.Order) bool {
	return !seesCustomers(r) && s.Cards.Membership(o) != nil
}

// linkableOrder returns the id of the order that a request names, unless the caller may not get or redirect its link.
func (s *Handlers) linkableOrder(r *http.Request, contract model.Address, id string) (string, error) {
	id = s.Cards.PassOrder(contract, id)
	if o, found := s.Passes.Orders.With(contract, id); found && s.hidesLink(r, o) {
		return "", fault.At("origin/api/shop.linkableOrder", fault.Forbidden, "/order_id", privateLink)
	}
	return id, nil
}

// dropPrivateLinks removes the entries of an import whose links the caller may not get, and returns the other matches.
func (s *Handlers) dropPrivateLinks(r *http.Request, out *importAnswer, matches []passes.Match) (kept []passes.Match) {
	listed := []listedOrder{}
	for i, m := range matches {
		if m.Order != nil && s.hidesLink(r, *m.Order) {
			out.notice(out.Listed[i].Order, privateLink)
			continue
		}
		listed = append(listed, out.Listed[i])
		kept = append(kept, m)
	}

	out.Listed = listed
	return kept
}
