package shop

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/fairshare"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/emaillogin"
)

// customerCookie signs a device in to an email account. Browsers accept __Host- only from this host, and send it to no other.
const customerCookie = "__Host-customer"

func setCustomerCookie(w http.ResponseWriter, value string) {
	http.SetCookie(w, &http.Cookie{Name: customerCookie, Value: value, Path: "/", Secure: true, HttpOnly: true,
		SameSite: http.SameSiteStrictMode, MaxAge: int(emaillogin.DeviceTime.Seconds())})
}

func customerCookieOf(r *http.Request) string {
	if c, err := r.Cookie(customerCookie); err == nil {
		return c.Value
	}
	return ""
}

func (s *Handlers) hasAccounts() error {
	if s.Logins == nil || !s.Passes.Accounts.AreUsed() {
		return fault.New("origin/api/shop.hasAccounts", fault.NotFound, "this site has no email accounts")
	}
	return nil
}

// asCustomer gives h the account of the request's device, whose cookie it renews.
func asCustomer[Body any](s *Handlers, h func(http.ResponseWriter, *http.Request, emaillogin.Session, Body) error) rest.Handler {
	return fromViewer(s.hasAccounts, func(w http.ResponseWriter, r *http.Request, in Body) error {
		who, err := s.Logins.SessionOf(customerCookieOf(r))
		if err != nil {
			return err
		}

		setCustomerCookie(w, customerCookieOf(r))
		return h(w, r, who, in)
	})
}

// accountPage answers GET /account with the claim page, which tells the two apart.
func (s *Handlers) accountPage(w http.ResponseWriter, r *http.Request) error {
	if err := s.hasAccounts(); err != nil {
		return err
	}
	return s.ClaimPage(w, r)
}

type codeRequest struct {
	Email string `json:"email"`
	Next  string `json:"next"`
}

// sendCode answers POST /v1/account:sendCode {email, next}, in the same way for every address.
func (s *Handlers) sendCode(w http.ResponseWriter, r *http.Request, in codeRequest) error {
	if !s.Mail.IsOn() {
		return fault.New("origin/api/shop.sendCode", fault.Conflict, "this site sends no email right now")
	}

	isDelayed := s.Mail.AreCodesDelayed() // before this one counts
	network := fairshare.Client(r.RemoteAddr).String()
	if err := s.Logins.AskForCode(in.Email, in.Next, network, languageOf(r)); err != nil {
		return err
	}
	return rest.Send(w, http.StatusAccepted, map[string]bool{"delayed": isDelayed})
}

type signInLink struct {
	Link string `json:"link"`
}

// readSignInLink answers POST /v1/account:readLink {link}. It changes nothing, so a mail scanner may cause it.
func (s *Handlers) readSignInLink(w http.ResponseWriter, _ *http.Request, in signInLink) error {
	email, err := s.Logins.ReadLink(in.Link)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, map[string]string{"email": email})
}

type proofRequest struct {
	Email string `json:"email"`
	Code  string `json:"code"`
	Link  string `json:"link"`
}

// verifyCode answers POST /v1/account:verify {email, code} or {link}.
func (s *Handlers) verifyCode(w http.ResponseWriter, r *http.Request, in proofRequest) error {
	browser := emaillogin.Browser{Cookie: customerCookieOf(r), UserAgent: r.UserAgent(), Network: fairshare.Client(r.RemoteAddr).String()}
	cookie, next, err := s.Logins.Verify(r.Context(), emaillogin.Proof(in), browser)
	if err != nil {
		return err
	}

	if who, err := s.Logins.SessionOf(cookie); err == nil {
		// The code is used up, so a failure must not fail the sign-in.
		_ = s.Passes.Buyers.NoteLanguage(who.Email, languageOf(r))
	}

	setCustomerCookie(w, cookie)
	return rest.Send(w, http.StatusOK, map[string]string{"next": next})
}

type signInRequest struct {
	Return    string        `json:"return"`
	Video     model.VideoID `json:"video"`
	Confirmed bool          `json:"confirmed"`
}

// signInAtEdge answers POST /v1/account:signIn {return, video, confirmed}.
func (s *Handlers) signInAtEdge(w http.ResponseWriter, r *http.Request, who emaillogin.Session, in signInRequest) error {
	if len(in.Video) > rest.MaxID {
		return fault.At("origin/api/shop.signInAtEdge", fault.Invalid, "/video", "this is no video's id")
	}

	login, err := s.Logins.SignIn(r.Context(), who, emaillogin.Destination{URL: in.Return, Video: in.Video, IsConfirmed: in.Confirmed})
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, login)
}

type deviceRequest struct {
	Device string `json:"device"`
}

// signOutDevice answers POST /v1/account:signOut {device}. Without a device, it means the request's own.
func (s *Handlers) signOutDevice(w http.ResponseWriter, r *http.Request, who emaillogin.Session, in deviceRequest) error {
	return rest.NoContent(w, s.Logins.SignOut(r.Context(), who, in.Device))
}

// signOutEverywhere answers POST /v1/account:signOutAll.
func (s *Handlers) signOutEverywhere(w http.ResponseWriter, r *http.Request, who emaillogin.Session, _ struct{}) error {
	_, err := s.Logins.SignOutAll(r.Context(), who.Wallet)
	return rest.NoContent(w, err)
}
