package upgrade

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/ports"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestAnOlderEdgeRefusesAShowUntilItsRecordingIsTranscoded(t *testing.T) {
	was, now := builds(t)
	if was.name == firstRelease {
		t.Skip("release 0.1 cannot replace a file")
	}
	s := start(t, was, now)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	port, err := ports.Reserve()
	must(err)
	defer port.Release()
	s.Configure(t, "origin-1", func(c harness.Settings) { c.Section("origin")["rtmp_addr"] = fmt.Sprint("127.0.0.1:", port.Base) })
	s.run(t, "origin-1", now)
	s.run(t, "edge-2", now)
	s.settle(t)
	show, err := s.NewShow(t.Context(), []byte(`{"public":true}`))
	must(err)
	older, newer, id := s.Edges[0], s.Edges[1], string(show.ID)
	plays := func(edge string) {
		t.Helper()
		wait.Eventually(t, edge+" plays it", func(ctx context.Context) error {
			session, err := s.Open(t, edge, "", id)
			if err != nil {
				return err
			}
			list, err := s.Viewer().Playlist(ctx, session)
			if err == nil {
				_, err = s.Viewer().Play(ctx, session, list.Segments[0])
			}
			return err
		})
	}
	harness.Encoder(t, show.RTMP, harness.Camera("160x90")...)
	plays(newer)
	if _, err := s.Open(t, older, s.Login(t, older, s.season), id); fault.KindOf(err) != fault.NotFound {
		t.Errorf("a session at the older edge: %v", err)
	}
	_, err = s.CallShows(t.Context(), http.MethodPost, "/"+id+":end", nil)
	must(err)
	plays(older)

	// Without the recording as it was sent, the origin can go back.
	must(s.Creator(t).Call(t.Context(), http.MethodPost, "/v1/videos/"+id+":dropPrevious", nil, nil))
	s.Configure(t, "origin-1", func(c harness.Settings) { delete(c.Section("origin"), "rtmp_addr") })
	s.run(t, "origin-1", was)
	must(s.Creator(t).Call(t.Context(), http.MethodGet, "/v1/videos/"+id, nil, nil))
}
