package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// awaitStranger waits until somebody without a login gets a status for a session of each video.
func (s *school) awaitStranger(status int, videos ...string) {
	s.t.Helper()
	for _, id := range videos {
		wait.Eventually(s.t, fmt.Sprintf("a stranger gets %d for %s", status, id), func(ctx context.Context) error {
			return s.Viewer().Call(ctx, http.MethodPost, s.Edges[0]+"/v1/videos/"+id+"/sessions", "", nil, status, nil)
		})
	}
}

func TestFreeEpisodeOpensNoOther(t *testing.T) {
	tier.Slow(t)
	s := &school{site: newSite(t, harness.Demo(t)), t: t, ids: map[string]string{}}
	course := s.Passes(t, "create", "Course")
	s.AwaitPasses(t, "done", "list")
	hasCourse := s.rule("erc721", course)
	trailer, lesson := s.publish("Trailer", hasCourse), s.publish("Lesson", hasCourse)
	var series struct{ ID string }
	s.call(http.MethodPost, "/v1/series", map[string]any{"title": "Yoga", "gate": json.RawMessage(hasCourse)}, &series)
	edit := func(id string, change map[string]any) (out struct{ Free bool }) {
		s.call(http.MethodPatch, "/v1/videos/"+id, change, &out)
		return out
	}
	setSeriesGate := func(gate string) {
		s.call(http.MethodPatch, "/v1/series/"+series.ID, map[string]any{"gate": json.RawMessage(gate)}, nil)
	}
	if !edit(trailer, map[string]any{"series": series.ID, "free": true}).Free {
		t.Error("the trailer is not free")
	}
	edit(lesson, map[string]any{"series": series.ID})
	s.awaitStranger(http.StatusCreated, trailer)
	s.awaitStranger(http.StatusUnauthorized, lesson)
	var compared struct{ Opened, Published int }
	s.call(http.MethodPost, "/v1/gates:compare", map[string]any{"series": series.ID, "gate": map[string]bool{"public": true}}, &compared)
	if compared.Opened != 1 || compared.Published != 1 {
		t.Errorf("a public series would open %+v", compared)
	}

	// The trailer keeps its place in a holder's course.
	holder := harness.NewPasskey()
	s.claim(course, holder.Address, 0)
	s.awaitLibrary(s.LoginAs(t, s.Edges[0], holder), "Course", "Yoga: Trailer", "Yoga: Lesson")

	// A free weekend ends for the lesson, and not for the trailer.
	setSeriesGate(`{"public":true}`)
	s.awaitStranger(http.StatusCreated, trailer, lesson)
	setSeriesGate(hasCourse)
	s.awaitStranger(http.StatusUnauthorized, lesson)
	if !edit(trailer, map[string]any{"series": series.ID}).Free {
		t.Error("the trailer is not free after a new gate of its series")
	}
	s.awaitStranger(http.StatusCreated, trailer)

	edit(trailer, map[string]any{"free": false})
	s.awaitStranger(http.StatusUnauthorized, trailer, lesson)

	// Being free in one series does not open a video in another.
	var other struct{ ID string }
	s.call(http.MethodPost, "/v1/series", map[string]any{"title": "Pilates", "gate": json.RawMessage(hasCourse)}, &other)
	edit(trailer, map[string]any{"free": true})
	s.awaitStranger(http.StatusCreated, trailer)
	edit(trailer, map[string]any{"series": other.ID})
	s.awaitStranger(http.StatusUnauthorized, trailer)
}
