package alert

import (
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	netmail "net/mail"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/check"
)

const (
	// maxRecipients is enough for a team, which can also name a mailing list.
	maxRecipients = 10
	// maxAddress is the limit of RFC 5321.
	maxAddress = 254
	// Owners may ask for so many test emails within testWindow.
	maxTests   = 10
	testWindow = time.Hour
)

// Mailer queues emails durably.
type Mailer interface {
	// IsOn reports whether there is a mail server.
	IsOn() bool
	// Send ignores an id that it has seen.
	Send(id, to, subject, text string) error
	// Status returns what became of an email; false if it is unknown. The Address is not set.
	Status(id string) (check.Email, bool)
	// Retry ends a pause of the outbox.
	Retry()
}

type recipient struct {
	Address   string `json:"address"`
	LastEmail string `json:"last_email,omitempty"` // its id
	By        string `json:"created_by,omitempty"` // who entered it, as in the audit log; empty if that is unknown
}

// Subscription is an address on the list. It gets no alerts while it is suspended.
type Subscription struct {
	Address, By string
	Suspended   bool
}

// Subscriptions returns all addresses, including the suspended ones.
func (m *Monitor) Subscriptions() (all []Subscription) {
	m.mu.Lock()
	defer m.mu.Unlock()

	for _, r := range m.state.Recipients {
		all = append(all, Subscription{Address: r.Address, By: r.By, Suspended: !m.cfg.MayRead(r.By)})
	}
	return all
}

// Adopt makes an actor answer for an address.
func (m *Monitor) Adopt(address, by string) error {
	m.mu.Lock()
	defer m.mu.Unlock()

	next := slices.Clone(m.state.Recipients)
	for i := range next {
		if next[i].Address == address {
			next[i].By = by
		}
	}
	return m.replaceRecipients(next)
}

// Remove takes an address off the list.
func (m *Monitor) Remove(address string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.replaceRecipients(slices.DeleteFunc(slices.Clone(m.state.Recipients), func(r recipient) bool { return r.Address == address }))
}

// replaceRecipients needs m.mu.
func (m *Monitor) replaceRecipients(next []recipient) error {
	before := m.state.Recipients
	m.state.Recipients = next
	if err := m.save(); err != nil {
		m.state.Recipients = before
		return err
	}

	m.askedAt = time.Time{} // the next report shows them
	return nil
}

// active returns the recipients that are not suspended. It needs m.mu.
func (m *Monitor) active() []recipient {
	return slices.DeleteFunc(slices.Clone(m.state.Recipients), func(r recipient) bool { return !m.cfg.MayRead(r.By) })
}

// Recipients returns who gets alerts, and what became of their last emails.
func (m *Monitor) Recipients() check.Recipients {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.recipients()
}

func (m *Monitor) sendsMail() bool { return m.cfg.Mailer != nil && m.cfg.Mailer.IsOn() }

func (m *Monitor) recipients() check.Recipients {
	out := check.Recipients{Addresses: m.addresses(), SendsMail: m.sendsMail(), LastEmails: []check.Email{}}
	if !out.SendsMail {
		return out
	}

	for _, r := range m.active() {
		if email, known := m.cfg.Mailer.Status(r.LastEmail); known {
			email.Address = r.Address
			out.LastEmails = append(out.LastEmails, email)
		}
	}
	return out
}

func (m *Monitor) addresses() []string {
	out := []string{}
	for _, r := range m.active() {
		out = append(out, r.Address)
	}
	return out
}

// SetRecipients replaces the addresses. New ones are told of the open incidents. The actor answers for those, and for
// suspended ones that it names again.
func (m *Monitor) SetRecipients(addresses []string, by string) (check.Recipients, error) {
	const op = "origin/events/alert.SetRecipients"
	if len(addresses) > maxRecipients {
		return check.Recipients{}, fault.At(op, fault.Invalid, "/addresses", "%d addresses, limit %d", len(addresses), maxRecipients)
	}

	m.mu.Lock()
	defer m.mu.Unlock()
	var next []recipient
	active := m.active()
	for i, typed := range addresses {
		address, isValid := m.readAddress(typed)
		if !isValid {
			return check.Recipients{}, fault.At(op, fault.Invalid, fmt.Sprintf("/addresses/%d", i),
				"%.80q is not an email address: want one such as you@example.org", typed)
		}

		isSame := func(r recipient) bool { return strings.EqualFold(r.Address, address) }
		switch known := slices.IndexFunc(active, isSame); {
		case slices.ContainsFunc(next, isSame):
		case known >= 0:
			next = append(next, active[known])
		default:
			next = append(next, recipient{Address: address, By: by})
		}
	}

	if err := m.replaceRecipients(next); err != nil {
		return check.Recipients{}, err
	}
	return m.recipients(), nil
}

