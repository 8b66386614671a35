package paystatus

import (
	"fmt"
	"strings"
	"time"
)

// Code names a warning. Codes are public and stable.
type Code string

// The codes of warnings.
const (
	AccountEmpty   Code = "account-empty"
	AccountLow     Code = "account-low"
	BalanceUnknown Code = "balance-unknown"
	BudgetUsedUp   Code = "budget-used-up"
	BudgetLow      Code = "budget-low"
	BurnWaits      Code = "burn-waits"
	BuyerWaits     Code = "buyer-waits"
	StepWaits      Code = "step-waits"
	TooManyLinks   Code = "too-many-links"
)

// Warning is trouble with payments, present or near.
type Warning struct {
	Code   Code   `json:"code"`
	Urgent bool   `json:"urgent"` // viewers are affected now
	Says   string `json:"detail"` // what is wrong, and what it means for buyers
	Fix    string `json:"remedy"` // what the operator should do
}

const (
	// lastPasses is for how many passes money must be left, or it counts as gone. A payment begins only if its
	// highest possible cost is covered, so neither the account nor the budget is ever drained to its limit.
	lastPasses = 5
	// lowBudget is the part of the claims' share below which the budget is low.
	lowBudget = 0.2
	// maxBalanceAge is ten missed reads.
	maxBalanceAge = 10 * time.Minute
	// maxUrgentWait is for buyers and burns: 25 blocks of Ethereum.
	maxUrgentWait = 5 * time.Minute
	// maxWait is for other steps, and maxBudgetWait for those that may be waiting for the next day's budget.
	maxWait, maxBudgetWait = time.Hour, 25 * time.Hour
)

const raiseLimit = "raise origin.claims.daily_limits, and restart the origin"

// Check returns all warnings, never nil.
func (s Status) Check(now time.Time) []Warning {
	all := append([]Warning{}, s.CheckBalance(now)...)
	all = append(all, s.CheckBudget()...)
	all = append(all, s.CheckWaits(now)...)
	if s.isEmpty() { // that says it all
		return all
	}
	return append(all, s.CheckLinks(0)...)
}

func (f Funds) isEmpty() bool { return f.Known() && f.spendable() < lastPasses*f.PassCost.Coins() }

// spendable returns the coins that payments other than burns may use. It is negative below the reserve.
func (f Funds) spendable() float64 { return f.Balance.Coins() - f.Reserve.Coins() }

// CheckBalance warns of an account that is low, or cannot be read. It needs only Funds and DailyLimit.
func (s Status) CheckBalance(now time.Time) (out []Warning) {
	balance := Money(s.Balance.Coins(), s.Chain)
	switch {
	case !s.Known(): // not the same as empty
	case s.isEmpty():
		effect := "buyers get no passes until it is topped up"
		if s.Balance.Coins() < s.PassCost.Coins() {
			effect = "buyers get no passes, and refunded buyers can still watch, until it is topped up"
		}
		out = append(out, Warning{Code: AccountEmpty, Urgent: true, Fix: s.topUp(s.DailyLimit.Coins()),
			Says: fmt.Sprintf("the paying account is down to %s: %s", balance, effect)})
	case s.spendable() < s.DailyLimit.Coins():
		out = append(out, Warning{Code: AccountLow, Fix: s.topUp(s.DailyLimit.Coins()),
			Says: fmt.Sprintf("the paying account has %s left, enough for %s: then buyers must wait for a top-up",
				balance, s.passesFor(s.spendable()))})
	}
	if age := s.BalanceAge(now); age > maxBalanceAge {
		out = append(out, Warning{Code: BalanceUnknown, Fix: "check the chain's providers with streamgate chain status",
			Says: fmt.Sprintf("the balance could not be read for %s, so payments may not work either", Rough(age))})
	}
	return out
}

// topUp says what to send, so that the account can spend so many coins.
func (s Status) topUp(coins float64) string {
	return fmt.Sprintf("send more than %s to %s on chain %d", Money(coins-s.spendable(), s.Chain), s.Account, s.Chain)
}

func (b Budget) isLow() bool { return b.ClaimsLeft.Coins() < lowBudget*b.ClaimsShare.Coins() }

// CheckBudget warns if little of today's budget is left for claims.
func (s Status) CheckBudget() []Warning {
	const until = "until 00:00 UTC"
	left := s.ClaimsLeft.Coins()
	switch {
	case left == 0 || left < lastPasses*s.PassCost.Coins():
		return []Warning{{Code: BudgetUsedUp, Fix: raiseLimit,
			Says: "today's budget is used up: new buyers wait for their passes " + until + ", but passes are still taken back"}}
	case s.isLow():
		rest := Money(left, s.Chain)
		if s.Known() {
			rest = s.passesFor(left)
		}
		return []Warning{{Code: BudgetLow, Fix: raiseLimit,
			Says: fmt.Sprintf("today's budget covers only %s: then buyers must wait %s", rest, until)}}
	}
	return nil
}

// CheckWaits warns of steps that have waited too long.
func (s Status) CheckWaits(now time.Time) (out []Warning) {
	const fix = "remove the cause, and the step continues by itself (docs/runbooks/payments.md)"
	if s.OldestBurn.Age(now) > maxUrgentWait {
		out = append(out, Warning{Code: BurnWaits, Urgent: true, Fix: fix,
			Says: "a viewer who should have lost their pass can still watch: " + s.OldestBurn.Describe(now)})
	}
	if s.OldestBuyer.Age(now) > maxUrgentWait {
		out = append(out, Warning{Code: BuyerWaits, Urgent: true, Fix: fix,
			Says: "a buyer is waiting for their pass: " + s.OldestBuyer.Describe(now)})
	}
	limit := maxWait
	if s.Budget.isLow() {
		limit = maxBudgetWait
	}
	reported := s.Oldest == s.OldestBurn || s.Oldest == s.OldestBuyer
	if s.Oldest.Age(now) > limit && !reported {
		out = append(out, Warning{Code: StepWaits, Fix: fix, Says: s.Oldest.Describe(now)})
	}
	return out
}

// CheckLinks warns if the open claim links, and so many more, cost more than a day's share or than the account has.
func (s Status) CheckLinks(more int) []Warning {
	if !s.Known() {
		return nil
	}
	links := s.OpenLinks + more
	cost := float64(links) * s.PassCost.Coins()
	var limits, fixes []string
	if cost > s.ClaimsShare.Coins() {
		limits = append(limits, "the daily budget covers "+s.passesFor(s.ClaimsShare.Coins())+" a day")
		needed := cost * s.DailyLimit.Coins() / s.ClaimsShare.Coins()
		fixes = append(fixes, "raise origin.claims.daily_limits above "+Money(needed, s.Chain))
	}
	if links > 0 && cost > s.spendable() {
		limits = append(limits, "the paying account covers "+s.passesFor(s.spendable()))
		fixes = append(fixes, s.topUp(max(cost, s.DailyLimit.Coins())))
	}
	if len(limits) == 0 {
		return nil
	}
	return []Warning{{Code: TooManyLinks, Fix: strings.Join(fixes, ", and "),
		Says: fmt.Sprintf("%s would cost about %s at today's fees, but %s: further buyers must wait",
			count(links, "unused link"), Money(cost, s.Chain), strings.Join(limits, ", and "))}}
}
