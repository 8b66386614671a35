package api_test

import (
	"bufio"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// follow opens an event stream and returns a scanner of its lines.
func (w *origin) follow(path string) (*bufio.Scanner, *http.Response) {
	w.t.Helper()
	req, err := http.NewRequestWithContext(w.t.Context(), "GET", w.url+path, nil)
	must(w.t, err)
	req.Header.Set("Authorization", "Bearer "+token)
	res, err := w.client.Do(req)
	must(w.t, err)
	w.t.Cleanup(func() { _ = res.Body.Close() })
	return bufio.NewScanner(res.Body), res
}

// event reads up to the next event of this name and returns its data.
func event(t *testing.T, s *bufio.Scanner, name string) string {
	t.Helper()
	for s.Scan() {
		if s.Text() == "event: "+name && s.Scan() {
			return strings.TrimPrefix(s.Text(), "data: ")
		}
	}
	t.Fatalf("the stream ended before %q: %v", name, s.Err())
	return ""
}

func TestProgressIsPushedUntilTheServerStops(t *testing.T) {
	w := open(t, cluster{})
	w.want(201, nil, "POST", "/v1/videos", `{"title":"x"}`)
	s, res := w.follow("/v1/videos/made1/events")
	if ct := res.Header.Get("Content-Type"); ct != "text/event-stream" {
		t.Errorf("%s %s", res.Status, ct)
	}
	event(t, s, "ping") // at once
	w.videos.progress <- model.Progress{Video: "made1", State: model.Transcoding, Stage: "transcode", Percent: 40, ETA: 3 * time.Second}
	if got := event(t, s, "progress"); got != `{"video":"made1","state":"transcoding","stage":"transcode","percent":40,"eta_seconds":3}` {
		t.Error(got)
	}
	second, _ := w.follow("/v1/videos/made1/events")
	event(t, second, "ping")
	if a := w.do("GET", "/v1/videos/made1/events", ""); a.StatusCode != 429 {
		t.Errorf("third stream: %s", a.Status)
	}
	w.stop() // hangs if the streams do not end
	for s.Scan() {
	}
	if err := s.Err(); err != nil {
		t.Errorf("the stream was cut, not ended: %v", err)
	}
}
