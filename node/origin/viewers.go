package origin

import (
	"context"
	"crypto/hkdf"
	"crypto/sha256"
	"net/netip"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/login"
	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
	"github.com/streamgate/streamgate/internal/security/ticket"
	"github.com/streamgate/streamgate/origin/access/siteviewer"
)

// eventTime bounds the writing of an event.
const eventTime = 5 * time.Second

// viewerMessages implements origin/access/siteviewer.Messages with the messages of Sign-In with Ethereum (EIP-4361).
type viewerMessages struct {
	wallets
	issuer *siwe.Issuer
}

// Issue makes the message that links a wallet to an account at a site.
func (m viewerMessages) Issue(w siteviewer.LinkRequest) (siteviewer.Challenge, error) {
	host := w.Site.Host()
	text, claim, err := m.issuer.AtSite(host).IssueLink(host, w.Wallet, w.Chain, siwe.Link{Account: w.Account, Until: w.Until}, w.ContractAccount, time.Now())
	return siteviewer.Challenge{Message: text.String(), ExpiresAt: text.ExpirationTime.Time(), Claim: claim}, err
}

// Verify checks a signed message, and asks the contract of a contract account.
func (m viewerMessages) Verify(ctx context.Context, host, message, signature, claim string) (siteviewer.Signed, error) {
	const op = "node/origin.Verify"
	p, err := login.Verify(m.issuer.AtSite(host), message, signature, claim, time.Now())
	if err != nil {
		return siteviewer.Signed{}, err
	}
	text, err := siwe.Parse(message)
	if err != nil {
		return siteviewer.Signed{}, err
	}
	link, ok := text.Link()
	if !ok || p.Domain != host {
		return siteviewer.Signed{}, fault.New(op, fault.Unauthorized, "the message links no wallet to an account at %s: ask for a new one", host)
	}
	if p.Voucher != nil && !passkey.Signed(*p.Voucher) {
		if err := m.askContract(ctx, *p.Voucher); err != nil {
			return siteviewer.Signed{}, err
		}
	}
	hash := sig.Hash(message)
	return siteviewer.Signed{Account: link.Account, Wallet: p.Address, Until: link.Until, ID: model.LoginIDOf(hash[:]), Login: p.Login, Voucher: p.Voucher}, nil
}

// Visit stamps the login for one video. Only origins with this master key, which can read the video's keys, accept the stamp.
func (m viewerMessages) Visit(link model.Login, video model.VideoID, until time.Time) (model.Login, error) {
	return login.Visit{Video: video, Until: until}.Stamp(link, m.visitKey)
}

// visitKey derives the key of Visits from the master key. Origins that share a database also share that,
// so sessions survive when another one takes over.
func visitKey(master []byte) ([]byte, error) {
	key, err := hkdf.Key(sha256.New, master, nil, "streamgate viewer visits", sha256.Size)
	return key, fault.Wrap("node/origin.visitKey", err)
}

// buildViewers opens what viewers at customers' sites have linked.
func (r *role) buildViewers(w wallets) (*siteviewer.Viewers, error) {
	// All origins have the key, so that a message can be used at another one than issued it.
	issuer, err := siwe.New(siwe.Config{Keys: r.Secrets.Keys("viewer link"), Domains: r.studioHosts()})
	if err != nil {
		return nil, err
	}
	sealer, err := ticket.New(r.Secrets.Keys("ticket"))
	if err != nil {
		return nil, err
	}
	return siteviewer.New(siteviewer.Config{DB: r.rows, Messages: viewerMessages{w, issuer}, Videos: r.posters, Watchers: r.Watchers, Catalog: r.catalog,
		Tickets: login.NewTickets(sealer, login.NewPolicy(login.Config{})), Receipts: r.signer, Edges: r.edgesFor, Denied: r.recordDenied})
}

// edgesFor lists the edges for a viewer, the best first. Those that get no viewers are only in the list if no other is.
func (r *role) edgesFor(_ context.Context, client netip.Addr) (out []model.EdgeChoice) {
	all := r.Steering.Snapshot().ExplainTo(client, r.Places).Edges
	for _, usable := range []bool{true, false} {
		for _, e := range all {
			if e.URL != "" && e.Usable == usable {
				out = append(out, e)
			}
		}
		if len(out) > 0 {
			return out
		}
	}
	for _, e := range r.Members.View().With(model.EdgeRole) { // nothing is known about the edges yet
		if e.PublicURL != "" {
			out = append(out, model.EdgeChoice{Edge: e.Name, URL: e.PublicURL})
		}
	}
	return out
}

// recordDenied adds a refusal by this origin to the events, as edges report theirs.
func (r *role) recordDenied(e model.Event) {
	ctx, cancel := context.WithTimeout(context.Background(), eventTime)
	defer cancel()
	if _, err := r.stream.events.Report(ctx, r.Conf.Node.Name, []model.Event{e}); err != nil {
		r.Log.Error("refusal event not recorded", zap.String("video", string(e.Video)), zap.Error(err))
	}
}
