package upgrade

import (
	"bytes"
	"fmt"
	"net/http"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
)

func TestEdgesOfBothReleasesPlayWhatEitherOriginMade(t *testing.T) {
	was, now := builds(t)
	s := start(t, was, now)
	s.run(t, "edge-2", now)

	for _, next := range []build{now, was} {
		s.settle(t)
		show, err := s.NewShow(t.Context(), []byte(`{"public":true}`))
		must(t, err)
		encoder := harness.Encoder(t, show.RTMP, harness.Camera("160x90")...)
		for _, edge := range s.Edges {
			s.AwaitPlayback(t, edge, "", string(show.ID))
		}
		_, err = s.CallShows(t.Context(), http.MethodPost, "/"+string(show.ID)+":end", nil)
		must(t, err)
		encoder.Kill()

		av1 := s.PublishAV1(t, harness.TinyFilm(t))
		traced := s.VideoCommand(t, "upload", harness.TinyFilm(t), "--trace", "--wait")
		s.gate(t, traced, fmt.Sprintf(`{"allow":[%q]}`, s.guest.Address))
		s.VideoCommand(t, "publish", traced)
		s.PlayAV1(t, s.Edges[0], "", av1)

		s.run(t, "origin-1", next)
		for _, edge := range s.Edges {
			s.AwaitPlayback(t, edge, "", string(show.ID))
			s.PlayAV1(t, edge, "", av1)
		}
		s.checkSameVariant(t, s.AwaitSession(t, s.guest, traced))
	}
}

// checkSameVariant verifies that both edges play a watermarked video, with the key of the same variant.
func (s *site) checkSameVariant(t *testing.T, session harness.Session) {
	t.Helper()
	var keys [][]byte
	for _, edge := range s.Edges {
		must(t, s.PlayFirst(t.Context(), session.At(edge)))
		key, err := s.Viewer().Fetch(t.Context(), session.At(edge).URL("key/0"))
		must(t, err)
		keys = append(keys, key)
	}

	if !bytes.Equal(keys[0], keys[1]) {
		t.Error("the edges give one viewer different keys")
	}
}
