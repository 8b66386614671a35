package login_test

import (
	"bytes"
	"encoding/hex"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/login"
	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
)

var now = time.Date(2026, 3, 4, 5, 6, 7, 0, time.UTC)

// signed issues a message for a new key at a domain and signs it.
func signed(t testing.TB, domain string) (siwe.Message, []byte) {
	t.Helper()
	key, err := crypto.GenerateKey()
	if err != nil {
		t.Fatal(err)
	}
	issuer, err := siwe.New(siwe.Config{Keys: secret.Fixed(bytes.Repeat([]byte{7}, 32)), Domains: []string{domain}})
	if err != nil {
		t.Fatal(err)
	}
	m, err := issuer.Issue(domain, model.Address(crypto.PubkeyToAddress(key.PublicKey)), 8453, now)
	if err != nil {
		t.Fatal(err)
	}
	hash := sig.Hash(m.String())
	s, err := crypto.Sign(hash[:], key)
	if err != nil {
		t.Fatal(err)
	}
	return m, s
}

func pack(t testing.TB, m siwe.Message, s []byte) model.Login {
	t.Helper()
	l, err := login.Pack(m, s, "")
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func TestLoginIsValidAtEveryNode(t *testing.T) {
	m, s := signed(t, "watch.example:8443")
	l := pack(t, m, s)
	if len(l) > 160 {
		t.Errorf("login has %d bytes", len(l))
	}
	for range 2 { // the second check is cached
		got, err := login.NewChecker(login.Config{Domains: []string{"watch.example:8443"}, TTL: time.Hour}).Check(l, m.Address, now.Add(time.Minute))
		if err != nil || got.Wallet != m.Address || got.ByContract || !got.At.Equal(now) || got.Hash != sig.Hash(m.String()) {
			t.Fatalf("%+v, %v", got, err)
		}
	}
}

// signedForScreen issues a message that lets a screen play a video, and signs it.
func signedForScreen(t testing.TB, s siwe.Screen) (siwe.Message, []byte) {
	t.Helper()
	key, err := crypto.GenerateKey()
	if err != nil {
		t.Fatal(err)
	}
	issuer, err := siwe.New(siwe.Config{Keys: secret.Fixed(bytes.Repeat([]byte{7}, 32)), Domains: []string{"watch.example"}})
	if err != nil {
		t.Fatal(err)
	}
	m, err := issuer.IssueForScreen("watch.example", model.Address(crypto.PubkeyToAddress(key.PublicKey)), 1, s, now)
	if err != nil {
		t.Fatal(err)
	}
	hash := sig.Hash(m.String())
	signature, err := crypto.Sign(hash[:], key)
	if err != nil {
		t.Fatal(err)
	}
	return m, signature
}

func TestLoginForAScreenOpensOneVideo(t *testing.T) {
	m, s := signedForScreen(t, siwe.Screen{Video: "film", Code: "KTR482"})
	l := pack(t, m, s)
	got, err := login.NewChecker(login.Config{}).Check(l, m.Address, now)
	if err != nil || got.Hash != sig.Hash(m.String()) || !got.Opens("film") || got.Opens("other") {
		t.Fatalf("%+v, %v", got, err)
	}
	// An edge that serves the screen cannot make a login for another video of it.
	other := model.Login(strings.Replace(string(l), "film", "moon", 1))
	if got, err := login.NewChecker(login.Config{}).Check(other, m.Address, now); err == nil {
		t.Errorf("for another video: accepted as %+v", got)
	}
	plain, p := signed(t, "watch.example")
	if got, err := login.NewChecker(login.Config{}).Check(pack(t, plain, p), plain.Address, now); err != nil || !got.Opens("other") {
		t.Errorf("a login of the viewer's own browser: %+v, %v", got, err)
	}
}

func TestLoginIsBoundToItsWalletDomainAndTime(t *testing.T) {
	m, s := signed(t, "watch.example")
	l := pack(t, m, s)
	changed := []byte(l)
	changed[len(changed)-1] ^= 1
	other := []byte(l)
	other[len("??watch.example")+3] ^= 1 // the time of issue
	tests := map[string]struct {
		login  model.Login
		wallet model.Wallet
		cfg    login.Config
		at     time.Time
	}{
		"another wallet":      {l, model.Wallet{1}, login.Config{}, now},
		"a changed signature": {model.Login(changed), m.Address, login.Config{}, now},
		"a changed message":   {model.Login(other), m.Address, login.Config{}, now},
		"a foreign domain":    {l, m.Address, login.Config{Domains: []string{"other.example"}}, now},
		"too late":            {l, m.Address, login.Config{TTL: time.Hour}, now.Add(time.Hour + time.Second)},
		"from the future":     {l, m.Address, login.Config{}, now.Add(-time.Minute)},
		"cut":                 {l[:20], m.Address, login.Config{}, now},
		"nothing":             {"", m.Address, login.Config{}, now},
		"a newer version":     {"\x03" + l[1:], m.Address, login.Config{}, now},
	}
	for name, c := range tests {
		if got, err := login.NewChecker(c.cfg).Check(c.login, c.wallet, c.at); err == nil {
			t.Errorf("%s: accepted as %+v", name, got)
		}
	}
}

func TestLoginOfAContractAccountReturnsTheHashToCheck(t *testing.T) {
	m, _ := signed(t, "watch.example")
	l := pack(t, m, []byte("what a contract takes for a signature"))
	got, err := login.NewChecker(login.Config{}).Check(l, m.Address, now)
	if err != nil || !got.ByContract || got.Hash != sig.Hash(m.String()) {
		t.Fatalf("%+v, %v", got, err)
	}
}

// Services that collect the signatures of a Safe's owners make the message public.
func TestLongLivedLoginNeedsItsClaim(t *testing.T) {
	issuer, err := siwe.New(siwe.Config{Keys: secret.Fixed(bytes.Repeat([]byte{7}, 32)), Domains: []string{"watch.example"}})
	if err != nil {
		t.Fatal(err)
	}
	m, claim, err := issuer.IssueLong("watch.example", model.Address{1}, 1, now)
	if err != nil {
		t.Fatal(err)
	}
	checker := login.NewChecker(login.Config{})
	l, err := login.Pack(m, nil, claim)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := checker.Check(l, m.Address, now); err != nil || !got.ByContract {
		t.Errorf("with the claim: %+v, %v", got, err)
	}
	other := []byte(l)
	other[len(other)-1] ^= 1
	for name, l := range map[string]model.Login{"without a claim": l[:len(l)-20], "with another claim": model.Login(other)} {
		if got, err := checker.Check(l, m.Address, now); err == nil {
			t.Errorf("%s: accepted as %+v", name, got)
		}
	}
}

func FuzzForgedLoginsAreRefused(f *testing.F) {
	m, s := signed(f, "watch.example")
	good := pack(f, m, s)
	f.Add([]byte(good))
	f.Add([]byte("\x01\x05ab"))
	screen, s2 := signedForScreen(f, siwe.Screen{Video: "film", Code: "KTR482"})
	f.Add([]byte(pack(f, screen, s2)))
	_, link := signedLink(f, siwe.Link{Account: "ada", Until: now.Add(48 * time.Hour).Truncate(24 * time.Hour)})
	f.Add([]byte(link))
	checker := login.NewChecker(login.Config{})
	f.Fuzz(func(t *testing.T, raw []byte) {
		got, err := checker.Check(model.Login(raw), m.Address, now)
		if err == nil && !got.ByContract && model.Login(raw) != good && got.Hash != sig.Hash(m.String()) {
			t.Fatalf("nobody signed %x", raw)
		}
	})
}

func TestSignatureOfAnotherAccountNamesIt(t *testing.T) {
	issuer, err := siwe.New(siwe.Config{Keys: secret.Fixed(bytes.Repeat([]byte{7}, 32)), Domains: []string{"watch.example"}})
	if err != nil {
		t.Fatal(err)
	}
	asked, err := issuer.Issue("watch.example", model.Address{1}, 1, now)
	if err != nil {
		t.Fatal(err)
	}
	key, err := crypto.GenerateKey()
	if err != nil {
		t.Fatal(err)
	}
	hash := sig.Hash(asked.String())
	s, err := crypto.Sign(hash[:], key)
	if err != nil {
		t.Fatal(err)
	}
	for signature, want := range map[string]model.Address{
		"0x" + hex.EncodeToString(s): model.Address(crypto.PubkeyToAddress(key.PublicKey)),
		"0x":                         {},
		"0x1234":                     {},
	} {
		if p, err := login.Verify(issuer, asked.String(), signature, "", now); err != nil || p.Signer != want || p.Voucher == nil {
			t.Errorf("%s: signer %v, want %v; voucher %v, %v", signature, p.Signer, want, p.Voucher, err)
		}
	}
}
