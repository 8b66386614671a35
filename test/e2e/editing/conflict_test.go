package editing

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	ownGate    = `{"allow":["0x70997970C51812dc3A010C7d01b50e0d17dc79C8"]}`
	othersGate = `{"allow":["0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC"]}`
)

// answer is what the origin says to a request with If-Match.
type answer struct {
	status     int
	etag, body string
}

// sendIf takes a request such as "PUT /v1/sites".
func (s *studio) sendIf(request, body, ifMatch string) answer {
	s.t.Helper()
	method, path, _ := strings.Cut(request, " ")
	r, err := http.NewRequestWithContext(s.t.Context(), method, s.Origin+path, strings.NewReader(body))
	s.must(err)
	r.Header.Set("Authorization", "Bearer "+s.AdminToken)
	r.Header.Set("If-Match", ifMatch)
	if strings.HasPrefix(body, "{") {
		r.Header.Set("Content-Type", "application/json")
	}

	resp, err := s.HTTP().Do(r)
	s.must(err)
	defer resp.Body.Close()
	raw, err := io.ReadAll(resp.Body)
	s.must(err)
	return answer{resp.StatusCode, resp.Header.Get("ETag"), string(raw)}
}

func (s *studio) etag(path string) string {
	s.t.Helper()
	tag := s.sendIf("GET "+path, "", "").etag
	if tag == "" {
		s.t.Fatalf("%s has no ETag", path)
	}
	return tag
}

func (s *studio) saves(request, body, ifMatch string) answer {
	s.t.Helper()
	a := s.sendIf(request, body, ifMatch)
	if a.status >= 300 {
		s.t.Fatalf("%s %s: %d %s", request, body, a.status, a.body)
	}
	return a
}

func (s *studio) conflicts(part, request, body, ifMatch string) {
	s.t.Helper()
	a := s.sendIf(request, body, ifMatch)
	var p fault.Problem
	_ = json.Unmarshal([]byte(a.body), &p) // a write that succeeds may have no body
	if a.status != http.StatusPreconditionFailed || !strings.HasPrefix(p.Field, part) {
		s.t.Errorf("%s %s: %d %.200s, want 412 for %s", request, body, a.status, a.body, part)
	}
}

func cue(text string) string { return "WEBVTT\n\n00:00:03.000 --> 00:00:04.000\n" + text + "\n" }

func TestNoWriteReplacesWhatItsSenderHasNotSeen(t *testing.T) {
	s := start(t)
	id := s.publish(s.withSubtitles(short, subtitles), model.PublicGate)
	video := "/v1/videos/" + id
	track := video + "/captions/" + s.settled(id).Captions[0].ID
	var made model.Series
	s.call(http.MethodPost, "/v1/series", map[string]string{"title": "Knots"}, &made)
	series := "/v1/series/" + string(made.ID)

	// All are read first, so each write also shows that those of other parts do not refuse it.
	edits := []struct{ part, read, write, first, second string }{
		{"title", video, "PATCH " + video, `{"title":"A"}`, `{"title":"B"}`},
		{"description", video + "?fields=description", "PATCH " + video, `{"description":"A"}`, `{"description":"B"}`},
		{"chapters", video, "PUT " + video + "/chapters", "0:00 A\n0:06 A", "0:00 B\n0:06 B"},
		{"captions", track, "PUT " + track, cue("A"), cue("B")},
		{"poster", video, "PUT " + video + "/poster", `{"at_seconds":5}`, `{"at_seconds":6}`},
		{"gate", video + "/gate", "PUT " + video + "/gate", ownGate, othersGate},
		{"offer", video + "/offer", "PUT " + video + "/offer", `{"url":"https://a.example"}`, `{"url":"https://b.example"}`},
		{"sites", video + "/sites", "PUT " + video + "/sites", `{"sites":["https://a.example"]}`, `{"sites":[]}`},
		{"sites", "/v1/sites", "PUT /v1/sites", `{"sites":["https://a.example"]}`, `{"sites":[]}`},
		{"title", series, "PATCH " + series, `{"title":"A"}`, `{"title":"B"}`},
		{"gate", series, "PATCH " + series, `{"gate":` + othersGate + `}`, `{"gate":null}`},
		{"url", series + "/offer", "PATCH " + series + "/offer", `{"url":"https://a.example"}`, `{"url":"https://b.example"}`},
		{"name", "/v1/site", "PATCH /v1/site", `{"name":"A"}`, `{"name":"B"}`},
		{"about", "/v1/site", "PATCH /v1/site", `{"about":"A"}`, `{"about":"B"}`},
	}
	var read []string
	for _, e := range edits {
		read = append(read, s.etag(e.read))
	}
	for i, e := range edits {
		s.saves(e.write, e.first, read[i])
		saved := s.etag(e.read)
		s.conflicts(e.part, e.write, e.second, read[i])
		if s.etag(e.read) != saved {
			t.Errorf("%s: the refused write has changed something", e.write)
		}

		s.saves(e.write, e.first, read[i]) // a retry
		s.saves(e.write, e.second, "")     // a script
		s.saves(e.write, e.first, s.etag(e.read))
	}
	s.conflicts("", "DELETE "+video, "", read[0])
	s.conflicts("", "DELETE "+series, "", read[9])

	// Joining a series as a free episode sets the gate twice, and a series' gate goes to videos with other ETags.
	s.saves("PATCH "+video, fmt.Sprintf(`{"series":%q,"free":true}`, made.ID), s.etag(video))
	s.saves("PATCH "+video, `{"free":false}`, s.etag(video))
	s.saves("PATCH "+series, `{"gate":`+ownGate+`}`, s.etag(series))

	for _, race := range []struct{ path, field string }{{video, "title"}, {series, "title"}, {"/v1/site", "name"}} {
		tag := s.etag(race.path)
		var saved atomic.Int32
		var all sync.WaitGroup
		for i := range 16 {
			all.Go(func() {
				if s.sendIf("PATCH "+race.path, fmt.Sprintf(`{%q:"No. %d"}`, race.field, i), tag).status == http.StatusOK {
					saved.Add(1)
				}
			})
		}
		all.Wait()
		if saved.Load() != 1 {
			t.Errorf("%s: %d of 16 simultaneous writes were saved", race.path, saved.Load())
		}
	}
}

