package server_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
)

const (
	signedByKey      = `{"message":"m","signature":"good"}`
	signedByContract = `{"message":"m","signature":"contract"}`
)

// signIn signs the viewer in and returns the token.
func (h *harness) signIn(c *http.Client) string {
	h.t.Helper()
	got := h.do(c, "POST", "/v1/auth/verify", signedByKey)
	var out struct {
		Token string `json:"token"`
	}
	if err := json.Unmarshal([]byte(got.body), &out); err != nil || got.status != 200 || out.Token == "" {
		h.t.Fatalf("status %d: %s", got.status, got.body)
	}
	cookie := got.header.Get("Set-Cookie")
	for _, want := range []string{"Secure", "HttpOnly", "SameSite=Lax"} {
		if !strings.Contains(cookie, want) {
			h.t.Errorf("cookie %q lacks %s", cookie, want)
		}
	}
	return out.Token
}

// token returns a token for the viewer without signing in.
func (h *harness) token() string {
	h.t.Helper()
	token, _, err := h.tokens.Issue(model.Viewer{Wallet: viewer}, time.Now())
	if err != nil {
		h.t.Fatal(err)
	}
	return token
}

func TestSignedMessageWorksOnce(t *testing.T) {
	h := start(t)
	c := h.client("h3")
	h.signIn(c)
	if again := h.do(c, "POST", "/v1/auth/verify", signedByKey); again.status != 401 {
		t.Errorf("the same message again: status %d", again.status)
	}
}

func TestMalformedSignInIsRefused(t *testing.T) {
	h := start(t)
	for name, tc := range map[string]struct {
		path, body string
		status     int
	}{
		"no JSON":          {"/v1/auth/nonce", "nope", 400},
		"unknown member":   {"/v1/auth/nonce", `{"address":"0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed","chain_id":1,"x":1}`, 400},
		"two JSON objects": {"/v1/auth/verify", `{}{}`, 400},
		"bad checksum":     {"/v1/auth/nonce", `{"address":"0x5aaeb6053F3E94C9b9A09f33669435E7Ef1BeAed","chain_id":1}`, 400},
		"40 KiB":           {"/v1/auth/verify", `{"message":"` + strings.Repeat("x", 40<<10) + `"}`, 413},
		"bad signature":    {"/v1/auth/verify", `{"message":"m","signature":"bad"}`, 401},
	} {
		t.Run(name, func(t *testing.T) {
			if got := h.do(h.client("h2"), "POST", tc.path, tc.body, "Host", "watch.example"); got.status != tc.status || got.problem == "" {
				t.Fatalf("status %d: %s", got.status, got.body)
			}
		})
	}
	if got := h.do(h.client("h2"), "POST", "/v1/auth/nonce", `{"address":"0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed","chain_id":1}`, "Host", "evil.example"); got.status != 400 {
		t.Errorf("unknown domain: status %d", got.status)
	}
}

// The first request of a connection may send a body before the client has read the server's
// settings.
func TestLargeBodyOnANewConnectionIsRefusedAsTooLarge(t *testing.T) {
	h := start(t)
	for _, protocol := range []string{"h1", "h2", "h3"} {
		for _, size := range []int{33 << 10, 65 << 10, 300 << 10} {
			for range 5 {
				got := h.do(h.client(protocol), "POST", "/v1/auth/verify", `{"message":"`+strings.Repeat("x", size)+`"}`)
				if got.status != 413 || got.problem == "" {
					t.Fatalf("%s, %d bytes: status %d: %s", protocol, size, got.status, got.body)
				}
			}
		}
	}
}

