package origin

import (
	"context"
	"strings"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// sendsMail reports whether this origin sends claim links by email. The passes must be built first.
func (r *role) sendsMail() bool { return r.passes != nil && r.Conf.Origin.Mail.Server != "" }

// buildMail builds the outbox, or returns nil if the origin sends no email.
func (r *role) buildMail() (*mail.Outbox, error) {
	if !r.sendsMail() {
		return nil, nil
	}
	o, look := r.Conf.Origin, r.siteLook()
	server, err := relay.New(o)
	if err != nil {
		return nil, err
	}
	outbox, err := mail.Open(mail.Config{DB: r.rows, Relay: server, DailyLimit: o.Mail.Limit(), Buyers: r.passes.Buyers,
		Backs:      func(m account.Maker) bool { return r.accounts.Valid(m, account.ToUse(account.VideosWrite)) },
		Membership: func(order passes.Order) *model.Membership { return r.cards.Membership(order) }, // they are built next
		Brand:      func() brand.Brand { return look().Brand },
		PublicURL:  strings.TrimSuffix(o.PublicURL, "/"), Log: r.Log.Named("mail")})
	if err == nil {
		r.parts.AddService("outbox of emails", outbox.Run)
		r.parts.AddService("reminders for members", func(ctx context.Context) error { return outbox.RunReminders(ctx, r.passes.Holders) })
	}
	return outbox, err
}
