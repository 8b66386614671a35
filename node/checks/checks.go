// Package checks decides whether a site works. It probes no provider: each rule reads what the watchers, the payer,
// the cards, the outbox, the backups, the webhooks, the nodes and single sign-on have last done.
// origin/events/alert publishes the results.
//
// One cause fails one check. The others that it affects show a warning, so owners get one email for it.
package checks

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/internal/model/paystatus"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/account/oidc"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/events/alert"
	"github.com/streamgate/streamgate/origin/events/webhook"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/transfer/backup"
)

const (
	// startTime is how long after its start an origin waits to hear from the chain and the other nodes.
	startTime = 30 * time.Second
	// catchUpTime is how long after a chain's return the waiting steps have to be retried and mined.
	catchUpTime = 90 * time.Second
	// rereadWithin bounds the reading of a balance or a contract.
	rereadWithin = 3 * time.Second
	// readAgainEvery is how often a contract is read while such reads fail.
	readAgainEvery = 20 * time.Second
	// maxListed limits the problems in one detail.
	maxListed = 3
)

// Site has the parts of an origin that are checked. The caller sets the fields before the first Look; those from
// Payments on stay nil if they are not set up. WhyPaused is safe for concurrent use.
type Site struct {
	Self   model.NodeName
	Chains []chains.Chain
	// Nodes asks all nodes for their status, and Admitted lists those that have ever joined.
	Nodes    func(context.Context) ([]api.NodeFacts, error)
	Admitted func() []api.AdmittedNode
	// ReadContract has a watcher read any contract.
	ReadContract func(context.Context, model.ChainID)
	Library      Library       // the caller runs it
	Stricter     StricterGates // and this
	// Settings returns the effective configuration, so that remedies lead to the studio where that can help.
	Settings func() conf.Config

	Payments    func() paystatus.Report
	RereadFunds func(context.Context)
	Cards       *cards.Service
	LacksVideos func(model.OfferPlan) bool // reports a price that is not on sale, except that of a draft
	Mail        *mail.Outbox
	Backups     *backup.Service
	Accounts    *account.Accounts
	SSO         *oidc.Provider
	Webhooks    *webhook.Hooks
	Restored    health.Check // warns of a passive copy, or of a second one

	startedAt time.Time
	lostAt    time.Time // when a chain was last found to be lost
	readAt    time.Time // of the last ReadContract
	answers   answers
	pauses    atomic.Pointer[map[model.ChainID]string]
}

// facts is all that the rules read. A nil field is not set up.
type facts struct {
	now          time.Time
	uptime       time.Duration
	isCatchingUp bool // a chain was lost a moment ago
	self         model.NodeName
	settings     conf.Config
	chains       []chains.Chain
	nodes        []api.NodeFacts
	hadEdges     bool // an edge has joined at some time
	restored     []health.Reason
	signOn       signOn
	stricter     []string // videos
	stock        *stock   // nil until the first search has ended

	payments *paystatus.Report
	cards    *cards.Health
	mail     *mail.Health
	backups  *backup.Health
	webhooks []webhook.Health
	choice   backup.Choice // about backups

	unsold []model.OfferPlan // prices by card that lack videos
}

// Look implements alert.Source.
func (s *Site) Look(ctx context.Context) []alert.Finding {
	f := s.clusterFacts(ctx)
	f.stock = s.Library.last.Load()
	f.stricter = s.Stricter.recent(f.now)
	f.signOn = s.signOn()
	if s.Restored != nil {
		f.restored = s.Restored()
	}
	s.repeatFailedReads(ctx, f)
	if s.Payments != nil {
		f.payments = new(s.Payments())
	}

	// Before the cards are asked, so that they report the pause as it is now.
	s.pauses.Store(new(f.pauses()))

	if s.Cards != nil {
		f.cards = new(s.Cards.Health())
		for _, price := range f.cards.Prices {
			if s.LacksVideos(price) {
				f.unsold = append(f.unsold, price)
			}
		}
		slices.SortFunc(f.unsold, func(a, b model.OfferPlan) int { return strings.Compare(a.PassName, b.PassName) })
	}
	if s.Mail.IsOn() {
		f.mail = new(s.Mail.Health())
	}
	f.choice = s.Backups.Choice()
	if s.Backups.IsOn() {
		f.backups = new(s.Backups.Health())
	}
	if s.Webhooks != nil {
		f.webhooks = s.Webhooks.Health()
	}
	return f.withCopies(f.judge())
}

func (s *Site) clusterFacts(ctx context.Context) facts {
	if s.startedAt.IsZero() {
		s.startedAt = time.Now()
	}
	nodes, _ := s.Nodes(ctx) // each node has its own error

	now := time.Now()
	isEdge := func(n api.AdmittedNode) bool { return slices.Contains(n.Roles, model.EdgeRole) }
	f := facts{now: now, uptime: now.Sub(s.startedAt), self: s.Self, chains: s.Chains, settings: s.Settings(),
		nodes: s.answers.fill(nodes, now), hadEdges: slices.ContainsFunc(s.Admitted(), isEdge)}

	f.isCatchingUp = now.Sub(s.lostAt) < catchUpTime
	if !f.isStarting() && !f.followsAllChains() {
		s.lostAt = now
	}
	return f
}

