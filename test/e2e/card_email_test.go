package e2e

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"path"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// speaking sends requests as a browser in a language does.
type speaking struct {
	language string
	http.RoundTripper
}

func (s speaking) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("Accept-Language", s.language)
	return s.RoundTripper.RoundTrip(r)
}

func TestPurchaseByCardIsConfirmedInTheBuyersLanguage(t *testing.T) {
	tier.Slow(t)
	d := own(t, harness.TinyFilm(t))
	ctx, creator := t.Context(), d.Creator(t)

	var sale struct{ ID string }
	pass := d.Passes(t, "create", "Club", "--lasts", "720h")
	d.setGate(t, map[string]any{"erc5643": map[string]any{"chain": d.ChainID, "contract": pass}})
	noError(t, creator.Call(ctx, http.MethodPut, "/v1/cards", map[string]string{"key": fakestripe.Key}, nil))
	terms := map[string]string{"price": "9.50 EUR", "every": "month"}
	noError(t, creator.Call(ctx, http.MethodPost, "/v1/passes/"+pass+"/card_sales", terms, &sale))

	var checkout struct{ URL string }
	browser := viewer.Client{HTTP: &http.Client{Transport: speaking{"de-AT,en;q=0.5", d.HTTP().Transport}}}
	wait.Eventually(t, "the pass is for sale", func(ctx context.Context) error {
		in := map[string]any{"sale": sale.ID, "passkey": harness.NewPasskey().Passkey}
		return browser.Call(ctx, http.MethodPost, d.Origin+"/v1/checkouts", "", in, http.StatusOK, &checkout)
	})
	form := url.Values{"button": {"pay"}, "session": {path.Base(checkout.URL)}, "email": {"ida@yard.example"}}
	paid, err := d.HTTP().PostForm(d.Stripe+"/press", form)
	noError(t, err)
	noError(t, paid.Body.Close())

	wait.Eventually(t, "the confirmation", func(ctx context.Context) error {
		emails, err := d.Viewer().Fetch(ctx, d.Mailbox+"/messages")
		if err != nil {
			return err
		}
		for _, want := range []string{"Dein Pass: Club", "9,50 EUR für „Club“ bezahlt", "jeden Monat", "/cancel"} {
			if !strings.Contains(string(emails), want) {
				return fmt.Errorf("no %q in %s", want, emails)
			}
		}
		return nil
	})
}
