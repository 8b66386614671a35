//go:build !edge

package doctor

import (
	"context"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
)

// checkMail logs in at the SMTP server, and sends nothing. A server that is down does not keep the origin from working.
func checkMail(ctx context.Context, o conf.Origin) []cli.Finding {
	const check = "email"
	if o.Mail.Server == "" {
		return nil
	}
	server, err := relay.New(o)
	if err != nil {
		return nil // checkOriginSettings reports it
	}
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	conn, err := server.Connect(ctx)
	if err != nil {
		reason := err.Error()
		if ctx.Err() != nil {
			reason = "it does not answer; many hosts block outgoing SMTP"
		}
		return []cli.Finding{warn(check, "check origin.mail.server and the password (docs/mail-server.md)", "emails wait, because the server cannot be used: %s", reason)}
	}
	conn.Close()
	return []cli.Finding{good(check, "the server accepts the connection, and was given no email; up to %d emails a day from %s", o.Mail.Limit(), o.Mail.From)}
}
