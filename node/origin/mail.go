package origin

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/internal/net/domain"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/shop/emaillogin"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// sendsMail reports whether this origin sends claim links by email.
func (r *role) sendsMail() bool { return r.passes != nil && r.outbox.IsOn() }

// buildMail builds the outbox, if the origin has a mail server or can get one. Without passes it only sends alerts.
func (r *role) buildMail() (err error) {
	o, look := r.Conf.Origin, r.siteLook()
	if o.Mail.Server == "" && !o.StudioSetup {
		return nil
	}

	var server *relay.Relay
	if o.Mail.Server != "" {
		if server, err = relay.New(o); err != nil {
			return err
		}
	}

	cfg := mail.Config{DB: r.rows, Relay: server, DailyLimit: o.Mail.Limit(), Language: locale.Language(o.MailLanguage),
		Membership: func(order passes.Order) *model.Membership { return r.cards.Membership(order) }, // they are built next
		TokenOf:    func(order string) string { return r.cards.Token(order) },
		Team:       func() []string { return r.monitor.Recipients().Addresses },
		TermsText:  r.termsText,
		OwnTexts:   func() model.EmailTexts { return r.catalog.Storefront().EmailTexts },
		Brand:      func() brand.Brand { return look().Brand },
		PublicURL:  strings.TrimSuffix(o.PublicURL, "/"), Log: r.Log.Named("mail")}
	if r.passes != nil {
		cfg.Buyers = r.passes.Buyers
	}
	outbox, err := mail.Open(cfg)
	if err != nil {
		return err
	}

	r.outbox = outbox
	r.addIfActive("outbox of emails", outbox.Run)
	if r.passes != nil {
		r.addIfActive("reminders for members", func(ctx context.Context) error { return outbox.RunReminders(ctx, r.passes.Holders) })
	}
	return nil
}

// loginKeys are what email accounts derive from the master key.
type loginKeys struct {
	accounts []byte // customers' passes are at the wallets that follow from it
	secrets  *crypt.Sealer
}

func newLoginKeys(master []byte) (k loginKeys, err error) {
	if k.secrets, err = crypt.NewSealer(master, "devices of customers"); err != nil {
		return k, err
	}
	k.accounts, err = emaillogin.DeriveKey(master)
	return k, err
}

// buildEmailLogin builds the email accounts, unless nobody pays for passes. Devices stay signed in while email is off.
func (r *role) buildEmailLogin() error {
	if r.passes == nil {
		return nil
	}

	issuer, err := siwe.New(siwe.Config{Keys: r.Secrets.Keys("login nonce"), Domains: r.studioHosts()})
	if err != nil {
		return err
	}
	isCustomer := func(a emaillogin.Account) bool {
		return len(r.passes.Accounts.In(a.Wallet)) > 0 || len(r.passes.Buyers.PurchasesOf(a.Email)) > 0
	}
	passkeyDomain, _ := r.Conf.PasskeyDomain()

	r.logins, err = emaillogin.New(emaillogin.Config{DB: r.rows, Key: r.loginKeys.accounts, Secrets: r.loginKeys.secrets,
		Mail: r.outbox, Closings: r.catalog, Site: loginSite{r, issuer}, IsCustomer: isCustomer, PasskeyDomain: passkeyDomain,
		Log: r.Log.Named("emaillogin")})
	if err == nil {
		r.addIfActive("codes for customers", r.logins.Run)
	}
	return err
}

// accountPage returns where the holders of some passes sign in by email; empty if none of them can.
func (r *role) accountPage(made ...model.TokenRef) string {
	if slices.ContainsFunc(made, func(pass model.TokenRef) bool { return r.passes.Accounts.AreUsedBy(pass.Contract) }) {
		return strings.TrimSuffix(r.Conf.Origin.PublicURL, "/") + "/account"
	}
	return ""
}

// loginSite implements origin/shop/emaillogin.Site.
type loginSite struct {
	*role
	issuer *siwe.Issuer
}

func (s loginSite) SharedHost() string {
	page, _ := url.Parse(s.watchURL("")) // empty while there is no edge
	return cmp.Or(page, &url.URL{}).Host
}

// IsEdge trusts an edge's own word, in gossip, only where the origin accepts logins for any domain anyway.
func (s loginSite) IsEdge(host string) bool {
	listed := s.Conf.Origin.LoginDomains
	if len(listed) == 0 && (host == s.SharedHost() || slices.Contains(s.edgeURLs(), "https://"+host)) {
		return host != ""
	}
	return domain.In(host, listed, s.loginDomains())
}

func (s loginSite) SitesOf(ctx context.Context, video model.VideoID) ([]model.Site, error) {
	return s.catalog.Sites(ctx, video)
}

func (s loginSite) LoginMessage(host string, w model.Wallet) (string, model.Hash, error) {
	// A passkey's signature holds on every chain.
	m, err := s.issuer.AtSite(host).Issue(host, w, s.passes.Collections.Chains()[0], time.Now())
	return m.String(), sig.Hash(m.String()), err
}

// deviceClosings implements origin/api/edgeapi.Closings. Signing out at an edge also ends the device of an email account.
type deviceClosings struct {
	*catalog.Catalog
	logins *emaillogin.Service // may be nil
}

func (c deviceClosings) KeepClosings(ctx context.Context, closings []model.Closing) error {
	if err := c.Catalog.KeepClosings(ctx, closings); err != nil || c.logins == nil {
		return err
	}
	return c.logins.NoteClosings(ctx, closings)
}
