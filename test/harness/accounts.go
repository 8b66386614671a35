package harness

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/cookiejar"
	"regexp"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// Device is a browser that is signed in to an email account.
type Device struct {
	Wallet  string // the account's
	origin  string
	browser viewer.Client // keeps the cookie
}

// SignedLogin is what the origin signs for a device, and /v1/auth/verify takes.
type SignedLogin struct {
	Message   string `json:"message"`
	Signature string `json:"signature"`
}

// SignInByEmail signs a new device in, with a code from the cluster's mailbox.
func (c *Cluster) SignInByEmail(t testing.TB, address string) Device {
	t.Helper()
	jar, _ := cookiejar.New(nil) // it never fails
	d := Device{origin: c.Origin, browser: viewer.Client{HTTP: &http.Client{Transport: c.HTTP().Transport, Jar: jar}}}

	earlier, err := c.codesFor(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	if err := d.Post(t.Context(), "/v1/account:sendCode", map[string]string{"email": address}, http.StatusAccepted, nil); err != nil {
		t.Fatal(err)
	}

	var codes []string
	wait.Eventually(t, "a code for "+address, func(ctx context.Context) (err error) {
		codes, err = c.codesFor(ctx, address)
		if err == nil && len(codes) == len(earlier) {
			err = errors.New("none has arrived")
		}
		return err
	})

	proof := map[string]string{"email": address, "code": codes[0]}
	if err := d.Post(t.Context(), "/v1/account:verify", proof, http.StatusOK, nil); err != nil {
		t.Fatal(err)
	}
	d.Wallet = d.Account(t).Wallet
	return d
}

var codeSubject = regexp.MustCompile(`^(\d{8}) is your code`)

// codesFor returns the codes that an address has received, the newest first.
func (c *Cluster) codesFor(ctx context.Context, address string) (codes []string, _ error) {
	raw, err := c.Viewer().Fetch(ctx, c.Mailbox+"/messages")
	if err != nil {
		return nil, err
	}
	var messages []struct {
		To      []string
		Subject string
	}
	if err := json.Unmarshal(raw, &messages); err != nil {
		return nil, err
	}

	for _, m := range messages {
		if match := codeSubject.FindStringSubmatch(m.Subject); match != nil && slices.Contains(m.To, address) {
			codes = append(codes, match[1])
		}
	}
	return codes, nil
}

// Post calls the origin with the device's cookie, and expects a status.
func (d Device) Post(ctx context.Context, path string, in any, want int, out any) error {
	return d.browser.Call(ctx, http.MethodPost, d.origin+path, "", in, want, out)
}

// Account is what a device sees of its account. It is zero once the device is signed out.
type Account struct {
	Email, Wallet string
	Devices       []struct{ ID string }
}

// Account reads the device's account.
func (d Device) Account(t testing.TB) (a Account) {
	t.Helper()
	if err := d.Post(t.Context(), "/v1/account:read", struct{}{}, http.StatusOK, &a); err != nil {
		t.Fatal(err)
	}
	return a
}

// SignFor asks the origin for a login for an edge's page, or with a video for a site that shows it.
func (d Device) SignFor(t testing.TB, page, video string) (login SignedLogin) {
	t.Helper()
	in := map[string]any{"return": page, "video": video, "confirmed": true}
	if err := d.Post(t.Context(), "/v1/account:signIn", in, http.StatusOK, &login); err != nil {
		t.Fatal(err)
	}
	return login
}

// LoginWith signs a device in at an edge, and returns the token.
func (c *Cluster) LoginWith(t testing.TB, edge string, d Device) string {
	t.Helper()
	login := d.SignFor(t, edge+"/", "")
	token, err := c.Viewer().Verify(t.Context(), edge, login.Message, login.Signature)
	if err != nil {
		t.Fatal(err)
	}
	return token
}

// AwaitPlayback opens a session with a token, and returns it once its first segment has played.
func (c *Cluster) AwaitPlayback(t testing.TB, edge, token, video string) (s Session) {
	t.Helper()
	wait.Eventually(t, "a session", func(context.Context) (err error) {
		s, err = c.Open(t, edge, token, video)
		return err
	})
	wait.Eventually(t, "its first segment", func(ctx context.Context) error { return c.PlayFirst(ctx, s) })
	return s
}
