package alert_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/origin/events/alert"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
)

const owner, operator = "owner@example.org", "operator@example.org"

type email struct{ id, to, subject, text string }

// site has one check, a database, an event stream and an outbox.
type site struct {
	t       *testing.T
	monitor *alert.Monitor
	stop    func()

	mu       sync.Mutex // guards the rest
	row      []byte
	finding  alert.Finding
	looks    int
	retries  int
	diskFull bool
	refuses  bool
	keys     []string
	events   []model.EventType
	emails   []email
}

func simulate(t *testing.T, test func(*site)) {
	synctest.Test(t, func(t *testing.T) {
		s := &site{t: t}
		s.set(check.OK)
		s.start()
		defer func() { s.stop() }()

		s.alert(owner)
		test(s)
	})
}

func (s *site) start() {
	var err error
	s.monitor, err = alert.Open(alert.Config{Source: s, Rows: s, Tell: s.tell, Mailer: outbox{s}, Address: relay.Address,
		MayRead:  func(string) bool { return true },
		SiteName: func() string { return "Films" }, PublicURL: "https://studio.example.org", Log: zap.NewNop()})
	if err != nil {
		s.t.Fatal(err)
	}

	ctx, cancel := context.WithCancel(s.t.Context())
	var running sync.WaitGroup
	running.Go(func() { _ = s.monitor.Run(ctx) })
	s.stop = func() {
		cancel()
		running.Wait()
	}
}

func (s *site) change(do func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	do()
}

func (s *site) set(state check.State) {
	s.change(func() {
		s.finding = alert.Finding{Check: check.Check{Name: check.Backups, State: state,
			Summary: "backups are " + string(state), Detail: "the cause", Remedy: "the remedy"}}
	})
}

// stay lets the check have a state for some time.
func (s *site) stay(state check.State, d time.Duration) {
	s.set(state)
	time.Sleep(d)
	synctest.Wait()
}

func (s *site) alert(addresses ...string) {
	if _, err := s.monitor.SetRecipients(addresses, "admin"); err != nil {
		s.t.Fatal(err)
	}
}

func (s *site) Look(context.Context) (out []alert.Finding) {
	s.change(func() { s.looks, out = s.looks+1, []alert.Finding{s.finding} })
	return out
}

func (s *site) Refresh(context.Context) {}

func (s *site) Retry() { s.change(func() { s.retries++ }) }

func (s *site) Get([]byte) (row []byte, err error) {
	s.change(func() { row = s.row })
	if row == nil {
		return nil, fault.New("test", fault.NotFound, "no row")
	}
	return row, nil
}

func (s *site) Put(_, row []byte) (err error) {
	s.change(func() {
		if s.diskFull {
			err = errors.New("disk full")
		} else {
			s.row = row
		}
	})
	return err
}

func (s *site) tell(_ context.Context, events ...model.Event) (err error) {
	s.change(func() {
		switch e := events[0]; {
		case s.diskFull:
			err = errors.New("disk full")
		case !slices.Contains(s.keys, e.Key):
			s.keys, s.events = append(s.keys, e.Key), append(s.events, e.Type)
		}
	})
	return err
}

type outbox struct{ *site }

func (outbox) IsOn() bool { return true }

func (o outbox) Send(id, to, subject, text string) (err error) {
	o.change(func() {
		if o.diskFull {
			err = errors.New("disk full")
		} else if !slices.ContainsFunc(o.emails, func(e email) bool { return e.id == id }) {
			o.emails = append(o.emails, email{id, to, subject, text})
		}
	})
	return err
}

func (o outbox) Status(id string) (out check.Email, known bool) {
	o.change(func() {
		out.State = map[bool]string{false: check.Sent, true: check.Refused}[o.refuses]
		known = slices.ContainsFunc(o.emails, func(e email) bool { return e.id == id })
	})
	return out, known
}

// want compares the types of all events, and the recipients and subjects of all emails.
func (s *site) want(events string, emails ...string) {
	s.t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()

	var sent []string
	for _, e := range s.emails {
		sent = append(sent, e.to+" "+e.subject)
	}
	if got := strings.Trim(fmt.Sprint(s.events), "[]"); got != events || !slices.Equal(sent, emails) {
		s.t.Errorf("events %q and emails %q,\nwant %q and %q", got, sent, events, emails)
	}
}

func (s *site) shown(name check.Name) check.Check {
	all := s.monitor.Report(s.t.Context()).Checks
	return all[slices.IndexFunc(all, func(c check.Check) bool { return c.Name == name })]
}

const failed, resolved = " [Films] Failing: backups are failing", " [Films] Resolved: backups are failing"

func TestFailureIsToldOnceAndSoIsItsEnd(t *testing.T) {
	simulate(t, func(s *site) {
		s.stay(check.Failing, time.Minute)
		s.want("check.failing", owner+failed)
		for _, part := range []string{"the cause", "the remedy", "https://studio.example.org/#/status"} {
			if !strings.Contains(s.emails[0].text, part) {
				t.Errorf("the email lacks %q: %s", part, s.emails[0].text)
			}
		}

		s.stay(check.Failing, 6*time.Hour)
		s.stay(check.OK, time.Minute)
		s.want("check.failing check.recovered", owner+failed, owner+resolved)
	})
}

