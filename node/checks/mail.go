package checks

import (
	"fmt"
	"time"

	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/origin/events/alert"
	"github.com/streamgate/streamgate/origin/shop/mail"
)

// maxThrottled is how long a server may take no email because of its rate limit. Any long list runs into shorter pauses.
const maxThrottled = time.Minute

func (f facts) checkMail() alert.Finding {
	const name = check.Mail
	const sendTest = "send a test email under Status in the studio, or with 'streamgate alerts test'"
	h := f.mail
	if h == nil {
		return finding(name, check.Off, "the site sends no email",
			problem{"no mail server is configured", f.inStudio("enters one", "set origin.mail (docs/mail-server.md)")})
	}

	remedy, raiseLimit := h.Remedy, "raise origin.mail.daily_limit"
	if f.settings.Origin.Mail.Guard != nil {
		raiseLimit = "raise the limit under Setup in the studio"
		remedy = "Check the account and its quota at your provider; an owner can change the server, the password or the sender " +
			"under Setup in the studio"
	}

	refusal := problem{fmt.Sprintf("%s (waiting emails: %d)", h.Problem, h.Waiting), remedy + ". Waiting emails are then sent by themselves"}
	if h.Waiting == 0 { // nothing would show the repair
		refusal = problem{h.Problem, remedy + ". Then " + sendTest}
	}

	switch {
	case h.Problem != "" && h.Throttled && f.now.Sub(h.Since) < maxThrottled:
		return finding(name, check.Warning, "the mail server is slowing emails down", refusal)
	case h.Problem != "":
		return finding(name, check.Failing, "emails are not being sent", refusal)
	case h.LacksCodes:
		return finding(name, check.Warning, "new customers cannot sign in by email until tomorrow", problem{
			"today's share of the limit for sign-in codes is used up", raiseLimit + " if your provider allows more"})
	case h.OverLimit > 0:
		return finding(name, check.Warning, "some emails wait until tomorrow", problem{
			fmt.Sprintf("today's limit is reached (waiting emails: %d)", h.OverLimit), raiseLimit + " if your provider allows more"})
	case h.RefusedBuyers > 0:
		return finding(name, check.Warning, "a buyer’s email was refused", problem{
			fmt.Sprintf("single orders whose address the server has refused within a week: %d", h.RefusedBuyers),
			"find them with 'streamgate passes orders CONTRACT' or on the pass's page, and email each link to a corrected address"})
	case h.LastSent.IsZero():
		return finding(name, check.Warning, "email is set up, but has not been tried",
			problem{"the server has not been given an email yet", sendTest})
	}
	return ok(name, "emails are being sent", "the server last accepted one at "+moment(h.LastSent))
}

// Mailer implements alert.Mailer.
type Mailer struct{ *mail.Outbox }

// Send implements alert.Mailer.
func (m Mailer) Send(id, to, subject, text string) error {
	return m.Notify(mail.Notice{ID: id, To: to, Subject: subject, Text: text})
}

// Status implements alert.Mailer.
func (m Mailer) Status(id string) (check.Email, bool) {
	s := m.NoticeStatus(id)
	if s == nil {
		return check.Email{}, false
	}
	return check.Email{State: string(s.State), Detail: s.Detail, At: s.At}, true
}
