package emaillogin_test

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/shop/emaillogin"
	"github.com/streamgate/streamgate/origin/shop/mail"
)

const (
	day       = 24 * time.Hour
	ida, uwe  = "ida@yard.example", "uwe@yard.example" // only ida is a customer
	watchPage = "https://yard.example/watch/knots"
)

// site has a real database, and stands in for all else around a Service.
type site struct {
	*emaillogin.Service
	t   testing.TB
	cfg emaillogin.Config
	now time.Time

	onlyCustomers bool // get codes, as when the strangers' share is used up
	emails        []mail.Code
	closed        []model.Closing
	messages      int
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func open(t testing.TB) *site {
	master := bytes.Repeat([]byte{1}, 32)
	db, err := kv.Open(kv.Config{})
	must(t, err)
	t.Cleanup(func() { _ = db.Close() })
	secrets, err := crypt.NewSealer(master, "devices")
	must(t, err)
	key, err := emaillogin.DeriveKey(master)
	must(t, err)

	s := &site{t: t, now: time.Date(2027, 1, 1, 12, 0, 0, 0, time.UTC)}
	s.cfg = emaillogin.Config{DB: db, Key: key, Secrets: secrets, Mail: s, Closings: s, Site: s, PasskeyDomain: "yard.example",
		IsCustomer: func(a emaillogin.Account) bool { return a.Email == ida }, Now: func() time.Time { return s.now }, Log: zap.NewNop()}
	s.restart()
	return s
}

func (s *site) restart() {
	var err error
	s.Service, err = emaillogin.New(s.cfg)
	must(s.t, err)
}

func (s *site) HasRoomForCode(isCustomer bool) bool { return isCustomer || !s.onlyCustomers }
func (s *site) SendCode(c mail.Code)                { s.emails = append(s.emails, c) }
func (s *site) SharedHost() string                  { return "yard.example" }

func (s *site) KeepClosings(_ context.Context, all []model.Closing) error {
	s.closed = append(s.closed, all...)
	return nil
}

func (s *site) IsEdge(host string) bool {
	return host == "yard.example" || host == "edge-2.yard.example"
}

func (s *site) SitesOf(_ context.Context, video model.VideoID) ([]model.Site, error) {
	if video != "knots" {
		return nil, fault.New("test", fault.NotFound, "no such video")
	}
	return []model.Site{"https://blog.example", "http://yard.example"}, nil
}

func (s *site) LoginMessage(host string, w model.Wallet) (string, model.Hash, error) {
	s.messages++
	message := fmt.Sprintf("%s wants %s, %d", host, w, s.messages)
	return message, sig.Hash(message), nil
}

func (s *site) wait(d time.Duration) { s.now = s.now.Add(d) }

// ask returns the email that a request causes; zero if none is sent.
func (s *site) ask(address string) mail.Code {
	s.t.Helper()
	before := len(s.emails)
	must(s.t, s.AskForCode(address, "/buy?sale=1", fmt.Sprint(s.now), ""))
	must(s.t, s.TakeRequests())

	if len(s.emails) == before {
		return mail.Code{}
	}
	return s.emails[before]
}

func (s *site) verify(p emaillogin.Proof, cookie string) (string, error) {
	cookie, _, err := s.Verify(s.t.Context(), p, emaillogin.Browser{Cookie: cookie, UserAgent: "Mozilla/5.0 (iPhone) Safari/604.1"})
	return cookie, err
}

func codeOf(email mail.Code) emaillogin.Proof {
	return emaillogin.Proof{Email: email.To, Code: email.Digits}
}

// device signs a new browser in, and returns its cookie.
func (s *site) device(address string) string {
	s.t.Helper()
	cookie, err := s.verify(codeOf(s.ask(address)), "")
	must(s.t, err)
	return cookie
}

func (s *site) session(cookie string) emaillogin.Session {
	s.t.Helper()
	who, err := s.SessionOf(cookie)
	must(s.t, err)
	return who
}

// login returns the id of a new one for the watch page.
func (s *site) login(cookie string) string {
	s.t.Helper()
	login, err := s.SignIn(s.t.Context(), s.session(cookie), emaillogin.Destination{URL: watchPage})
	must(s.t, err)
	hash := sig.Hash(login.Message)
	return string(model.LoginIDOf(hash[:]))
}

func (s *site) isClosed(login string) bool {
	return slices.ContainsFunc(s.closed, func(c model.Closing) bool { return c.ID == login })
}

func (s *site) isSignedIn(cookie string) bool {
	_, err := s.SessionOf(cookie)
	return err == nil
}

func (s *site) wantRefused(what string, p emaillogin.Proof) {
	s.t.Helper()
	if cookie, err := s.verify(p, ""); fault.KindOf(err) != fault.Forbidden || cookie != "" {
		s.t.Errorf("%s: cookie %q, %v", what, cookie, err)
	}
}
