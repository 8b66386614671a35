package server_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/pairing"
)

// localPairings gives the server an origin's pairings without a network.
type localPairings struct {
	*pairing.Registry
	waits *atomic.Int32 // requests that waited for a change
}

func (b localPairings) AddPairing(_ context.Context, p model.Pairing) error    { return b.Add(p) }
func (b localPairings) ChangePairing(_ context.Context, p model.Pairing) error { return b.Change(p) }
func (b localPairings) Pairing(ctx context.Context, code string, after int, network string) (model.Pairing, error) {
	if after > 0 {
		b.waits.Add(1)
		ctx, cancel := context.WithTimeout(ctx, 50*time.Millisecond) // an origin waits for a second
		defer cancel()
		b.Await(ctx, code, after)
	}
	return b.Find(code, network)
}

func (f *fakes) Extend(context.Context, model.VoucherID, time.Time) error { return nil }

// IssueForScreen makes a message that names what it allows.
func (f *fakes) IssueForScreen(domain string, a model.Address, _ model.ChainID, v model.VideoID, code string) (signin.Challenge, error) {
	return signin.Challenge{Message: strings.Join([]string{"screen", domain, string(v), code, a.String()}, " "), Nonce: "n-" + code}, nil
}

// forScreen reads what a message of IssueForScreen allows. It does nothing for other messages.
func forScreen(message string, p *signin.Proof) {
	if words := strings.Fields(message); len(words) == 5 && words[0] == "screen" {
		p.Video, p.Code, p.Nonce = model.VideoID(words[2]), words[3], "n-"+words[3]
	}
}

// MayWatch denies what Open denies.
func (f *fakes) MayWatch(context.Context, model.VideoID, model.Wallet, *model.Voucher) error {
	if d := f.denied.Load(); d != nil {
		return d
	}
	return nil
}

// screen is a browser that shows a code.
type screen struct {
	h                  *harness
	c                  *http.Client
	DeviceCode         string `json:"device_code"`
	UserCode           string `json:"user_code"`
	VerificationURI    string `json:"verification_uri"`
	ExpiresIn          int    `json:"expires_in"`
	version            int
	State, Token       string
	Phone              struct{ Agent string }
	cookie, lastAnswer string
}

func (h *harness) screen() *screen {
	h.t.Helper()
	s := &screen{h: h, c: h.client("h2")}
	got := h.do(s.c, "POST", "/v1/auth/device", `{"video":"v1"}`, "User-Agent", "Tizen TV")
	if err := json.Unmarshal([]byte(got.body), s); err != nil || got.status != 200 {
		h.t.Fatalf("%d %s: %v", got.status, got.body, err)
	}
	return s
}

// ask asks for the state of the pairing, or for a later version than the last one.
func (s *screen) ask(wait bool) int {
	s.h.t.Helper()
	after := 0
	if wait {
		after = s.version
	}
	got := s.h.do(s.c, "POST", "/v1/auth/device/token", fmt.Sprintf(`{"device_code":%q,"after":%d}`, s.DeviceCode, after))
	var out struct {
		State, Token string
		Version      int
		Phone        struct{ Agent string }
	}
	if err := json.Unmarshal([]byte(got.body), &out); err != nil {
		s.h.t.Fatal(err)
	}
	s.State, s.Token, s.version, s.Phone, s.lastAnswer = out.State, out.Token, out.Version, out.Phone, got.body
	if c := got.header.Get("Set-Cookie"); c != "" {
		s.cookie, _, _ = strings.Cut(c, ";")
	}
	return got.status
}

// phone sends a request of the phone.
func (h *harness) phone(what string, body map[string]any) response {
	h.t.Helper()
	raw, err := json.Marshal(body)
	if err != nil {
		h.t.Fatal(err)
	}
	return h.do(h.client("h2"), "POST", "/v1/auth/device/"+what, string(raw), "Host", "watch.example", "User-Agent", "iPhone")
}

// approve signs the message for a code and sends it.
func (h *harness) approve(code string) response {
	h.t.Helper()
	got := h.phone("nonce", map[string]any{"user_code": code, "address": "0x5FbDB2315678afecb367f032d93F642f64180aa3", "chain_id": 1})
	var m struct{ Message string }
	if err := json.Unmarshal([]byte(got.body), &m); err != nil || got.status != 200 {
		h.t.Fatalf("%d %s", got.status, got.body)
	}
	return h.phone("approve", map[string]any{"user_code": code, "message": m.Message, "signature": "good"})
}

