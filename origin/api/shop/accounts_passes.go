package shop

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/emaillogin"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// maxAccountPasses is how many passes an account's page lists. The home page has the rest.
const maxAccountPasses = 100

// accountBody is what a device learns about its account. It is empty if the device is not signed in.
type accountBody struct {
	Email     string              `json:"email,omitempty"`
	Wallet    string              `json:"wallet,omitempty"`
	Devices   []emaillogin.Device `json:"devices,omitempty"`
	MovesFrom time.Time           `json:"moves_from,omitzero"`
	HomeURL   string              `json:"home_url,omitempty"`
	Passes    []accountPass       `json:"passes,omitempty"`
	// Others were ordered with its address, and are unclaimed or on a passkey or in a wallet.
	Others []otherPass `json:"other_passes,omitempty"`
}

type accountPass struct {
	claimBody
	Link       string `json:"link_secret,omitempty"` // empty for a gift, and while the team withholds it
	VideoCount int    `json:"video_count"`
	// CancelToken is that of its membership's page, if that was ordered with the account's address.
	CancelToken string `json:"cancel_token,omitempty"`
}

type otherPass struct {
	Pass   string `json:"pass_name"`
	Link   string `json:"link_secret"`
	IsOpen bool   `json:"open,omitempty"`
	// IsRecoverable is true if a code is enough to move it to the account.
	IsRecoverable bool `json:"recoverable,omitempty"`
}

type accountRequest struct {
	Passes bool   `json:"passes"`
	Return string `json:"return"` // the page that the request's will lead to
}

// readAccount answers POST /v1/account:read {passes, return}.
func (s *Handlers) readAccount(w http.ResponseWriter, r *http.Request, in accountRequest) error {
	if in.Return != "" {
		if err := s.Logins.CheckReturn(r.Context(), in.Return); err != nil {
			return err
		}
	}

	who, err := s.Logins.SessionOf(customerCookieOf(r))
	if errors.Is(err, emaillogin.ErrSignedOut) {
		return rest.Send(w, http.StatusOK, accountBody{})
	}
	if err != nil {
		return err
	}

	out := accountBody{Email: who.Email, Wallet: evm.Checksum(who.Wallet), Devices: who.Devices, MovesFrom: who.MovesFrom,
		HomeURL: s.Cluster.HomeURL()}
	if in.Passes {
		if out.Passes, err = s.passesOfAccount(r.Context(), who.Account); err != nil {
			return err
		}
		out.Others = s.otherPassesOf(who.Account)
	}

	setCustomerCookie(w, customerCookieOf(r))
	return rest.Send(w, http.StatusOK, out)
}

func (s *Handlers) passesOfAccount(ctx context.Context, a emaillogin.Account) (out []accountPass, _ error) {
	reading, cancel := context.WithTimeout(ctx, orderWait) // of the chain, for all passes together
	defer cancel()

	all := s.Passes.Accounts.In(a.Wallet)
	for _, p := range all[:min(len(all), maxAccountPasses)] {
		one := accountPass{claimBody: newClaimBody(p.Collection, p.Order), Link: p.Secret}
		one.State, one.InAccount = passes.OrderClaimed, true // also a gift, and until a replacement link is used
		if p.IsArriving() || p.Phase == passes.PhaseNotMinted {
			one.State = passes.OrderClaiming
		}

		standing := passes.Standing{EndsAt: p.Expires}
		if p.Secret != "" {
			standing = s.Passes.Claims.Standing(reading, p.Secret)
			one.Membership = s.Cards.Membership(p.Order)
		}
		if one.Membership != nil && passes.IsSameBuyer(p.Email, a.Email) {
			one.CancelToken = s.Cards.TokenOfMembership(p.Order)
		}
		if standing.Gone {
			continue
		}

		if err := s.addCourse(ctx, &one.claimBody, standing, ""); err != nil {
			return nil, err
		}
		one.VideoCount = len(one.Videos)
		one.Videos = one.Videos[:min(len(one.Videos), 1)]
		out = append(out, one)
	}
	return out, nil
}

// otherPassesOf shows a device no more than its mailbox can ask for at /recover.
func (s *Handlers) otherPassesOf(a emaillogin.Account) (out []otherPass) {
	if s.Mail == nil {
		return nil
	}

	for _, p := range slices.Backward(s.Mail.LinksFor(a.Email)) {
		if p.Wallet != a.Wallet && len(out) < maxAccountPasses {
			out = append(out, otherPass{Pass: p.PassName, Link: p.Secret, IsOpen: p.State == passes.OrderOpen,
				IsRecoverable: p.Recoverable && s.deliversByEmail(p.Contract)})
		}
	}
	return out
}

// deliversByEmail reports whether new passes of a collection can go to email accounts.
func (s *Handlers) deliversByEmail(contract model.Address) bool {
	c, err := s.Passes.Collections.Get(contract)
	return err == nil && c.EmailLogin && s.Mail.IsOn()
}

// readPayments answers POST /v1/account:readPayments. It may wait for Stripe, so the page asks for them separately.
func (s *Handlers) readPayments(w http.ResponseWriter, r *http.Request, who emaillogin.Session, _ struct{}) error {
	return rest.SendList(w, "payments", s.Cards.Payments(r.Context(), who.Wallet, who.Email), "")
}

type moveOutRequest struct {
	Contract string `json:"contract"`
	Token    string `json:"token_id"`
	Wallet   string `json:"wallet"`
}

// moveOut answers POST /v1/account:move {contract, token_id, wallet}.
func (s *Handlers) moveOut(w http.ResponseWriter, _ *http.Request, who emaillogin.Session, in moveOutRequest) error {
	contract, err := rest.WalletOf("/contract", in.Contract)
	if err != nil {
		return err
	}
	wallet, err := rest.WalletOf("/wallet", evm.Tidy(in.Wallet))
	if err != nil {
		return err
	}
	if err := s.Logins.CheckMove(who); err != nil {
		return err
	}
	if err := s.offersRecovery(); err != nil { // no pass moves without a notice
		return err
	}

	number, _ := strconv.ParseInt(in.Token, 10, 64) // no pass has 0
	announce := func(p passes.Purchase) error { return s.Mail.AnnounceMove(who.Email, p, wallet) }
	err = s.Passes.Accounts.MoveOut(who.Wallet, passes.OrderRef{Contract: contract, Number: number}, passes.Recipient{Wallet: wallet}, announce)
	return rest.NoContent(w, err)
}

// recoverToAccount answers POST /v1/account:recover. It moves the passes that allow recovery by email off their passkeys.
func (s *Handlers) recoverToAccount(w http.ResponseWriter, _ *http.Request, who emaillogin.Session, _ struct{}) error {
	if err := who.CheckFresh(); err != nil {
		return err
	}
	if err := s.offersRecovery(); err != nil {
		return err
	}
	return rest.NoContent(w, s.Mail.RecoverTo(who.Recipient()))
}
