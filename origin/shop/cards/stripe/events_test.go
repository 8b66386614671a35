package stripe_test

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
)

// The signature was made with: printf '1700000000.%s' "$body" | openssl dgst -sha256 -hmac whsec_test
const (
	body      = `{"id":"evt_1"}`
	signature = "c89214b5b5da833daed6f0b8c5bb6bd58cea9022bd80ccc78230f3942d632925"
)

func TestOnlyFreshSignaturesOfTheSecretPass(t *testing.T) {
	signedAt, header := time.Unix(1_700_000_000, 0), "t=1700000000,v1="+signature
	for name, c := range map[string]struct {
		secret, header, body string
		after                time.Duration
		passes               bool
	}{
		"as sent":                  {"whsec_test", header, body, time.Minute, true},
		"while a secret is rolled": {"whsec_test", "t=1700000000,v1=00ff,v1=" + signature + ",v0=ab", body, 0, true},
		"replayed":                 {"whsec_test", header, body, 6 * time.Minute, false},
		"with a newer time":        {"whsec_test", strings.Replace(header, "00,", "01,", 1), body, 0, false},
		"another body":             {"whsec_test", header, body + " ", 0, false},
		"another secret":           {"whsec_other", header, body, 0, false},
		"another scheme":           {"whsec_test", strings.Replace(header, "v1", "v0", 1), body, 0, false},
		"without a secret":         {"", "t=1700000000,v1=0544cee61c7f21c4f8ddaa03818d769214fe1cee99d6a47c009139d400184359", body, 0, false},
	} {
		e, err := stripe.ReadWebhook(c.secret, c.header, []byte(c.body), signedAt.Add(c.after))
		if (err == nil && e.ID == "evt_1") != c.passes {
			t.Errorf("%s: %+v, %v", name, e, err)
		}
	}
}

var subjects = map[string]stripe.Subject{
	`{"object":"checkout.session","id":"cs_1","payment_intent":"pi_1","metadata":{"a":"b"}}`: {Session: "cs_1", Metadata: map[string]string{"a": "b"}},
	`{"object":"dispute","id":"du_1","payment_intent":{"id":"pi_1"}}`:                        {Payment: "pi_1"},
	`{"object":"charge","id":"ch_1","payment_intent":null}`:                                  {},
	`{"object":"invoice","parent":{"subscription_details":{"subscription":"sub_1"}}}`:        {Subscription: "sub_1"},
	// As an account with an older default version lists it.
	`{"object":"invoice","subscription":"sub_1","payment_intent":"pi_1","subscription_details":{"metadata":{"a":"b"}}}`: {
		Subscription: "sub_1", Metadata: map[string]string{"a": "b"}},
	`{"object":"payout","id":"po_1","parent":7}`: {},
}

func TestEventsOfAllVersionsNameTheirSubject(t *testing.T) {
	for object, want := range subjects {
		var e stripe.Event
		e.Data.Object = []byte(object)
		if got := e.Subject(); !reflect.DeepEqual(got, want) {
			t.Errorf("%s: %+v", object, got)
		}
	}
}

func FuzzNoOtherWebhookPasses(f *testing.F) {
	for object := range subjects {
		f.Add("t=1700000000,v1="+signature, []byte(object))
	}
	f.Fuzz(func(t *testing.T, header string, content []byte) {
		e, err := stripe.ReadWebhook("whsec_test", header, content, time.Unix(1_700_000_000, 0))
		if err == nil && string(content) != body {
			t.Errorf("%q passes with %q", content, header)
		}
		e.Data.Object = content
		e.Subject() // must not panic
	})
}

func TestASignedEventWithAnOverlongIDIsRefused(t *testing.T) {
	long := strings.Repeat("x", 256)
	for _, body := range []string{`{"id":"` + long + `"}`, `{"id":"evt_1","data":{"object":{"object":"subscription","id":"` + long + `"}}}`} {
		mac := hmac.New(sha256.New, []byte("whsec_test"))
		mac.Write([]byte("1700000000." + body))
		header := "t=1700000000,v1=" + hex.EncodeToString(mac.Sum(nil))
		if _, err := stripe.ReadWebhook("whsec_test", header, []byte(body), time.Unix(1_700_000_000, 0)); fault.KindOf(err) != fault.Invalid {
			t.Errorf("%.40s: %v", body, err)
		}
	}
}
