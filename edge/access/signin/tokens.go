package signin

import (
	"crypto/rand"
	"errors"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
)

const (
	tokenIssuer = "streamgate"
	// contractIssuer marks tokens of contract accounts, which depend on a voucher. An edge that
	// does not support vouchers rejects this issuer, and so does not mistake the login for one
	// that a key signed.
	contractIssuer = "streamgate contract account"
	// videoIssuer marks tokens that open one video.
	videoIssuer = "streamgate one video"
	minTokenKey = 32 // bytes
)

// Tokens issues and checks the bearer tokens of signed-in viewers. All edges of a cluster share
// the keys, so each accepts the others' tokens.
type Tokens struct {
	keys  *secret.Keys
	ttl   time.Duration
	check func(model.Viewer) (model.SignIn, error)
}

// NewTokens returns Tokens with keys of at least 32 bytes. Because every edge has these keys, a
// token alone proves little. So check verifies the wallet's own login in the token and returns it,
// or the zero value if the token has none. Check may be nil.
func NewTokens(keys *secret.Keys, ttl time.Duration, check func(model.Viewer) (model.SignIn, error)) (*Tokens, error) {
	if len(keys.All()[0].Bytes) < minTokenKey || ttl <= 0 {
		return nil, fault.New("edge/access/signin.NewTokens", fault.Invalid, "want a key of at least %d bytes and a TTL above 0", minTokenKey)
	}
	if check == nil {
		check = func(model.Viewer) (model.SignIn, error) { return model.SignIn{}, nil }
	}
	return &Tokens{keys: keys, ttl: ttl, check: check}, nil
}

type claims struct {
	jwt.RegisteredClaims
	Voucher *model.VoucherID `json:"voucher,omitempty"`
	Login   []byte           `json:"login,omitempty"` // a model.Login
	Video   model.VideoID    `json:"video,omitempty"` // the only one that the token opens
}

// Issue makes a token for a viewer and returns when it expires. If the viewer has a Video, the
// token opens no other.
func (t *Tokens) Issue(v model.Viewer, now time.Time) (string, time.Time, error) {
	return t.issue(v, now, now.Add(t.ttl))
}

func (t *Tokens) issue(v model.Viewer, now, expires time.Time) (string, time.Time, error) {
	expires = expires.Truncate(time.Second)
	c := claims{RegisteredClaims: jwt.RegisteredClaims{
		Issuer: tokenIssuer, Subject: v.Wallet.String(), IssuedAt: jwt.NewNumericDate(now), ExpiresAt: jwt.NewNumericDate(expires),
		ID: rand.Text(), // so that two logins in the same second differ
	}, Login: []byte(v.Signed)}
	if !v.Voucher.IsZero() {
		c.Issuer, c.Voucher = contractIssuer, &v.Voucher
	}
	if v.Video != "" {
		c.Issuer, c.Video = videoIssuer, v.Video
	}
	token, err := jwt.NewWithClaims(jwt.SigningMethodHS256, c).SignedString(t.keys.All()[0].Bytes)
	return token, expires, fault.Wrap("edge/access/signin.Issue", err)
}

// Check returns the viewer of a token. It fails with Unauthorized if the token was not issued by
// this cluster or has expired.
func (t *Tokens) Check(token string, now time.Time) (model.Viewer, error) {
	v, _, _, err := t.read(token, now)
	return v, err
}

// read is Check. It also returns when the wallet signed in, zero if the token does not prove it,
// and whether the token was signed with the key that is in use now.
func (t *Tokens) read(token string, now time.Time) (v model.Viewer, signedIn time.Time, current bool, err error) {
	const op = "edge/access/signin.Check"
	refuse := func(reason string) (model.Viewer, time.Time, bool, error) {
		return model.Viewer{}, time.Time{}, false, fault.New(op, fault.Unauthorized, "%s: sign in again", reason)
	}
	c, signature, key := t.parse(token, now)
	if key == nil {
		return refuse("the login is invalid or has expired")
	}
	v = model.Viewer{Until: c.ExpiresAt.Time, Signed: model.Login(c.Login), Video: c.Video}
	if c.Voucher != nil {
		v.Voucher = *c.Voucher
	}
	want := tokenIssuer
	if !v.Voucher.IsZero() {
		want = contractIssuer
	}
	if v.Video != "" {
		want = videoIssuer
	}
	if err := v.Wallet.UnmarshalText([]byte(c.Subject)); err != nil || c.Issuer != want {
		return refuse("the login is invalid")
	}
	who, err := t.check(v)
	switch {
	case err != nil:
		return model.Viewer{}, time.Time{}, false, fault.Wrap(op, err)
	case !who.Opens(v.Video): // also if the token opens all videos, but the wallet allowed only one
		return refuse("the login is for another video")
	case who.At.IsZero():
		v.Login = model.LoginIDOf(signature)
	case !key.AcceptsLogin(who.At, who.Until, now):
		return refuse("the login has expired")
	default:
		v.Login = who.ID()
	}
	if who.AtSite {
		v.Site = who.Domain
	}
	return v, who.At, key == &t.keys.All()[0], nil
}

// parse returns the claims of a token, its signature and the key that signed it, nil if the token is
// invalid.
func (t *Tokens) parse(token string, now time.Time) (c claims, signature []byte, key *secret.Key) {
	all := t.keys.All()
	for i := range all {
		c = claims{}
		parsed, err := jwt.ParseWithClaims(token, &c, func(*jwt.Token) (any, error) { return all[i].Bytes, nil },
			jwt.WithValidMethods([]string{"HS256"}), jwt.WithExpirationRequired(),
			jwt.WithTimeFunc(func() time.Time { return now }))
		if errors.Is(err, jwt.ErrTokenSignatureInvalid) {
			continue
		}
		if err != nil || c.IssuedAt == nil || !all[i].Accepts(c.IssuedAt.Time, now) {
			break
		}
		return c, parsed.Signature, &all[i]
	}
	return c, nil, nil
}
