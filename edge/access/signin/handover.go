package signin

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"net/http"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// A frame on another site cannot use the login cookie. It opens a window of this edge, where the
// viewer signs in. That window hands the frame a code, and the frame exchanges it for a token. The
// code works once, for a minute, and only together with a secret that never left the frame (as PKCE
// does it, RFC 7636).

const (
	codeIssuer = "streamgate code"
	// edgeCodeIssuer marks codes that an edge uses up.
	edgeCodeIssuer = "streamgate code of an edge"
	codeTTL        = time.Minute
)

// codeClaims are the login that a code stands for.
type codeClaims struct {
	jwt.RegisteredClaims
	Voucher   *model.VoucherID `json:"voucher,omitempty"`
	Login     []byte           `json:"login,omitempty"`
	Until     *jwt.NumericDate `json:"until"`          // when the login ends
	Challenge string           `json:"challenge"`      // hash of the frame's secret
	Edge      model.NodeName   `json:"edge,omitempty"` // that uses the code up; empty for an origin
}

func (c codeClaims) issuer() string {
	if c.Edge != "" {
		return edgeCodeIssuer
	}
	return codeIssuer
}

// MakeCode responds with a code for the login of the viewer who makes the request.
func (s *Service) MakeCode(w http.ResponseWriter, r *http.Request) error {
	const op = "edge/access/signin.MakeCode"
	var in struct {
		Challenge string `json:"challenge"`
	}
	if err := s.refuseForeignPage(r); err != nil {
		return err
	}
	if err := reply.ReadJSON(w, r, &in); err != nil {
		return err
	}
	if sum, err := base64.RawURLEncoding.DecodeString(in.Challenge); err != nil || len(sum) != sha256.Size {
		return fault.At(op, fault.Invalid, "/challenge", "want the SHA-256 of the frame's secret in base64url")
	}
	v, err := s.Viewer(r)
	if err != nil {
		return err
	}
	if v.Site != "" {
		return fault.New(op, fault.Forbidden, "a login at another site cannot be handed over")
	}

	c := codeClaims{Challenge: in.Challenge}
	c.ID = rand.Text()
	if s.Standalone.needed(r.Context()) {
		c.Edge, c.ID = s.Standalone.Node, s.Standalone.process+c.ID
	}
	code, expires, err := s.Tokens.code(v, c, time.Now())
	if err != nil {
		return fault.As(op, fault.Internal, err)
	}
	reply.JSON(w, http.StatusOK, struct {
		Code      string    `json:"code"`
		ExpiresAt time.Time `json:"expires_at"`
	}{code, expires.UTC()})
	return nil
}

// UseCode responds with a token for a code and the secret whose hash the code was made for.
func (s *Service) UseCode(w http.ResponseWriter, r *http.Request) error {
	const op = "edge/access/signin.UseCode"
	var in struct {
		Code   string `json:"code"`
		Secret string `json:"secret"`
	}
	if err := s.refuseForeignPage(r); err != nil {
		return err
	}
	if err := reply.ReadJSON(w, r, &in); err != nil {
		return err
	}
	now := time.Now()
	v, c, err := s.Tokens.open(in.Code, in.Secret, now)
	if err != nil {
		return fault.Wrap(op, err)
	}
	switch err := s.consumeCode(r.Context(), c); {
	case fault.KindOf(err) == fault.Conflict:
		return fault.New(op, fault.Unauthorized, "this code was already used: sign in again")
	case err != nil:
		return fault.Wrap(op, err)
	}
	token, until, err := s.Tokens.issue(v, now, v.Until)
	if err != nil {
		return fault.Wrap(op, err)
	}
	reply.JSON(w, http.StatusOK, struct {
		Token     string    `json:"token"`
		Address   string    `json:"address"`
		ExpiresAt time.Time `json:"expires_at"`
	}{token, evm.Checksum(v.Wallet), until.UTC()})
	return nil
}

func (s *Service) consumeCode(ctx context.Context, c codeClaims) error {
	switch {
	case c.Edge == "":
		return s.Nonces.Consume(ctx, "code"+c.ID, c.ExpiresAt.Time)
	case s.Standalone == nil:
		return fault.New("edge/access/signin.consumeCode", fault.Unauthorized, "the code is for another server: sign in again")
	}
	return s.Standalone.useCodeOf(ctx, c.Edge, c.ID)
}

// code adds a viewer's login to the claims of a code, and signs them.
func (t *Tokens) code(v model.Viewer, c codeClaims, now time.Time) (string, time.Time, error) {
	expires := now.Add(codeTTL).Truncate(time.Second)
	c.Issuer, c.Subject = c.issuer(), v.Wallet.String()
	c.IssuedAt, c.ExpiresAt = jwt.NewNumericDate(now), jwt.NewNumericDate(expires)
	c.Login, c.Until = []byte(v.Signed), jwt.NewNumericDate(v.Until)
	if !v.Voucher.IsZero() {
		c.Voucher = &v.Voucher
	}
	code, err := jwt.NewWithClaims(jwt.SigningMethodHS256, c).SignedString(t.keys.All()[0].Bytes)
	return code, expires, err
}

// open returns the viewer and the claims of a code.
func (t *Tokens) open(code, secret string, now time.Time) (v model.Viewer, c codeClaims, err error) {
	bad := fault.New("edge/access/signin.open", fault.Unauthorized, "the code is invalid or has expired: sign in again")
	for _, k := range t.keys.All() {
		c = codeClaims{}
		_, err := jwt.ParseWithClaims(code, &c, func(*jwt.Token) (any, error) { return k.Bytes, nil }, jwt.WithValidMethods([]string{"HS256"}),
			jwt.WithExpirationRequired(), jwt.WithTimeFunc(func() time.Time { return now }))
		if err != nil || c.Issuer != c.issuer() || c.Until == nil || c.IssuedAt == nil || !k.Accepts(c.IssuedAt.Time, now) {
			continue
		}
		sum := sha256.Sum256([]byte(secret))
		if subtle.ConstantTimeCompare([]byte(base64.RawURLEncoding.EncodeToString(sum[:])), []byte(c.Challenge)) != 1 || v.Wallet.UnmarshalText([]byte(c.Subject)) != nil {
			return v, c, bad
		}
		v.Until, v.Signed = c.Until.Time, model.Login(c.Login)
		if c.Voucher != nil {
			v.Voucher = *c.Voucher
		}
		return v, c, nil
	}
	return v, c, bad
}
