// Package relay hands plain-text messages to the operator's SMTP server.
//
// It requires TLS with a valid certificate, because messages hold secret links. The one exception is a server on
// loopback that needs no login. It neither stores nor retries anything.
package relay

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net"
	netmail "net/mail"
	"net/netip"
	"net/url"
	"strings"
	"time"

	gomail "github.com/wneessen/go-mail"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/egress"
	"github.com/streamgate/streamgate/internal/textfile"
)

// timeout bounds the greeting and the login together, and each message.
const timeout = 30 * time.Second

// Relay is an SMTP server. Safe for concurrent use.
type Relay struct {
	server   conf.MailServer
	password string
	from     netmail.Address
	hello    string // the name with which we greet it
	tls      *tls.Config
	guard    *egress.Guard // nil for a server that the operator has named
}

// New reads the files that the settings name. It does not connect.
func New(o conf.Origin) (*Relay, error) {
	const op = "origin/shop/mail/relay.New"
	server, err := o.Mail.ParseServer()
	if err != nil {
		return nil, fault.New(op, fault.Invalid, "origin.mail.server: %w", err)
	}
	from, err := netmail.ParseAddress(o.Mail.From)
	if err == nil {
		from.Address, err = Address(from.Address)
	}
	if err != nil {
		return nil, fault.New(op, fault.Invalid, "origin.mail.from: %w", err)
	}
	r := &Relay{server: server, from: *from, tls: &tls.Config{ServerName: server.Host, MinVersion: tls.VersionTLS12}}
	r.password, r.guard = o.Mail.Password, o.Mail.Guard

	// Some servers refuse "localhost" and names without a dot, and the machine's own name is nobody's business.
	r.hello = r.Domain()
	if u, err := url.Parse(o.PublicURL); err == nil && strings.Contains(u.Hostname(), ".") && net.ParseIP(u.Hostname()) == nil {
		r.hello = u.Hostname()
	}
	if file := o.Mail.PasswordFile; file != "" {
		raw, err := textfile.ReadFile(file)
		if err != nil {
			return nil, fault.New(op, fault.Invalid, "origin.mail.password_file: %w", err)
		}
		r.password = strings.TrimRight(string(raw), "\r\n")
	}
	if file := o.Mail.CAFile; file != "" {
		raw, err := textfile.ReadFile(file)
		r.tls.RootCAs = x509.NewCertPool()
		if err != nil || !r.tls.RootCAs.AppendCertsFromPEM(raw) {
			return nil, fault.New(op, fault.Invalid, "origin.mail.ca_file: cannot read a certificate in PEM from %s", file)
		}
	}
	return r, nil
}

// Sender returns the address that messages come from.
func (r *Relay) Sender() string { return r.from.Address }

// Domain returns that of the sender's address.
func (r *Relay) Domain() string { return r.from.Address[strings.LastIndexByte(r.from.Address, '@')+1:] }

// isLocal reports whether the server is on this machine and needs no login. Such servers rarely have a valid certificate.
func (r *Relay) isLocal() bool {
	ip, _ := netip.ParseAddr(r.server.Host) // a name is not loopback
	return r.server.User == "" && !r.server.ImplicitTLS && (ip.IsLoopback() || r.server.Host == "localhost")
}

// Connection is a session with the server, for one goroutine.
type Connection struct {
	relay  *Relay
	client *gomail.Client
	abort  context.CancelFunc // closes the socket
}

// Connect greets the server and logs in. The connection breaks when ctx ends; the caller must close it.
func (r *Relay) Connect(ctx context.Context) (*Connection, error) {
	ctx, abort := context.WithCancel(ctx)
	// The library leaves its socket open if the greeting or the login fails, and heeds no context after dialling.
	dial := func(dialling context.Context, network, address string) (net.Conn, error) {
		conn, err := r.guard.Dialer(timeout, !r.isLocal()).DialContext(dialling, network, address)
		if err != nil {
			return nil, err
		}
		context.AfterFunc(ctx, func() { _ = conn.Close() })
		if r.server.ImplicitTLS {
			return tls.Client(conn, r.tls), nil
		}
		return conn, nil
	}
	options := []gomail.Option{gomail.WithPort(r.server.Port), gomail.WithTimeout(timeout), gomail.WithHELO(r.hello),
		gomail.WithTLSConfig(r.tls), gomail.WithDialContextFunc(dial), gomail.WithoutNoop()}
	switch {
	case r.server.ImplicitTLS:
		options = append(options, gomail.WithSSL())
	case r.isLocal():
		options = append(options, gomail.WithTLSPolicy(gomail.NoTLS))
	default:
		options = append(options, gomail.WithTLSPolicy(gomail.TLSMandatory))
	}
	if r.server.User != "" {
		// Microsoft 365 has only LOGIN. Other methods are often advertised, and then fail.
		options = append(options, gomail.WithOpportunisticSMTPAuth(gomail.SMTPAuthPlain, gomail.SMTPAuthLogin),
			gomail.WithUsername(r.server.User), gomail.WithPassword(r.password))
	}
	// JoinHostPort adds the brackets of an IPv6 address, which the library forgets.
	client, err := gomail.NewClient(strings.TrimSuffix(net.JoinHostPort(r.server.Host, ""), ":"), options...)
	if err == nil {
		err = client.DialWithContext(ctx)
	}
	if err != nil {
		abort()
		return nil, r.failure(err)
	}
	return &Connection{r, client, abort}, nil
}

// Close ends the session.
func (c *Connection) Close() {
	_ = c.client.Close() // the messages are delivered whatever it answers
	c.abort()
}

// Send returns nil once the server has accepted a message. Its error is a *Failure.
func (c *Connection) Send(m Message) error {
	msg, err := c.relay.build(m)
	if err != nil {
		return &Failure{Cause: RecipientRefused, Reason: fault.Detail(err)}
	}
	err = c.client.Send(msg)
	if err == nil || msg.IsDelivered() { // the connection may break right after the server has accepted it
		return nil
	}
	return c.relay.failure(err)
}
