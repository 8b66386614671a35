package paymonitor

import (
	"fmt"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model/paystatus"
)

const (
	// lastPasses is for how many passes money must be left, or it counts as gone. A payment begins only if its
	// highest possible cost is covered, so neither the account nor the budget is ever drained to its limit.
	lastPasses = 5
	// lowBudget is the part of the claims' share below which the budget is low.
	lowBudget = 0.2
	// maxBalanceAge is ten missed reads.
	maxBalanceAge = 10 * time.Minute
	// maxFailing is for how long reads may fail: a failover and two more attempts.
	maxFailing = 15 * time.Second
	// maxUrgentWait is for buyers and burns: 25 blocks of Ethereum. maxFailedWait is for those whose last attempt has failed.
	maxUrgentWait, maxFailedWait = 5 * time.Minute, time.Minute
	// maxWait is for other steps, and maxBudgetWait for those that may be waiting for the next day's budget.
	maxWait, maxBudgetWait = time.Hour, 25 * time.Hour
)

const raiseLimit = "raise the daily limit under Setup in the studio; or raise origin.claims.daily_limits, and restart the origin"

// Rules decide what people are warned of. The API, the studio, the log and doctor all show these warnings, and
// deploy/monitoring/alerts.yaml has the same thresholds. They read no chain and no clock.
type Rules struct{ paystatus.Status }

// Check returns all warnings, never nil.
func (s Rules) Check(now time.Time) []paystatus.Warning {
	all := append([]paystatus.Warning{}, s.CheckBalance(now)...)
	all = append(all, s.CheckBudget()...)
	all = append(all, s.CheckWaits(now)...)
	if s.isEmpty() { // that says it all
		return all
	}
	return append(all, s.CheckLinks(0)...)
}

func (s Rules) isEmpty() bool { return s.Known() && s.spendable() < lastPasses*s.PassCost.Coins() }

// spendable returns the coins that payments other than burns may use. It is negative below the reserve.
func (s Rules) spendable() float64 { return s.Balance.Coins() - s.Reserve.Coins() }

// CheckBalance warns of an account that is low, or cannot be read. It needs only Funds and DailyLimit.
func (s Rules) CheckBalance(now time.Time) (out []paystatus.Warning) {
	balance := paystatus.Money(s.Balance.Coins(), s.Chain)
	switch {
	case !s.Known(): // not the same as empty
	case s.isEmpty():
		effect := "buyers get no passes until it is topped up"
		if s.Balance.Coins() < s.PassCost.Coins() {
			effect = "buyers get no passes, and refunded buyers can still watch, until it is topped up"
		}
		out = append(out, paystatus.Warning{Code: paystatus.AccountEmpty, Urgent: true, Fix: s.topUp(s.DailyLimit.Coins()),
			Says: fmt.Sprintf("the paying account is down to %s: %s", balance, effect)})
	case s.spendable() < s.DailyLimit.Coins():
		out = append(out, paystatus.Warning{Code: paystatus.AccountLow, Fix: s.topUp(s.DailyLimit.Coins()),
			Says: fmt.Sprintf("the paying account has %s left, enough for %s: then buyers must wait for a top-up",
				balance, s.PassesFor(s.spendable()))})
	}

	const checkProviders = "check the chain's providers with streamgate chain status"
	switch age := s.BalanceAge(now); {
	case s.Problem != "" && now.Sub(s.FailingSince) > maxFailing:
		out = append(out, paystatus.Warning{Code: paystatus.BalanceUnknown, Fix: checkProviders,
			Says: fmt.Sprintf("the origin cannot read the chain, so no pass can be delivered (%s)", s.Problem)})
	case age > maxBalanceAge:
		out = append(out, paystatus.Warning{Code: paystatus.BalanceUnknown, Fix: checkProviders,
			Says: fmt.Sprintf("the balance could not be read for %s, so payments may not work either", paystatus.Rough(age))})
	}
	return out
}

// topUp says what to send, so that the account can spend so many coins.
func (s Rules) topUp(coins float64) string {
	return fmt.Sprintf("send more than %s to %s on chain %d", paystatus.Money(coins-s.spendable(), s.Chain), s.Account, s.Chain)
}

func (s Rules) isLow() bool { return s.ClaimsLeft.Coins() < lowBudget*s.ClaimsShare.Coins() }

// CheckBudget warns if little of today's budget is left for claims.
func (s Rules) CheckBudget() []paystatus.Warning {
	const until = "until 00:00 UTC"
	left := s.ClaimsLeft.Coins()
	switch {
	case left == 0 || left < lastPasses*s.PassCost.Coins():
		return []paystatus.Warning{{Code: paystatus.BudgetUsedUp, Fix: raiseLimit,
			Says: "today's budget is used up: new buyers wait for their passes " + until + ", but passes are still taken back"}}
	case s.isLow():
		rest := paystatus.Money(left, s.Chain)
		if s.Known() {
			rest = s.PassesFor(left)
		}
		return []paystatus.Warning{{Code: paystatus.BudgetLow, Fix: raiseLimit,
			Says: fmt.Sprintf("today's budget covers only %s: then buyers must wait %s", rest, until)}}
	}
	return nil
}