func (f facts) isStarting() bool { return f.uptime < startTime }

// repeatFailedReads lets watchers notice a repair. Otherwise only a viewer would, and paused sales bring none.
func (s *Site) repeatFailedReads(ctx context.Context, f facts) {
	if f.now.Sub(s.readAt) < readAgainEvery {
		return
	}

	ctx, cancel := context.WithTimeout(ctx, rereadWithin)
	defer cancel()
	for _, c := range f.chains {
		if slices.ContainsFunc(f.watchersOf(c.ID), func(w watcher) bool { return w.cannotRead }) {
			s.readAt = f.now
			s.ReadContract(ctx, c.ID)
		}
	}
}

// Refresh implements alert.Source. Whoever asks while the account is short may just have topped it up.
func (s *Site) Refresh(ctx context.Context) {
	if s.Payments == nil {
		return
	}

	isShort := func(w paystatus.Warning) bool { return w.Code == paystatus.AccountEmpty }
	for _, status := range s.Payments().Chains {
		if slices.ContainsFunc(status.Warnings, isShort) {
			ctx, cancel := context.WithTimeout(ctx, rereadWithin)
			defer cancel()
			s.RereadFunds(ctx)
			return
		}
	}
}

// Retry implements alert.Source. Providers are retried within seconds anyway.
func (s *Site) Retry() {
	if s.Cards != nil {
		s.Cards.Retry()
	}
	if s.Mail != nil {
		s.Mail.Retry()
	}
	if s.Backups != nil {
		s.Backups.Retry()
	}
}

// WhyPaused says why the passes of a chain could not be delivered or used at the last look; empty if they could.
func (s *Site) WhyPaused(chain model.ChainID) string {
	if all := s.pauses.Load(); all != nil {
		return (*all)[chain]
	}
	return ""
}

func (f facts) judge() []alert.Finding {
	chain, account, videos, nodes := f.checkChain(), f.checkAccount(), f.checkVideos(), f.checkNodes()
	salesDependOn := []alert.Finding{chain, account, videos, nodes}
	always := []alert.Finding{chain, account, f.checkCards(salesDependOn), f.checkMail(), f.checkBackups(), videos, nodes}
	return slices.Concat(always, f.checkWebhooks(), f.checkSSO())
}

// pauses returns the chains whose passes must not be sold, with the reason that the team reads.
func (f facts) pauses() map[model.ChainID]string {
	out := map[model.ChainID]string{}
	noEdge := f.hasLostAllEdges()
	for _, c := range f.chains {
		switch {
		case f.isPassive():
			out[c.ID] = "this server is a restored copy that is passive"
		case f.isLost(c.ID):
			out[c.ID] = "the chain cannot be read, so nobody could watch"
		case noEdge:
			out[c.ID] = "no edge is ready, so nobody could watch"
		case f.hasLostAllVideos():
			out[c.ID] = "the videos are missing from storage, so nobody could watch"
		case f.cannotMint(c.ID):
			out[c.ID] = "passes cannot be delivered"
		}
	}
	return out
}

// inStudio returns the remedy for something that is not set up.
func (f facts) inStudio(step, otherwise string) string {
	if f.settings.Origin.StudioSetup {
		return "an owner " + step + " under Setup in the studio"
	}
	return otherwise
}

// isFromStudio reports whether an owner has entered a chain's providers.
func (f facts) isFromStudio(id model.ChainID) bool {
	return slices.ContainsFunc(f.settings.Chains, func(c conf.Chain) bool { return c.ID == id && c.Guard != nil })
}

// problem is something that is wrong, with its remedy.
type problem struct{ detail, remedy string }

func finding(name check.Name, state check.State, summary string, problems ...problem) alert.Finding {
	var details, remedies []string
	for _, p := range problems {
		if slices.Contains(details, p.detail) {
			continue
		}
		if len(details) == maxListed {
			details = append(details, "and more")
			break
		}

		details = append(details, p.detail)
		if p.remedy != "" && !slices.Contains(remedies, p.remedy) {
			remedies = append(remedies, p.remedy)
		}
	}
	return alert.Finding{Check: check.Check{Name: name, State: state, Summary: summary,
		Detail: strings.Join(details, "; "), Remedy: strings.Join(remedies, "; ")}}
}

func ok(name check.Name, summary, detail string) alert.Finding {
	return finding(name, check.OK, summary, problem{detail: detail})
}

// untried is the finding for work that has had no chance to succeed or fail since the start.
func untried(name check.Name, detail string) alert.Finding {
	out := finding(name, check.Warning, "not checked yet since the start", problem{detail, "wait a few seconds"})
	out.Untried = true
	return out
}

func moment(t time.Time) string { return t.UTC().Format("2006-01-02 15:04 UTC") }
