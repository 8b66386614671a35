package cards

import (
	"github.com/streamgate/streamgate/origin/shop/cards/entitlement"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// Mail writes to customers and to the team; *mail.Outbox implements it. Repeating a call sends nothing more.
type Mail interface {
	IsOn() bool
	ConfirmPayment(passes.Order, mail.Payment) error
	SendNews(passes.Order, mail.News) error
	TellTeam(id, subject, text string) error
}

func (s *Service) sendsMail() bool { return s.cfg.Mail != nil && s.cfg.Mail.IsOn() }

// sendNews adds what the order says, and sends nothing without an address. While email is off, the news waits.
func (s *Service) sendNews(o order, news mail.News) error {
	pass, _ := s.cfg.Passes.Holders.OfOrder(o.Contract, o.PassOrder)
	if s.cfg.Mail == nil || pass.Email == "" {
		return nil
	}

	news.Order = o.ID
	if until := o.Subscription.Standing(news.At).PaidUntil; until.After(news.At) && !o.isReversed() {
		news.Until = until
	}
	return s.cfg.Mail.SendNews(pass.Order, news)
}

// confirmation describes the first payment of an order for its email.
func (s *Service) confirmation(o order) mail.Payment {
	out := mail.Payment{At: o.PaidAt, Order: o.ID, Amount: o.FirstAmount.String(), Consent: o.Consent}
	if o.Every == "" {
		return out
	}

	a, _ := s.connected() // without an account there is no portal
	out.Every = o.Every
	out.Price = o.Price.String()
	out.TaxOnTop = o.TaxOnTop
	out.PortalURL = a.PortalURL
	out.IsTrial = o.Subscription.Status == entitlement.Trialing
	if !o.Subscription.IsEnding {
		out.NextAt = o.Subscription.PeriodEnd
	}
	return out
}
