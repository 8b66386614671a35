package checks

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/paystatus"
	"github.com/streamgate/streamgate/origin/events/alert"
	"github.com/streamgate/streamgate/origin/shop/paymonitor"
)

// maxBehind is how long news from Stripe may wait, as in deploy/monitoring/alerts.yaml.
const maxBehind = 30 * time.Minute

// stopsPasses has what each warning of the payments means if it fails the check.
var stopsPasses = map[paystatus.Code]string{
	paystatus.AccountEmpty:   "the paying account is empty, so buyers get no passes",
	paystatus.BudgetUsedUp:   "today’s budget for fees is used up, so buyers get no passes",
	paystatus.BalanceUnknown: "the origin cannot reach the chain, so buyers get no passes",
	paystatus.BuyerWaits:     "a buyer is waiting for a pass",
	paystatus.BurnWaits:      "a pass has not been taken back yet",
	paystatus.RolesMissing:   "the paying key may not manage some passes",
	paystatus.ProfileChanged: "somebody else has changed a pass on the chain",
}

// needChain has the warnings that follow from a lost chain.
var needChain = []paystatus.Code{paystatus.BalanceUnknown, paystatus.BuyerWaits, paystatus.BurnWaits}

func (f facts) checkAccount() alert.Finding {
	const name = check.PayingAccount
	if f.payments == nil {
		remedy := "set origin.claims (docs/sponsoring.md)"
		if len(f.chains) == 0 {
			remedy = f.inStudio("chooses a chain", remedy)
		}
		return finding(name, check.Off, "no account pays the chain’s fees, so the studio creates no passes",
			problem{"no paying account is configured", remedy})
	}

	var failures, warnings []problem
	var summaries, balances []string
	var isUnread, isHeldUp bool
	for _, s := range f.payments.Chains {
		for _, w := range s.Warnings {
			p := problem{w.Says, w.Fix}
			isNextStep := w.Code == paystatus.AccountEmpty && f.hasNoPassYet(s)
			if isNextStep {
				p.detail = "the paying account needs money before the first pass can be created"
			}
			if len(f.payments.Chains) > 1 {
				p.detail = fmt.Sprintf("on chain %d, %s", s.Chain, w.Says)
			}

			// Without the chain nothing can be sent, and its own check says so.
			_, isFollowed := f.head(s.Chain)
			isChainsFault := (!isFollowed || f.isCatchingUp) && slices.Contains(needChain, w.Code)
			isHeldUp = isHeldUp || isChainsFault

			if summary, fails := stopsPasses[w.Code]; fails && !isChainsFault && !isNextStep {
				failures = append(failures, p)
				summaries = append(summaries, summary)
			} else {
				warnings = append(warnings, p)
			}
		}

		isUnread = isUnread || !s.Known() || (f.isStarting() && s.Roles.Unread > 0)
		if s.Known() {
			spendable := s.Balance.Coins() - s.Reserve.Coins()
			balances = append(balances, fmt.Sprintf("%s has %s on chain %d, enough for %s",
				s.Account, paystatus.Money(s.Balance.Coins(), s.Chain), s.Chain, s.PassesFor(spendable)))
		}
	}

	switch {
	case len(failures) > 0:
		return finding(name, check.Failing, summaries[0], failures...)
	case isHeldUp:
		out := finding(name, check.Warning, "passes are delayed by the chain’s failure", warnings...)
		out.Untried = true
		return out
	case len(warnings) > 0:
		out := finding(name, check.Warning, "the paying account needs attention", warnings...)
		out.Untried = isUnread
		return out
	case isUnread:
		return untried(name, "the account has not been read yet")
	}
	return ok(name, "the paying account covers the chain’s fees", strings.Join(balances, "; "))
}

// hasNoPassYet reports whether an owner is still setting up a chain, so that no buyer depends on its account.
func (f facts) hasNoPassYet(s paystatus.Status) bool {
	return f.isFromStudio(s.Chain) && s.Roles.Read == 0 && s.Roles.Unread == 0 && s.Waiting == 0
}

// cannotMint reports whether the origin fails to read a chain or to mint there. Checkouts count the money themselves.
func (f facts) cannotMint(chain model.ChainID) bool {
	if f.payments == nil {
		return false
	}

	return slices.ContainsFunc(f.payments.Chains, func(s paystatus.Status) bool {
		isUnreadable := slices.ContainsFunc(s.Warnings, func(w paystatus.Warning) bool { return w.Code == paystatus.BalanceUnknown })
		return s.Chain == chain && (isUnreadable || paymonitor.Rules{Status: s}.CannotMint(f.now))
	})
}

