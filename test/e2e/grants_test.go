package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestEdgesRefuseGrantsWhoseKeyOrVideoIsGone(t *testing.T) {
	slow(t)
	demo := own(t)
	b, video := demo.newBrowser(t), "/v1/videos/"+demo.Video
	admin := func(method, path, body string, out any) {
		t.Helper()
		var in any
		if body != "" {
			in = json.RawMessage(body)
		}
		if err := demo.Creator(t).Call(t.Context(), method, path, in, out); err != nil {
			t.Fatal(err)
		}
	}
	await := func(served bool, urls ...string) {
		t.Helper()
		for _, u := range urls {
			wait.Eventually(t, fmt.Sprintf("served is %v", served), func(context.Context) error {
				if status, body := b.send("GET", u); served && status != 200 || !served && (status < 400 || status >= 500) {
					return fmt.Errorf("%d %.200s", status, body)
				}
				return nil
			})
		}
	}

	status, body := b.preview("holder")
	var preview, session struct{ Video, HLS string }
	if err := json.Unmarshal(body, &preview); err != nil || status != 201 {
		t.Fatalf("%d %s, %v", status, body, err)
	}
	edge, _, _ := strings.Cut(preview.HLS, "/play/")
	ofPreview := []string{preview.HLS, edge + "/v1/videos/" + preview.Video, edge + "/embed/" + preview.Video}

	var key struct{ ID, Secret string }
	admin("PUT", video+"/gate", `{"public":true}`, nil)
	admin("PUT", video+"/sites", `{"sites":["https://club.example"]}`, nil)
	admin("POST", "/v1/keys", `{"name":"club","scopes":["viewers:write"],"site":"https://club.example"}`, &key)
	req, err := http.NewRequestWithContext(t.Context(), "POST", demo.Origin+"/v1/viewer_sessions", strings.NewReader(`{"external_id":"u","video":"`+demo.Video+`"}`))
	if err != nil {
		t.Fatal(err)
	}
	req.Header = http.Header{"Authorization": {"Bearer " + key.Secret}, "Content-Type": {"application/json"}}
	resp, err := b.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if err := json.NewDecoder(resp.Body).Decode(&session); err != nil || resp.StatusCode != 201 {
		t.Fatalf("%s, %v", resp.Status, err)
	}
	await(true, session.HLS)
	admin("DELETE", "/v1/keys/"+key.ID, "", nil)
	await(false, session.HLS)

	await(true, ofPreview...)
	admin("DELETE", video, "", nil)
	await(false, ofPreview...)
}
