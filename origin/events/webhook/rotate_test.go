package webhook_test

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/events/webhook"
)

func TestReplacedSecretSignsForADay(t *testing.T) {
	h := newFixture(t, loopback)
	requests := make(chan [2]string, 1) // signed text, signatures
	s := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		requests <- [2]string{r.Header.Get("Webhook-Id") + "." + r.Header.Get("Webhook-Timestamp") + "." + string(body), r.Header.Get("Webhook-Signature")}
	}))
	defer s.Close()
	hook, first, err := h.Create(webhook.Change{URL: &s.URL})
	if err != nil {
		t.Fatal(err)
	}
	secrets := []string{first}
	rotate := func() {
		t.Helper()
		w, secret, err := h.RotateSecret(hook.ID, false)
		if err != nil || w.PublicKey != hook.PublicKey || !w.PreviousSecretExpiresAt.Equal(h.clock().Add(24*time.Hour)) || slices.Contains(secrets, secret) {
			t.Fatalf("%+v, %v", w, err)
		}
		secrets = append(secrets, secret)
	}
	wantSigning := func(want ...bool) {
		t.Helper()
		if _, err := h.Test(t.Context(), hook.ID); err != nil {
			t.Fatal(err)
		}
		r := <-requests
		for i, secret := range secrets {
			key, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, "whsec_"))
			mac := hmac.New(sha256.New, key)
			mac.Write([]byte(r[0]))
			if got := slices.Contains(strings.Fields(r[1]), "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil))); got != want[i] {
				t.Errorf("after %v, secret %d signs: %v", h.clock().Sub(begin), i, got)
			}
		}
	}
	rotate()
	h.pass(time.Hour)
	rotate()
	h.restart(loopback)
	wantSigning(true, true, true)
	h.pass(23 * time.Hour)
	wantSigning(false, true, true)
	h.pass(time.Hour)
	wantSigning(false, false, true)
	for range 5 {
		rotate()
	}
	if _, _, err := h.RotateSecret(hook.ID, false); fault.KindOf(err) != fault.TooMany {
		t.Errorf("sixth rotation in a day: %v", err)
	}
	w, last, err := h.RotateSecret(hook.ID, true)
	if err != nil || !w.PreviousSecretExpiresAt.IsZero() {
		t.Fatalf("expiring the previous secrets: %+v, %v", w, err)
	}
	only := append(make([]bool, len(secrets)), true)
	secrets = append(secrets, last)
	wantSigning(only...)
	h.restart(loopback)
	wantSigning(only...)
}

func TestWebhookExpiresWithItsMakerUntilSomebodyRenewsIt(t *testing.T) {
	h := newFixture(t, loopback)
	r := newReceiver(t, h.clock)
	var err error
	if r.hook, r.key, err = h.Create(webhook.Change{URL: &r.url, By: webhook.Author{Actor: "key:k", ExpiresAt: begin.Add(time.Hour)}}); err != nil {
		t.Fatal(err)
	}
	h.happen(model.AccessGranted)
	h.pass(time.Hour)
	h.restart(loopback)
	h.happen(model.AccessGranted)
	h.pass(time.Minute)
	if w, _ := h.Get(r.hook.ID); w.Enabled || w.CreatedBy != "key:k" || len(r.got) != 1 {
		t.Errorf("after its expiry: %+v, %d events", w, len(r.got))
	}
	on := true
	w, err := h.Change(r.hook.ID, webhook.Change{Enabled: &on, By: webhook.Author{Actor: "admin"}})
	h.pass(time.Minute)
	if err != nil || w.CreatedBy != "admin" || !w.ExpiresAt.IsZero() || len(r.got) != 2 {
		t.Errorf("renewed: %+v, %v, %d events", w, err, len(r.got))
	}
}

func TestWebhookCanBeRenewedBeforeItExpires(t *testing.T) {
	h, on := newFixture(t, loopback), true
	until := func(d time.Duration) webhook.Author {
		return webhook.Author{Actor: "key:" + d.String(), ExpiresAt: begin.Add(d)}
	}
	w, _, err := h.Create(webhook.Change{URL: &newReceiver(t, h.clock).url, By: until(time.Hour)})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range [][2]time.Duration{{time.Minute, time.Hour}, {2 * time.Hour, 2 * time.Hour}} {
		w, err = h.Change(w.ID, webhook.Change{Enabled: &on, By: until(c[0])})
		if want := until(c[1]); err != nil || w.CreatedBy != want.Actor || !w.ExpiresAt.Equal(want.ExpiresAt) {
			t.Errorf("enabled by a key that lasts %v: %+v, %v", c[0], w, err)
		}
	}
}
