package oidc

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	openid "github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
)

// freshWithin is how long ago a person may have authenticated to count as present. It allows for a consent screen, and
// for clocks that differ.
const freshWithin = 5 * time.Minute

// Account is somebody for whom the provider has vouched.
type Account struct {
	Issuer, Subject string
	// Label is for people to read: the email address or user name if the token has one, or else the subject.
	Label string
	// AskedAt is when the attempt began. The account was enabled at some time after it.
	AskedAt time.Time
	// IsPresent is true if the person has just authenticated, and false if the provider relied on its own session.
	IsPresent bool
}

// Answer is the query with which the provider sends the browser back.
type Answer struct {
	State       string `json:"state"`
	Code        string `json:"code"`
	Error       string `json:"error"`
	Description string `json:"error_description"`
}

// Begin returns where to send the browser, and the sealed attempt that it must bring to Finish. With prompt, the
// provider asks for an account even if it has a session.
func (p *Provider) Begin(ctx context.Context, purpose Purpose, prompt bool) (address, sealed string, err error) {
	app, _, err := p.application(ctx)
	if err != nil {
		return "", "", err
	}

	a := attempt{Purpose: purpose, BeganAt: p.cfg.Now(), State: rand.Text(), Nonce: rand.Text(),
		Verifier: oauth2.GenerateVerifier(), Prompted: prompt}
	if sealed, err = p.seal(a); err != nil {
		return "", "", err
	}

	options := []oauth2.AuthCodeOption{openid.Nonce(a.Nonce), oauth2.S256ChallengeOption(a.Verifier)}
	if prompt {
		options = append(options, p.promptOptions()...)
	}
	if name, value := p.cfg.Claim(); name == "hd" {
		options = append(options, oauth2.SetAuthURLParam("hd", value)) // only a hint for Google's list of accounts
	}
	return app.AuthCodeURL(a.State, options...), sealed, nil
}

// isGoogle reports whether the provider is Google, which can list a person's accounts, but not ask for the password again.
func (p *Provider) isGoogle() bool { return p.cfg.Issuer == conf.GoogleIssuer }

func (p *Provider) promptOptions() []oauth2.AuthCodeOption {
	if p.isGoogle() {
		return []oauth2.AuthCodeOption{oauth2.SetAuthURLParam("prompt", "select_account")}
	}

	// max_age obliges the provider to say when the person authenticated.
	maxAge := strconv.Itoa(int(freshWithin.Seconds()))
	return []oauth2.AuthCodeOption{oauth2.SetAuthURLParam("prompt", "login"), oauth2.SetAuthURLParam("max_age", maxAge)}
}

// Finish checks the provider's answer, and uses up the attempt. It fails with Unavailable if the provider is down or
// set up wrongly, and otherwise with Forbidden.
func (p *Provider) Finish(ctx context.Context, sealed string, answer Answer) (Account, Purpose, error) {
	a, ok := p.open(sealed)
	if !ok || !same(a.State, answer.State) {
		return Account{}, Purpose{}, errStale()
	}
	if answer.Error != "" || answer.Code == "" {
		return Account{}, Purpose{}, refused("the provider did not sign you in: %s", reasonOf(answer.Error, answer.Description))
	}

	token, err := p.redeem(ctx, a, answer.Code)
	if err != nil {
		return Account{}, Purpose{}, err
	}
	account, err := p.accountOf(token, a)
	if err != nil {
		return Account{}, Purpose{}, err
	}

	// Last, so that only those with an account at the provider can cause a write.
	err = p.cfg.Nonces.Consume(ctx, a.Nonce, a.BeganAt.Add(AttemptLife))
	if err != nil && fault.KindOf(err) == fault.Conflict {
		err = errStale()
	}
	if err != nil {
		return Account{}, Purpose{}, fault.Wrap("origin/account/oidc.Finish", err)
	}
	return account, a.Purpose, nil
}

// redeem exchanges a code for an ID token, and checks the token's signature, issuer, audience and expiry.
func (p *Provider) redeem(ctx context.Context, a attempt, code string) (*openid.IDToken, error) {
	select {
	case p.exchanges <- struct{}{}:
		defer func() { <-p.exchanges }()
	case <-ctx.Done():
		return nil, fault.New("origin/account/oidc.redeem", fault.TooMany, "%d people are signing in, which is the limit: try again", maxExchanges)
	}

	app, provider, err := p.application(ctx)
	if err != nil {
		return nil, err
	}
	tokens, err := p.exchange(ctx, app, code, a.Verifier)
	if err != nil {
		return nil, err
	}

	raw, _ := tokens.Extra("id_token").(string) // a missing one fails as malformed
	token, err := provider.Verifier(&openid.Config{ClientID: p.cfg.ClientID, Now: p.cfg.Now}).Verify(ctx, raw)
	if err != nil {
		return nil, refused("the provider's ID token is not valid: %s", brief(err.Error()))
	}
	return token, nil
}

