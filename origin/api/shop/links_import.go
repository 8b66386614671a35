package shop

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// maxImportChoices limits the products or statuses that one import names.
const maxImportChoices = 100

// importRequest is the query of an import.
type importRequest struct {
	walletlist.OrderOptions
	dryRun, renew, mail bool
	lasts               int64 // in seconds; 0 for the collection's time
	language            locale.Language
}

func readImportRequest(q url.Values) (in importRequest, err error) {
	const op = "origin/api/shop.importClaimLinks"
	in.OrderOptions = walletlist.OrderOptions{Column: q.Get("column"), Products: q["product"],
		Include: q["include"], Exclude: q["exclude"], Now: time.Now(), Limit: rest.MaxListedWallets}
	for name, flag := range map[string]*bool{"dry_run": &in.dryRun, "renew": &in.renew, "mail": &in.mail, "every_item": &in.EveryItem} {
		if *flag, err = strconv.ParseBool(cmp.Or(q.Get(name), "false")); err != nil {
			return in, fault.At(op, fault.Invalid, name, "want true or false")
		}
	}
	if in.lasts, err = strconv.ParseInt(cmp.Or(q.Get("lasts_seconds"), "0"), 10, 64); err != nil || in.lasts < 0 {
		return in, fault.At(op, fault.Invalid, "lasts_seconds", "want a number of seconds")
	}
	for _, name := range []string{"product", "include", "exclude"} {
		if len(q[name]) > maxImportChoices || slices.Contains(q[name], "") {
			return in, fault.At(op, fault.Invalid, name, "want up to %d values, none of them empty", maxImportChoices)
		}
	}

	in.language, err = passes.ParseLanguage("language", q.Get("language"))
	return in, err
}

// listedOrder is an entry of a list, and what it has or gets.
type listedOrder struct {
	walletlist.Order
	State        passes.OrderState `json:"state,omitempty"` // before the import; empty for a new order
	RenewedUntil time.Time         `json:"renewed_until,omitzero"`
}

// importAnswer is the answer to an import.
type importAnswer struct {
	walletlist.Orders
	Listed  []listedOrder `json:"orders"` // hides the field of the same name in Orders
	CSV     string        `json:"csv,omitempty"`
	Warning string        `json:"warning,omitempty"`
	Emails  *int          `json:"emails,omitempty"` // that are sent, or would be; only with mail
	// Accounts counts the passes that go to email accounts, or would; only with deliver.
	Accounts *int `json:"accounts,omitempty"`
	// Cancelled counts the refunded orders that are cancelled, or would be.
	Cancelled int `json:"cancelled,omitempty"`
}

func (a *importAnswer) notice(o walletlist.Order, reason string) {
	a.Notes = append(a.Notes, textfile.Note{Line: o.Line, Kind: textfile.NoteNotice, Text: o.Who(), Reason: reason})
}

// importClaimLinks answers POST /v1/passes/{contract}/claim_links:import. The body is a list.
func (s *Handlers) importClaimLinks(w http.ResponseWriter, r *http.Request, contract model.Address) error {
	in, err := readImportRequest(r.URL.Query())
	if err != nil {
		return err
	}
	if in.mail {
		if err := s.needMail(); err != nil {
			return err
		}
	}

	delivers, err := s.wantsDelivery(contract, "deliver", r.URL.Query().Get("deliver"))
	if err != nil {
		return err
	}

	raw, err := rest.ReadList(w, r)
	if err != nil {
		return err
	}

	var out importAnswer
	if out.Orders, err = walletlist.ReadOrders(raw, in.OrderOptions); err != nil {
		return err
	}

	matches, err := s.matchOrders(r, contract, &out)
	if err != nil {
		return err
	}

	refunded, err := s.findRefunded(contract, &out, matches, in.EveryItem)
	if err != nil {
		return err
	}

	matches = s.dropPrivateLinks(r, &out, matches)
	s.noticeKeptTerms(r, &out, matches, in.lasts)
	wanted := make([]passes.NewOrder, len(out.Listed))
	for i, o := range out.Listed {
		wanted[i] = passes.NewOrder{ID: matches[i].ID, Name: o.Name, Email: o.Email, Lasts: in.lasts, PaidUntil: o.PaidUntil}
		wanted[i].Language = in.language
	}

	var made []passes.Order
	if in.dryRun {
		out.Warning = s.Passes.Payments.LinksWarning(contract, wanted...)
	} else {
		if made, err = s.Passes.Orders.Links(contract, account.CallerOf(r.Context()).Maker(), wanted...); err != nil {
			return err
		}
		out.Warning = s.Passes.Payments.LinksWarning(contract)
	}

	detail := map[string]string{"contract": contract.String(), "links": strconv.Itoa(len(made))}
	if !in.dryRun && len(refunded) > 0 {
		detail["cancelled"] = strconv.Itoa(len(refunded))
		rest.NoteDetail(r, detail) // also if a later step fails
		for _, id := range refunded {
			if err := s.Passes.Orders.StartCancel(contract, id); err != nil {
				return err
			}
		}
	}
	if in.renew {
		renewed, err := s.renewListed(r.Context(), contract, &out, matches, in.dryRun)
		if err != nil {
			return err
		}
		if !in.dryRun {
			detail["renewed"] = strconv.Itoa(renewed)
		}
	}
	if delivers { // after the renewals, which are for the passes that buyers had before
		if made, err = s.deliverListed(contract, &out, matches, made); err != nil {
			return err
		}
	}
	if in.mail {
		if err := s.mailListed(&out, matches, made, delivers); err != nil {
			return err
		}
		if !in.dryRun {
			detail["emails"] = strconv.Itoa(*out.Emails)
		}
	}

	rest.NoteDetail(r, detail)
	if !in.dryRun {
		out.CSV = s.linksFile(r, out.Listed, made)
	}

	slices.SortStableFunc(out.Notes, func(a, b textfile.Note) int { return a.Line - b.Line })
	return rest.Send(w, http.StatusOK, out)
}

