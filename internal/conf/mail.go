package conf

import (
	"cmp"
	"errors"
	"net/mail"
	"net/url"
	"strconv"

	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/internal/net/egress"
)

// defaultMailLimit is what the relays of the large mailbox providers allow in a day.
const defaultMailLimit = 2_000

// Mail is the SMTP server through which an origin sends claim links. It is off without a Server.
type Mail struct {
	// Server is smtp://USER@HOST:587 for STARTTLS, or smtps://USER@HOST:465.
	Server       string `yaml:"server,omitempty" env:"SERVER"`
	PasswordFile string `yaml:"password_file,omitempty" env:"PASSWORD_FILE"`
	From         string `yaml:"from,omitempty" env:"FROM"`
	CAFile       string `yaml:"ca_file,omitempty" env:"CA_FILE"`         // for a server with a private certificate
	DailyLimit   int    `yaml:"daily_limit,omitempty" env:"DAILY_LIMIT"` // messages; 0 for the default

	// A server from the studio has these instead of files.
	Password string        `yaml:"-"`
	Guard    *egress.Guard `yaml:"-"`
}

// Limit returns how many messages may be sent in a day.
func (m Mail) Limit() int { return cmp.Or(m.DailyLimit, defaultMailLimit) }

// MailServer is Mail.Server in parts.
type MailServer struct {
	Host        string
	Port        int
	User        string // empty for a server that needs no login
	ImplicitTLS bool
}

// ParseServer reads Server. Its errors do not quote it, because it may hold a password.
func (m Mail) ParseServer() (MailServer, error) {
	u, err := url.Parse(m.Server)
	if err != nil || u.Hostname() == "" || (u.Scheme != "smtp" && u.Scheme != "smtps") || (u.Path != "" && u.Path != "/") || u.RawQuery != "" {
		return MailServer{}, errors.New("want smtp://USER@HOST:587 or smtps://USER@HOST:465")
	}
	if _, has := u.User.Password(); has {
		return MailServer{}, errors.New("it has a password: put that into the file of origin.mail.password_file")
	}
	s := MailServer{Host: u.Hostname(), Port: 587, User: u.User.Username(), ImplicitTLS: u.Scheme == "smtps"}
	if s.ImplicitTLS {
		s.Port = 465
	}
	if u.Port() != "" {
		port, err := strconv.ParseUint(u.Port(), 10, 16)
		if err != nil || port == 0 {
			return MailServer{}, errors.New("want a port from 1 to 65535")
		}
		s.Port = int(port)
	}
	if s.Port == 465 && !s.ImplicitTLS { // each side would wait for the other to begin
		return MailServer{}, errors.New("port 465 needs smtps://")
	}
	return s, nil
}

func (v *validator) mail(o Origin) {
	v.require(o.MailLanguage == "" || locale.Language(o.MailLanguage).IsSupported(), "origin.mail_language",
		"%q: want one of %v", o.MailLanguage, locale.All())

	m := o.Mail
	if m == (Mail{}) {
		return
	}

	hasPassword := m.PasswordFile != "" || m.Password != ""
	server, err := m.ParseServer()
	v.require(err == nil, "origin.mail.server", "%v", err)
	v.require(err != nil || server.User == "" || hasPassword, "origin.mail.password_file", "missing, but origin.mail.server has a user")
	v.require(err != nil || server.User != "" || m.PasswordFile == "", "origin.mail.server", "want a user for the password, as in smtp://USER@HOST:587")
	_, err = mail.ParseAddress(m.From)
	v.require(err == nil, "origin.mail.from", "%q: want the sender's email address", m.From)
	v.require(m.DailyLimit >= 0, "origin.mail.daily_limit", "%d: want more than 0", m.DailyLimit)
}
