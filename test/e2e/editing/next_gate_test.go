package editing

import (
	"encoding/json"
	"net/http"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
)

func TestNoWayToOpenAVideoOpensTheFileThatIsBeingReplaced(t *testing.T) {
	s := start(t)
	tiny := harness.TinyFilm(t)
	newSeries := func(gate string) string {
		var made struct{ ID string }
		s.call(http.MethodPost, "/v1/series", map[string]any{"title": "Knots", "gate": json.RawMessage(gate)}, &made)
		return made.ID
	}
	public := s.write("public.json", model.PublicGate)

	for way, open := range map[string]func(id, series string){
		"gate": func(id, _ string) {
			s.video("set", id, "--series", "")
			s.call(http.MethodPut, "/v1/videos/"+id+"/gate", json.RawMessage(model.PublicGate), nil)
		},
		"gate of the series": func(_, series string) {
			s.must(s.CLI().JSON(t.Context(), nil, "series", "set", series, "--gate", public))
		},
		"move":         func(id, _ string) { s.video("set", id, "--series", newSeries(model.PublicGate)) },
		"free episode": func(id, _ string) { s.video("set", id, "--free") },
		"move as a free episode": func(id, _ string) {
			other := newSeries(`{"allow":["0x2222222222222222222222222222222222222222"]}`)
			s.call(http.MethodPatch, "/v1/videos/"+id, map[string]any{"series": other, "free": true}, nil)
		},
	} {
		id, series := s.publish(tiny, gated), newSeries(gated)
		s.video("set", id, "--series", series)
		var to struct{ Metadata map[string]string }
		s.call(http.MethodPost, "/v1/videos/"+id+":replace", nil, &to)

		open(id, series)
		s.call(http.MethodPatch, "/v1/series/"+series, map[string]string{"title": "More knots"}, nil) // applies its gate again
		if v := s.get(id); string(v.Gate) == model.PublicGate {
			t.Errorf("%s: the old file is public", way)
		}
		if _, err := s.Open(t, s.Edges[0], "", id); err == nil {
			t.Errorf("%s: a stranger may watch the old file", way)
		}

		_, err := s.Creator(t).Upload(t.Context(), tiny, to.Metadata, nil)
		s.must(err)
		s.playlist(id)
	}
}
