package e2e

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// browser is one that keeps cookies.
type browser struct {
	demo *site
	t    *testing.T
	*http.Client
}

func (d *site) newBrowser(t *testing.T) browser {
	t.Helper()
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	tr := &http.Transport{TLSClientConfig: d.TLS()}
	t.Cleanup(tr.CloseIdleConnections)
	return browser{d, t, &http.Client{Transport: tr, Jar: jar, Timeout: wait.HangBound}}
}

func (b browser) send(method, url string) (int, []byte) {
	b.t.Helper()
	a := send(b.t, b.Client, method, url)
	return a.Status, a.Body
}

// preview starts a preview, opens its link and asks for a session.
func (b browser) preview(as string) (status int, body []byte) {
	b.t.Helper()
	var p struct{ URL string }
	if err := b.demo.Creator(b.t).Call(b.t.Context(), "POST", "/v1/videos/"+b.demo.Video+"/previews", map[string]string{"as": as}, &p); err != nil {
		b.t.Fatal(err)
	}
	if status, page := b.send("GET", p.URL); status != 200 || !bytes.Contains(page, []byte("<html")) {
		b.t.Fatalf("the link: %d %.200s", status, page)
	}
	u, err := url.Parse(p.URL)
	if err != nil {
		b.t.Fatal(err)
	}
	if status, _ := b.demo.newBrowser(b.t).send("GET", p.URL); status != 403 {
		b.t.Errorf("the link works twice: %d", status)
	}
	id := strings.TrimPrefix(u.Path, "/watch/")
	return b.send("POST", "https://"+u.Host+"/v1/videos/"+id+"/sessions")
}

func TestCreatorSeesWhatViewersSee(t *testing.T) {
	slow(t)
	demo := shared(t)
	b := demo.newBrowser(t)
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
	if status, _ := demo.newBrowser(t).send("GET", s.HLS); status != 404 {
		t.Errorf("the playlist in another browser: %d", status)
	}
	if all := demo.sessionsOf(t, demo.Video); slices.Contains(all, s.Session) {
		t.Errorf("the preview is counted as a viewer: %v", all)
	}
	events, late := demo.Events(t, s), time.After(wait.HangBound)
	for {
		select {
		case now := <-events:
			if now.State == model.Active || now.State == model.Suspended {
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
	demo := shared(t)
	c := demo.Creator(t)
	if err := c.Call(t.Context(), "POST", "/v1/videos/"+demo.Video+":unpublish", nil, nil); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.Call(context.WithoutCancel(t.Context()), "POST", "/v1/videos/"+demo.Video+":publish", nil, nil); err != nil {
			t.Fatal(err)
		}
		for _, edge := range demo.Edges {
			wait.Eventually(t, edge+" has the video again", func(ctx context.Context) error { return demo.Served(ctx, edge+"/v1/videos/"+demo.Video) })
		}
	})
	b := demo.newBrowser(t)
	status, body := b.preview("holder")
	var s harness.Session
	if err := json.Unmarshal(body, &s); err != nil || status != 201 {
		t.Fatalf("%d %s, %v", status, body, err)
	}
	if status, body := b.send("GET", strings.Replace(s.HLS, "master.m3u8", "key/0", 1)); status != 200 || len(body) != 16 {
		t.Errorf("a key: %d %s", status, body)
	}
}

func (d *site) sessionsOf(t *testing.T, video string) (out []model.SessionID) {
	t.Helper()
	var list struct {
		Sessions []struct{ Session model.SessionID }
	}
	if err := d.Creator(t).Call(t.Context(), "GET", "/v1/videos/"+video+"/sessions", nil, &list); err != nil {
		t.Fatal(err)
	}
	for _, s := range list.Sessions {
		out = append(out, s.Session)
	}
	return out
}
