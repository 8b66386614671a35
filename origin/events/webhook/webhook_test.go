package webhook_test

import (
	"context"
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/event"
	"github.com/streamgate/streamgate/origin/events/webhook"
	"github.com/streamgate/streamgate/origin/media/crypt"
)

var loopback = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8"), netip.MustParsePrefix("::1/128")}

// receiver is a server on this machine that checks signatures, as Standard Webhooks describes.
type receiver struct {
	t    *testing.T
	url  string
	hook webhook.Webhook
	key  string // the secret

	mu     sync.Mutex
	answer func(e model.Event) int // 0 cuts the connection after the event was received
	got    map[string]int          // how often each event was accepted, by webhook-id
	tries  int
	now    func() time.Time
}

func newReceiver(t *testing.T, now func() time.Time) *receiver {
	r := &receiver{t: t, got: map[string]int{}, now: now}
	s := httptest.NewServer(http.HandlerFunc(r.serve))
	t.Cleanup(s.Close)
	r.url = s.URL + "/hooks"
	return r
}

func (r *receiver) serve(w http.ResponseWriter, req *http.Request) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.tries++
	body, _ := io.ReadAll(req.Body)
	id, at := req.Header.Get("Webhook-Id"), req.Header.Get("Webhook-Timestamp")
	if want := fmt.Sprint(r.now().Unix()); at != want {
		r.t.Errorf("timestamp %s, want %s", at, want)
	}
	text := []byte(id + "." + at + "." + string(body))
	for _, signature := range strings.Fields(req.Header.Get("Webhook-Signature")) {
		version, encoded, _ := strings.Cut(signature, ",")
		sum, err := base64.StdEncoding.DecodeString(encoded)
		good := err == nil
		switch version {
		case "v1":
			secret, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(r.key, "whsec_"))
			mac := hmac.New(sha256.New, secret)
			mac.Write(text)
			good = good && len(secret) == 32 && hmac.Equal(mac.Sum(nil), sum)
		case "v1a":
			public, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(r.hook.PublicKey, "whpk_"))
			good = good && len(public) == ed25519.PublicKeySize && ed25519.Verify(public, text, sum)
		default:
			good = false
		}
		if !good {
			r.t.Errorf("bad signature %q", signature)
		}
	}
	var e model.Event
	if err := json.Unmarshal(body, &e); err != nil || e.ID != id || !strings.Contains(string(body), `"timestamp":"`) {
		r.t.Errorf("%s %v", body, err)
	}
	status := 200
	if r.answer != nil {
		status = r.answer(e)
	}
	if status == 0 || status < 300 {
		r.got[id]++
	}
	if status == 0 {
		panic(http.ErrAbortHandler)
	}
	w.WriteHeader(status)
}

func (r *receiver) set(answer func(model.Event) int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.answer = answer
}

// fixture is an origin's stream and webhooks with a clock that the test moves.
type fixture struct {
	team   team
	t      *testing.T
	db     *kv.DB
	passed atomic.Int64 // nanoseconds since begin
	events *event.Stream
	*webhook.Hooks
	n int
}

var begin = time.Date(2026, 1, 31, 12, 0, 0, 0, time.UTC)

func newFixture(t *testing.T, networks []netip.Prefix) *fixture {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	h := &fixture{t: t, db: db}
	title := func(context.Context, model.VideoID) (string, error) { return "t", nil }
	h.events, err = event.Open(event.Config{DB: db, Title: title, Now: h.clock, MaxBytes: 100_000, MaxUnsent: 5,
		IsUnsent: func(e model.Event) bool { return h.IsUnsent(e) }, Expiring: func(all []model.Event) { h.NoteExpiring(all) }})
	if err != nil {
		t.Fatal(err)
	}
	h.restart(networks)
	return h
}

func (h *fixture) clock() time.Time { return begin.Add(time.Duration(h.passed.Load())) }

func (h *fixture) restart(networks []netip.Prefix) {
	secrets, err := crypt.NewSealer(make([]byte, 32), "webhook secrets")
	if err == nil {
		h.Hooks, err = webhook.Open(webhook.Config{DB: h.db, Events: h.events, Secrets: secrets, Team: &h.team, Networks: networks, Now: h.clock})
	}
	if err != nil {
		h.t.Fatal(err)
	}
}

