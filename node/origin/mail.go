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

// sendsMail reports whether this origin sends claim links by email.
func (r *role) sendsMail() bool { return r.passes != nil && r.outbox.IsOn() }

// buildMail builds the outbox, if the origin has a mail server or can get one. Without passes it only sends alerts.
func (r *role) buildMail() (err error) {
	o, look := r.Conf.Origin, r.siteLook()
	if o.Mail.Server == "" && !o.StudioSetup {
		return nil
	}

	var server *relay.Relay
	if o.Mail.Server != "" {
		if server, err = relay.New(o); err != nil {
			return err
		}
	}

	cfg := mail.Config{DB: r.rows, Relay: server, DailyLimit: o.Mail.Limit(),
		Backs:      func(m account.Maker) bool { return r.accounts.Valid(m, account.ToUse(account.VideosWrite)) },
		Membership: func(order passes.Order) *model.Membership { return r.cards.Membership(order) }, // they are built next
		Brand:      func() brand.Brand { return look().Brand },
		PublicURL:  strings.TrimSuffix(o.PublicURL, "/"), Log: r.Log.Named("mail")}
	if r.passes != nil {
		cfg.Buyers = r.passes.Buyers
	}
	outbox, err := mail.Open(cfg)
	if err != nil {
		return err
	}

	r.outbox = outbox
	r.addIfActive("outbox of emails", outbox.Run)
	if r.passes != nil {
		r.addIfActive("reminders for members", func(ctx context.Context) error { return outbox.RunReminders(ctx, r.passes.Holders) })
	}
	return nil
}