// matchOrders fills in out.Listed, and notes where the list and the collection disagree.
func (s *Handlers) matchOrders(r *http.Request, contract model.Address, out *importAnswer) ([]passes.Match, error) {
	c, err := s.Passes.Collections.Get(contract)
	if err != nil {
		return nil, err
	}
	paid := out.Orders.Orders
	matches, err := s.Passes.Orders.Match(contract, paid)
	if err != nil {
		return nil, err
	}
	hasDates := slices.ContainsFunc(paid, func(o walletlist.Order) bool { return !o.PaidUntil.IsZero() })
	if hasDates && c.Lasts == 0 {
		out.Notes = append(out.Notes, textfile.Note{Kind: textfile.NoteNotice,
			Reason: "the list says until when people have paid, but these passes never expire"})
	}
	out.Listed = make([]listedOrder, len(paid))
	for i, m := range matches {
		o := listedOrder{Order: paid[i]}
		o.ID = discloseID(r, m.ID, paid[i])
		if c.Lasts == 0 {
			o.PaidUntil = time.Time{}
		}
		if m.Order != nil {
			o.State = m.Order.State
			if m.Order.IsCancelled() {
				out.notice(o.Order, "the order was cancelled, so its link does not work: give it a new pass if it has been paid again")
			}
		}
		out.Listed[i] = o
	}
	return matches, nil
}

// noticeKeptTerms notes existing orders that do not get the validity or the address that the import asks for. lasts is 0
// if it asks for no validity.
func (s *Handlers) noticeKeptTerms(r *http.Request, a *importAnswer, matches []passes.Match, lasts int64) {
	for i, m := range matches {
		listed, known := a.Listed[i].Order, m.Order
		if known == nil || known.IsCancelled() {
			continue
		}
		hasLapsed := !known.PaidUntil.IsZero() && !known.PaidUntil.After(time.Now()) // such an order takes new terms
		keepsValidity := lasts != 0 && lasts != known.Lasts && listed.PaidUntil.IsZero() && !hasLapsed
		switch {
		case keepsValidity && s.Cards.Membership(*known) != nil:
			a.notice(listed, "it has a membership by card, and gets no pass from this list: "+
				"to give it one instead, create a link with a new order id, and stop the membership's renewals")
		case keepsValidity:
			a.notice(listed, "it has a link from before, which keeps its validity: to change that, cancel the order and create a new link for it")
		}
		if known.Withheld {
			a.notice(listed, "its link was replaced, so no email is sent and it has no address in the file of links: send the new link separately")
		}
		if known.Replaced && known.Email != "" && listed.Email != "" && !strings.EqualFold(listed.Email, known.Email) {
			a.notice(listed, "its link was replaced or issued again, so the order keeps the address "+cmp.Or(disclose(r, known.Email), "that it has"))
		}
	}
}

// renewListed extends the passes that the entries of a list have claimed, and returns how many.
func (s *Handlers) renewListed(
	ctx context.Context, contract model.Address, out *importAnswer, matches []passes.Match, dryRun bool,
) (renewed int, err error) {
	var wanted []passes.Renewal
	var entries []*listedOrder
	for i, m := range matches {
		if m.Order == nil || m.Order.Wallet.IsZero() || m.Order.IsCancelled() {
			continue
		}
		number, err := PassNumber(m.Order.Token)
		if err != nil {
			return 0, err
		}
		wanted = append(wanted, passes.Renewal{Number: number, PaidUntil: out.Listed[i].PaidUntil})
		entries = append(entries, &out.Listed[i])
	}
	results, err := s.Passes.Holders.RenewList(ctx, contract, wanted, dryRun)
	for i, result := range results {
		entries[i].RenewedUntil = result.Until
		if result.Reason == "" {
			renewed++
		} else {
			out.notice(entries[i].Order, "not renewed: "+result.Reason)
		}
	}
	return renewed, err
}

// linksFile returns the CSV file of an import. Programs read its columns by position, so new ones go last.
func (s *Handlers) linksFile(r *http.Request, listed []listedOrder, made []passes.Order) string {
	// The name comes first: a spreadsheet that splits at semicolons heeds only the quotes at the start of a line.
	csv := []byte("\ufeffname,order_id,url,state,email,paid_until\r\n")
	for i, o := range made {
		var until string
		if t := cmp.Or(listed[i].RenewedUntil, listed[i].PaidUntil); !t.IsZero() {
			until = t.Format(time.RFC3339)
		}

		sent := []string{listed[i].ID, listed[i].Name, listed[i].Email}
		name := cmp.Or(listed[i].Name, disclose(r, o.Name, sent...))
		address := disclose(r, recipientOf(o, listed[i].Email), sent...)
		csv = fmt.Appendf(csv, "%s,%s,%s,%s,%s,%s\r\n",
			textfile.Cell(name), textfile.LaterCell(listed[i].ID), s.linkOf(r, o).URL, o.State, textfile.LaterCell(address), until)
	}
	return string(csv)
}

// recipientOf returns the address to which a mail merge may send the link of an order. The link may have been replaced
// because a stranger reads the listed mailbox.
func recipientOf(o passes.Order, listed string) string {
	switch {
	case o.Withheld:
		return ""
	case o.Replaced:
		return cmp.Or(o.Email, listed)
	}
	return cmp.Or(listed, o.Email)
}