func (h *fixture) add(r *receiver, types ...model.EventType) {
	h.t.Helper()
	var err error
	if r.hook, r.key, err = h.Create(webhook.Change{URL: &r.url, Types: &types}); err != nil {
		h.t.Fatal(err)
	}
}

func (h *fixture) happen(t model.EventType) {
	h.t.Helper()
	h.n++
	if err := h.events.Append(h.t.Context(), model.Event{Key: fmt.Sprint(h.n), Type: t, Time: h.clock(), Video: "v", Data: json.RawMessage(`{"a":1}`)}); err != nil {
		h.t.Fatal(err)
	}
}

// pass lets time pass, and sends what becomes due.
func (h *fixture) pass(d time.Duration) {
	h.t.Helper()
	for end := h.clock().Add(d); ; {
		next, err := h.Step(h.t.Context())
		if err != nil {
			h.t.Fatal(err)
		}
		if next.IsZero() || next.After(end) {
			h.passed.Store(int64(end.Sub(begin)))
			return
		}
		h.passed.Store(int64(next.Sub(begin)))
	}
}

func TestReceiverThatIsDownForADayLosesNothing(t *testing.T) {
	h := newFixture(t, loopback)
	r := newReceiver(t, h.clock)
	h.add(r, model.AccessRevoked)
	const each = 5 * time.Minute
	outage := 0
	for at := time.Duration(0); at < day+2*time.Hour; at += each {
		switch at {
		case time.Hour: // first the process is gone, then a proxy answers for it, then it is broken
			r.set(func(model.Event) int { return http.StatusBadGateway })
			outage = r.tries
		case 9 * time.Hour:
			r.set(func(model.Event) int { return http.StatusInternalServerError })
		case 12 * time.Hour:
			h.restart(loopback) // the origin restarts meanwhile
		case 17 * time.Hour: // it works, but its answers are lost
			lost := 0
			r.set(func(model.Event) int {
				if lost++; lost <= 5 {
					return 0
				}
				return http.StatusServiceUnavailable
			})
		case day + time.Hour:
			outage = r.tries - outage
			r.set(nil)
		}
		h.happen(model.AccessRevoked)
		h.happen(model.AccessGranted) // not wanted
		h.pass(each)
	}
	h.pass(time.Hour)
	again := 0
	for id, n := range r.got {
		if _, err := event.NumberOf(id); err != nil || n > 8 {
			t.Errorf("event %q came %d times", id, n)
		}
		again += n - 1
	}
	if want := h.n / 2; len(r.got) != want {
		t.Errorf("the receiver has %d different events, want %d", len(r.got), want)
	}
	if again == 0 || again > 5 {
		t.Errorf("%d events came again, want 1 to 5, whose answers were lost", again)
	}
	if outage > 300 {
		t.Errorf("%d requests during the outage, want at most 300", outage)
	}
	t.Logf("%d events in %v, %d of them twice; %d requests during the outage", len(r.got), h.clock().Sub(begin), again, outage)
}

// One event that a receiver always refuses is sent for three days, and keeps no other back.
func TestRefusedEventDelaysNoOther(t *testing.T) {
	h := newFixture(t, loopback)
	r := newReceiver(t, h.clock)
	h.add(r)
	refused := 0
	r.set(func(e model.Event) int {
		if e.Type == model.VideoErrored {
			refused++
			return http.StatusBadRequest
		}
		return 204
	})
	h.happen(model.VideoErrored)
	for range 80 {
		h.happen(model.VideoReady)
		h.pass(time.Hour)
	}
	if len(r.got) != 80 || refused < 8 || refused > 14 {
		t.Errorf("%d events accepted, want 80; %d attempts of the other one, want about 10", len(r.got), refused)
	}
	log, next, err := h.Deliveries(r.hook.ID, 200, "")
	if err != nil || next != "" || len(log) == 0 {
		t.Fatal(len(log), next, err)
	}
	last := log[len(log)-1]
	if last.State != webhook.Failed || last.Status != 400 || last.Attempts != refused {
		t.Errorf("%+v", last)
	}
	r.set(nil)
	if d, err := h.Resend(t.Context(), r.hook.ID, last.ID); err != nil || d.State != webhook.Delivered || r.got[last.ID] != 1 {
		t.Errorf("%+v %v", d, err)
	}
	if d, err := h.Test(t.Context(), r.hook.ID); err != nil || d.Type != "webhook.test" || d.State != webhook.Delivered {
		t.Errorf("%+v %v", d, err)
	}
}

