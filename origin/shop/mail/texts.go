package mail

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// maxListed limits the links in one message. The newest are listed.
const maxListed = 100

// hasUse reports whether the link of an order leads to a pass.
func (o *Outbox) hasUse(p passes.Purchase) bool {
	switch {
	case p.IsCancelled():
		return false
	case p.State == passes.OrderOpen:
		return o.cfg.Backs(p.Maker)
	}
	return p.State != passes.OrderEnded
}

// usable returns the orders whose links their buyer may ask for.
func (o *Outbox) usable(all []passes.Purchase) []passes.Purchase {
	return slices.DeleteFunc(slices.Clone(all), func(p passes.Purchase) bool { return p.Withheld || !o.hasUse(p) })
}

// letter is a message that is being written.
type letter struct {
	brand        brand.Brand
	site, origin string
	subject      string
	paragraphs   []string
}

func (o *Outbox) newLetter() *letter {
	u, _ := url.Parse(o.cfg.PublicURL) // the configuration was validated
	b := o.cfg.Brand()
	return &letter{brand: b, site: cmp.Or(b.Name, u.Hostname()), origin: o.cfg.PublicURL}
}

// text returns the paragraphs, and the site's signature.
func (l *letter) text() string {
	return strings.Join(l.paragraphs, "\n\n") + "\n\n" + strings.TrimSpace(l.site+"\n"+l.brand.Contact) + "\n"
}

func (l *letter) message(e entry, to string, now time.Time) relay.Message {
	return relay.Message{ID: e.MessageID, Date: now, FromName: l.brand.Name, To: to, ReplyTo: l.brand.Contact, Subject: l.subject, Text: l.text()}
}

func (l *letter) add(format string, args ...any) {
	l.paragraphs = append(l.paragraphs, fmt.Sprintf(format, args...))
}

func (l *letter) linkOf(p passes.Purchase) string { return l.origin + "/claim#" + p.Secret }

// compose writes a message from its order as it is now. If the message must not be sent, obsolete says why.
func (o *Outbox) compose(e entry) (_ relay.Message, obsolete string) {
	if e.Kind == teamKind {
		return o.composeNotice(e), ""
	}
	if e.Kind.isCode() {
		return o.composeCode(e)
	}

	order, found := o.cfg.Buyers.Purchase(e.Order)
	if !found || order.Email == "" {
		return relay.Message{}, "the order has no email address"
	}
	l := o.newLetter()
	l.add("%s,", strings.TrimSpace("Hello "+order.Addressee))

	switch e.Kind {
	case linkKind:
		if e.Edition != editionOf(order.Order) {
			return relay.Message{}, "the link or the address has changed"
		}
		if !o.hasUse(order) {
			return relay.Message{}, "the order was cancelled, or its link has ended"
		}
		l.writeLink(order)

	case againKind:
		all := o.LinksFor(order.Email)
		if len(all) == 0 {
			return relay.Message{}, "no link works"
		}
		if stranded := o.rescuable(order.Email); len(stranded) > 0 {
			o.writeMoved(l, stranded)
		}
		l.writeLinks(all, o.cfg.Buyers.RecoveryToken(e.Order))

	case movedKind:
		stranded := o.rescuable(order.Email)
		if e.Edition != o.movedEdition(order) || len(stranded) == 0 {
			return relay.Message{}, "the passes have moved, or the order or the domain has changed"
		}
		l.subject = "We have moved: your passes need a new passkey"
		o.writeMoved(l, stranded)

	case recoveredKind:
		moved := slices.DeleteFunc(o.cfg.Buyers.PurchasesOf(order.Email), func(p passes.Purchase) bool { return p.RecoveredAt.Before(e.At) })
		if len(moved) == 0 {
			return relay.Message{}, "no pass was recovered"
		}
		l.writeNotice(moved)

	case reminderKind:
		if o.needsNoReminder(order) || !e.EndsAt.After(o.now()) {
			return relay.Message{}, "the pass has been renewed, or has ended"
		}
		l.writeReminder(order, e.EndsAt, o.cfg.Membership(order.Order))
	}

	return l.message(e, order.Email, o.now()), ""
}

func (l *letter) writeLink(p passes.Purchase) {
	l.subject = "Your pass: " + p.PassName
	isOpen := p.State == passes.OrderOpen
	switch {
	case isOpen && !p.Wallet.IsZero():
		l.add("Here is a new link for your pass “%s”. Open it to move the pass to a new passkey or wallet:", p.PassName)
	case isOpen:
		l.add("Your pass “%s” is ready. Open this link to claim it and start watching:", p.PassName)
	default:
		l.add("This link leads to the videos of your pass “%s”:", p.PassName)
	}
	l.add("%s", l.linkOf(p))
	if isOpen {
		l.add("Whoever uses the link first gets the pass, so do not forward this email. Keep it: the link leads to your videos later, too.")
	}
	if p.InAccount && !isOpen {
		l.add("The pass is in your account. On any device, sign in with your email address, and we send you a code:\n%s/account", l.origin)
		return
	}
	l.add("If you lose the link or your passkey, go to:\n%s/recover", l.origin)
}

func (l *letter) writeLinks(all []passes.Purchase, token string) {
	l.subject = "Your links for " + l.site
	l.add("You asked for the links of your passes.")
	for _, p := range all[max(0, len(all)-maxListed):] {
		name := p.PassName
		if p.State == passes.OrderOpen {
			name += " (not claimed yet)"
		}
		l.add("%s\n%s", name, l.linkOf(p))
	}
	if len(all) > maxListed {
		l.add("These are your newest %d passes. For the others, contact us.", maxListed)
	}
	canRecover := slices.ContainsFunc(all, func(p passes.Purchase) bool { return p.Recoverable })
	needsCreator := slices.ContainsFunc(all, func(p passes.Purchase) bool {
		return !p.Recoverable && !p.InAccount && p.State == passes.OrderClaimed
	})
	if slices.ContainsFunc(all, func(p passes.Purchase) bool { return p.InAccount }) {
		l.add("Passes in your account need no link. Sign in with your email address:\n%s/account", l.origin)
	}
	if canRecover {
		l.add("Have you lost your passkey? This link moves your passes to a new one. It works once, for %.0f minutes:\n%s/recover#%s",
			passes.RecoveryTime.Minutes(), l.origin, token)
	}
	if needsCreator {
		l.add("If you still cannot sign in, contact us for a new link.")
	}
	l.add("If you did not ask for this email, you can ignore it. Nothing has changed. Do not forward it.")
}

func (l *letter) writeNotice(moved []passes.Purchase) {
	place := "a new passkey"
	if moved[0].InAccount {
		place = "an email account"
	}

	l.subject = "Your passes were moved to " + place
	var names []string
	for _, p := range moved {
		names = append(names, "- "+p.PassName)
	}
	l.add("On %s, an email that we sent to this address was used to move these passes to %s:",
		moved[0].RecoveredAt.Format("2 January 2006 at 15:04 UTC"), place)
	l.add("%s", strings.Join(names, "\n"))
	l.add("If that was you, there is nothing to do. If not, somebody else can read your email: change its password, and contact us "+
		"within %d days, so that we can give the passes back.", passes.RecoveryHold/(24*time.Hour))
}
