package login

import (
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
)

// Policy decides which viewers count as signed in. A login carries the wallet's own signature.
type Policy struct{ checker *Checker }

// NewPolicy creates a Policy.
func NewPolicy(cfg Config) Policy { return Policy{checker: NewChecker(cfg)} }

// SignIn returns who signed in with a packed login.
func (p Policy) SignIn(l model.Login, w model.Wallet) (model.SignIn, error) {
	return p.checker.Check(l, w, time.Now())
}

// Check returns how a viewer signed in. The error is Unauthorized for a viewer whose wallet did not sign in. The
// signature of a contract account is in its voucher, which watchers check.
func (p Policy) Check(v model.Viewer) (model.SignIn, error) {
	const op = "chain/login.Policy"
	if v.Signed == "" {
		return model.SignIn{}, fault.New(op, fault.Unauthorized, "%s has no signed login: sign in again", v.Wallet)
	}
	who, err := p.SignIn(v.Signed, v.Wallet)
	if err == nil && who.ByContract && v.Voucher.IsZero() {
		err = fault.New(op, fault.Unauthorized, "the login of %s lacks the signature: sign in again", v.Wallet)
	}
	return who, err
}

// Tickets seals and opens tickets that prove their viewer's login. Edges have the secret
// that seals tickets, so a seal alone does not prove that the wallet signed in.
type Tickets struct {
	sealer *ticket.Sealer
	policy Policy
}

// NewTickets creates Tickets.
func NewTickets(s *ticket.Sealer, p Policy) Tickets { return Tickets{s, p} }

// Seal creates a ticket.
func (t Tickets) Seal(c ticket.Claims) (model.Ticket, error) { return t.sealer.Seal(c) }

// Open reads a ticket. The error is Expired if the Policy refuses the viewer's login: the watch
// page then opens a new session.
func (t Tickets) Open(s model.Ticket) (ticket.Claims, error) {
	c, err := t.sealer.Open(s)
	if err != nil || c.Wallet.IsZero() {
		return c, err
	}
	who, err := t.policy.Check(model.Viewer{Wallet: c.Wallet, Voucher: c.Voucher, Signed: c.Login})
	if err == nil && who.AtSite && c.Site != who.Domain {
		err = fault.New("chain/login.Tickets", fault.Expired, "the login is for pages of %s: sign in again", who.Domain)
	}
	if err == nil && !who.Opens(c.Video) {
		err = fault.New("chain/login.Tickets", fault.Expired, "the login is for another video")
	}
	if err == nil && c.Old != nil && !c.Old.AcceptsLogin(who.At, who.Until, time.Now()) {
		err = fault.New("chain/login.Tickets", fault.Expired, "the login has expired: sign in again")
	}
	return c, fault.As("chain/login.Tickets", fault.Expired, err)
}
