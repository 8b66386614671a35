package siwe_test

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
)

func TestMessageForAScreenSaysWhatItAllows(t *testing.T) {
	issuer, err := siwe.New(siwe.Config{Keys: secret.Fixed(bytes.Repeat([]byte{7}, 32)), Domains: []string{"watch.example:8443"}})
	if err != nil {
		t.Fatal(err)
	}
	now, want := time.Now(), siwe.Screen{Video: "hd2k4", Code: "KTR482"}
	m, err := issuer.IssueForScreen("watch.example:8443", model.Address{1}, 1, want, now)
	if err != nil {
		t.Fatal(err)
	}
	for _, part := range []string{"\nPlay one video on another screen. It shows the code KTR482. Sign only if you see that screen.\n", "\nURI: https://watch.example:8443/watch/hd2k4\n"} {
		if !strings.Contains(m.String(), part) {
			t.Errorf("message lacks %q:\n%s", part, m)
		}
	}
	checked, err := issuer.Check(m.String(), "", now)
	if err != nil {
		t.Fatal(err)
	}
	if got, ok := checked.Screen(); !ok || got != want {
		t.Errorf("the message allows %+v, %t", got, ok)
	}
	for _, changed := range []string{strings.Replace(m.String(), "KTR482", "KTR483", 1), strings.Replace(m.String(), "hd2k4", "hd2k5", 1)} {
		if _, err := issuer.Check(changed, "", now); fault.KindOf(err) != fault.Unauthorized {
			t.Errorf("a changed message: %v", err)
		}
	}
	login, err := issuer.Issue("watch.example:8443", model.Address{1}, 1, now)
	if err != nil {
		t.Fatal(err)
	}
	if s, ok := login.Screen(); ok {
		t.Errorf("a message to sign in allows a screen: %+v", s)
	}
	for _, bad := range []siwe.Screen{{Video: "a/b", Code: "KTR482"}, {Video: "", Code: "KTR482"}, {Video: "v", Code: "K\nT"}, {Video: "v", Code: strings.Repeat("K", 65)}} {
		if _, err := issuer.IssueForScreen("watch.example:8443", model.Address{1}, 1, bad, now); fault.KindOf(err) != fault.Invalid {
			t.Errorf("%+v: %v", bad, err)
		}
	}
}
