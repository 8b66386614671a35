package shop

import (
	"context"
	"encoding/base64"
	"encoding/hex"
	"math"
	"net/http"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// maxCredentialBytes is the longest id of a passkey (WebAuthn, 4).
const maxCredentialBytes = 1023

// claimBody is what the holder of a link may know. It names neither the order nor the person.
type claimBody struct {
	Pass     string            `json:"pass_name"`
	Picture  []byte            `json:"picture,omitempty"`
	Chain    model.ChainID     `json:"chain"`
	Contract string            `json:"contract"`
	Token    string            `json:"token_id"`
	Free     bool              `json:"free,omitempty"` // the viewer has ordered it from a free sale
	Lasts    int64             `json:"lasts_seconds,omitempty"`
	State    passes.OrderState `json:"state"`
	Delayed  bool              `json:"delayed,omitempty"`
	Wait     int64             `json:"wait_seconds,omitempty"` // about how long until the pass arrives
	Wallet   string            `json:"wallet,omitempty"`
	Videos   []CourseVideo     `json:"videos"`
	standingBody

	EmailLogin bool `json:"email_login,omitempty"` // it can go to an email account
	InAccount  bool `json:"in_account,omitempty"`  // it is in one

	PasskeyDomain     string `json:"passkey_domain,omitempty"`
	passes.Credential        // of the passkey that has the pass
	// StrandedAt is the domain of that passkey, if the site has moved to another.
	StrandedAt string `json:"stranded_at,omitempty"`
	// Earlier is a passkey with which the same email address has claimed before.
	Earlier   passes.Credential `json:"earlier_passkey,omitzero"`
	MoveNonce string            `json:"move_nonce,omitempty"`
	Replaces  bool              `json:"replaces,omitempty"` // a lost passkey or wallet
	NotMoved  bool              `json:"not_moved,omitempty"`
	NoResale  bool              `json:"no_resale,omitempty"` // the pass stays on passkeys

	Membership *model.Membership `json:"membership,omitempty"`

	pass model.TokenRef
}

func newClaimBody(c passes.Collection, o passes.Order) claimBody {
	return claimBody{Pass: c.Name, Chain: c.Chain, Contract: evm.Checksum(c.Contract), Token: o.Token,
		Free: o.Source == passes.FromSale, Lasts: o.Lasts, State: o.State, Videos: []CourseVideo{}, NoResale: o.NoResale,
		InAccount: o.InAccount && o.State != passes.OrderOpen, pass: model.TokenRef{Chain: c.Chain, Contract: c.Contract, ID: o.Token}}
}

func (s *Handlers) hasLinks() error {
	if s.Passes == nil {
		return fault.New("origin/api/shop.hasLinks", fault.NotFound, "this origin has no claim links")
	}
	return nil
}

// passkeyDomain is empty unless passkeys work on the watch page.
func (s *Handlers) passkeyDomain() string {
	if domain, watch := s.Cluster.PasskeyDomain(); watch {
		return domain
	}
	return ""
}

// linkRequest names a link, and what its answer should have.
type linkRequest struct {
	Secret  string        `json:"secret"`
	Picture bool          `json:"picture"`
	Video   model.VideoID `json:"video"` // is listed first
}

type claimRequest struct {
	linkRequest
	recipientBody
}

// claim answers POST /v1/claims {secret, wallet}, {secret, deliver} or {secret, passkey, credential_id, device_bound}.
func (s *Handlers) claim(w http.ResponseWriter, r *http.Request, in claimRequest) error {
	to, err := s.recipientOf(r, in.recipientBody)
	if err != nil {
		return err
	}

	to.Language = languageOf(r)
	if err := s.Passes.Claims.Claim(in.Secret, to); err != nil {
		return err
	}
	return s.sendClaim(w, r, in.linkRequest)
}

// languageOf returns the language of a customer's browser; empty for a program that names none.
func languageOf(r *http.Request) locale.Language { return locale.Of(r.Header.Get("Accept-Language")) }

// recipientBody names a wallet, a passkey, or the email account of the request's device.
type recipientBody struct {
	Deliver      string `json:"deliver"`
	Wallet       string `json:"wallet"`
	Passkey      string `json:"passkey"`
	CredentialID string `json:"credential_id"`
	DeviceBound  bool   `json:"device_bound"`
}

func (s *Handlers) recipientOf(r *http.Request, in recipientBody) (to passes.Recipient, err error) {
	const op = "origin/api/shop.recipientOf"
	if in.Deliver != "" {
		return s.accountRecipient(r, in)
	}
	if in.Passkey == "" {
		to.Wallet, err = rest.WalletOf("/wallet", evm.Tidy(in.Wallet))
		return to, err
	}
	if err := s.checkPasskeyPage(r); err != nil {
		return to, err
	}

	if in.Wallet != "" || to.Passkey.Key.UnmarshalText([]byte(in.Passkey)) != nil {
		return to, fault.At(op, fault.Invalid, "/passkey", "want a P-256 public key in hex, and no wallet")
	}
	id, err := base64.RawURLEncoding.DecodeString(in.CredentialID)
	if err != nil || len(id) > maxCredentialBytes {
		return to, fault.At(op, fault.Invalid, "/credential_id", "want up to %d bytes in base64url", maxCredentialBytes)
	}
	to.Passkey.ID = base64.RawURLEncoding.EncodeToString(id) // without the line breaks that decoding skips
	to.Passkey.DeviceBound = in.DeviceBound
	to.Wallet = to.Passkey.Key.Account()
	return to, nil
}

func (s *Handlers) accountRecipient(r *http.Request, in recipientBody) (passes.Recipient, error) {
	if in != (recipientBody{Deliver: byEmail}) || s.hasAccounts() != nil {
		return passes.Recipient{}, fault.At("origin/api/shop.accountRecipient", fault.Invalid, "/deliver",
			"want email, without a wallet or a passkey, on a site that has email accounts")
	}

	who, err := s.Logins.SessionOf(customerCookieOf(r))
	return who.Recipient(), err
}

// checkPasskeyPage fails unless a passkey from the request's page can sign in.
func (s *Handlers) checkPasskeyPage(r *http.Request) error {
	const op = "origin/api/shop.checkPasskeyPage"
	domain := s.passkeyDomain()
	if domain == "" {
		return fault.At(op, fault.Unsupported, "/passkey", "passkeys do not work here: use a wallet")
	}

	// A tab that was opened before a change of the domain still reaches the API, and makes passkeys for the former one.
	earlier := slices.DeleteFunc(s.Passes.Buyers.PasskeyDomains(), func(d string) bool { return d == domain })
	if isFormerPage(r.Header.Get("Origin"), s.PublicURL, earlier) {
		return fault.At(op, fault.Forbidden, "/passkey", "this site has moved to %s: reload the page", domain)
	}
	return nil
}

// isFormerPage reports whether a page is under one of the earlier domains, which may overlap with today's.
func isFormerPage(page, studio string, earlier []string) bool {
	return page != studio && slices.ContainsFunc(earlier, func(domain string) bool { return conf.UnderDomain(page, domain) })
}

type moveRequest struct {
	linkRequest
	recipientBody
	Nonce     string `json:"nonce"`
	Signature string `json:"signature"`
}

// moveClaim answers POST /v1/claims:move {secret, nonce, signature} with a recipient as for a claim.
func (s *Handlers) moveClaim(w http.ResponseWriter, r *http.Request, in moveRequest) error {
	to, err := s.recipientOf(r, in.recipientBody)
	if err != nil {
		return err
	}

	signature, _ := hex.DecodeString(strings.TrimPrefix(in.Signature, "0x")) // Move refuses a broken one
	// Not the host of the request, which the caller chooses.
	page := strings.TrimSuffix(strings.ToLower(s.PublicURL), ":443")
	if err := s.Passes.Claims.Move(in.Secret, passes.Move{To: to, Nonce: in.Nonce, Signature: signature, Page: page}); err != nil {
		return err
	}
	return s.sendClaim(w, r, in.linkRequest)
}

// sendClaim answers POST /v1/claims:read {secret, picture, video}, and changes nothing. Claims and moves give the same
// answer.
func (s *Handlers) sendClaim(w http.ResponseWriter, r *http.Request, in linkRequest) error {
	ctx, cancel := context.WithTimeout(r.Context(), orderWait)
	defer cancel()
	c, o, err := s.Passes.Claims.Look(ctx, in.Secret)
	if err != nil {
		return err
	}
	out := newClaimBody(c, o)
	out.EmailLogin = c.EmailLogin && s.Mail.IsOn()
	if in.Picture {
		out.Picture, _ = s.Labels.Picture(c.Contract) // the page works without one
	}
	switch {
	case o.IsCancelled():
		out.State = passes.OrderCancelled
	case o.State == passes.OrderOpen:
		out.Replaces, out.Earlier = !o.Wallet.IsZero(), o.EarlierPasskey
	case !o.Wallet.IsZero():
		out.Wallet, out.Delayed = evm.Checksum(o.Wallet), o.State == passes.OrderClaiming && o.Detail != ""
		out.Wait = int64(math.Ceil(o.Wait.Seconds()))
	}

	if out.State == passes.OrderClaimed {
		if err := s.addCourse(r.Context(), &out, s.Passes.Claims.Standing(r.Context(), in.Secret), in.Video); err != nil {
			return err
		}
		out.NotMoved = o.NotMoved
		if !o.InAccount {
			out.Credential, out.MoveNonce = o.Passkey, o.MoveNonce
		}
		out.StrandedAt = s.Passes.Buyers.StrandedAt(o.Wallet)
		if s.Cards != nil && !out.Gone {
			out.Membership = s.Cards.Membership(o)
		}
	}
	if domain, watch := s.Cluster.PasskeyDomain(); watch || out.MoveNonce != "" { // a move needs no edge
		out.PasskeyDomain = domain
	}
	return rest.Send(w, http.StatusOK, out)
}
