package emaillogin_test

import (
	"fmt"
	"testing"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/security/passkey"
	"github.com/streamgate/streamgate/origin/shop/emaillogin"
)

func TestOriginSignsOnlyItsOwnMessage(t *testing.T) {
	s := open(t)
	who := s.session(s.device(ida))

	login, err := s.SignIn(t.Context(), who, emaillogin.Destination{URL: watchPage + "?t=move+it+to+0xbad"})
	must(t, err)
	raw, err := sig.Parse(login.Signature)
	must(t, err)

	signed, isValid := passkey.Verify(who.Wallet, sig.Hash(login.Message), raw)
	wantClient := fmt.Sprintf(`{"type":"webauthn.get","challenge":%q,"origin":"https://yard.example","crossOrigin":false}`,
		passkey.Challenge(sig.Hash(login.Message), [32]byte{}))
	if !isValid || login.Message != fmt.Sprintf("yard.example wants %s, 1", who.Wallet) || string(signed.ClientData) != wantClient {
		t.Errorf("%+v with %s", login, signed.ClientData)
	}
	if !passkey.ForDomain(raw, "yard.example") {
		t.Error("the studio would not see that it is a viewer's signature")
	}
}

func TestLoginGoesOnlyToKnownPages(t *testing.T) {
	s := open(t)
	who := s.session(s.device(ida))

	for _, to := range []emaillogin.Destination{
		{URL: "https://evil.example/watch/knots"},
		{URL: "https://yard.example.evil.example/"},
		{URL: "https://yard.example@evil.example/"},
		{URL: `https://evil.example\@yard.example/`},
		{URL: "https://yard.example:444/"},
		{URL: "http://yard.example/watch/knots"},
		{URL: "//yard.example/"},
		{URL: "javascript://yard.example/?%0aalert(1)"},
		{URL: "https://yard.example/ipfs/bafy"},
		{URL: "https://yard.example/watch/../ipfs/bafy"},
		{URL: "https://yard.example/#"},
		{URL: "https://blog.example/"},
		{URL: "https://blog.example", Video: "another"},
		{URL: "http://blog.example", Video: "knots"},
		{URL: "https://evil.example", Video: "knots"},
		{URL: "http://yard.example", Video: "knots"}, // an editor has allowed it
	} {
		to.IsConfirmed = true
		if login, err := s.SignIn(t.Context(), who, to); fault.FieldOf(err) != "/return" || s.messages > 0 {
			t.Errorf("%+v: %+v, %v", to, login, err)
		}
		if err := s.CheckReturn(t.Context(), to.URL); fault.FieldOf(err) != "/return" {
			t.Errorf("the account's page would lead to %s: %v", to.URL, err)
		}
	}
}

func TestOnlyTheSharedNameGetsALoginWithoutAsking(t *testing.T) {
	s := open(t)
	who := s.session(s.device(ida))

	for to, isSilent := range map[emaillogin.Destination]bool{
		{URL: "https://yard.example/"}:                    true,
		{URL: "https://yard.example/embed/knots/sign-in"}: true,
		{URL: "https://edge-2.yard.example/watch/knots"}:  false,
		{URL: "https://blog.example", Video: "knots"}:     false,
	} {
		if login, err := s.SignIn(t.Context(), who, to); err != nil || login.Host == "" || (login.Signature != "") != isSilent {
			t.Errorf("%+v: %+v, %v", to, login, err)
		}

		to.IsConfirmed = true
		if login, err := s.SignIn(t.Context(), who, to); err != nil || login.Signature == "" {
			t.Errorf("%+v: %v", to, err)
		}
	}
}

func TestNoLoginEscapesASignOut(t *testing.T) {
	s := open(t)
	cookie := s.device(ida)
	who := s.session(cookie)

	var all []string
	for range 100 {
		all = append(all, s.login(cookie))
	}
	if _, err := s.SignIn(t.Context(), who, emaillogin.Destination{URL: watchPage}); fault.KindOf(err) != fault.TooMany {
		t.Errorf("the 101st of a day: %v", err)
	}

	must(t, s.SignOut(t.Context(), who, ""))
	for n, login := range all {
		if !s.isClosed(login) {
			t.Errorf("login %d goes on", n)
		}
	}

	s.restart()
	if login, err := s.SignIn(t.Context(), who, emaillogin.Destination{URL: watchPage}); err == nil {
		t.Errorf("a request that the sign-out has overtaken: %+v", login)
	}
}
