package customers

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// explain fills in what follows from a tenure's holding and stay. doubt is that about its wallet.
func (t *Tenure) explain(doubt string) {
	t.Since = t.stay.Since
	t.Holder = t.holding.holder()
	if t.stay.Relinked {
		t.ReplacedAt = t.holding.order.RelinkedAt
	}
	if t.stay.Recovered || t.stay.Arrival == passes.ByRecovery {
		t.RecoveredAt = t.holding.order.RecoveredAt
	}

	// An order that is cancelled for a thief's copy costs its buyer the pass.
	mayBeStolen := t.isOrdered() && doubt != "" && (doubt != MovedHere || t.stay.Arrival != passes.BySigning)
	t.CanTakeBack = !mayBeStolen && t.holding.State != passes.Ended && (t.Holder == t.stay.Wallet || t.wasSignedAway())

	var arrival string
	t.How, arrival = t.arrival()
	t.Detail = sentences(arrival, t.dispute(), t.whereabouts(mayBeStolen))
}

// holder returns who has the pass now; zero if nobody does.
func (h *Holding) holder() model.Wallet {
	if h.State == passes.Ended || h.State == passes.NotArrived {
		return h.passedTo
	}
	return h.Wallet
}

// wasSignedAway reports whether the pass has left the wallet, and only by moves that its holders signed.
func (t *Tenure) wasSignedAway() bool {
	since := t.holding.stays[t.at+1:]
	return len(since) > 0 && !slices.ContainsFunc(since, func(s passes.Stay) bool { return s.Arrival != passes.BySigning })
}

// arrival says how the wallet got the pass, as a word and as a sentence.
func (t *Tenure) arrival() (how, sentence string) {
	pass := fmt.Sprintf("pass No. %s of %s", t.Token, t.Contract)
	if t.Name != "" {
		pass = fmt.Sprintf("pass No. %s of %q", t.Token, t.Name)
	}
	claimed := pass
	if t.Order != "" {
		pass, claimed = "the pass of order "+t.Order, "order "+t.Order
	}

	when := on(t.Since)
	switch {
	case t.isGift():
		return "given", fmt.Sprintf("You gave this wallet %s%s.", pass, when)
	case t.holding.wasPassedOn:
		return "transferred", fmt.Sprintf("This wallet got %s from another wallet, by a transfer or a resale on the chain.", pass)
	case !t.isOrdered():
		return "on_chain", fmt.Sprintf("This wallet got %s on the chain.", pass)
	case t.stay.Arrival == passes.ByMinting:
		return "claimed", fmt.Sprintf("This wallet claimed %s%s.", claimed, when)
	case t.stay.Arrival == passes.ByNewLink:
		return "claimed", fmt.Sprintf("This wallet claimed %s%s, with a link that replaced an earlier one.", claimed, when)
	case t.stay.Arrival == passes.ByRecovery:
		return "recovered", fmt.Sprintf("This wallet got %s%s, by a recovery from the buyer's mailbox.", pass, when)
	case t.stay.Arrival == passes.BySigning:
		return "moved", fmt.Sprintf("This wallet got %s%s, by a move that the previous holder signed.", pass, when)
	}
	return "moved", fmt.Sprintf("This wallet got %s from another wallet%s.", pass, when)
}

// dispute says why the wallet may not be the buyer's; nothing if there is no such reason.
func (t *Tenure) dispute() string {
	var relinked, recovered, readdressed string
	switch {
	case !t.stay.Relinked:
	case t.ReplacedAt.IsZero():
		relinked = "The order's link was replaced."
	default:
		relinked = fmt.Sprintf("You replaced the order's link%s.", on(t.ReplacedAt))
	}
	if t.stay.Recovered {
		recovered = fmt.Sprintf("The pass was recovered by email%s.", on(t.RecoveredAt))
	}
	if !t.stay.AddressChangedAt.IsZero() {
		readdressed = fmt.Sprintf("The order got another email address%s.", on(t.stay.AddressChangedAt))
	}

	if !t.isOrdered() || t.isClaimed() {
		return ""
	}
	return sentences(relinked, recovered, readdressed, "The wallet may not be the buyer's.")
}

// whereabouts says who has the pass now, and whom taking it back would affect.
func (t *Tenure) whereabouts(mayBeStolen bool) string {
	isHere := t.Holder == t.stay.Wallet
	switch {
	case t.Holder.IsZero():
		return "Nobody has the pass now."
	case t.isOrdered() && t.holding.order.Replacing:
		return "The pass waits for whoever uses the new link. Cancelling the order would end that link too."
	case !isHere && !t.holding.passedTo.IsZero():
		return fmt.Sprintf("The pass was transferred or sold on the chain, and is now in %s, which may be somebody else's.", t.Holder)
	case isHere && mayBeStolen:
		return "It still has the pass. Ask the buyer before you cancel the order: if the pass was stolen, replace its link instead."
	case isHere:
		return "It still has the pass."
	case t.CanTakeBack:
		return fmt.Sprintf("Its holder has since moved the pass to %s, which may be their own wallet or somebody else's. "+
			"Taking the pass back ends it for that wallet.", t.Holder)
	}
	return fmt.Sprintf("The pass is now in %s. Taking it back would end it for that wallet, which this copy did not come from.", t.Holder)
}

// summary returns what there is to say about a wallet beyond its single passes.
func summary(id Identity, label string, history []Tenure, isComplete bool) string {
	var all []string
	if len(history) == 0 {
		all = append(all, "The origin knows of no pass in this wallet. It may have bought and resold one "+
			"on the chain, or been admitted by another rule.")
	}
	if hasSeveralBuyers(history) {
		all = append(all, "This wallet has had the passes of several buyers. It may belong to one of them, or to none.")
	}

	isFromOrder := slices.ContainsFunc(history, func(t Tenure) bool { return t.isOrdered() && t.holding.order.Name == label })
	switch {
	case label == "" || isFromOrder:
	case label == id.Name:
		all = append(all, "The name is your team's label for this wallet.")
	default:
		all = append(all, fmt.Sprintf("The wallet is labelled %q, which may be out of date.", label))
	}

	if more := len(history) - maxHistory; more > 0 {
		all = append(all, fmt.Sprintf("%d of its %d passes are not listed.", more, len(history)))
	}
	if !isComplete {
		all = append(all, "The chain has not been read in full, so purchases and transfers may be missing.")
	}
	return sentences(all...)
}

// on returns the end of a sentence that names a day in UTC, or nothing for the zero time.
func on(day time.Time) string {
	if day.IsZero() {
		return ""
	}
	return " on " + day.UTC().Format("2 January 2006")
}

func sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " ")
}
