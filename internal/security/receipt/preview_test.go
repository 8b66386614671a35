package receipt_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

func TestBrowsersAreToldApart(t *testing.T) {
	browser := func(agent, language string) http.Header {
		return http.Header{"Sec-Fetch-Mode": {"cors"}, "User-Agent": {agent}, "Accept-Language": {language}}
	}
	one := receipt.BrowserOf(browser("Firefox", "de"))
	if one == "" || one != receipt.BrowserOf(browser("Firefox", "de")) || one == receipt.BrowserOf(browser("Firefox", "en")) || one == receipt.BrowserOf(browser("Safari", "de")) {
		t.Error("browsers are confused")
	}
	if got := receipt.BrowserOf(http.Header{"User-Agent": {"curl"}}); got != "" {
		t.Errorf("a program counts as browser %s", got)
	}
}

// nodeSigner makes the signer of a node with one role.
func nodeSigner(t *testing.T, role model.Role) (*receipt.Signer, *tlsutil.Certs) {
	t.Helper()
	a, err := tlsutil.NewAuthority(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	f, err := a.Node("node-1", []model.Role{role})
	if err != nil {
		t.Fatal(err)
	}
	c, err := tlsutil.Load(f)
	if err != nil {
		t.Fatal(err)
	}
	s, err := receipt.NewSigner("node-1", c.Current)
	if err != nil {
		t.Fatal(err)
	}
	return s, c
}

func TestPreviewsAreSignedByOrigins(t *testing.T) {
	for role, want := range map[model.Role]bool{model.OriginRole: true, model.EdgeRole: false, model.WatcherRole: false} {
		signer, certs := nodeSigner(t, role)
		id := model.PreviewID("abc")
		r, err := signer.SignPreview(id, model.Wallet{1}, model.PreviewGrant{Video: "film", Member: "m1", As: model.AsSold}, time.Now().Add(time.Minute))
		if err != nil {
			t.Fatal(err)
		}
		text, err := receipt.PackPreview(r)
		if err != nil {
			t.Fatal(err)
		}
		again, err := receipt.UnpackPreview(text)
		if err != nil || *again.Preview != *r.Preview {
			t.Fatalf("%+v, %v", again, err)
		}
		by, err := receipt.NewVerifier(certs.Pool).Signer(again)
		if err != nil {
			t.Fatal(err)
		}
		if err := receipt.CheckPreview(again, by, id, time.Now()); (err == nil) != want {
			t.Errorf("signed by a node with the role %s: %v", role, err)
		}
		if receipt.CheckPreview(again, by, id, time.Now().Add(2*time.Minute)) == nil || receipt.CheckPreview(again, by, model.PreviewID("other"), time.Now()) == nil {
			t.Error("valid for another preview, or after its end")
		}
		again.Preview.As = model.AsHolder
		if receipt.Verify(again, certs.Pool()) == nil {
			t.Error("a changed grant is valid")
		}
	}
	if _, err := receipt.UnpackPreview("nonsense"); err == nil {
		t.Error("nonsense was read")
	}
}
