package login_test

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/login"
	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/site"
	"github.com/streamgate/streamgate/internal/security/secret"
)

// signedLink issues a message that links a wallet to an account, and signs it.
func signedLink(t testing.TB, l siwe.Link) (siwe.Message, model.Login) {
	t.Helper()
	key, err := crypto.GenerateKey()
	if err != nil {
		t.Fatal(err)
	}
	issuer, err := siwe.New(siwe.Config{Keys: secret.Fixed(bytes.Repeat([]byte{7}, 32)), Domains: []string{"origin.example"}})
	if err != nil {
		t.Fatal(err)
	}
	m, _, err := issuer.AtSite("club.example").IssueLink("club.example", model.Address(crypto.PubkeyToAddress(key.PublicKey)), 1, l, false, now)
	if err != nil {
		t.Fatal(err)
	}
	if got, ok := m.Link(); !ok || got != l {
		t.Fatalf("the message allows %+v", got)
	}
	hash := sig.Hash(m.String())
	s, err := crypto.Sign(hash[:], key)
	if err != nil {
		t.Fatal(err)
	}
	return m, pack(t, m, s)
}

func TestVisitOpensOneVideoForAWhile(t *testing.T) {
	end := now.Add(90 * 24 * time.Hour).Truncate(24 * time.Hour)
	m, link := signedLink(t, siwe.Link{Account: "Zoë / 42", Until: end})
	own := bytes.Repeat([]byte{9}, 32)
	visit := func(video model.VideoID, until time.Time) model.Login {
		l, err := login.Visit{Video: video, Until: until}.Stamp(link, own)
		if err != nil {
			t.Fatal(err)
		}
		return l
	}
	origin := login.NewChecker(login.Config{Domains: []string{"watch.example"}, Sites: true, TTL: time.Hour, VisitKey: own})
	edge := login.NewChecker(login.Config{Domains: []string{"watch.example"}, Sites: true})
	later := now.Add(30 * 24 * time.Hour) // longer than any other login lasts
	good := visit("film", later.Add(time.Hour))
	for name, c := range map[string]*login.Checker{"origin": origin, "edge": edge} {
		got, err := c.Check(good, m.Address, later)
		if err != nil || !got.AtSite || got.Domain != "club.example" || !got.Opens("film") || got.Opens("moon") {
			t.Errorf("%s: %+v, %v", name, got, err)
		}
	}
	for name, l := range map[string]model.Login{
		"the link alone":            link,
		"another video":             model.Login(strings.Replace(string(good), "film", "moon", 1)),
		"a visit that has ended":    visit("film", later),
		"a stamp of another origin": stampedBy(t, link, bytes.Repeat([]byte{8}, 32), later.Add(time.Hour)),
		"cut":                       good[:20],
	} {
		if got, err := origin.Check(l, m.Address, later); err == nil {
			t.Errorf("%s: accepted as %+v", name, got)
		}
	}
	if got, err := origin.Check(visit("film", end.Add(time.Hour)), m.Address, end); err == nil {
		t.Errorf("after the end of the link: accepted as %+v", got)
	}
}

func stampedBy(t *testing.T, link model.Login, key []byte, until time.Time) model.Login {
	l, err := login.Visit{Video: "film", Until: until}.Stamp(link, key)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func TestLinkNamesTheAccount(t *testing.T) {
	m, _ := signedLink(t, siwe.Link{Account: "ada@home", Until: now.Add(48 * time.Hour).Truncate(24 * time.Hour)})
	text := m.String()
	for _, part := range []string{"club.example wants you to sign in", "Link this wallet to your account here", "Request ID: ada@home"} {
		if !strings.Contains(text, part) {
			t.Errorf("no %q in\n%s", part, text)
		}
	}
	if _, err := siwe.Parse(text); err != nil {
		t.Error(err)
	}
	for _, id := range []string{"", "a\nb", strings.Repeat("a", 65), "\xff"} {
		if site.CheckAccount(id) == nil {
			t.Errorf("%q was accepted", id)
		}
	}
}

func TestTextsOfALoginMayHaveTheLongestLengthThatFitsAByte(t *testing.T) {
	m, link := signedLink(t, siwe.Link{Account: "ada", Until: now.Add(48 * time.Hour).Truncate(24 * time.Hour)})
	video := model.VideoID(strings.Repeat("v", 255))
	l, err := login.Visit{Video: video, Until: now.Add(time.Hour)}.Stamp(link, bytes.Repeat([]byte{9}, 32))
	if err != nil {
		t.Fatal(err)
	}

	got, err := login.NewChecker(login.Config{Sites: true}).Check(l, m.Address, now)
	if err != nil || got.Video != video {
		t.Errorf("the login opens %q, %v; want the video with 255 letters", got.Video, err)
	}
}
