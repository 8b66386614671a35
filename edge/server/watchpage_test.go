package server_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestWatchPageHasAStrictContentSecurityPolicy(t *testing.T) {
	h := start(t)
	h.others.set(nil, nil, []string{otherEdge})
	got := h.do(h.client("h3"), "GET", "/watch/v1", "")
	policy := got.header.Get("Content-Security-Policy")
	if got.status != 200 || !strings.Contains(policy, "default-src 'none'") || strings.Contains(policy, "unsafe") {
		t.Fatalf("status %d, policy %q", got.status, policy)
	}
	if !strings.Contains(policy, "media-src 'self' blob: https://edge.example "+otherEdge+";") {
		t.Errorf("a browser that plays HLS by itself may not do so: %s", policy)
	}
	if !strings.Contains(policy, "connect-src 'self' https://edge.example "+otherEdge+";") {
		t.Errorf("the page may not call this edge by its own name, or the other edge: %s", policy)
	}
}

func TestOpenerGetsNoHandleOnTheWatchPage(t *testing.T) {
	h := start(t)
	c := h.client("h3")
	const isolated = "same-origin-allow-popups"
	for _, tc := range []struct{ site, want string }{{"cross-site", isolated}, {"same-site", isolated}, {"same-origin", isolated}, {"", isolated}, {"nonsense", isolated}, {"none", ""}} {
		var headers []string
		if tc.site != "" {
			headers = []string{"Sec-Fetch-Site", tc.site}
		}
		got := h.do(c, "GET", "/watch/v1", "", headers...)
		if policy := got.header.Get("Cross-Origin-Opener-Policy"); got.status != 200 || policy != tc.want {
			t.Errorf("Sec-Fetch-Site %q: status %d, opener policy %q, want %q", tc.site, got.status, policy, tc.want)
		}
		// A cache must not use this response for another kind of navigation.
		if vary := strings.Join(got.header.Values("Vary"), ", "); !strings.Contains(vary, "Sec-Fetch-Site") {
			t.Errorf("Sec-Fetch-Site %q: Vary %q", tc.site, vary)
		}
	}
}

func TestAssetsAreNotListed(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	for _, path := range []string{"/assets/", "/assets", "/assets/missing.js", "/assets/..%2findex.html", "/index.html"} {
		if got := h.do(c, "GET", path, ""); got.status == 200 || strings.Contains(got.body, "a.js") || strings.Contains(got.header.Get("Cache-Control"), "immutable") {
			t.Errorf("%s: status %d, %q, %s", path, got.status, got.header.Get("Cache-Control"), got.body)
		}
	}
}

func TestPublicFactsHideFramesAndListedWallets(t *testing.T) {
	h := start(t)
	frame, blurred := h.blob([]byte("the frame")), h.blob([]byte("its colours"))
	c := h.client("h2")
	facts := func() (out struct {
		Poster string
		Gate   struct {
			Words string
			Rule  struct{ Allow []string }
		}
	}) {
		t.Helper()
		got := h.do(c, "GET", "/v1/videos/v1", "")
		if err := json.Unmarshal([]byte(got.body), &out); err != nil || strings.Contains(strings.ToLower(got.body), strings.ToLower(viewer.String()[2:])) {
			t.Errorf("%v, %s", err, got.body)
		}
		return out
	}
	picture := func(path string) string {
		if got := h.do(c, "GET", path, ""); got.status == 200 {
			return got.body
		}
		return "none"
	}
	const public = "/v1/videos/v1/poster.jpg"

	h.changeVideo(func(v *model.PublicVideo) { v.Manifest.Poster, v.Poster, v.Still = &blurred, &blurred, &frame })
	if f := facts(); f.Poster != public || len(f.Gate.Rule.Allow) != 1 || f.Gate.Words != "be the one listed wallet" {
		t.Errorf("%+v", f)
	}
	if anybody, viewer := picture(public), picture(play("poster.jpg")); anybody != "its colours" || viewer != "the frame" {
		t.Errorf("anybody sees %q, viewers %q", anybody, viewer)
	}
}
