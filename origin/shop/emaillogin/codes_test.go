package emaillogin_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/shop/emaillogin"
	"github.com/streamgate/streamgate/origin/shop/mail"
)

func wrong(email mail.Code) emaillogin.Proof {
	p := codeOf(email)
	p.Code = string('0'+(p.Code[0]-'0'+1)%10) + p.Code[1:]
	return p
}

func TestWrongOldAndReusedCodesAreRefused(t *testing.T) {
	s := open(t)
	email := s.ask(ida)
	s.wantRefused("a wrong code", wrong(email))
	s.ask(uwe)
	s.wantRefused("the code of another address", emaillogin.Proof{Email: uwe, Code: email.Digits})

	s.restart()
	s.wait(mail.CodeTime - time.Second)
	cookie, err := s.verify(codeOf(email), "")
	if err != nil || s.session(cookie).Email != ida {
		t.Fatal(err)
	}
	s.wantRefused("a used code", codeOf(email))
	s.wantRefused("the link of a used code", emaillogin.Proof{Link: email.Link})

	email = s.ask(ida)
	s.wait(mail.CodeTime)
	s.wantRefused("an old code", codeOf(email))
	s.wait(mail.LinkTime - mail.CodeTime)
	s.wantRefused("an old link", emaillogin.Proof{Link: email.Link})
}

func TestFiveWrongCodesEndTheCodeButNotTheLink(t *testing.T) {
	s := open(t)
	for guesses, isLeft := range map[int]bool{4: true, 5: false} {
		email := s.ask(ida)
		for range guesses {
			s.wantRefused("a guess", wrong(email))
		}

		if _, err := s.verify(codeOf(email), ""); (err == nil) != isLeft {
			t.Errorf("the right code after %d wrong ones: %v", guesses, err)
		}
		if !isLeft {
			_, err := s.verify(emaillogin.Proof{Link: email.Link}, "")
			must(t, err)
		}
	}
}

func TestCodeIsReadAsPeoplePasteIt(t *testing.T) {
	s := open(t)
	wide := func(digits string) string { return strings.Map(func(r rune) rune { return r - '0' + '０' }, digits) }
	for _, typed := range []func(string) string{
		wide,
		func(d string) string { return " " + d[:4] + "\u00a0" + d[4:] + ".\n" },
		func(d string) string { return d[:4] + "-" + d[4:] },
	} {
		email := s.ask("IDA@yard.example ")
		for range 10 { // an incomplete code is no guess
			if _, err := s.verify(emaillogin.Proof{Email: ida, Code: email.Digits[1:]}, ""); fault.KindOf(err) != fault.Invalid {
				t.Fatal(err)
			}
		}
		if _, err := s.verify(emaillogin.Proof{Email: "Ida@yard.example", Code: typed(email.Digits)}, ""); err != nil {
			t.Errorf("%q: %v", typed(email.Digits), err)
		}
	}
}

func TestEarlierCodeWorksAfterAnotherWasSent(t *testing.T) {
	s := open(t)
	late := s.ask(ida)
	s.wait(2 * time.Minute)
	s.ask(ida)

	_, err := s.verify(codeOf(late), "")
	must(t, err)
}

func TestMailScannerDoesNotLockTheReaderOut(t *testing.T) {
	s := open(t)
	email := s.ask(ida)
	for range 3 {
		if address, err := s.ReadLink(email.Link); err != nil || address != ida {
			t.Fatalf("%q, %v", address, err)
		}
	}

	// This one even presses the button.
	_, next, err := s.Verify(t.Context(), emaillogin.Proof{Link: email.Link}, emaillogin.Browser{})
	if err != nil || next != "/buy?sale=1" {
		t.Fatalf("%q, %v", next, err)
	}
	s.wantRefused("a used link", emaillogin.Proof{Link: email.Link})
	_, err = s.verify(codeOf(email), "")
	must(t, err)
}

func TestStrangersCannotFloodAMailboxOrLockItsOwnerOut(t *testing.T) {
	s := open(t)
	for range 600 {
		s.ask(ida)
		s.wait(20 * time.Second)
	}
	if len(s.emails) != 5 {
		t.Fatalf("%d emails", len(s.emails))
	}

	s.wait(20 * time.Hour)
	_, err := s.verify(emaillogin.Proof{Link: s.emails[0].Link}, "")
	must(t, err)

	for range 15 { // emails that she uses need no pause, up to 20 a day
		s.device(ida)
	}
	if email := s.ask(ida); email.To != "" {
		t.Error("a 21st email in a day")
	}
}

func TestFloodsFromOneNetworkAreRefused(t *testing.T) {
	s := open(t)
	for n := range 100 { // a class signs in
		must(t, s.AskForCode(fmt.Sprintf("pupil%d@school.example", n), "", "school", ""))
		must(t, s.TakeRequests())
		_, _, err := s.Verify(t.Context(), codeOf(s.emails[n]), emaillogin.Browser{Network: "school"})
		must(t, err)
	}

	asked, guessed := 0, 0
	for n := range 200 {
		address := fmt.Sprintf("victim%d@yard.example", n)
		if err := s.AskForCode(address, "", "spammer", ""); fault.KindOf(err) != fault.TooMany {
			asked++
		}
		guess := emaillogin.Proof{Email: address, Code: "00000000"}
		if _, _, err := s.Verify(t.Context(), guess, emaillogin.Browser{Network: "spammer"}); fault.KindOf(err) != fault.TooMany {
			guessed++
		}
	}
	if asked != 60 || guessed != 100 {
		t.Errorf("%d requests and %d guesses were taken", asked, guessed)
	}
}

func TestAnswersDoNotRevealWhoIsACustomer(t *testing.T) {
	s := open(t)
	s.device(ida)
	s.onlyCustomers = true

	answers := map[string]string{}
	for _, address := range []string{ida, uwe} {
		before := len(s.emails)
		asked := s.AskForCode(address, "", "", "")
		if len(s.emails) != before {
			t.Error("the answer has waited for the email")
		}
		must(t, s.TakeRequests())

		_, guessed := s.verify(emaillogin.Proof{Email: address, Code: wrong(s.emails[len(s.emails)-1]).Code}, "")
		answers[address] = fmt.Sprint(asked, fault.ProblemOf(guessed))
	}
	if answers[ida] != answers[uwe] || len(s.emails) != 2 || s.emails[1].To != ida {
		t.Errorf("%q, with emails %+v", answers, s.emails)
	}
}

func TestLinkContinuesOnlyOnTheOriginsOwnPages(t *testing.T) {
	s := open(t)
	for _, next := range []string{"https://evil.example/buy", "//evil.example", "/buy/../studio", "/\\evil.example", "javascript:1",
		"/buy?" + strings.Repeat("a", 2000)} {
		if err := s.AskForCode(ida, next, "", ""); fault.KindOf(err) != fault.Invalid {
			t.Errorf("%.30q: %v", next, err)
		}
	}
}
