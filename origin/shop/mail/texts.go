package mail

import (
	"cmp"
	"slices"

	"github.com/streamgate/streamgate/origin/shop/mail/relay"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// maxListed limits the links in one message. The newest are listed.
const maxListed = 100

// hasUse reports whether the link of an order leads to a pass.
func hasUse(p passes.Purchase) bool { return !p.IsCancelled() && p.State != passes.OrderEnded }

// usable returns the orders whose links their buyer may ask for.
func (o *Outbox) usable(all []passes.Purchase) []passes.Purchase {
	return slices.DeleteFunc(slices.Clone(all), func(p passes.Purchase) bool { return p.Withheld || !hasUse(p) })
}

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
	l := o.newLetter(cmp.Or(e.Language, o.languageOf(order)))
	l.greet(order.Addressee)

	switch e.Kind {
	case linkKind:
		if e.Edition != editionOf(order.Order) {
			return relay.Message{}, "the link or the address has changed"
		}
		if !hasUse(order) {
			return relay.Message{}, "the order was cancelled, or its link has ended"
		}
		o.writeLinkEmail(l, order, e.Payment)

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
		l.subject = l.say("We have moved: your passes need a new passkey")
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

	default:
		if obsolete := o.writeNews(l, order, e.News); obsolete != "" {
			return relay.Message{}, obsolete
		}
	}

	return l.message(e, order.Email, o.now()), ""
}

// writeLinkEmail writes what follows the greeting. paid is zero unless the email confirms a payment.
func (o *Outbox) writeLinkEmail(l *letter, order passes.Purchase, paid Payment) {
	if text := o.ownText(order, paid); text != "" {
		l.addText(text)
	}
	if paid.Amount == "" {
		l.writeLink(order)
		return
	}

	l.writePayment(order.PassName, paid)
	l.writeLink(order)
	l.writeSmallPrint(paid, o.termsText())
}

// ownText returns the creator's paragraph for an email with a link, if it gets one.
func (o *Outbox) ownText(order passes.Purchase, paid Payment) string {
	switch {
	case o.cfg.OwnTexts == nil:
		return ""
	case paid.Amount != "":
		return o.cfg.OwnTexts().PurchaseEmailText
	case order.Source == passes.FromCard, order.Replaced: // it answers a customer who has asked for help
		return ""
	}
	return o.cfg.OwnTexts().LinkEmailText
}

func (l *letter) writeLink(p passes.Purchase) {
	l.subject = l.say("Your pass: {pass}", "{pass}", p.PassName)

	isOpen := p.State == passes.OrderOpen
	switch {
	case isOpen && !p.Wallet.IsZero():
		l.add("Here is a new link for your pass “{pass}”. Open it to move the pass to a new passkey or wallet:",
			"{pass}", p.PassName)
	case isOpen:
		l.add("Your pass “{pass}” is ready. Open this link to claim it and start watching:", "{pass}", p.PassName)
	default:
		l.add("This link leads to the videos of your pass “{pass}”:", "{pass}", p.PassName)
	}
	l.addText(l.linkOf(p))

	if isOpen {
		l.add("Whoever uses the link first gets the pass, so do not forward this email. " +
			"Keep it: the link leads to your videos later, too.")
	}
	if p.InAccount && !isOpen {
		l.addLink(l.origin+"/account",
			"The pass is in your account. On any device, sign in with your email address, and we send you a code:")
		return
	}
	l.addLink(l.origin+"/recover", "If you lose the link or your passkey, go to:")
}

func (l *letter) writeLinks(all []passes.Purchase, token string) {
	l.subject = l.say("Your links for {site}", "{site}", l.site)
	l.add("You asked for the links of your passes.")
	for _, p := range all[max(0, len(all)-maxListed):] {
		name := p.PassName
		if p.State == passes.OrderOpen {
			name = l.say("{pass} (not claimed yet)", "{pass}", name)
		}
		l.addText(name + "\n" + l.linkOf(p))
	}
	if len(all) > maxListed {
		l.add("These are your newest {n} passes. For the others, contact us.", "{n}", maxListed)
	}

	canRecover := slices.ContainsFunc(all, func(p passes.Purchase) bool { return p.Recoverable })
	needsCreator := slices.ContainsFunc(all, func(p passes.Purchase) bool {
		return !p.Recoverable && !p.InAccount && p.State == passes.OrderClaimed
	})
	if slices.ContainsFunc(all, func(p passes.Purchase) bool { return p.InAccount }) {
		l.addLink(l.origin+"/account", "Passes in your account need no link. Sign in with your email address:")
	}
	if canRecover {
		l.addLink(l.origin+"/recover#"+token,
			"Have you lost your passkey? This link moves your passes to a new one. It works once, for {n} minutes:",
			"{n}", passes.RecoveryTime.Minutes())
	}
	if needsCreator {
		l.add("If you still cannot sign in, contact us for a new link.")
	}
	l.add("If you did not ask for this email, you can ignore it. Nothing has changed. Do not forward it.")
}

func (l *letter) writeNotice(moved []passes.Purchase) {
	at := l.language.Time(moved[0].RecoveredAt)
	if moved[0].InAccount {
		l.subject = l.say("Your passes were moved to an email account")
		l.add("On {time}, an email that we sent to this address was used to move these passes to an email account:",
			"{time}", at)
	} else {
		l.subject = l.say("Your passes were moved to a new passkey")
		l.add("On {time}, an email that we sent to this address was used to move these passes to a new passkey:",
			"{time}", at)
	}

	l.addNames(moved)
	l.add("If that was you, there is nothing to do. If not, somebody else can read your email: change its password, "+
		"and contact us within {n} days, so that we can give the passes back.", "{n}", passes.RecoveryHold.Hours()/24)
}