func TestContractAccountSignsInWhenItsContractConfirms(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	confirm := func(err error) { h.contractError.Store(&err) }
	if got := h.do(c, "POST", "/v1/auth/verify", signedByContract); got.status != 401 || h.kept.Load() != nil {
		t.Errorf("the contract rejects the signature: status %d: %s", got.status, got.body)
	}
	confirm(fault.New("fake", fault.NotFound, "no watcher"))
	if got := h.do(c, "POST", "/v1/auth/verify", signedByContract); got.status != 401 || !strings.Contains(got.body, "contract accounts on chain 5 are not supported") {
		t.Errorf("unknown chain: status %d: %s", got.status, got.body)
	}
	if got := h.do(c, "POST", "/v1/auth/verify", signedByContract); !strings.Contains(got.body, `"signer":"0x1200000000000000000000000000000000000000"`) || got.header.Get("WWW-Authenticate") == "" {
		t.Errorf("the refusal does not name the account that signed: %s, %v", got.body, got.header)
	}
	confirm(fault.New("fake", fault.Stale, "no answer"))
	if got := h.do(c, "POST", "/v1/auth/verify", signedByContract); got.status != 503 {
		t.Errorf("unreadable chain: status %d: %s", got.status, got.body)
	}
	confirm(nil)
	got := h.do(c, "POST", "/v1/auth/verify", signedByContract) // the failed attempts did not use up the nonce
	var out struct {
		Token string `json:"token"`
	}
	if err := json.Unmarshal([]byte(got.body), &out); err != nil || got.status != 200 || h.kept.Load() == nil {
		t.Fatalf("status %d: %s", got.status, got.body)
	}
	if got := h.do(c, "POST", "/v1/videos/v1/sessions", "", "Authorization", "Bearer "+out.Token); got.status != 201 {
		t.Fatalf("status %d: %s", got.status, got.body)
	}
	if v := h.openedBy.Load(); v.Wallet != viewer || v.Voucher != h.kept.Load().ID() {
		t.Errorf("opened by %+v, want the voucher %v", v, h.kept.Load().ID())
	}
	if got := h.do(c, "POST", "/v1/auth/verify", signedByContract); got.status != 401 {
		t.Errorf("the same message again: status %d", got.status)
	}
}

func TestOnChainSignatureNeedsTheClaim(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	body := `{"address":"0x5FbDB2315678afecb367f032d93F642f64180aa3","chain_id":5`
	if got := h.do(c, "POST", "/v1/auth/nonce", body+`}`, "Host", "watch.example"); got.status != 200 || strings.Contains(got.body, "claim") {
		t.Errorf("for a key: status %d: %s", got.status, got.body)
	}
	got := h.do(c, "POST", "/v1/auth/nonce", body+`,"contract_account":true}`, "Host", "watch.example")
	if got.status != 200 || !strings.Contains(got.body, `"claim":"c1"`) {
		t.Fatalf("status %d: %s", got.status, got.body)
	}
	onChain := `{"message":"m","signature":"0x","claim":"c1"}`
	if got := h.do(c, "POST", "/v1/auth/verify", onChain); got.status != 401 || !strings.Contains(got.body, "its transaction must be mined first") {
		t.Errorf("before the transaction: status %d: %s", got.status, got.body)
	}
	var confirmed error
	h.contractError.Store(&confirmed)
	if got := h.do(c, "POST", "/v1/auth/verify", strings.Replace(onChain, "c1", "c2", 1)); got.status != 401 {
		t.Errorf("with another claim: status %d: %s", got.status, got.body)
	}
	if got := h.do(c, "POST", "/v1/auth/verify", onChain); got.status != 200 || h.kept.Load() == nil {
		t.Errorf("status %d: %s", got.status, got.body)
	}
}

// flood sends logins while the edge is near capacity, until one is refused with 429. The limit
// admits a burst, and then some logins each second.
func (h *harness) flood(body string, burst, aSecond float64) {
	h.t.Helper()
	h.load.Store(90)
	c, begun := h.client("h2"), time.Now()
	for n := 1; time.Since(begun) < time.Minute; n++ {
		if got := h.do(c, "POST", "/v1/auth/verify", body); got.status == 429 {
			if got.header.Get("Retry-After") == "" {
				h.t.Error("no Retry-After")
			}
			return
		}
		if took := time.Since(begun); float64(n) > burst+aSecond*took.Seconds()+1 {
			h.t.Fatalf("%d logins were admitted in %v", n, took)
		}
	}
	h.t.Skip("this machine is too slow for a flood")
}

func TestFloodOfLoginsIsRefusedNearCapacity(t *testing.T) {
	start(t).flood(`{"message":"m","signature":"bad"}`, 1000, 100)
}

// Each of these logins runs untrusted code at an RPC provider.
func TestFloodOfContractLoginsIsRefusedEarlier(t *testing.T) {
	start(t).flood(signedByContract, 20, 2)
}