func TestShortFailureAndWarningsAreShownButNotTold(t *testing.T) {
	simulate(t, func(s *site) {
		s.stay(check.Failing, 20*time.Second)
		if c := s.shown(check.Backups); c.State != check.Failing || c.Since.IsZero() {
			t.Errorf("shown: %+v", c)
		}

		s.stay(check.Warning, time.Hour)
		s.want("")
	})
}

func TestRestartNeitherRepeatsNorEndsAnIncident(t *testing.T) {
	simulate(t, func(s *site) {
		s.stay(check.Failing, time.Minute)
		before := s.shown(check.Backups)

		s.stop()
		s.change(func() { s.finding.State, s.finding.Untried, s.keys, s.emails = check.Warning, true, nil, nil })
		s.start()
		time.Sleep(time.Hour)
		if after := s.shown(check.Backups); after != before {
			t.Errorf("until the work is tried: %+v, want %+v", after, before)
		}

		s.stay(check.Failing, time.Minute)
		s.want("check.failing")
		s.stay(check.OK, time.Minute)
		s.want("check.failing check.recovered", owner+resolved)
	})
}

func TestFlappingCheckBecomesOneIncident(t *testing.T) {
	simulate(t, func(s *site) {
		for range 100 {
			s.stay(check.Failing, time.Minute)
			s.stay(check.OK, time.Minute)
		}
		if len(s.emails) != 7 {
			t.Errorf("%d emails, want 7", len(s.emails))
		}

		s.stay(check.OK, time.Hour)
		if len(s.emails) != 8 || owner+" "+s.emails[7].subject != owner+resolved {
			t.Errorf("after an hour: %v", s.emails)
		}
	})
}

func TestAddressesFollowTheListDuringAnIncident(t *testing.T) {
	simulate(t, func(s *site) {
		s.stay(check.Failing, time.Minute)
		s.alert(operator)
		s.stay(check.Failing, time.Minute)
		s.stay(check.Off, time.Minute)
		s.want("check.failing check.recovered", owner+failed, operator+failed, operator+" [Films] Turned off: backups are failing")
	})
}

func TestAlertsThatCannotBeStoredComeLater(t *testing.T) {
	simulate(t, func(s *site) {
		s.change(func() { s.diskFull = true })
		s.stay(check.Failing, time.Minute)
		s.stay(check.OK, time.Minute)
		s.want("")

		s.change(func() { s.diskFull = false })
		s.stay(check.OK, time.Minute)
		s.want("check.failing check.recovered", owner+failed, owner+resolved)
	})
}

func TestAddressesAreTidiedOrRefused(t *testing.T) {
	simulate(t, func(s *site) {
		s.alert(" "+owner+" ", strings.ToUpper(owner), "Ida Berg <ida@bücher.example>")
		want := []string{owner, "ida@xn--bcher-kva.example"}

		for _, bad := range [][]string{{"owner"}, {""}, {"ida@gmail"}, {owner + "\r\nBcc: " + operator},
			{strings.Repeat("a", 250) + "@example.org"}, slices.Repeat([]string{owner}, 11)} {
			if _, err := s.monitor.SetRecipients(bad, "admin"); fault.KindOf(err) != fault.Invalid {
				t.Errorf("%q: %v", bad, err)
			}
		}

		s.stop()
		s.start()
		if got := s.monitor.Recipients().Addresses; !slices.Equal(got, want) {
			t.Errorf("addresses %q, want %q", got, want)
		}
	})
}

func TestAlertsThatReachNobodyAreNotOK(t *testing.T) {
	simulate(t, func(s *site) {
		s.change(func() { s.refuses = true })
		if _, err := s.monitor.SendTest(); err != nil || s.shown(check.Alerts).State != check.Warning {
			t.Errorf("after a refused test: %v, %+v", err, s.shown(check.Alerts))
		}

		s.alert()
		if _, err := s.monitor.SendTest(); fault.KindOf(err) != fault.Conflict || s.shown(check.Alerts).State != check.Off {
			t.Errorf("without addresses: %v, %+v", err, s.shown(check.Alerts))
		}
	})
}

func TestCallersCannotCauseMuchWork(t *testing.T) {
	simulate(t, func(s *site) {
		for range 100 {
			s.monitor.Report(t.Context())
			s.monitor.Retry()
		}
		synctest.Wait()
		if s.looks != 2 || s.retries != 1 {
			t.Errorf("%d looks and %d retries, want 2 and 1", s.looks, s.retries)
		}

		var err error
		for range 11 {
			_, err = s.monitor.SendTest()
		}
		if fault.KindOf(err) != fault.TooMany || len(s.emails) != 10 {
			t.Errorf("%d test emails, then %v", len(s.emails), err)
		}
	})
}

func TestIncidentEndsWhenItsCheckIsNoLongerListed(t *testing.T) {
	simulate(t, func(s *site) {
		s.stay(check.Failing, time.Minute)
		s.change(func() { s.finding = alert.Finding{Check: check.Check{Name: check.Chain, State: check.OK}} })
		time.Sleep(time.Minute)
		s.want("check.failing check.recovered", owner+failed, owner+" [Films] Turned off: backups are failing")
	})
}
