package origin

import (
	"context"
	"encoding/json"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/exchange"
	"github.com/streamgate/streamgate/internal/security/passkey"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/account/oidc"
	"github.com/streamgate/streamgate/origin/account/webauthn"
	"github.com/streamgate/streamgate/origin/api"
)

// studioStatement is what members read in their wallet when they sign in.
const studioStatement = "Sign in to the studio. This costs nothing and moves nothing."

// maxContractLogins limits the questions to watchers about signatures of contract accounts.
const maxContractLogins = 4

// self names this origin in records that belong to a single one.
func (r *role) self() model.NodeName {
	if r.Conf.Origin.DatabaseFile != "" {
		return model.EveryOrigin
	}
	return r.Conf.Node.Name
}

// buildAccounts opens the members and keys, and keeps them the same on all origins.
func (r *role) buildAccounts() (err error) {
	if r.accounts, err = account.Open(account.Config{NotingUse: r.history.notingUse.Store, RequiresSSO: r.Conf.Origin.SSO.Required,
		Self: r.self(), Former: r.migration.former, Log: r.Log.Named("accounts")}, r.rows); err != nil {
		return err
	}
	r.accounts.Connect(exchange.Peers{Origins: nodes{r}.Origins, Changed: r.Members.Changed,
		HTTP: &http.Client{Transport: &http.Transport{TLSClientConfig: r.Certs.ClientOf(model.OriginRole), DisableKeepAlives: true}}})
	r.parts.AddService("members and keys", r.accounts.Run)
	return nil
}

// wallets implements origin/api.Wallets with the messages of Sign-In with Ethereum (EIP-4361).
type wallets struct {
	*role
	issuer    *siwe.Issuer
	contracts chan struct{} // has an element for each question to a watcher
}

func (r *role) newWallets() (wallets, error) {
	// The key belongs to this origin, which alone can tell whether a message was used.
	keys := r.Secrets.Keys("studio login at " + string(r.self()))
	issuer, err := siwe.New(siwe.Config{Keys: keys, Domains: r.studioHosts(), Statement: studioStatement})
	return wallets{r, issuer, make(chan struct{}, maxContractLogins)}, err
}

// newPasskeys builds what checks the passkeys of members.
func (r *role) newPasskeys() (*webauthn.Verifier, error) {
	_, missing := r.Conf.Origin.StudioPasskeyDomain()
	return webauthn.New(webauthn.Config{URL: strings.TrimSuffix(r.Conf.Origin.PublicURL, "/"), Unavailable: missing,
		Keys: r.Secrets.Keys("studio passkeys at " + string(r.self())), Nonces: r.catalog})
}

// buildSSO builds the single sign-on provider, if there is one.
func (r *role) buildSSO() (err error) {
	o := r.Conf.Origin
	if !o.SSO.IsOn() {
		return nil
	}

	r.sso, err = oidc.New(oidc.Config{SSO: o.SSO, PublicURL: o.PublicURL,
		Keys: r.Secrets.Keys("studio single sign-on at " + string(r.self())), Nonces: r.catalog})
	if err != nil {
		return err
	}
	r.parts.AddService("single sign-on", r.sso.Run)
	return nil
}

// studioHosts lists the hosts of this origin's pages, as browsers write them.
func (r *role) studioHosts() []string {
	_, port, _ := net.SplitHostPort(r.Conf.Origin.Addr) // validated
	suffix := ":" + port
	if port == "443" {
		suffix = ""
	}

	// Other machines can come to serve these, and could then ask a member's wallet to sign in.
	foreign := slices.Concat(r.Conf.SharedHosts(), r.Conf.FormerHosts())
	if r.Conf.SharesPort() {
		foreign = append(foreign, r.Conf.Edge.Host())
	}

	var out []string
	for _, h := range node.PublicHosts(&r.Conf) {
		if slices.Contains(foreign, h) {
			continue
		}
		if ip := net.ParseIP(h); ip != nil && ip.To4() == nil {
			h = "[" + h + "]"
		}
		out = append(out, h+suffix)
	}
	if u, err := url.Parse(r.Conf.Origin.PublicURL); err == nil && u.Host != "" {
		out = append(out, u.Host)
	}
	return out
}