// checkCards takes the checks whose failure also stops sales.
func (f facts) checkCards(others []alert.Finding) alert.Finding {
	const name = check.Cards
	const seeOrders = "see the orders under Passes in the studio, or with 'streamgate cards orders'"
	h := f.cards
	if h == nil || h.Account == nil {
		return finding(name, check.Off, "nothing is sold by card", problem{"no Stripe account is connected",
			"an owner connects one under Setup in the studio, or with 'streamgate cards connect' (docs/cards.md)"})
	}

	atStripe := problem{h.Problem, "correct this in Stripe's dashboard. If the key is the cause, an owner connects a new one " +
		"under Setup in the studio, or with 'streamgate cards connect'"}
	withoutPass := problem{paystatus.Count(h.Unfulfilled, "paid order") + " without a pass", seeOrders}
	cause, hasCause := f.causeOfPause(others)
	hasLateOrders := h.PassFails || h.Unfulfilled > 0

	switch {
	case h.Account.Paused:
		return finding(name, check.Failing, "sales by card are paused until an owner confirms the Stripe account",
			problem{h.Problem, "an owner confirms it under People in the studio, or connects another"})
	case h.StripeFails:
		return finding(name, check.Failing, "payments by card do not work", atStripe)
	case hasCause && (hasLateOrders || h.NotSelling != ""):
		out := finding(name, check.Warning, "sales by card are paused", cause)
		out.Untried = hasLateOrders // they may have been late before
		return out
	case h.Unfulfilled > 0:
		return finding(name, check.Failing, "a buyer has paid, and has no pass", withoutPass)
	case h.PassFails:
		return finding(name, check.Failing, "a refund or a cancellation has not taken effect", problem{h.Problem, seeOrders})
	case f.cardsAwaitBackup():
		return finding(name, check.Warning, "nothing is sold by card before the first backup",
			problem{"a live key is connected, and no backup has succeeded yet", "see the check of backups"})
	case h.Behind > maxBehind:
		return finding(name, check.Failing, "payments by card are applied late",
			problem{"news from Stripe has waited for " + paystatus.Rough(h.Behind), "see docs/runbooks/payments.md"})
	case h.Untried:
		return untried(name, "Stripe has not been asked yet")
	case h.NotSelling != "" && f.isStarting():
		return untried(name, h.NotSelling)
	case h.NotSelling != "":
		return finding(name, check.Failing, "sales by card are paused", problem{h.NotSelling,
			"see the pass in the studio, and 'streamgate passes payments'; sales continue by themselves once the cause is gone"})
	}

	var warnings []problem
	if h.Attention > 0 {
		warnings = append(warnings, problem{"somebody must look at " + paystatus.Count(h.Attention, "order"), seeOrders})
	}
	for _, price := range f.unsold {
		warnings = append(warnings, problem{fmt.Sprintf("%.80q is not on sale, because it or one of its courses has no paid video", price.PassName),
			"publish or schedule a video for it, or end its prices on its page in the studio"})
	}
	if h.Problem != "" {
		warnings = append(warnings, problem{h.Problem, "see docs/cards.md"})
	}
	if h.Account.NoWebhook != "" {
		warnings = append(warnings, problem{"renewals and refunds are found late, because Stripe sends no events (" + h.Account.NoWebhook + ")",
			"remove the cause, and connect the account again"})
	}
	if len(warnings) > 0 {
		out := finding(name, check.Warning, "payments by card work, but need attention", warnings...)
		if len(f.unsold) > 0 {
			out.Pass, out.Chain = evm.Checksum(f.unsold[0].Pass), uint64(f.unsold[0].Chain)
		}
		return out
	}

	if !h.Account.Live {
		return ok(name, "payments by card work, in test mode", "a test key is connected, so no real money is paid")
	}
	return ok(name, "payments by card work", "a live key is connected, and Stripe has accepted all calls")
}

// causeOfPause returns the failure of another check that holds up sales and orders.
func (f facts) causeOfPause(others []alert.Finding) (cause problem, found bool) {
	for _, o := range others {
		if o.State == check.Failing {
			return problem{"the cause is that " + o.Summary, "repair that, and sales resume by themselves"}, true
		}
	}
	return problem{"the chain is back, and waiting passes are being delivered", "wait a minute"}, f.isCatchingUp
}
