package entitlement

import (
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// endings lists the events that would end an allowed right. Of an `any`, these are the events of
// each satisfied rule, because the right ends with the last of them.
func endings(r model.Rule, a answer, p subject) (out []model.Ending) {
	if !a.Allowed {
		return nil
	}
	for i, sub := range append(slices.Clone(r.Any), r.All...) {
		out = append(out, endings(sub, a.parts[i], p)...)
	}
	if r.Any != nil || r.All != nil || r.Allow != nil {
		return out // an allow list changes only with the gate
	}
	who := a.Holder
	if who.IsZero() {
		who = p.wallet
	}
	ref := r.Contracts()[0]
	add := func(contract model.Address, event, format string, args ...any) {
		out = append(out, model.Ending{Chain: ref.Chain, Contract: contract, Event: event, When: fmt.Sprintf(format, args...), Rule: a.Rule})
	}
	from := "from " + evm.Checksum(who)
	if p.bound != nil && (len(a.holders) > 0 && a.Holder.IsZero() || len(a.watch) > 0) {
		from += " or a token-bound account of theirs"
	}
	switch {
	case r.ERC721 != nil && a.Tokens[0].ID == "":
		left := fmt.Sprintf("%s, if it leaves fewer than %d", from, r.ERC721.Min)
		add(ref.Contract, "Transfer", "any %s", left)
		add(ref.Contract, "ConsecutiveTransfer", "any %s", left)
	case r.ERC721 != nil:
		for _, t := range a.Tokens {
			add(ref.Contract, "Transfer", "of token %s, %s", t.ID, from)
		}
		add(ref.Contract, "ConsecutiveTransfer", "of a range with such a token")
	case r.ERC1155 != nil:
		for _, event := range []string{"TransferSingle", "TransferBatch"} {
			add(ref.Contract, event, "of token %s, %s, if it leaves fewer than %d", r.ERC1155.TokenID, from, r.ERC1155.Min)
		}
	case r.ERC20 != nil:
		add(ref.Contract, "Transfer", "%s, if it leaves less than %s", from, r.ERC20.Min)
	case r.User != nil:
		add(ref.Contract, "UpdateUser", "of token %s, to somebody else", a.Tokens[0].ID)
		add(ref.Contract, "Transfer", "of token %s, if the contract removes the user on a transfer", a.Tokens[0].ID)
	case r.Subscription != nil:
		add(ref.Contract, "SubscriptionUpdate", "of token %s, to an expiry that has passed", a.Tokens[0].ID)
		add(ref.Contract, "Transfer", "of token %s, %s", a.Tokens[0].ID, from)
	}
	for _, t := range a.watch {
		if t.Contract != ref.Contract {
			add(t.Contract, "Transfer", "of token %s, which owns the account that holds the right", t.ID)
		}
	}
	if !a.Holder.IsZero() {
		add(p.delegates.Registries[ref.Chain], "Delegate…", "from %s to %s, if it revokes the delegation", evm.Checksum(a.Holder), evm.Checksum(p.wallet))
	}
	return out
}

// withDetection adds to each rule that reads a chain how soon the end of the right is noticed.
func withDetection(r model.Rule, a model.RuleAnswer, g model.Gate) model.RuleAnswer {
	if parts := append(slices.Clone(r.Any), r.All...); len(parts) > 0 {
		a.Rules = slices.Clone(a.Rules)
		for i, sub := range parts {
			a.Rules[i] = withDetection(sub, a.Rules[i], g)
		}
		return a
	}
	var events string
	switch {
	case r.ERC721 != nil:
		events = "Transfer and ConsecutiveTransfer"
	case r.ERC1155 != nil:
		events = "TransferSingle and TransferBatch"
	case r.ERC20 != nil:
		events = "Transfer"
	case r.User != nil:
		events = "UpdateUser and Transfer"
	case r.Subscription != nil:
		events = "SubscriptionUpdate and Transfer"
	default:
		return a // an allow list changes only with the gate
	}
	a.Ends = events + " events end it at once"
	if r.User != nil || r.Subscription != nil {
		a.Ends += ", as does its expiry"
	}
	a.Ends += "; an end without an event is found within " + formatDuration(g.RecheckWithin())
	return a
}

// formatDuration formats a duration for people.
func formatDuration(d time.Duration) string {
	switch {
	case d >= 2*time.Hour && d%time.Hour == 0:
		return fmt.Sprintf("%d h", d/time.Hour)
	case d >= 2*time.Minute && d%time.Minute == 0:
		return fmt.Sprintf("%d min", d/time.Minute)
	case d%time.Second == 0:
		return fmt.Sprintf("%d s", d/time.Second)
	}
	return d.String()
}
