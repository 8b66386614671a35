package apimodel

import (
	"cmp"
	"crypto/rand"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// stranger has a wallet that never becomes a member.
const stranger = "stranger"

// actor returns the name of a maker in the API.
func (g *grant) actor() string {
	if g.kind == adminToken {
		return "admin"
	}
	return string(g.kind) + ":" + g.id
}

// create asks for a grant, stores its id and secret, and compares its expiry.
func (c *cluster) create(by *grant, want *verdict, g *grant, path string, body object) error {
	var out struct {
		ID, Secret, Code, URL, Video string
		ExpiresAt                    time.Time `json:"expires_at"`
	}
	before := time.Now().Truncate(time.Second)
	if err := c.call(by, want, "POST "+path, body, &out); err != nil || !want.ok() {
		return err
	}
	_, inURL, _ := strings.Cut(out.URL, "=")
	g.id, g.secret, g.expires = out.ID, cmp.Or(out.Secret, out.Code, inURL), out.ExpiresAt
	if g.video != nil {
		g.video.id = out.Video
	}
	if err := g.checkOutlivesMaker(); err != nil {
		return err
	}
	asAsked := g.life == 0 && g.expires.IsZero() || g.life > 0 && !g.expires.Before(before.Add(g.life)) && !g.expires.After(time.Now().Add(g.life))
	capped := !g.maker.expires.IsZero() && g.expires.Equal(g.maker.expires) && (g.life == 0 || g.expires.Before(time.Now().Add(g.life)))
	if !asAsked && !capped {
		return fmt.Errorf("%v expires at %v, but was made at %v for %v", g, g.expires, before, g.life)
	}
	return nil
}

func (g *grant) checkOutlivesMaker() error {
	if limit := g.maker.expires; !limit.IsZero() && (g.expires.IsZero() || g.expires.After(limit)) {
		return fmt.Errorf("%v outlives its maker %v, which expires at %v", g, g.maker, limit)
	}
	return nil
}

// signIn signs in with a wallet and, if it is not empty, an invitation.
func (c *cluster) signIn(wallet, code string, want *verdict, s *grant) error {
	var challenge struct{ Message string }
	err := c.call(nil, &verdict{success: http.StatusOK}, "POST /v1/login/nonce", object{"address": c.wallets[wallet].Address, "chain_id": c.ChainID}, &challenge)
	if err != nil {
		return err
	}
	signature, err := c.wallets[wallet].Sign(challenge.Message)
	if err != nil {
		return err
	}
	return c.enter("/v1/login/verify", object{"message": challenge.Message, "signature": signature, "invitation": code}, want, s)
}

// enter opens the studio session s.
func (c *cluster) enter(path string, body object, want *verdict, s *grant) error {
	var who struct{ ID, Role string }
	a, err := c.exchange(nil, want, "POST "+path, body, &who)
	if err != nil || !want.ok() {
		return err
	}
	cookie, err := http.ParseSetCookie(a.Header.Get("Set-Cookie"))
	if err != nil {
		return err
	}
	s.secret, s.maker.id = cookie.Value, cmp.Or(s.maker.id, who.ID)
	return errors.Join(differ("the member's id", who.ID, s.maker.id), differ("the role", who.Role, s.maker.role))
}

// joinNode asks for a node's certificate with a code. If the machine's program is said to have only the roles in
// built, the origin rejects a good code with 422 and leaves it unused.
func (c *cluster) joinNode(g *grant, want *verdict, built ...model.Role) error {
	code, err := admission.ParseCode(g.secret)
	if err != nil {
		return err
	}
	key, err := tlsutil.NewKey()
	if err != nil {
		return err
	}
	csr, err := x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{}, key)
	if err != nil {
		return err
	}
	a := viewer.Answer{Status: http.StatusOK}
	if _, err := admission.Enter(c.ctx, code, admission.Request{Certificate: csr, Join: &admission.Join{Built: built}}); err != nil {
		a.Status, a.Detail = fault.HTTPStatus(fault.KindOf(err)), err.Error()
	}
	return want.check("joining", a)
}