func TestPhoneOpensOneVideoOnAnotherScreen(t *testing.T) {
	h := start(t)
	tv := h.screen()
	if tv.ExpiresIn != 600 || tv.VerificationURI != "https://edge.example/link" || strings.Contains(tv.VerificationURI, tv.UserCode) {
		t.Errorf("%+v", tv)
	}
	if tv.ask(false); tv.State != "waiting" || tv.Token != "" {
		t.Fatalf("%s", tv.lastAnswer)
	}
	// People type codes in lower case and with a space.
	typed := strings.ToLower(tv.UserCode[:3] + " " + tv.UserCode[3:])
	if got := h.phone("typed", map[string]any{"user_code": typed}); got.status != 200 || !strings.Contains(got.body, `"agent":"Tizen TV","same_network":true`) || !strings.Contains(got.body, `"site":"edge.example"`) {
		t.Errorf("the phone is not told who asks: %d %s", got.status, got.body)
	}
	if tv.ask(true); tv.State != "typed" || tv.Phone.Agent != "iPhone" || tv.Token != "" {
		t.Errorf("the screen is not told who typed: %s", tv.lastAnswer)
	}
	approved := make(chan response, 1)
	go func() { approved <- h.approve(typed) }()
	if tv.ask(true); tv.State != "approved" || tv.Token == "" {
		t.Fatalf("%s", tv.lastAnswer)
	}
	phone := <-approved
	if phone.status != 200 {
		t.Fatalf("%d %s", phone.status, phone.body)
	}
	open := func(path string, headers ...string) int { return h.do(tv.c, "POST", path, "", headers...).status }
	if got := open("/v1/videos/v1/sessions", "Cookie", tv.cookie); got != 201 {
		t.Errorf("with the cookie: status %d", got)
	}
	if v := h.openedBy.Load(); v.Wallet != viewer || v.Video != "v1" {
		t.Errorf("opened by %+v", v)
	}
	for name, cookie := range map[string]string{"as a cookie of this video": strings.Replace(tv.cookie, "streamgate_v1", "streamgate_v2", 1), "as a login": strings.Replace(tv.cookie, "streamgate_v1", "streamgate", 1)} {
		if got := open("/v1/videos/v2/sessions", "Cookie", cookie); got == 201 {
			t.Errorf("another video, %s: status %d", name, got)
		}
	}
	bearer := []string{"Authorization", "Bearer " + tv.Token}
	if got := open("/v1/videos/v1/sessions", bearer...); got != 201 {
		t.Errorf("with the token: status %d", got)
	}
	if got := h.do(tv.c, "GET", "/v1/sessions/s1", "", bearer...); got.status != 401 {
		t.Errorf("another session of the wallet: status %d", got.status)
	}

	// The phone's owner ends it.
	var owner struct{ Token string }
	if err := json.Unmarshal([]byte(phone.body), &owner); err != nil {
		t.Fatal(err)
	}
	if got := h.do(h.client("h2"), "POST", "/v1/auth/logout", "", "Authorization", "Bearer "+owner.Token); got.status != 204 || h.signedOut.Load() == nil {
		t.Errorf("the phone ends playback: %d %s", got.status, got.body)
	}
}

func TestApprovalBelongsToTheBrowserThatAsked(t *testing.T) {
	h := start(t)
	tv := h.screen()
	if got := h.approve(tv.UserCode); got.status != 200 {
		t.Fatalf("%d %s", got.status, got.body)
	}
	thief := *tv
	for _, thief.DeviceCode = range []string{tv.UserCode, tv.UserCode + ".", tv.UserCode + ".GUESS", "", "."} {
		if got := thief.ask(false); got != 404 || thief.Token != "" {
			t.Errorf("device code %q: %d %s", thief.DeviceCode, got, thief.lastAnswer)
		}
	}
	if got := tv.ask(false); got != 200 || tv.Token == "" {
		t.Errorf("the screen itself: %d %s", got, tv.lastAnswer)
	}
	if got := h.askAgain(tv.UserCode); got.status != 404 {
		t.Errorf("a second approval: %d %s", got.status, got.body)
	}
}

// askAgain asks for a message for a code that was used.
func (h *harness) askAgain(code string) response {
	return h.phone("nonce", map[string]any{"user_code": code, "address": "0x5FbDB2315678afecb367f032d93F642f64180aa3", "chain_id": 1})
}