func TestForgedTokensAreRefused(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	part := strings.Split(h.token(), ".")
	otherCluster, err := signin.NewTokens(secret.Fixed([]byte("another key of thirty-two bytes!")), time.Hour, nil)
	if err != nil {
		t.Fatal(err)
	}
	foreign, _, err := otherCluster.Issue(model.Viewer{Wallet: viewer}, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	expired, _, err := h.tokens.Issue(model.Viewer{Wallet: viewer}, time.Now().Add(-2*time.Hour))
	if err != nil {
		t.Fatal(err)
	}
	for name, token := range map[string]string{
		"algorithm none":   "eyJhbGciOiJub25lIiwidHlwIjoiSldUIn0." + part[1] + ".",
		"other signature":  part[0] + "." + part[1] + "." + strings.Repeat("A", 43),
		"other claims":     part[0] + ".eyJzdWIiOiIweDAwIn0." + part[2],
		"not a token":      "x",
		"8 KB":             strings.Repeat("A", 8000),
		"a ticket":         ticket,
		"empty parts":      "..",
		"of other cluster": foreign,
		"expired":          expired,
	} {
		if got := h.do(c, "GET", "/v1/sessions/s1", "", "Authorization", "Bearer "+token); got.status != 401 {
			t.Errorf("%s: status %d", name, got.status)
		}
	}
}

func TestTokenKeepsTheVoucher(t *testing.T) {
	h := start(t)
	for _, want := range []model.Viewer{{Wallet: viewer}, {Wallet: viewer, Voucher: model.VoucherID{1}}} {
		token, _, err := h.tokens.Issue(want, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		got, err := h.tokens.Check(token, time.Now())
		if err != nil || got.Wallet != want.Wallet || got.Voucher != want.Voucher || got.Login == "" {
			t.Errorf("%+v, %v", got, err)
		}
	}
}

// Browsers add the cookie to all requests, even to those from pages of other sites.
func TestCookieWorksOnlyForAllowedPages(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	token := h.token()
	for name, tc := range map[string]struct {
		headers []string
		status  int
	}{
		"our page":                {[]string{"Sec-Fetch-Site", "same-origin"}, 201},
		"configured page":         {[]string{"Sec-Fetch-Site", "cross-site", "Origin", "https://page.example"}, 201},
		"other site":              {[]string{"Sec-Fetch-Site", "cross-site", "Origin", "https://evil.example"}, 403},
		"other subdomain":         {[]string{"Sec-Fetch-Site", "same-site", "Origin", "https://evil.watch.example"}, 403},
		"other site, old browser": {[]string{"Origin", "https://evil.example"}, 403},
		"no browser":              {nil, 201},
		"other site with bearer":  {[]string{"Sec-Fetch-Site", "cross-site", "Origin", "https://evil.example", "Authorization", "Bearer " + token}, 201},
	} {
		t.Run(name, func(t *testing.T) {
			if got := h.do(c, "POST", "/v1/videos/v1/sessions", "", append(tc.headers, "Cookie", "streamgate="+token)...); got.status != tc.status {
				t.Fatalf("status %d: %s", got.status, got.body)
			}
		})
	}
	if got := h.do(c, "POST", "/v1/auth/verify", signedByKey, "Origin", "https://evil.example"); got.status != 403 {
		t.Errorf("another site signs the viewer in: status %d", got.status)
	}
	if got := h.do(c, "POST", "/v1/auth/logout", "", "Sec-Fetch-Site", "cross-site"); got.status != 403 {
		t.Errorf("another site signs the viewer out: status %d", got.status)
	}
	if got := h.do(c, "POST", "/v1/auth/logout", ""); got.status != 204 || !strings.Contains(got.header.Get("Set-Cookie"), "Max-Age=0") {
		t.Errorf("signing out: status %d, %q", got.status, got.header.Get("Set-Cookie"))
	}
}

func TestSigningOutEndsTheLogin(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	token, other := h.token(), h.token()
	open := func(token string) int {
		return h.do(c, "POST", "/v1/videos/v1/sessions", "", "Authorization", "Bearer "+token).status
	}
	if got := open(token); got != http.StatusCreated {
		t.Fatalf("signed in: status %d", got)
	}
	for range 2 { // signing out twice is harmless
		if got := h.do(c, "POST", "/v1/auth/logout", "", "Authorization", "Bearer "+token); got.status != http.StatusNoContent {
			t.Fatalf("signing out: status %d %s", got.status, got.body)
		}
	}
	if v := h.signedOut.Load(); v == nil || v.Wallet != viewer || v.Login != h.openedBy.Load().Login || time.Until(v.Until) < 50*time.Minute {
		t.Errorf("signed out: %+v", v)
	}
	// The last character of a token has two unused bits, so a token can be written in several
	// ways.
	respelled := token[:len(token)-1] + string(token[len(token)-1]+1)
	for name, tc := range map[string]struct {
		token string
		want  int
	}{"same token": {token, 401}, "same token, respelled": {respelled, 401}, "other login": {other, 201}} {
		if got := open(tc.token); got != tc.want {
			t.Errorf("%s: status %d, want %d", name, got, tc.want)
		}
	}
}
