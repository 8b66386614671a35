package mail

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// This file tells customers that the site has moved to another domain, where their passkeys do not work.

// movedEdition identifies today's domain and the address of an order.
func (o *Outbox) movedEdition(p passes.Purchase) string {
	sum := sha256.Sum256([]byte(o.cfg.Buyers.PasskeyDomain() + " " + p.Secret + " " + strings.ToLower(p.Email)))
	return hex.EncodeToString(sum[:8])
}

// TellStranded queues one email for each buyer of some stranded orders, unless one waits or was sent. It returns how many
// it has queued.
func (o *Outbox) TellStranded(orders []passes.Purchase) (queued int, err error) {
	o.mu.Lock()
	defer o.mu.Unlock()

	var added []entry
	seen := map[passes.OrderRef]bool{} // the oldest order of each buyer
	for _, order := range orders {
		theirs := o.cfg.Buyers.PurchasesOf(order.Email)
		if !order.Rescuable || len(theirs) == 0 || seen[refOf(theirs[0].Order)] {
			continue
		}
		seen[refOf(theirs[0].Order)] = true

		if !o.movedStatus(theirs).IsUnderWayOrSent() {
			e := newEntry(movedKind, refOf(order.Order), o.now())
			e.Edition = o.movedEdition(order)
			added = append(added, e)
		}
	}

	room := max(0, maxWaiting-len(o.waiting))
	if err := o.store(added[:min(room, len(added))]...); err != nil {
		return 0, err
	}
	if len(added) > room {
		return room, fault.New("origin/shop/mail.TellStranded", fault.TooMany,
			"the outbox is full, and %d emails are not queued: repeat this later", len(added)-room)
	}
	return len(added), nil
}

// MovedStatus returns what became of the email that tells an address of today's domain; nil if nobody asked for one.
func (o *Outbox) MovedStatus(address string) *Status {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.movedStatus(o.cfg.Buyers.PurchasesOf(address))
}

// movedStatus takes all orders of one buyer. It needs o.mu.
func (o *Outbox) movedStatus(theirs []passes.Purchase) (status *Status) {
	for _, p := range theirs {
		e, found := o.entries[entryKey{kind: movedKind, order: refOf(p.Order)}]
		if found && e.Edition == o.movedEdition(p) && !status.IsUnderWayOrSent() {
			status = o.explain(e)
		}
	}
	return status
}

// rescuable returns the stranded passes that the team has allowed a mailbox to move, by asking for that email.
func (o *Outbox) rescuable(address string) []passes.Purchase {
	if o.MovedStatus(address) == nil {
		return nil
	}
	return slices.DeleteFunc(o.cfg.Buyers.PurchasesOf(address), func(p passes.Purchase) bool { return !p.Rescuable })
}

// writeMoved adds the way to move stranded passes to a letter.
func (o *Outbox) writeMoved(l *letter, stranded []passes.Purchase) {
	l.add("We have moved from {old} to {new}. Your passkey belongs to the old address, so you need a new one for:",
		"{old}", stranded[0].StrandedAt, "{new}", o.cfg.Buyers.PasskeyDomain())
	l.addNames(stranded[:min(len(stranded), maxListed)])
	l.addLink(l.origin+"/recover#"+o.cfg.Buyers.RescueToken(refOf(stranded[0].Order)),
		"Open this link to create it. It costs nothing, and you keep everything that you have paid for:")
	l.add("The link works for 7 days. Whoever has it can take your passes, so do not forward this email.")
	l.addLink(l.origin+"/recover", "After that, ask for a new one here:")
}