func TestMessageIsOnlyValidForItsScreen(t *testing.T) {
	h := start(t)
	one, other := h.screen(), h.screen()
	message := "screen watch.example v1 " + one.UserCode + " 0x"
	if got := h.phone("approve", map[string]any{"user_code": other.UserCode, "message": message, "signature": "good"}); got.status != 401 {
		t.Errorf("the message of another screen: %d %s", got.status, got.body)
	}
	if got := h.phone("approve", map[string]any{"user_code": one.UserCode, "message": "m", "signature": "good"}); got.status != 401 {
		t.Errorf("a message to sign in: %d %s", got.status, got.body)
	}
	if got := h.do(h.client("h2"), "POST", "/v1/auth/verify", `{"message":"`+message+`","signature":"good"}`); got.status != 401 {
		t.Errorf("signing in with the message for a screen: %d %s", got.status, got.body)
	}
	if got := h.phone("approve", map[string]any{"user_code": one.UserCode, "message": message, "signature": "contract"}); got.status != 401 || !strings.Contains(got.body, `"signer":"0x12`) {
		t.Errorf("signed by another account: %d %s", got.status, got.body)
	}
}

func TestRefusedWalletLeavesTheCodeToAnotherAccount(t *testing.T) {
	h := start(t)
	tv := h.screen()
	h.denied.Store(&server.Denied{Verdict: model.Verdict{Reason: "holds none", Rule: "erc721", Satisfy: "hold one"}})
	if got := h.approve(tv.UserCode); got.status != 403 || got.problem != "denied" || !strings.Contains(got.body, "hold one") || strings.Contains(got.body, "receipt") {
		t.Errorf("%d %s", got.status, got.body)
	}
	h.denied.Store(nil)
	if got := h.approve(tv.UserCode); got.status != 200 {
		t.Errorf("another account: %d %s", got.status, got.body)
	}
}

func TestDeclinedCodeIsUsedUp(t *testing.T) {
	h := start(t)
	tv := h.screen()
	if got := h.phone("decline", map[string]any{"user_code": tv.UserCode}); got.status != 204 {
		t.Fatalf("%d %s", got.status, got.body)
	}
	if tv.ask(false); tv.State != "declined" {
		t.Errorf("%s", tv.lastAnswer)
	}
	if got := h.phone("typed", map[string]any{"user_code": tv.UserCode}); got.status != 404 {
		t.Errorf("typed again: %d %s", got.status, got.body)
	}
}

func TestGuessedCodesAreLimited(t *testing.T) {
	h := start(t)
	tv := h.screen()
	for typed, want := range map[string]int{"": 400, "AAA111": 404, "123ABC": 400, "KTR48": 400, "KTR4822": 400, "KTŘ482": 400} {
		if got := h.phone("typed", map[string]any{"user_code": typed}); got.status != want {
			t.Errorf("%q: status %d, want %d", typed, got.status, want)
		}
	}
	wrong, limited := "BBB", 0
	if strings.HasPrefix(tv.UserCode, wrong) {
		wrong = "CCC"
	}
	for i := range 12 {
		if got := h.phone("typed", map[string]any{"user_code": fmt.Sprintf("%s%03d", wrong, i)}); got.status == 429 {
			limited++
		}
	}
	if limited != 2 {
		t.Errorf("%d of 12 guesses were limited, want 2", limited)
	}
	if got := h.phone("typed", map[string]any{"user_code": tv.UserCode}); got.status != 429 {
		t.Errorf("the right code after too many guesses: status %d", got.status)
	}
	if got := tv.ask(false); got != 200 {
		t.Errorf("the screen in the same network: status %d", got)
	}
}

func TestPublicVideosNeedNoPhone(t *testing.T) {
	h := start(t)
	h.changeVideo(func(v *model.PublicVideo) { v.Gate = json.RawMessage(`{"public":true}`) })
	if got := h.do(h.client("h2"), "POST", "/v1/auth/device", `{"video":"v1"}`); got.status != 400 {
		t.Errorf("public video: status %d", got.status)
	}
	if got := h.do(h.client("h2"), "POST", "/v1/auth/device", `{"video":"v9"}`); got.status != 404 {
		t.Errorf("unknown video: status %d", got.status)
	}
}

func TestWaitingScreenHearsThatTheServerStops(t *testing.T) {
	h := start(t)
	tv := h.screen()
	tv.ask(false)
	done := make(chan error, 1)
	go func() {
		_, err := h.try(t.Context(), tv.c, "POST", "/v1/auth/device/token", fmt.Sprintf(`{"device_code":%q,"after":%d}`, tv.DeviceCode, tv.version))
		done <- err
	}()
	h.await(func() bool { return h.waits.Load() > 0 })
	h.stop()
	<-h.stopped
	if err := <-done; err != nil {
		t.Errorf("the waiting request got no answer: %v", err)
	}
}
