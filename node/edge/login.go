package edge

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/actors/query/decide"
	"github.com/streamgate/streamgate/chain/login"
	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/edge/access/voucher"
	"github.com/streamgate/streamgate/edge/content/metadata"
	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
)

// addSignIn sets the parts that sign viewers in at the given domains.
func addSignIn(parts *server.Parts, keys func(purpose string) *secret.Keys, logins login.Policy, ttl time.Duration, domains []string, more func() []string) (err error) {
	if parts.Tokens, err = signin.NewTokens(keys("viewer token"), ttl, logins.Check); err != nil {
		return err
	}
	issuer, err := siwe.New(siwe.Config{Keys: keys("login nonce"), Domains: domains, More: more})
	parts.Login = signIn{issuer}
	return err
}

// signIn implements edge/access/signin.Messages with the messages of Sign-In with Ethereum (EIP-4361).
type signIn struct{ issuer *siwe.Issuer }

// Issue makes a message for an address to sign. One for a contract account is valid for longer,
// because several owners may have to sign it. The caller has checked the domain, which may be a
// customer's site.
func (s signIn) Issue(domain string, address model.Address, chain model.ChainID, contractAccount bool) (signin.Challenge, error) {
	var m siwe.Message
	var claim string
	var err error
	if contractAccount {
		m, claim, err = s.issuer.AtSite(domain).IssueLong(domain, address, chain, time.Now())
	} else {
		m, err = s.issuer.AtSite(domain).Issue(domain, address, chain, time.Now())
	}
	return signin.Challenge{Message: m.String(), Nonce: m.Nonce, ExpiresAt: m.ExpirationTime.Time(), Claim: claim}, err
}

// IssueForScreen makes a message that only lets another screen, which shows the code, play a video.
func (s signIn) IssueForScreen(domain string, address model.Address, chain model.ChainID, video model.VideoID, code string) (signin.Challenge, error) {
	m, err := s.issuer.IssueForScreen(domain, address, chain, siwe.Screen{Video: video, Code: code}, time.Now())
	return signin.Challenge{Message: m.String(), Nonce: m.Nonce, ExpiresAt: m.ExpirationTime.Time()}, err
}

// Verify checks a signed message, which may also name the given site.
func (s signIn) Verify(message, signature, claim, site string) (signin.Proof, error) {
	p, err := login.Verify(s.issuer.AtSite(site), message, signature, claim, time.Now())
	return signin.Proof(p), err
}

// wakingSignIn wakes all chains when a viewer begins to sign in, so that they have caught up when the wallet has signed.
type wakingSignIn struct {
	server.Messages
	wakeChains func()
}

// Issue implements signin.Messages.
func (s wakingSignIn) Issue(domain string, address model.Address, chain model.ChainID, contractAccount bool) (signin.Challenge, error) {
	s.wakeChains()
	return s.Messages.Issue(domain, address, chain, contractAccount)
}

// vouchers implements edge/access/signin.Vouchers: watchers check a voucher, and the store keeps it.
type vouchers struct {
	*decide.Client
	store      *voucher.Store
	sessionTTL time.Duration
}

// Keep stores a voucher until the last session that its login can open has ended.
func (v vouchers) Keep(ctx context.Context, voucher model.Voucher, expires time.Time) error {
	return v.store.Keep(ctx, voucher, expires.Add(v.sessionTTL))
}

// Extend keeps a stored voucher for longer.
func (v vouchers) Extend(ctx context.Context, id model.VoucherID, expires time.Time) error {
	voucher, err := v.store.Voucher(ctx, id)
	if err != nil {
		return err
	}
	return v.Keep(ctx, voucher, expires)
}

// rights implements edge/access/pairing.Rights: a watcher decides.
type rights struct {
	*decide.Client
	videos    *metadata.Facts
	announced server.Directory
}

// MayWatch returns nil if the gate admits the wallet. If the gate denies it, the error is a
// *server.Denied.
func (r rights) MayWatch(ctx context.Context, video model.VideoID, w model.Wallet, voucher *model.Voucher) error {
	facts, err := r.videos.Video(ctx, video)
	if err != nil && fault.KindOf(err) == fault.NotFound {
		facts, err = r.announced.Announcement(ctx, video)
	}
	if err != nil {
		return err
	}
	var v model.Verdict
	if voucher != nil {
		v, err = r.DecideVouched(ctx, facts.Gate, *voucher, nil)
	} else {
		v, err = r.Decide(ctx, facts.Gate, w, nil)
	}
	if err == nil && !v.Allowed {
		return &server.Denied{Verdict: v}
	}
	return err
}
