package server_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// signedAtBlog stands for the proof of a login at a customer's site.
const signedAtBlog model.Login = "signed at the blog"

func checkLogin(v model.Viewer) (model.SignIn, error) {
	if v.Signed == signedAtBlog {
		return model.SignIn{AtSite: true, Domain: "blog.example"}, nil
	}
	return model.SignIn{}, nil
}

func admitOnlyViewer(_ context.Context, _ json.RawMessage, v model.Viewer) (model.Verdict, error) {
	return model.Verdict{Allowed: v.Wallet == viewer}, nil
}

func TestOnlyThoseWhoMayWatchGetTheSharpThumbnail(t *testing.T) {
	const path = "/v1/videos/v1/thumbnail.jpg"
	h := start(t)
	c := h.client("h2")
	blurred, frame := h.blob([]byte("blurred")), h.blob([]byte("sharp"))
	h.changeVideo(func(v *model.PublicVideo) { v.Poster, v.Still, v.Blurred = &blurred, &frame, true })
	cookie := func(v model.Viewer) string {
		token, _, err := h.tokens.Issue(v, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		return "streamgate=" + token
	}
	buyer := cookie(model.Viewer{Wallet: viewer})

	got := h.do(c, "GET", path, "", "Cookie", buyer)
	if got.body != "sharp" || got.header.Get("Cache-Control") != "private, no-cache" {
		t.Errorf("the buyer gets %q with %v", got.body, got.header)
	}
	etag := got.header.Get("ETag")
	if again := h.do(c, "GET", path, "", "Cookie", buyer, "If-None-Match", etag); again.status != 304 {
		t.Errorf("revalidation: %d", again.status)
	}

	for name, login := range map[string]string{
		"a stranger":              "other=1",
		"a broken cookie":         "streamgate=broken",
		"a wallet without a pass": cookie(model.Viewer{Wallet: model.Wallet{9}}),
		"a login at another site": cookie(model.Viewer{Wallet: viewer, Signed: signedAtBlog}),
		"a login for one video":   cookie(model.Viewer{Wallet: viewer, Video: "v2"}),
	} {
		got := h.do(c, "GET", path, "", "Cookie", login, "If-None-Match", etag)
		if got.status != 200 || got.body != "blurred" || !strings.Contains(got.header.Get("Cache-Control"), "private") {
			t.Errorf("%s: %d %q with %v", name, got.status, got.body, got.header)
		}
	}

	h.changeVideo(func(v *model.PublicVideo) { v.Upcoming = premiere() })
	if got := h.do(c, "GET", path, "", "Cookie", buyer); got.body != "blurred" {
		t.Errorf("before the start, the buyer gets %q", got.body)
	}
}