// Issue makes a message to sign.
func (w wallets) Issue(host string, wallet model.Wallet, chain model.ChainID, contractAccount bool) (api.Challenge, error) {
	var m siwe.Message
	var claim string
	var err error
	if contractAccount {
		m, claim, err = w.issuer.IssueLong(host, wallet, chain, time.Now())
	} else {
		m, err = w.issuer.Issue(host, wallet, chain, time.Now())
	}
	return api.Challenge{Message: m.String(), Nonce: m.Nonce, ExpiresAt: m.ExpirationTime.Time(), Claim: claim}, err
}

// Confirm checks who signed a message, and uses up its nonce.
func (w wallets) Confirm(ctx context.Context, message, signature, claim string) (model.Wallet, error) {
	const op = "node/origin.Confirm"
	now := time.Now()
	m, err := w.issuer.Check(message, claim, now)
	if err != nil {
		return model.Wallet{}, err
	}
	raw, err := sig.Parse(signature)
	if err != nil {
		return model.Wallet{}, err
	}
	switch hash := sig.Hash(message); {
	case sig.ByKey(m.Address, hash, raw):
		err = w.issuer.CheckKey(m, now)
	case w.byViewersPasskey(model.Voucher{Wallet: m.Address, Hash: hash, Signature: raw}):
		err = fault.New(op, fault.Forbidden, "a viewer's passkey cannot sign in to the studio: use a wallet, or a passkey made for the studio")
	default:
		err = w.askContract(ctx, model.Voucher{Chain: m.ChainID, Wallet: m.Address, Hash: hash, Signature: sig.ForVoucher(m.Address, raw)})
	}
	if err != nil {
		return model.Wallet{}, err
	}
	err = w.catalog.Consume(ctx, m.Nonce, m.ExpirationTime.Time())
	if fault.KindOf(err) == fault.Conflict && err != nil {
		err = fault.New(op, fault.Unauthorized, "this message was already used: request a new nonce")
	}
	return m.Address, err
}

// byViewersPasskey reports whether a signature is that of a viewer's passkey. Its account's contract would accept it, but
// any edge's page can have such a passkey sign what its owner cannot see.
func (w wallets) byViewersPasskey(v model.Voucher) bool {
	domain, _ := w.Conf.PasskeyDomain()
	forToday := passkey.ForDomain(v.Signature, domain) || passkey.ForDomain(v.Signature, w.Conf.Cluster.Zone)
	return passkey.Signed(v) || forToday || w.isForViewersDomain(v.Signature)
}

// askContract asks the account's contract to confirm a signature that is not by the account's key.
func (w wallets) askContract(ctx context.Context, v model.Voucher) error {
	const op = "node/origin.askContract"
	select {
	case w.contracts <- struct{}{}:
		defer func() { <-w.contracts }()
	default:
		return fault.New(op, fault.TooMany, "%d contract accounts are signing in, which is the limit: try again", maxContractLogins)
	}
	valid, err := w.Watchers.CheckLogin(ctx, v)
	switch {
	case err != nil && fault.KindOf(err) == fault.NotFound:
		return fault.New(op, fault.Unauthorized, "the signature is not from the key of %s, and contract accounts on chain %d are not supported", v.Wallet, v.Chain)
	case err != nil:
		return fault.Wrap(op, err)
	case !valid:
		return fault.New(op, fault.Unauthorized, "neither the key of %s nor its contract on chain %d confirms this signature", v.Wallet, v.Chain)
	}
	return nil
}

// checkTestGate refuses gates that test keys may not set.
func (r *role) checkTestGate(raw json.RawMessage) error {
	g, err := r.ParseGate(raw)
	if err != nil {
		return err
	}
	for _, id := range g.Chains() {
		if !chains.IsTest(id) {
			return fault.New("node/origin.checkTestGate", fault.Forbidden, "chain %d is not a test network: use a live key, or a test network such as Sepolia (11155111)", id)
		}
	}
	return nil
}
