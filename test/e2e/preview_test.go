package e2e

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
)

// browser is one that keeps cookies.
type browser struct {
	t *testing.T
	*http.Client
}

func newBrowser(t *testing.T) browser {
	t.Helper()
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	tr := &http.Transport{TLSClientConfig: demo.TLS()}
	t.Cleanup(tr.CloseIdleConnections)
	return browser{t, &http.Client{Transport: tr, Jar: jar, Timeout: harness.HangBound}}
}

func (b browser) send(method, url string) (int, []byte) {
	b.t.Helper()
	req, err := http.NewRequestWithContext(b.t.Context(), method, url, nil)
	if err != nil {
		b.t.Fatal(err)
	}
	resp, err := b.Do(req)
	if err != nil {
		b.t.Fatal(err)
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		b.t.Fatal(err)
	}
	return resp.StatusCode, body
}

// preview starts a preview, opens its link and asks for a session.
func (b browser) preview(as string) (status int, body []byte) {
	b.t.Helper()
	var p struct{ URL string }
	if err := demo.Creator(b.t).Call(b.t.Context(), "POST", "/v1/videos/"+demo.Video+"/previews", map[string]string{"as": as}, &p); err != nil {
		b.t.Fatal(err)
	}
	if status, page := b.send("GET", p.URL); status != 200 || !bytes.Contains(page, []byte("<html")) {
		b.t.Fatalf("the link: %d %.200s", status, page)
	}
	u, err := url.Parse(p.URL)
	if err != nil {
		b.t.Fatal(err)
	}
	if status, _ := newBrowser(b.t).send("GET", p.URL); status != 403 {
		b.t.Errorf("the link works twice: %d", status)
	}
	id := strings.TrimPrefix(u.Path, "/watch/")
	return b.send("POST", "https://"+u.Host+"/v1/videos/"+id+"/sessions")
}

func TestCreatorSeesWhatViewersSee(t *testing.T) {
	begin(t)
	b := newBrowser(t)
	if status, body := b.preview("stranger"); status != 403 || !bytes.Contains(body, []byte(`/denied"`)) || !bytes.Contains(body, []byte("does not hold")) {
		t.Errorf("a stranger: %d %s", status, body)
	}

	status, body := b.preview("sold")
	var s harness.Session
	if err := json.Unmarshal(body, &s); err != nil || status != 201 {
		t.Fatalf("%d %s, %v", status, body, err)
	}
	key := strings.Replace(s.HLS, "master.m3u8", "key/0", 1)
	if status, body := b.send("GET", key); status != 200 || len(body) != 16 {
		t.Errorf("a key: %d %s", status, body)
	}
	if status, _ := newBrowser(t).send("GET", s.HLS); status != 404 {
		t.Errorf("the playlist in another browser: %d", status)
	}
	if all := sessionsOf(t, demo.Video); slices.Contains(all, s.Session) {
		t.Errorf("the preview is counted as a viewer: %v", all)
	}
	events, late := demo.Events(t, s), time.After(harness.HangBound)
	for {
		select {
		case now := <-events:
			if now.State == model.Active {
				continue
			}
			if now.State != model.RevokedState || now.Reason != "right-lost" || !strings.Contains(now.Detail, "does not hold") {
				t.Errorf("after the sale: %+v", now)
			}
		case <-late:
			t.Fatal("the preview was not cut off")
		}
		break
	}
	if status, body := b.send("GET", strings.Replace(key, "key/0", "key/1", 1)); status != 403 || !bytes.Contains(body, []byte("right-lost")) {
		t.Errorf("a key after the sale: %d %s", status, body)
	}
}

func TestCreatorSeesAVideoBeforeItIsPublished(t *testing.T) {
	begin(t)
	c := demo.Creator(t)
	if err := c.Call(t.Context(), "POST", "/v1/videos/"+demo.Video+":unpublish", nil, nil); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.Call(context.WithoutCancel(t.Context()), "POST", "/v1/videos/"+demo.Video+":publish", nil, nil); err != nil {
			t.Fatal(err)
		}
		for _, edge := range demo.Edges {
			harness.Eventually(t, edge+" has the video again", func(ctx context.Context) error { return demo.Served(ctx, edge+"/v1/videos/"+demo.Video) })
		}
	})
	b := newBrowser(t)
	status, body := b.preview("holder")
	var s harness.Session
	if err := json.Unmarshal(body, &s); err != nil || status != 201 {
		t.Fatalf("%d %s, %v", status, body, err)
	}
	if status, body := b.send("GET", strings.Replace(s.HLS, "master.m3u8", "key/0", 1)); status != 200 || len(body) != 16 {
		t.Errorf("a key: %d %s", status, body)
	}
}

func sessionsOf(t *testing.T, video string) (out []model.SessionID) {
	t.Helper()
	var list struct {
		Sessions []struct{ Session model.SessionID }
	}
	if err := demo.Creator(t).Call(t.Context(), "GET", "/v1/videos/"+video+"/sessions", nil, &list); err != nil {
		t.Fatal(err)
	}
	for _, s := range list.Sessions {
		out = append(out, s.Session)
	}
	return out
}