// exchange calls the token endpoint, and notes whether that accepts the origin's credentials.
func (p *Provider) exchange(ctx context.Context, app *oauth2.Config, code, verifier string) (*oauth2.Token, error) {
	tokens, err := app.Exchange(openid.ClientContext(ctx, p.client), code, oauth2.VerifierOption(verifier))
	if err == nil {
		p.noteRefusal("", nil)
		return tokens, nil
	}

	answer, isAnswered := errors.AsType[*oauth2.RetrieveError](err)
	if !isAnswered {
		return nil, unreachable("the provider's token endpoint cannot be used", err)
	}
	if answer.ErrorCode == "" { // the body of a proxy's error page could repeat the request
		return nil, trouble("the provider's token endpoint answers %s", answer.Response.Status)
	}

	// Some providers quote what they refuse.
	hide := strings.NewReplacer(app.ClientSecret, "…", code, "…")
	reason := reasonOf(answer.ErrorCode, hide.Replace(answer.ErrorDescription))
	if answer.ErrorCode == "invalid_client" || answer.ErrorCode == "unauthorized_client" {
		err := trouble("the provider refuses the studio's client ID or secret: %s", reason)
		p.noteRefusal(app.ClientSecret, err)
		return nil, err
	}
	return nil, refused("the provider did not sign you in: %s", reason)
}

// accountOf checks what the library leaves to its caller.
func (p *Provider) accountOf(token *openid.IDToken, a attempt) (Account, error) {
	var claims map[string]any
	if err := token.Claims(&claims); err != nil {
		return Account{}, refused("the provider's ID token is malformed")
	}

	party, namesParty := claims["azp"]
	name, value := p.cfg.Claim()
	switch {
	case !same(token.Nonce, a.Nonce):
		return Account{}, refused("the provider's ID token is for another sign-in: try again")
	case namesParty && party != p.cfg.ClientID:
		return Account{}, refused("the provider's ID token is for another application")
	case token.Subject == "":
		return Account{}, refused("the provider's ID token names no subject")
	case name != "" && !includes(claims[name], value):
		return Account{}, refused("this account cannot open the studio, because it lacks %s: choose another, or tell the operator", p.cfg.RequiredClaim)
	}

	authTime, _ := claims["auth_time"].(float64) // 1970 if it is missing
	isFresh := p.cfg.Now().Sub(time.Unix(int64(authTime), 0)) < freshWithin
	isPresent := isFresh || (p.isGoogle() && a.Prompted)
	return Account{Issuer: p.cfg.Issuer, Subject: token.Subject, Label: labelOf(token.Subject, claims), AskedAt: a.BeganAt,
		IsPresent: isPresent}, nil
}

func labelOf(subject string, claims map[string]any) string {
	email, _ := claims["email"].(string)
	user, _ := claims["preferred_username"].(string)
	return oneLine(cmp.Or(email, user, subject), maxLabel)
}

// includes reports whether a claim is a value, or a list that has it.
func includes(claim any, value string) bool {
	switch claim := claim.(type) {
	case []any:
		return slices.ContainsFunc(claim, func(one any) bool { return includes(one, value) })
	case float64:
		return strconv.FormatFloat(claim, 'f', -1, 64) == value
	case string, bool:
		return fmt.Sprint(claim) == value
	}
	return false
}

// reasonOf words an error of OAuth, whose description is optional.
func reasonOf(code, description string) string {
	if description == "" {
		return brief(cmp.Or(code, "it sent no code"))
	}
	return brief(description) + " (" + brief(code) + ")"
}

func same(a, b string) bool { return subtle.ConstantTimeCompare([]byte(a), []byte(b)) == 1 }

func refused(format string, args ...any) error {
	return fault.New("origin/account/oidc.Finish", fault.Forbidden, format, args...)
}

func errStale() error {
	return refused("this sign-in has expired, was used, or began in another browser or tab: try again")
}
