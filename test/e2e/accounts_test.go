package e2e

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// pageOf sends requests as the pages of a site do.
type pageOf struct {
	site string
	http.RoundTripper
}

func (p pageOf) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("Origin", p.site)
	return p.RoundTripper.RoundTrip(r)
}

func TestDevicesOfAnEmailAccountAreOneViewer(t *testing.T) {
	tier.Slow(t)
	const ida, blog, club = "ida@yard.example", "https://blog.example", "https://club.example"
	d := own(t, harness.TinyFilm(t))
	ctx, edge := t.Context(), d.Edges[0]
	noError(t, d.Creator(t).Call(ctx, http.MethodPut, "/v1/videos/"+d.Video+"/sites", map[string]any{"sites": []string{blog, club}}, nil))

	// Her pass begins on a passkey, which she loses.
	pass := d.Passes(t, "create", "Yoga", "--email-login", "on", "--recovery", "mail")
	_, secret, _ := strings.Cut(d.Passes(t, "link", pass, "1", "--mail", ida), "#")
	claim := map[string]any{"secret": secret, "passkey": harness.NewPasskey().Passkey}
	noError(t, d.API(t, d.Origin, "").Call(ctx, http.MethodPost, "/v1/claims", claim, nil))
	d.AwaitPasses(t, `claimed`, "orders", pass)
	d.setGate(t, map[string]any{"erc721": map[string]any{"chain": d.ChainID, "contract": pass}, "seats_per_token": 1})

	phone, laptop := d.SignInByEmail(t, ida), d.SignInByEmail(t, ida)
	noError(t, phone.Post(ctx, "/v1/account:recover", struct{}{}, http.StatusNoContent, nil))
	phoneLogin, laptopLogin := d.LoginWith(t, edge, phone), d.LoginWith(t, edge, laptop)
	d.AwaitPlayback(t, edge, phoneLogin, d.Video)
	if _, err := d.Open(t, edge, laptopLogin, d.Video); fault.KindOf(err) != fault.SeatsTaken {
		t.Fatalf("a second device with one seat: %v", err)
	}

	noError(t, d.Viewer().Call(ctx, http.MethodPost, edge+"/v1/auth/logout", phoneLogin, nil, http.StatusNoContent, nil))
	wait.Until(t, "the phone is signed out of the account", func() bool { return phone.Account(t).Email == "" })

	on := func(site string) viewer.Client {
		return viewer.Client{HTTP: &http.Client{Transport: pageOf{site, d.HTTP().Transport}}}.Patient()
	}
	var atBlog struct{ Token string }
	verify, login := edge+"/v1/auth/verify?video="+d.Video, laptop.SignFor(t, blog, d.Video)
	if err := on(club).Call(ctx, http.MethodPost, verify, "", login, http.StatusOK, nil); viewer.Status(err) != http.StatusUnauthorized {
		t.Errorf("the blog's login on the club's page: %v", err)
	}
	noError(t, on(blog).Call(ctx, http.MethodPost, verify, "", login, http.StatusOK, &atBlog))
	if _, err := on(club).Open(ctx, edge, atBlog.Token, d.Video); viewer.Status(err) != http.StatusUnauthorized {
		t.Errorf("the blog's token on the club's page: %v", err)
	}

	var session harness.Session
	wait.Eventually(t, "the laptop has the seat", func(ctx context.Context) (err error) {
		session, err = on(blog).Open(ctx, edge, atBlog.Token, d.Video)
		return err
	})
	noError(t, d.PlayFirst(ctx, session))

	wait.Eventually(t, "the notice of the recovery", func(ctx context.Context) error {
		emails, err := d.Viewer().Fetch(ctx, d.Mailbox+"/messages")
		if err == nil && !strings.Contains(string(emails), "Your passes were moved to an email account") {
			err = fmt.Errorf("%s", emails)
		}
		return err
	})

	resume := d.freeze(t, "origin-1")
	defer resume()
	awaitWarning(t, d.Viewer(), edge, "no-origin")
	noError(t, d.PlayFirst(ctx, session))
}
