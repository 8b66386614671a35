package api_test

import (
	"context"
	"encoding/json"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account/webauthn/webauthntest"
	"github.com/streamgate/streamgate/origin/api/setup"
)

// setupCounter counts the changes that get past the API. node/settings tests the real service.
type setupCounter struct{ changes atomic.Int32 }

func (c *setupCounter) Describe(context.Context) setup.Site {
	return setup.Site{Enabled: true, Node: "origin", Chains: []setup.Chain{}, KnownChains: []setup.KnownChain{},
		Mail: setup.Mail{Source: setup.Nowhere}, Backups: setup.Backups{Source: setup.Nowhere}}
}

func (c *setupCounter) count() (setup.Detail, error) {
	c.changes.Add(1)
	return setup.Detail{"host": "example.net"}, nil
}

func (c *setupCounter) SetChain(context.Context, model.ChainID, setup.ChainEntry) (setup.Detail, error) {
	return c.count()
}

func (c *setupCounter) RemoveChain(context.Context, model.ChainID) (setup.Detail, error) {
	return c.count()
}

func (c *setupCounter) SetMail(context.Context, setup.MailEntry) (setup.Detail, error) {
	return c.count()
}

func (c *setupCounter) RemoveMail(context.Context) (setup.Detail, error) { return c.count() }

func (c *setupCounter) SetBackups(context.Context, setup.BucketEntry) (setup.Detail, error) {
	return c.count()
}

func (c *setupCounter) DeclineBackups() error {
	_, err := c.count()
	return err
}

func (c *setupCounter) RemoveBackups(context.Context) (setup.Detail, error) { return c.count() }

var setupChanges = [][3]string{
	{"PUT", "/v1/setup/chains/8453", `{"providers":[{"url":"https://base.example.net/key"}]}`},
	{"DELETE", "/v1/setup/chains/8453", ""},
	{"PUT", "/v1/setup/mail", `{"host":"smtp.example.net","from":"a@example.org","test_to":"b@example.org"}`},
	{"DELETE", "/v1/setup/mail", ""},
	{"PUT", "/v1/setup/backups", `{"bucket":"films"}`},
	{"DELETE", "/v1/setup/backups", ""},
	{"POST", "/v1/setup/backups:decline", ""},
}

// wantSetup checks that a caller can make every change, or that each is refused with a type of problem.
func (w *origin) wantSetup(who string, headers []string, refusal string) {
	w.t.Helper()
	for _, c := range setupChanges {
		before := w.setup.changes.Load()
		a := w.as(headers, c[0], c[1], c[2])
		hasChanged := w.setup.changes.Load() > before

		isAdmitted := a.StatusCode == 200 && hasChanged
		isRefused := a.StatusCode == 403 && !hasChanged && a.Problem(w.t).Type == refusal
		if (refusal == "" && !isAdmitted) || (refusal != "" && !isRefused) {
			w.t.Errorf("%s: %s %s: %s %s", who, c[0], c[1], a.Status, a.Bytes)
		}
	}
}

// followLink returns the cookie of a session that begins with the caller's login link.
func (w *origin) followLink(headers []string) []string {
	w.t.Helper()
	_, code, _ := strings.Cut(w.by(headers, 201, "POST", "/v1/login_links", "{}").URL, "#login=")
	return cookieOf(w.t, w.as(nil, "POST", "/v1/login/link", `{"code":"`+code+`"}`))
}

func TestOnlyTheAdminTokenAndOwnersWhoHaveJustSignedChangeTheSetup(t *testing.T) {
	const unconfirmed, ownersWallet = "confirmation-needed", "0x00000000000000000000000000000000000000a1"
	w := open(t, cluster{})
	admin := []string{"Authorization", "Bearer " + token}
	passkey := webauthntest.New()
	owner := w.joinWith(passkey, w.invite("Ida", "owner"))
	walletOwner := w.signIn(ownersWallet, w.invite("Uwe", "owner"))
	_, key := w.key(`{"name":"all","scopes":["people:write","nodes:write","videos:write"]}`)

	w.wantSetup("the admin token", admin, "")
	w.wantSetup("an owner with a passkey", owner, "")
	w.wantSetup("an owner with a wallet", walletOwner, "")
	w.wantSetup("an editor", w.joinWith(webauthntest.New(), w.invite("Eva", "editor")), "forbidden")
	w.wantSetup("an operator", w.joinWith(webauthntest.New(), w.invite("Otto", "operator")), "forbidden")
	w.wantSetup("a key", key, "forbidden")
	w.wantSetup("the operator's login link", w.followLink(admin), unconfirmed)
	w.wantSetup("an owner's login link", w.followLink(owner), unconfirmed)

	w.skew.Store(int64(15 * time.Minute))
	w.wantSetup("an old session", owner, unconfirmed)
	w.wantSetup("an old session with a wallet", walletOwner, unconfirmed)

	planted := webauthntest.New()
	w.addPasskey(w.followLink(owner), planted)
	w.wantSetup("a passkey that an old session has added", w.loginWith(planted), unconfirmed)

	w.wantSetup("a new sign-in", w.loginWith(passkey), "")
	w.wantSetup("a new signature", w.signIn(ownersWallet, ""), "")
}

func TestChangesOfTheSetupAndRefusedAttemptsAreAudited(t *testing.T) {
	w := open(t, cluster{})
	owner := w.joinWith(webauthntest.New(), w.invite("Ida", "owner"))
	w.by(owner, 200, "DELETE", "/v1/setup/mail", "")
	w.by(w.followLink(owner), 403, "DELETE", "/v1/setup/mail", "")

	var log struct {
		Lines []struct {
			Name, Outcome string
			Detail        json.RawMessage
		}
	}
	w.want(200, &log, "GET", "/v1/audit?action=setup.removeMail", "")
	if len(log.Lines) != 2 {
		t.Fatalf("%+v", log)
	}

	refused, done := log.Lines[0], log.Lines[1]
	if refused.Outcome != "forbidden" || done.Outcome != "done" || done.Name != "Ida" || string(done.Detail) != `{"host":"example.net"}` {
		t.Errorf("%+v", log)
	}
}
