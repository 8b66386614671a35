package shop

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// byEmail is the value of deliver for an email account.
const byEmail = "email"

// emailLoginOf reads the member email_login of a request.
func (s *Handlers) emailLoginOf(value string) (isOn bool, _ error) {
	switch value {
	case "on":
		return true, s.needMail()
	case "off":
		return false, nil
	}
	return false, fault.At("origin/api/shop.emailLoginOf", fault.Invalid, "/email_login", "%.20q: want on or off", value)
}

func (s *Handlers) offersEmailLogin() bool {
	_, err := s.emailLoginOf("on")
	return err == nil
}

// switchEmailLogin also tells the edges, whose pages offer signing in by email.
func (s *Handlers) switchEmailLogin(contract model.Address, isOn bool) (passes.Collection, error) {
	c, err := s.Passes.Accounts.Switch(contract, isOn)
	if err != nil {
		return c, err
	}
	return c, s.Offers.PricesChanged()
}

type emailLoginSetting struct {
	EmailLogin string `json:"email_login"`
}

// setEmailLogin answers POST /v1/passes/{contract}:setEmailLogin {email_login}.
func (s *Handlers) setEmailLogin(w http.ResponseWriter, r *http.Request, contract model.Address, in emailLoginSetting) error {
	isOn, err := s.emailLoginOf(in.EmailLogin)
	if err != nil {
		return err
	}

	notePass(r, contract, "email_login", in.EmailLogin)
	c, err := s.switchEmailLogin(contract, isOn)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, s.collectionOf(c))
}

// wantsDelivery reads the team's choice of deliver, before any link is made.
func (s *Handlers) wantsDelivery(contract model.Address, field, value string) (bool, error) {
	const op = "origin/api/shop.wantsDelivery"
	switch {
	case value == "" || value == "link":
		return false, nil
	case value != byEmail:
		return false, fault.At(op, fault.Invalid, field, "%.20q: want email or link", value)
	}

	if err := s.needMail(); err != nil {
		return false, err
	}
	c, err := s.Passes.Collections.Get(contract)
	if err == nil && !c.EmailLogin {
		err = fault.At(op, fault.Conflict, field, "signing in by email is off for this pass: turn it on with streamgate passes email-login")
	}
	return err == nil, err
}

// deliver puts the passes of unused links into the accounts of their addresses.
func (s *Handlers) deliver(contract model.Address, orders []passes.Order) ([]passes.Order, error) {
	accountOf := func(email string) (passes.Recipient, error) {
		a, err := s.Logins.AccountOf(email)
		return a.Recipient(), err
	}
	return s.Passes.Accounts.Deliver(contract, orders, accountOf)
}

// deliverListed is deliver for an import, whose entries without an address keep their links. made is nil in a dry run.
func (s *Handlers) deliverListed(contract model.Address, out *importAnswer, matches []passes.Match, made []passes.Order) ([]passes.Order, error) {
	out.Accounts = new(int)
	for i, listed := range out.Listed {
		known := cmp.Or(matches[i].Order, &passes.Order{})
		switch {
		case !known.Wallet.IsZero() || known.IsCancelled() || known.Withheld:
		case s.checkRecipient(cmp.Or(listed.Email, known.Email)) != nil:
			out.notice(listed.Order, "it gets a link instead of an account, because it has no address that works")
		default:
			*out.Accounts++
		}
	}

	if made == nil {
		return nil, nil
	}
	return s.deliver(contract, made)
}

// signOutCustomer answers POST /v1/customers/{customer}:signOut.
func (s *Handlers) signOutCustomer(w http.ResponseWriter, r *http.Request) error {
	all, err := s.Customers.All(r.Context(), PagePatience)
	if err != nil {
		return err
	}
	c, err := all.Find(strings.ToLower(r.PathValue("customer")))
	if err != nil {
		return err
	}

	devices := 0
	for _, wallet := range s.withAccounts(c.Wallets, c.Email) {
		n, err := s.Logins.SignOutAll(r.Context(), wallet)
		if err != nil {
			return err
		}
		devices += n
	}

	rest.NoteDetail(r, map[string]string{"devices": strconv.Itoa(devices)})
	return rest.Send(w, http.StatusOK, map[string]int{"devices": devices})
}

// withAccounts returns the wallets that may have devices: some, and the accounts of some addresses.
func (s *Handlers) withAccounts(wallets []model.Wallet, addresses ...string) []model.Wallet {
	if s.Logins == nil {
		return nil
	}

	wallets = slices.Clone(wallets)
	for _, address := range addresses {
		if a, err := s.Logins.AccountOf(address); err == nil {
			wallets = append(wallets, a.Wallet)
		}
	}
	return wallets
}

// EraseWallet removes the names, addresses and ids of a wallet's orders, and the devices of its owner.
func (s *Handlers) EraseWallet(ctx context.Context, w model.Wallet) error {
	if s.Passes == nil {
		return nil
	}

	// The orders go last, because a retry finds the accounts through them.
	for _, account := range s.withAccounts([]model.Wallet{w}, s.Passes.Buyers.AddressesOf(w)...) {
		if err := s.Logins.EraseWallet(ctx, account); err != nil {
			return err
		}
	}
	return s.Passes.Buyers.EraseWallet(w)
}
