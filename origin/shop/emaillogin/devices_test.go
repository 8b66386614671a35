package emaillogin_test

import (
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/shop/emaillogin"
)

func TestDevicesStaySignedInWhileTheyAreUsed(t *testing.T) {
	s := open(t)
	phone, laptop := s.device(ida), s.device(ida)
	s.restart()
	who := s.session(phone)
	if who.Wallet != s.session(laptop).Wallet || len(who.Devices) != 2 || who.Devices[0].Agent != (emaillogin.Agent{Browser: "Safari", System: "iPhone"}) {
		t.Fatalf("%+v", who.Devices)
	}

	s.wait(89 * day)
	s.session(phone)
	s.wait(2 * day)
	if !s.isSignedIn(phone) || s.isSignedIn(laptop) || s.isSignedIn(phone[:len(phone)-8]+"aaaaaaaa") {
		t.Error("want only the phone")
	}
}

func TestEleventhDeviceSignsOutTheOneUnusedLongest(t *testing.T) {
	s := open(t)
	var all []string
	for range 10 {
		all = append(all, s.device(ida))
		s.wait(2 * time.Hour)
	}
	s.wait(-20 * time.Hour)
	login := s.login(all[1])
	s.wait(20 * time.Hour)
	s.session(all[0])

	s.device(ida)
	if !s.isSignedIn(all[0]) || s.isSignedIn(all[1]) || !s.isClosed(login) || len(s.session(all[2]).Devices) != 10 {
		t.Errorf("closed %+v", s.closed)
	}
}

func TestSigningOutEndsLoginsAndUnusedEmails(t *testing.T) {
	s := open(t)
	phone, laptop, thief, other := s.device(ida), s.device(ida), s.device(ida), s.device(uwe)
	onPhone, onLaptop, stolen, others := s.login(phone), s.login(laptop), s.login(thief), s.login(other)

	must(t, s.SignOut(t.Context(), s.session(other), s.session(phone).Devices[0].ID))
	must(t, s.SignOut(t.Context(), s.session(laptop), ""))
	if !s.isSignedIn(phone) || s.isClosed(onPhone) || s.isSignedIn(laptop) || !s.isClosed(onLaptop) {
		t.Fatalf("closed %+v", s.closed)
	}

	spare := s.ask(ida)
	if n, err := s.SignOutAll(t.Context(), s.session(phone).Wallet); n != 2 || err != nil {
		t.Fatal(n, err)
	}
	if s.isSignedIn(phone) || s.isSignedIn(thief) || !s.isClosed(stolen) || !s.isClosed(onPhone) || s.isClosed(others) {
		t.Errorf("closed %+v", s.closed)
	}
	s.wantRefused("a code that the thief has kept", codeOf(spare))
	s.wantRefused("its link", emaillogin.Proof{Link: spare.Link})
}

func TestSharedComputerKeepsNoEarlierCustomer(t *testing.T) {
	s := open(t)
	phone, library := s.device(ida), s.device(ida)
	s.login(phone)
	first, second := s.login(library), s.login(library)

	must(t, s.NoteClosings(t.Context(), []model.Closing{{ID: second, Wallet: s.session(phone).Wallet}}))
	if s.isSignedIn(library) || !s.isClosed(first) || !s.isSignedIn(phone) {
		t.Error("signing out at an edge must end that device, and no other")
	}

	library = s.device(ida)
	login := s.login(library)
	next, err := s.verify(codeOf(s.ask(uwe)), library)
	if err != nil || s.session(next).Email != uwe || s.isSignedIn(library) || !s.isClosed(login) {
		t.Errorf("another address in the same browser: %v", err)
	}
}

func TestPassesLeaveOnlyAfterAWeekAndAFreshCode(t *testing.T) {
	s := open(t)
	cookie := s.device(ida)
	lacks := func() string { return fault.FieldOf(s.CheckMove(s.session(cookie))) }
	confirm := func() {
		same, err := s.verify(codeOf(s.ask(ida)), cookie)
		if err != nil || same != cookie {
			t.Fatal(err)
		}
	}

	s.wait(emaillogin.MoveWait - time.Hour)
	confirm()
	if got := lacks(); got != "/device" {
		t.Errorf("within the week: %q", got)
	}

	s.wait(time.Hour)
	s.device(ida) // another device's code does not count
	if got := lacks(); got != "/code" {
		t.Errorf("without a code: %q", got)
	}

	confirm()
	must(t, s.CheckMove(s.session(cookie)))
}

func TestErasureLeavesNoRowAndTheSameAccount(t *testing.T) {
	s := open(t)
	cookie := s.device(ida)
	email, login, wallet := s.ask(ida), s.login(cookie), s.session(cookie).Wallet
	rows := func() (all []string) {
		must(t, s.cfg.DB.Export(func(string) bool { return false }, func(r kv.StoredRow) error {
			all = append(all, string(r.Value))
			return nil
		}))
		return all
	}

	for _, secret := range []string{"ida@", cookie, email.Digits, email.Link} {
		if len(rows()) != 2 || strings.Contains(strings.Join(rows(), ""), secret) {
			t.Errorf("%d rows, with %q", len(rows()), secret)
		}
	}

	must(t, s.EraseWallet(t.Context(), wallet))
	if len(rows()) != 0 || s.isSignedIn(cookie) || !s.isClosed(login) || s.session(s.device(ida)).Wallet != wallet {
		t.Errorf("%q", rows())
	}
}