func TestReceiverCanLeave(t *testing.T) {
	h := newFixture(t, loopback)
	gone, dead := newReceiver(t, h.clock), newReceiver(t, h.clock)
	h.add(gone)
	h.add(dead)
	gone.set(func(model.Event) int { return http.StatusGone })
	dead.set(func(model.Event) int { return http.StatusNotFound })
	for range 80 {
		h.happen(model.VideoReady)
		h.pass(time.Hour)
	}
	for r, why := range map[*receiver]string{gone: "410 Gone", dead: "three days"} {
		w, err := h.Get(r.hook.ID)
		if err != nil || w.Enabled || !strings.Contains(w.Reason, why) {
			t.Errorf("%+v %v", w, err)
		}
	}
	if gone.tries != 1 {
		t.Errorf("%d requests after 410, want none", gone.tries-1)
	}
	dead.set(nil)
	on := true
	if _, err := h.Change(dead.hook.ID, webhook.Change{Enabled: &on}); err != nil {
		t.Fatal(err)
	}
	h.pass(time.Minute)
	if len(dead.got) != 80 {
		t.Errorf("switched on again, the receiver gets %d events, want 80", len(dead.got))
	}
}

// The receiver is on this machine, whose addresses are not allowed here.
func TestPrivateAddressesAreRefusedWhenConnecting(t *testing.T) {
	h := newFixture(t, nil)
	r := newReceiver(t, h.clock)
	for _, url := range []string{r.url, "https://127.0.0.1/", "https://[::1]/", "https://169.254.1.1/", "ftp://example.com", "https://a:b@example.com/", "/hooks", ""} {
		if _, _, err := h.Create(webhook.Change{URL: &url}); fault.KindOf(err) != fault.Invalid || fault.FieldOf(err) != "/url" {
			t.Errorf("%q: %v", url, err)
		}
	}
	_, port, _ := strings.Cut(strings.TrimPrefix(r.url, "http://"), ":")
	r.url = "https://localhost:" + port // a name says nothing about its address
	h.add(r)
	d, err := h.Test(t.Context(), r.hook.ID)
	if err != nil || d.State != webhook.Failed || !strings.Contains(d.Error, "not a public address") || r.tries != 0 {
		t.Errorf("%+v %v, %d requests", d, err, r.tries)
	}
}

func TestRedirectsAreNotFollowed(t *testing.T) {
	h := newFixture(t, loopback)
	target, asked := httptest.NewServer(http.NotFoundHandler()), false
	defer target.Close()
	target.Config.Handler = http.HandlerFunc(func(http.ResponseWriter, *http.Request) { asked = true })
	s := httptest.NewServer(http.RedirectHandler(target.URL, http.StatusTemporaryRedirect))
	defer s.Close()
	w, _, err := h.Create(webhook.Change{URL: &s.URL})
	if err != nil {
		t.Fatal(err)
	}
	if d, err := h.Test(t.Context(), w.ID); err != nil || d.Status != 307 || d.State != webhook.Failed || asked {
		t.Errorf("%+v %v, followed: %v", d, err, asked)
	}
}

func TestDatabaseDoesNotRevealSecrets(t *testing.T) {
	h := newFixture(t, loopback)
	r := newReceiver(t, h.clock)
	h.add(r)
	secret, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(r.key, "whsec_"))
	rows := 0
	err := h.db.Bucket("webhook").Scan(nil, nil, func(_, value []byte) (bool, error) {
		rows++
		var row struct{ Sealed []byte }
		if err := json.Unmarshal(value, &row); err != nil {
			return false, err
		}
		if len(row.Sealed) == 0 || strings.Contains(string(row.Sealed), string(secret)) || strings.Contains(string(value), r.key) {
			t.Errorf("the row has the secret: %s", value)
		}
		return true, nil
	})
	if err != nil || rows != 1 {
		t.Error(rows, err)
	}
	other, err := crypt.NewSealer(make([]byte, 33), "webhook secrets")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := webhook.Open(webhook.Config{DB: h.db, Events: h.events, Secrets: other, Team: &h.team}); fault.KindOf(err) != fault.Corrupt {
		t.Errorf("another master key: %v", err)
	}
}
