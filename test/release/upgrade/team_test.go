package upgrade

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// checks is how often a team can be checked: each check uses up an invitation and an upload link.
const checks = 6

// team is everything that grants access to an origin. A member made most of it.
type team struct {
	*site
	members     []harness.Wallet
	cookie      string // of the first member's session in the studio
	key         string
	invitations []string // codes
	links       []string // for uploads

	mu        sync.Mutex // guards the rest
	secret    []byte     // of the webhook
	delivered string     // all bodies with a valid signature
}

// allowWebhooks lets the origin call this machine after its next start. The first release rejects the setting.
func (s *site) allowWebhooks(t *testing.T) {
	t.Helper()
	s.Configure(t, "origin-1", func(c harness.Settings) { c.Section("origin")["webhook_networks"] = []string{"127.0.0.1/32"} })
}

// team creates one with the build that the origin runs.
func (s *site) team(t *testing.T) *team {
	t.Helper()
	m := &team{site: s}
	receiver := httptest.NewServer(http.HandlerFunc(m.receive))
	t.Cleanup(receiver.Close)
	create := func(path string, in map[string]any) (out struct{ URL, Secret string }) {
		t.Helper()
		auth := [2]string{"Cookie", m.cookie}
		if m.cookie == "" {
			auth = [2]string{"Authorization", "Bearer " + s.AdminToken}
		}
		if _, err := m.post(t, path, in, &out, auth); err != nil {
			t.Fatal(err)
		}
		return out
	}
	invite := func(role string) string {
		_, code, _ := strings.Cut(create("/v1/invitations", map[string]any{"name": "An " + role, "role": role}).URL, "#invitation=")
		return code
	}
	m.members = []harness.Wallet{newWallet(t, "owner")}
	var err error
	if m.cookie, err = m.signIn(t, m.members[0], invite("owner")); err != nil {
		t.Fatal(err)
	}
	m.key = create("/v1/keys", map[string]any{"name": "shop", "scopes": []string{"videos:read", "videos:write"}}).Secret
	for range checks {
		m.invitations = append(m.invitations, invite("editor"))
		m.links = append(m.links, create("/v1/upload_links", map[string]any{"title": "From a guest"}).URL)
	}
	secret := create("/v1/webhooks", map[string]any{"url": receiver.URL, "types": []string{"video.created"}}).Secret
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.secret, err = base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, "whsec_")); err != nil {
		t.Fatal(err)
	}
	return m
}

func (m *team) receive(_ http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body) // a part of it fails the signature
	m.mu.Lock()
	defer m.mu.Unlock()
	mac := hmac.New(sha256.New, m.secret)
	fmt.Fprintf(mac, "%s.%s.%s", r.Header.Get("Webhook-Id"), r.Header.Get("Webhook-Timestamp"), body)
	if strings.Contains(r.Header.Get("Webhook-Signature"), "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil))) {
		m.delivered += string(body)
	}
}

// check uses one of each kind with the build that the origin runs.
func (m *team) check(t *testing.T, b build) {
	t.Helper()
	report := func(what string, err error) {
		t.Helper()
		if err != nil {
			t.Errorf("%s, %s: %v", b.name, what, err)
		}
	}
	_, err := m.send(t, http.MethodGet, m.Origin+"/v1/members", nil, [2]string{"Cookie", m.cookie})
	report("a session in the studio", err)
	for _, member := range m.members {
		_, err := m.signIn(t, member, "")
		report("a member signs in", err)
	}
	joins := newWallet(t, "editor")
	_, err = m.signIn(t, joins, m.invitations[0])
	report("an invitation", err)
	m.members, m.invitations = append(m.members, joins), m.invitations[1:]
	report("an upload link", m.upload(t, m.links[0]))
	m.links = m.links[1:]

	var video struct{ ID string }
	if err := m.API(t, m.Origin, m.key).Call(t.Context(), http.MethodPost, "/v1/videos", map[string]any{"title": "By key"}, &video); err != nil {
		t.Fatalf("%s, an API key: %v", b.name, err)
	}
	wait.Eventually(t, b.name+" calls the webhook", func(context.Context) error {
		m.mu.Lock()
		defer m.mu.Unlock()
		if !strings.Contains(m.delivered, video.ID) {
			return errors.New("no delivery with a valid signature")
		}
		return nil
	})
}

// signIn signs a wallet in to the studio, with an invitation unless that is empty, and returns its cookie.
func (m *team) signIn(t *testing.T, w harness.Wallet, invitation string) (string, error) {
	var challenge struct{ Message string }
	if _, err := m.post(t, "/v1/login/nonce", map[string]any{"address": w.Address, "chain_id": m.ChainID}, &challenge); err != nil {
		return "", err
	}
	signature, err := w.Sign(challenge.Message)
	if err != nil {
		return "", err
	}
	h, err := m.post(t, "/v1/login/verify", map[string]any{"message": challenge.Message, "signature": signature, "invitation": invitation}, &struct{}{})
	cookie, _, _ := strings.Cut(h.Get("Set-Cookie"), ";")
	return cookie, err
}

// upload sends the beginning of a file through a link.
func (m *team) upload(t *testing.T, link string) error {
	film, err := os.ReadFile(filepath.Join(m.dir, "public.mp4"))
	if err != nil {
		return err
	}
	tus := [2]string{"Tus-Resumable", "1.0.0"}
	a, err := m.send(t, http.MethodPost, link, nil, tus, [2]string{"Upload-Length", fmt.Sprint(len(film))})
	if err != nil {
		return err
	}
	at := a.Header.Get("Location")
	if strings.HasPrefix(at, "/") {
		at = m.Origin + at
	}
	_, err = m.send(t, http.MethodPatch, at, film[:len(film)/2], tus, [2]string{"Upload-Offset", "0"}, [2]string{"Content-Type", "application/offset+octet-stream"})
	return err
}

func (m *team) post(t *testing.T, path string, in, out any, headers ...[2]string) (http.Header, error) {
	body, err := json.Marshal(in)
	if err != nil {
		return nil, err
	}
	a, err := m.send(t, http.MethodPost, m.Origin+path, body, append(headers, [2]string{"Content-Type", "application/json"})...)
	if err != nil {
		return nil, err
	}
	return a.Header, json.Unmarshal(a.Body, out)
}

// send makes a request, and fails unless it succeeds.
func (m *team) send(t *testing.T, method, url string, body []byte, headers ...[2]string) (a harness.Answer, err error) {
	req, err := http.NewRequestWithContext(t.Context(), method, url, bytes.NewReader(body))
	if err != nil {
		return a, err
	}
	for _, h := range headers {
		req.Header.Set(h[0], h[1])
	}
	resp, err := m.HTTP().Do(req)
	if err != nil {
		return a, err
	}
	if a, err = harness.ReadAnswer(resp); err == nil && a.Status >= http.StatusMultipleChoices {
		err = fmt.Errorf("%s %s: %d %s", method, req.URL.Path, a.Status, a.Detail)
	}
	return a, err
}
