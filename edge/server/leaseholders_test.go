package server

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// leasedElsewhere knows an edge for the video "rare", whose ticket has the same name.
type leasedElsewhere struct{}

func (leasedElsewhere) Any() bool                          { return true }
func (l leasedElsewhere) OfTicket(t model.Ticket) []string { return l.Of(model.VideoID(t)) }

func (leasedElsewhere) Of(video model.VideoID) []string {
	return map[model.VideoID][]string{"rare": {"https://holder.example"}}[video]
}

// streamRecorder accepts the deadlines that an event stream sets.
type streamRecorder struct{ *httptest.ResponseRecorder }

func (streamRecorder) SetWriteDeadline(time.Time) error { return nil }

func TestViewersAreReferredToTheEdgeWithTheLease(t *testing.T) {
	s, _ := withSegment(t, func(_ *Config, p *Parts) { p.Leaseholders = leasedElsewhere{} })
	const site = "https://blog.example"

	for request, status := range map[string]int{
		"GET /play/rare/key/3":                  http.StatusTemporaryRedirect,
		"GET /v1/videos/rare":                   http.StatusTemporaryRedirect,
		"GET /embed/rare":                       http.StatusTemporaryRedirect,
		"GET /v1/sessions/s/events?ticket=rare": http.StatusOK,
		"GET /v1/sessions/s?ticket=rare":        http.StatusServiceUnavailable,
		"POST /v1/videos/rare/sessions":         http.StatusServiceUnavailable,
	} {
		method, path, _ := strings.Cut(request, " ")
		w, r := httptest.NewRecorder(), httptest.NewRequest(method, "https://edge.example"+path, nil)
		r.Header.Set("Origin", site)
		s.handler.ServeHTTP(streamRecorder{w}, r)

		named := strings.Contains(w.Header().Get("Location")+w.Body.String(), "https://holder.example")
		if w.Code != status || !named || w.Header().Get("Access-Control-Allow-Origin") != site {
			t.Errorf("%s: %d %v %s", request, w.Code, w.Header(), w.Body)
		}
	}

	if got := get(s, "/play/the-ticket/720p/0.m4s"); got.Code != http.StatusOK {
		t.Errorf("a video that this edge has leased: %d", got.Code)
	}
}
