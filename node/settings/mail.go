package settings

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"errors"
	"net"
	netmail "net/mail"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/egress"
	"github.com/streamgate/streamgate/origin/api/setup"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
)

const (
	submissionPort = 587
	// probeTLSWithin and testWithin together stay below a request's deadline.
	probeTLSWithin = 4 * time.Second
)

// usualPorts are those whose kind of TLS is known.
var usualPorts = []int{25, 465, 587, 2465, 2525, 2587}

var hostName = regexp.MustCompile(`^[a-z0-9_]([a-z0-9_.-]{0,251}[a-z0-9])?$`)

// SetMail sends a test email through a server, and then uses that server.
func (s *Service) SetMail(ctx context.Context, in setup.MailEntry) (setup.Detail, error) {
	detail := setup.Detail{}
	to := strings.TrimSpace(in.TestTo)

	edit := func(next *studio.Settings) error {
		if s.file.Origin.Mail.Server != "" && !in.Force {
			return errOverridden("the mail server (origin.mail)")
		}

		m, err := readMail(in)
		if err != nil {
			return err
		}
		if _, err := relay.Address(to); err != nil {
			return invalid("/test_to", "enter one email address")
		}

		detail["host"], detail["port"] = m.Host, strconv.Itoa(m.Port)
		detail["from"] = m.From
		if m.Password, err = passwordFor(m, next.Mail); err != nil {
			return err
		}

		if in.ImplicitTLS == nil && !slices.Contains(usualPorts, m.Port) {
			m.ImplicitTLS = beginsWithTLS(ctx, studio.Guard(s.file), m)
		}
		next.Mail = &m
		return nil
	}
	test := func(ctx context.Context, c conf.Config) error { return s.sendTest(ctx, c.Origin, to) }

	return detail, s.carryOut(ctx, change{edit: edit, test: test, use: s.node.UseMail})
}

// RemoveMail deletes the mail server's entry.
func (s *Service) RemoveMail(ctx context.Context) (setup.Detail, error) {
	edit := func(next *studio.Settings) error {
		if next.Mail == nil {
			return fault.New("node/settings.RemoveMail", fault.NotFound, "the studio has not set up a mail server")
		}
		next.Mail = nil
		return nil
	}
	return nil, s.carryOut(ctx, change{edit: edit, use: s.node.UseMail})
}

func readMail(in setup.MailEntry) (studio.Mail, error) {
	m := studio.Mail{Host: strings.ToLower(strings.TrimSpace(in.Host)), Port: cmp.Or(in.Port, submissionPort),
		User: strings.TrimSpace(in.User), From: strings.TrimSpace(in.From), DailyLimit: in.DailyLimit,
		Password: strings.TrimSpace(in.Password)}

	// Mail providers offer 2465 in place of 465, which many hosting companies block.
	m.ImplicitTLS = m.Port == 465 || m.Port == 2465
	if in.ImplicitTLS != nil {
		m.ImplicitTLS = *in.ImplicitTLS
	}

	ip, _ := netip.ParseAddr(m.Host) // invalid for a name
	sender, err := netmail.ParseAddress(m.From)
	if err == nil {
		_, err = relay.Address(sender.Address)
	}

	switch {
	case !ip.IsValid() && !hostName.MatchString(m.Host):
		return m, invalid("/host", "enter only the server's name, such as smtp.example.net, without a port or smtp://")
	case m.Port < 1 || m.Port > 65535:
		return m, invalid("/port", "enter a port from 1 to 65535, usually 587 or 465")
	case m.Port == 465 && !m.ImplicitTLS:
		return m, invalid("/implicit_tls", "port 465 begins with TLS")
	case len(m.User) > maxText:
		return m, invalid("/user", "enter at most %d characters", maxText)
	case len(m.Password) > maxText:
		return m, invalid("/password", "enter at most %d characters", maxText)
	case m.User == "" && m.Password != "":
		return m, invalid("/user", "enter the user name for this password")
	case err != nil || len(m.From) > maxText:
		return m, invalid("/from", "enter one email address")
	case m.DailyLimit < 0:
		return m, invalid("/daily_limit", "enter a number above 0")
	}
	return m, nil
}

// beginsWithTLS reports whether a server answers a TLS handshake, whatever its certificate. It sends no secret.
func beginsWithTLS(ctx context.Context, guard *egress.Guard, m studio.Mail) bool {
	ctx, cancel := context.WithTimeout(ctx, probeTLSWithin)
	defer cancel()

	dialer := tls.Dialer{NetDialer: guard.Dialer(probeTLSWithin, true)}
	conn, err := dialer.DialContext(ctx, "tcp", net.JoinHostPort(m.Host, strconv.Itoa(m.Port)))
	if err != nil {
		_, hasCertificate := errors.AsType[*tls.CertificateVerificationError](err)
		return hasCertificate
	}

	_ = conn.Close() // nothing was sent
	return true
}

// passwordFor returns the password of a new entry. The saved one goes to no other server, which would learn it.
func passwordFor(m studio.Mail, saved *studio.Mail) (string, error) {
	switch {
	case m.Password != "" || m.User == "":
		return m.Password, nil
	case saved == nil || saved.Password == "":
		return "", invalid("/password", "enter the password for this user name")
	case saved.Host != m.Host || saved.Port != m.Port || saved.User != m.User:
		return "", invalid("/password", "enter the password again, because the server, the port or the user name has changed")
	}
	return saved.Password, nil
}

func (s *Service) sendTest(ctx context.Context, o conf.Origin, to string) error {
	server, err := relay.New(o)
	if err != nil {
		return err
	}

	conn, err := server.Connect(ctx)
	if err != nil {
		return explainMail(ctx, err)
	}
	defer conn.Close()

	site := s.node.SiteName()
	err = conn.Send(relay.Message{ID: strings.ToLower(rand.Text()), Date: time.Now(), FromName: site, To: to,
		Subject: "[" + site + "] Test email", Text: "Email works. Your customers will get their links from this address.\n"})
	return explainMail(ctx, err)
}

// explainMail names the field that a server's refusal concerns.
func explainMail(ctx context.Context, err error) error {
	const failed = "the test email was not sent, so nothing was changed: "
	failure, isFailure := errors.AsType[*relay.Failure](err)
	if !isFailure {
		return err
	}
	if ctx.Err() != nil {
		return invalid("/port", failed+"the server does not answer. Check the port. Many hosting companies block ports 25, 465 and 587: "+
			"ask yours to open the port, or try 2587 or 2525 if your provider has it")
	}

	if strings.Contains(failure.Reason, "does not support STARTTLS") {
		return invalid("/port", failed+"the server offers no encryption on this port. Try 587 or 465")
	}

	field := "/host"
	switch failure.Cause {
	case relay.NoTLS:
		field = "/port"
	case relay.LoginRefused:
		field = "/password"
	case relay.SenderRefused:
		field = "/from"
	case relay.RecipientRefused, relay.RecipientDeferred:
		field = "/test_to"
	}
	return invalid(field, failed+"%s", failure.Reason)
}
