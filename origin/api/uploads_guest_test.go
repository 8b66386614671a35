package api_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/rest/resttest"
)

// linkBy makes an upload link and returns its path.
func (w *origin) linkBy(headers []string) string {
	w.t.Helper()
	var made struct{ URL string }
	must(w.t, json.Unmarshal(w.as(headers, "POST", "/v1/upload_links", `{"title":"Entry"}`).Bytes, &made))
	return strings.TrimPrefix(made.URL, w.url)
}

func (w *origin) tusAs(headers []string, method, at string, more ...string) resttest.Answer {
	w.t.Helper()
	return w.as(append(append([]string{"Tus-Resumable", "1.0.0"}, more...), headers...), method, at, "")
}

// uploadOf returns the path of a new upload, without a link's secret.
func uploadOf(a resttest.Answer) string {
	at, _, _ := strings.Cut(a.Header.Get("Location"), "?")
	return at
}

func TestTeamDeletesAnyUnfinishedUpload(t *testing.T) {
	w := open(t, cluster{})
	admin := []string{"Authorization", "Bearer " + token}
	_, writer := w.key(`{"name":"writer","scopes":["videos:write"]}`)
	_, test := w.key(`{"name":"test","scopes":["videos:write"],"test":true}`)
	link := w.linkBy(admin)
	_, otherLink, _ := strings.Cut(w.linkBy(admin), "?")
	for _, team := range [][]string{admin, writer} {
		visitors := uploadOf(w.tusAs(nil, "POST", link, "Upload-Length", "5"))
		tests := uploadOf(w.tusAs(test, "POST", "/v1/uploads", "Upload-Length", "5"))
		for name, a := range map[string]resttest.Answer{
			"test key": w.tusAs(test, "DELETE", visitors), "other link": w.tusAs(nil, "DELETE", visitors+"?"+otherLink),
			"HEAD of the team": w.tusAs(team, "HEAD", visitors),
		} {
			if a.StatusCode != http.StatusNotFound {
				t.Errorf("%s: %s", name, a.Status)
			}
		}
		for _, at := range []string{visitors, tests} {
			if a := w.tusAs(team, "DELETE", at); a.StatusCode != http.StatusNoContent || a.Header.Get("StreamGate-Video") == "" {
				t.Errorf("%s %v %s", a.Status, a.Header, a.Bytes)
			}
		}
		if left := w.uploads.List(); len(left) > 0 {
			t.Errorf("left %+v", left)
		}
	}
	a := w.as([]string{"Tus-Resumable", "1.0.0", "Upload-Length", "5", "Content-Type", "application/offset+octet-stream"}, "POST", link, "movie")
	if a := w.tusAs(admin, "DELETE", uploadOf(a)); a.StatusCode != http.StatusConflict {
		t.Errorf("complete file: %s", a.Status)
	}
}

func TestLinkHasOneUploadAndOneStoredAnswer(t *testing.T) {
	w := open(t, cluster{})
	link := w.linkBy([]string{"Authorization", "Bearer " + token})
	for i, c := range []struct {
		key      string
		replayed bool
	}{{"a", false}, {"a", true}, {"b", false}, {"b", true}, {"a", false}} {
		a := w.tusAs(nil, "POST", link, "Upload-Length", "5", "Idempotency-Key", c.key)
		if a.StatusCode != http.StatusCreated || (a.Header.Get("Idempotent-Replayed") != "") != c.replayed {
			t.Errorf("request %d: %s %v", i, a.Status, a.Header)
		}
		if all := w.uploads.List(); len(all) != 1 || all[0].ID != path.Base(uploadOf(a)) {
			t.Errorf("after request %d: %+v", i, all)
		}
	}
}

func TestLinkOfATestKeyCountsTowardsTheShareOfTestKeys(t *testing.T) {
	w := open(t, cluster{})
	_, test := w.key(`{"name":"test","scopes":["videos:write"],"test":true}`)
	for want, maker := range map[bool][]string{true: test, false: {"Authorization", "Bearer " + token}} {
		u, err := w.uploads.Lookup(path.Base(uploadOf(w.tusAs(nil, "POST", w.linkBy(maker), "Upload-Length", "5"))))
		must(t, err)
		record, err := os.ReadFile(filepath.Dir(u.Path) + ".json")
		must(t, err)
		if strings.Contains(string(record), `"test":true`) != want {
			t.Errorf("made by a test key: %v, record %s", want, record)
		}
	}
}

func TestTestKeysLeaveEventStreamsToTheTeam(t *testing.T) {
	w := open(t, cluster{}) // with two streams
	_, test := w.key(`{"name":"test","scopes":["videos:write"],"test":true}`)
	var made struct{ ID string }
	must(t, json.Unmarshal(w.as(test, "POST", "/v1/videos", `{"title":"Test"}`).Bytes, &made))
	for i, c := range []struct {
		bearer string
		want   int
	}{{test[1], 200}, {test[1], 429}, {"Bearer " + token, 200}} {
		req, err := http.NewRequestWithContext(t.Context(), "GET", fmt.Sprintf("%s/v1/videos/%s/events", w.url, made.ID), nil)
		must(t, err)
		req.Header.Set("Authorization", c.bearer)
		res, err := w.client.Do(req)
		must(t, err)
		defer res.Body.Close()
		if res.StatusCode != c.want {
			t.Errorf("stream %d: %s, want %d", i, res.Status, c.want)
		}
	}
}