func TestTimesBelongToTheirFile(t *testing.T) {
	s := start(t)
	id := s.publish(s.withSubtitles(short, subtitles), model.PublicGate)
	video := "/v1/videos/" + id
	s.saves("PUT "+video+"/chapters", "0:00 Waiting\n0:06 Knots\n0:10 End", "")
	s.addCaptions(id, "fr", "00:00:05,000 --> 00:00:05,500\nMilieu")
	track := video + "/captions/" + s.settled(id).Captions[1].ID // an uploaded track keeps its id in a trim

	whole := s.etag(video)
	s.saves("POST "+video+":trim", `{"from_seconds":2}`, whole)
	s.conflicts("", "POST "+video+":trim", `{"from_seconds":3}`, whole) // it would cancel the first, or cut its result
	s.settled(id)
	s.conflicts("file", "PATCH "+video, `{"chapters":[{"start":6,"title":"Knots"}]}`, whole)
	s.conflicts("file", "PUT "+track, cue("Late"), whole)
	s.conflicts("file", "POST "+video+"/captions?language=de", cue("Spät"), whole)
	s.conflicts("file", "PUT "+video+"/poster", `{"at_seconds":5}`, whole)
	s.saves("PATCH "+video, `{"title":"No times"}`, whole)

	// An undo would lose corrections of which its sender was not warned.
	for part, correction := range map[string][2]string{
		"captions": {"PUT " + track, cue("Corrected")},
		"chapters": {"PUT " + video + "/chapters", "0:00 Corrected\n0:04 Knots"},
	} {
		unwarned := s.etag(video + "/earlier_files")
		s.saves(correction[0], correction[1], "")
		s.conflicts(part, "POST "+video+":undo", `{}`, unwarned)
	}

	trimmed := s.etag(video + "/earlier_files")
	s.saves("POST "+video+":undo", `{}`, trimmed)
	for _, verb := range []string{":trim", ":clip", ":makeTrailer"} {
		s.conflicts("file", "POST "+video+verb, `{"to_seconds":8}`, trimmed)
	}
	s.conflicts("file", "POST "+video+":replace", `{}`, trimmed)
	s.conflicts("file", "POST "+video+":dropPrevious", `{}`, trimmed)
	if v := s.settled(id); v.Manifest.Duration.Seconds() < 11.9 {
		t.Errorf("the video lasts %v", v.Manifest.Duration)
	}
}