// readAddress also takes what people paste from a mail program, such as Ida <ida@example.org>.
func (m *Monitor) readAddress(typed string) (address string, isValid bool) {
	parsed, err := netmail.ParseAddress(strings.TrimSpace(typed))
	if err != nil {
		return "", false
	}
	address, err = m.cfg.Address(parsed.Address)

	domain := address[strings.LastIndexByte(address, '@')+1:]
	isComplete := strings.Contains(domain, ".") || domain == "localhost" // unlike me@gmail
	return address, err == nil && isComplete && len(address) <= maxAddress
}

// SendTest queues a test email to each address, and has the outbox try at once.
func (m *Monitor) SendTest() (check.Recipients, error) {
	const op = "origin/events/alert.SendTest"
	m.mu.Lock()
	defer m.mu.Unlock()

	m.tests = slices.DeleteFunc(m.tests, func(at time.Time) bool { return time.Since(at) >= testWindow })
	switch {
	case !m.sendsMail():
		return check.Recipients{}, fault.New(op, fault.Conflict, "this origin sends no email: %s", setUpMail)
	case len(m.active()) == 0:
		return check.Recipients{}, fault.New(op, fault.Conflict, "no address gets alerts: %s", enterAddress)
	case len(m.tests) >= maxTests:
		return check.Recipients{}, fault.New(op, fault.TooMany, "%d test emails were sent within an hour: try again later", maxTests)
	}

	m.tests = append(m.tests, time.Now())
	if err := m.mail("test/"+rand.Text(), m.testLetter(), m.addresses()); err != nil {
		return check.Recipients{}, fault.Wrap(op, err)
	}
	m.cfg.Mailer.Retry()
	return m.recipients(), m.save()
}

// mail queues a letter for some of the recipients, once for each key. It needs m.mu.
func (m *Monitor) mail(key string, l letter, to []string) error {
	for i, r := range m.state.Recipients {
		if !slices.Contains(to, r.Address) {
			continue
		}

		sum := sha256.Sum256([]byte(r.Address))
		id := fmt.Sprintf("%s/%x", key, sum[:8])
		if err := m.cfg.Mailer.Send(id, r.Address, l.subject, l.text); err != nil {
			return err
		}
		m.state.Recipients[i].LastEmail = id
	}
	return nil
}

const (
	setUpMail    = "set up email in the studio, or set origin.mail (docs/mail-server.md)"
	enterAddress = "enter one under Status in the studio, or run 'streamgate alerts set ADDRESS'"
)

// checkRecipients says whether anybody would hear of a failure. It needs m.mu.
func (m *Monitor) checkRecipients() check.Check {
	const unheard = "nobody is emailed when a check fails"
	all := m.recipients()
	out := check.Check{Name: check.Alerts, State: check.Warning}

	refused := slices.IndexFunc(all.LastEmails, func(e check.Email) bool { return e.State == check.Refused })
	waiting := slices.IndexFunc(all.LastEmails, func(e check.Email) bool { return e.State == check.Waiting && e.Detail != "" })
	switch {
	case len(all.Addresses) == 0:
		out.State = check.Off
		out.Summary = unheard
		out.Detail = "no address gets alerts"
		out.Remedy = enterAddress
	case !all.SendsMail:
		out.Summary = unheard
		out.Detail = "there are addresses for alerts, but this origin sends no email"
		out.Remedy = setUpMail
	case refused >= 0:
		out.Summary = "an address does not get alerts"
		out.Detail = "the mail server has refused the last email to an address for alerts"
		out.Remedy = "correct the address, and send a test email: see Status in the studio, or 'streamgate alerts show'"
	case waiting >= 0:
		out.Summary = "alerts are delayed"
		out.Detail = "an alert or a test email is waiting in the outbox"
		out.Remedy = "see the reason under Status in the studio, or with 'streamgate alerts show'"
	default:
		out.State = check.OK
		out.Summary = "failures are reported by email"
		out.Detail = fmt.Sprintf("addresses that get alerts: %d", len(all.Addresses))
	}
	return out
}