func isLate(w paystatus.Wait, now time.Time) bool {
	return w.Age(now) > maxUrgentWait || keepsFailing(w, now)
}

func keepsFailing(w paystatus.Wait, now time.Time) bool {
	return w.Detail != "" && w.Age(now) > maxFailedWait
}

// CannotMint reports whether the minting of a buyer's pass keeps failing. A long queue is no such case.
func (s Rules) CannotMint(now time.Time) bool {
	return s.OldestBuyer.Step == "claim" && keepsFailing(s.OldestBuyer, now)
}

// CheckWaits warns of steps that have waited too long.
func (s Rules) CheckWaits(now time.Time) (out []paystatus.Warning) {
	const fix = "top up the account, raise the limit or replace the provider, as the reason says; " +
		"the step then continues by itself (docs/runbooks/payments.md)"
	if isLate(s.OldestBurn, now) {
		out = append(out, paystatus.Warning{Code: paystatus.BurnWaits, Urgent: true, Fix: fix,
			Says: "a viewer who should have lost their pass can still watch: " + s.OldestBurn.Describe(now)})
	}
	if isLate(s.OldestBuyer, now) {
		out = append(out, paystatus.Warning{Code: paystatus.BuyerWaits, Urgent: true, Fix: fix,
			Says: "a buyer is waiting for their pass: " + s.OldestBuyer.Describe(now)})
	}
	limit := maxWait
	if s.isLow() {
		limit = maxBudgetWait
	}
	reported := s.Oldest == s.OldestBurn || s.Oldest == s.OldestBuyer
	if s.Oldest.Age(now) > limit && !reported {
		out = append(out, paystatus.Warning{Code: paystatus.StepWaits, Fix: fix, Says: s.Oldest.Describe(now)})
	}
	return out
}

// CheckLinks warns if the open claim links, and so many more, cost more than a day's share or than the account has.
func (s Rules) CheckLinks(more int) []paystatus.Warning {
	if !s.Known() {
		return nil
	}
	links := s.OpenLinks + more
	cost := float64(links) * s.PassCost.Coins()
	var limits, fixes []string
	if cost > s.ClaimsShare.Coins() {
		limits = append(limits, "the daily budget covers "+s.PassesFor(s.ClaimsShare.Coins())+" a day")
		needed := cost * s.DailyLimit.Coins() / s.ClaimsShare.Coins()
		fixes = append(fixes, "raise origin.claims.daily_limits above "+paystatus.Money(needed, s.Chain))
	}
	if links > 0 && cost > s.spendable() {
		limits = append(limits, "the paying account covers "+s.PassesFor(s.spendable()))
		fixes = append(fixes, s.topUp(max(cost, s.DailyLimit.Coins())))
	}
	if len(limits) == 0 {
		return nil
	}
	return []paystatus.Warning{{Code: paystatus.TooManyLinks, Fix: strings.Join(fixes, ", and "),
		Says: fmt.Sprintf("%s would cost about %s at today's fees, but %s: further buyers must wait",
			paystatus.Count(links, "unused link"), paystatus.Money(cost, s.Chain), strings.Join(limits, ", and "))}}
}

// CheckRoles warns of roles that the paying key or the second admin lacks, and of profiles that another admin has set.
func (s Rules) CheckRoles() (out []paystatus.Warning) {
	r := s.Roles
	if r.Key.Collections > 0 {
		out = append(out, paystatus.Warning{Code: paystatus.RolesMissing, Urgent: true,
			Says: fmt.Sprintf("the paying key %s lacks roles in %s: the steps that need them fail", s.Account, r.Key),
			Fix: fmt.Sprintf("if its roles were revoked because it was stolen, replace the key. Otherwise run "+
				"streamgate contract add-key %s with the earlier key or the second admin (docs/runbooks/change-paying-key.md)", s.Account)})
	}
	if r.Profile.Collections > 0 {
		out = append(out, paystatus.Warning{Code: paystatus.ProfileChanged, Urgent: true,
			Says: fmt.Sprintf("the chain has another profile than the origin for %s", r.Profile),
			Fix: "unless you changed it, treat the paying key as stolen (docs/runbooks/change-paying-key.md); " +
				"then run streamgate passes set-profile " + r.Profile.Contract})
	}

	switch {
	case r.Admin == "":
	case strings.EqualFold(r.Admin, s.Account):
		out = append(out, paystatus.Warning{Code: paystatus.AdminMissing, Says: "origin.claims.admin is the paying key itself",
			Fix: "name an account whose key is on no server"})
	case r.NoAdmin.Collections > 0:
		out = append(out, paystatus.Warning{Code: paystatus.AdminMissing, Says: fmt.Sprintf("%s is not yet an admin of %s", r.Admin, r.NoAdmin),
			Fix: "remove the cause, and the origin adds it by itself"})
	}
	return out
}
