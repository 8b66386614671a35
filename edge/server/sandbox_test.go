package server_test

import (
	"encoding/json"
	"net/url"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

var inSandbox = []string{"Origin", "null", "Sec-Fetch-Site", "cross-site"}

func isReadable(r response) bool { return r.header.Get("Access-Control-Allow-Origin") != "" }

func TestSandboxedFrameGetsNoLoginAndNoGatedMedia(t *testing.T) {
	h, c := allowBlog(t)
	token := h.token()
	ask := func(method, path, body string, headers ...string) response {
		return h.do(c, method, path, body, append(headers, inSandbox...)...)
	}
	if got := ask("GET", "/v1/videos/v1", ""); !isReadable(got) || got.header.Get("Access-Control-Allow-Credentials") != "" {
		t.Errorf("the facts: %v", got.header)
	}
	// The video has a gate. A browser that attaches the cookie still opens nothing.
	got := ask("POST", "/v1/videos/v1/sessions?site="+blog, "", "Cookie", "streamgate="+token)
	if got.status != 401 || !isReadable(got) || strings.Contains(got.body, ticket) {
		t.Errorf("a session with the cookie: %d %s", got.status, got.body)
	}
	for name, got := range map[string]response{
		"a message to sign":  ask("POST", "/v1/auth/nonce?video=v1", `{"address":"`+viewer.String()+`","chain_id":1}`),
		"a login":            ask("POST", "/v1/auth/verify?video=v1", `{"message":"edge.example","signature":"good"}`),
		"a code":             ask("POST", "/v1/auth/codes?video=v1", `{"challenge":"x"}`, "Cookie", "streamgate="+token),
		"a pairing":          ask("POST", "/v1/auth/device?video=v1", `{"video":"v1"}`),
		"the library":        ask("GET", "/v1/library", "", "Cookie", "streamgate="+token),
		"a claim":            ask("POST", "/v1/videos/v1/claims", `{}`),
		"a bearer's answer":  ask("POST", "/v1/videos/v1/sessions", "", "Authorization", "Bearer "+token),
		"a wallet's session": ask("GET", "/v1/sessions/s1?ticket="+ticket, ""),
		"leave to send a token": ask("OPTIONS", "/v1/videos/v1/sessions", "",
			"Access-Control-Request-Method", "POST", "Access-Control-Request-Headers", "authorization"),
	} {
		if isReadable(got) || got.header.Get("Set-Cookie") != "" {
			t.Errorf("it gets %s: %d %v", name, got.status, got.header)
		}
	}
}

func TestSandboxedFramePlaysAPublicVideoThatSomeSiteMayShow(t *testing.T) {
	h, c := allowBlog(t)
	h.changeVideo(func(v *model.PublicVideo) { v.Gate = json.RawMessage(model.PublicGate) })
	got := h.do(c, "POST", "/v1/videos/v1/sessions?site="+blog, "", append(inSandbox, "Cookie", "streamgate="+h.token())...)
	if by := h.openedBy.Load(); got.status != 201 || !isReadable(got) || !by.Wallet.IsZero() || by.Site != "blog.example" {
		t.Errorf("%d %s, opened by %+v", got.status, got.body, by)
	}
	h.changeVideo(func(v *model.PublicVideo) { v.Sites = nil })
	if isReadable(h.do(c, "GET", "/v1/videos/v1", "", inSandbox...)) {
		t.Error("it reads the facts of a video that no site may show")
	}
}

func TestSeriesIsEmbeddedOnTheSitesOfItsEpisodes(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	if policy := h.do(c, "GET", "/series/link/embed", "").header.Get("Content-Security-Policy"); !strings.HasSuffix(policy, "frame-ancestors "+blog) {
		t.Errorf("the frame has the policy %q", policy)
	}
	for origin, want := range map[string]bool{blog: true, "null": true, "https://evil.example": false} {
		if isReadable(h.do(c, "GET", "/v1/series/link", "", "Origin", origin)) != want {
			t.Errorf("%s may read the series: want %t", origin, want)
		}
	}
	var frame struct {
		HTML          string
		Width, Height int
	}
	got := h.do(c, "GET", "/oembed?maxwidth=320&url="+url.QueryEscape("https://edge.example/series/link"), "")
	err := json.Unmarshal([]byte(got.body), &frame)
	if err != nil || frame.Width != 320 || frame.Height != 232 || !strings.Contains(frame.HTML, `/series/link/embed"`) || strings.Contains(frame.HTML, "<b>") {
		t.Errorf("oEmbed: %s", got.body)
	}
	if page := h.do(c, "GET", "/series/link", "").body; !strings.Contains(page, "application/json+oembed") {
		t.Errorf("editors cannot discover it: %s", page)
	}
}
