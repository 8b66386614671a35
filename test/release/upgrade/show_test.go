package upgrade

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	"github.com/streamgate/streamgate/cluster/placement"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/ports"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestAnOlderEdgeRefusesAShowUntilItsRecordingIsTranscoded(t *testing.T) {
	if !fromBefore(t, "0.4") {
		t.Skip("edges serve shows since release 0.4")
	}
	was, now := builds(t)
	if was.name == firstRelease {
		t.Skip("release 0.1 cannot replace a file")
	}
	s := start(t, was, now)
	s.allowShows(t)
	s.run(t, "origin-1", now)
	s.run(t, "edge-2", now)
	s.settle(t)
	older, newer, id := s.Edges[0], s.Edges[1], s.startShow(t)
	s.awaitPlayback(t, newer, id)
	if _, err := s.Open(t, older, s.Login(t, older, s.season), id); fault.KindOf(err) != fault.NotFound {
		t.Errorf("a session at the older edge: %v", err)
	}
	s.endShow(t, id)
	s.awaitPlayback(t, older, id)

	// Without the recording as it was sent, the origin can go back.
	if err := s.Creator(t).Call(t.Context(), http.MethodPost, "/v1/videos/"+id+":dropPrevious", nil, nil); err != nil {
		t.Fatal(err)
	}
	s.Configure(t, "origin-1", func(c harness.Settings) { delete(c.Section("origin"), "rtmp_addr") })
	s.run(t, "origin-1", was)
	if err := s.Creator(t).Call(t.Context(), http.MethodGet, "/v1/videos/"+id, nil, nil); err != nil {
		t.Fatal(err)
	}
}

func TestBothReleasesServeTheShowsThatEitherReceived(t *testing.T) {
	if fromBefore(t, "0.4") {
		t.Skip("releases before 0.4 have no shows")
	}
	was, now := builds(t)
	s := start(t, was, now)
	s.allowShows(t)
	s.run(t, "edge-2", now)
	s.run(t, "origin-1", was)
	for _, next := range []build{now, was} {
		s.settle(t)
		id := s.startShow(t)
		for _, edge := range s.Edges {
			s.awaitPlayback(t, edge, id)
		}
		s.endShow(t, id)

		// The other release takes over the recording as it was sent.
		s.run(t, "origin-1", next)
		if err := s.Creator(t).Call(t.Context(), http.MethodGet, "/v1/videos/"+id, nil, nil); err != nil {
			t.Fatalf("%s: %v", next.name, err)
		}
		for _, edge := range s.Edges {
			s.awaitPlayback(t, edge, id)
		}
	}
}

func TestAnEdgePlaysAShowWhoseRelayIsOlder(t *testing.T) {
	if fromBefore(t, "0.4") {
		t.Skip("releases before 0.4 have no shows")
	}
	was, now := builds(t)
	s := start(t, was, now)
	s.allowShows(t)
	s.Configure(t, "edge-2", func(c harness.Settings) { c.Section("node")["region"] = "eu-west" })
	s.run(t, "origin-1", now)
	s.run(t, "edge-2", now)
	s.settle(t)

	edges := []model.Node{{Name: "edge-1", Roles: []model.Role{model.EdgeRole}}, {Name: "edge-2", Roles: []model.Role{model.EdgeRole}}}
	var show model.ShowStatus
	wait.Eventually(t, "the older edge ranks first for a new show", func(ctx context.Context) (err error) {
		show, err = s.NewShow(ctx, []byte(`{"public":true}`))
		if first, _ := placement.Owner(edges, model.EdgeRole, string(show.ID)); err == nil && first.Name != "edge-1" {
			err = fmt.Errorf("%s does", first.Name)
		}
		return err
	})
	harness.Encoder(t, show.RTMP, harness.Camera("160x90")...)

	for _, edge := range s.Edges {
		s.awaitPlayback(t, edge, string(show.ID))
		session := s.AwaitPlayback(t, edge, "", string(show.ID))
		for range 4 {
			head, err := s.Viewer().Head(t.Context(), session, viewer.Head{})
			if err == nil {
				err = s.Served(t.Context(), session.URL(viewer.PartFile(head.Next)))
			}
			if err != nil {
				t.Fatalf("%s: %v", edge, err)
			}
		}
	}
}

// allowShows lets the origin accept encoders after its next start. Releases before 0.4 reject the setting.
func (s *site) allowShows(t *testing.T) {
	t.Helper()
	port, err := ports.Reserve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(port.Release)
	s.Configure(t, "origin-1", func(c harness.Settings) { c.Section("origin")["rtmp_addr"] = fmt.Sprint("127.0.0.1:", port.Base) })
}

// startShow creates a public show, starts its encoder, and returns its id.
func (s *site) startShow(t *testing.T) string {
	t.Helper()
	show, err := s.NewShow(t.Context(), []byte(`{"public":true}`))
	if err != nil {
		t.Fatal(err)
	}
	harness.Encoder(t, show.RTMP, harness.Camera("160x90")...)
	return string(show.ID)
}

func (s *site) endShow(t *testing.T, id string) {
	t.Helper()
	if _, err := s.CallShows(t.Context(), http.MethodPost, "/"+id+":end", nil); err != nil {
		t.Fatal(err)
	}
}

// awaitPlayback waits until an edge serves the first segment of a public video.
func (s *site) awaitPlayback(t *testing.T, edge, id string) {
	t.Helper()
	wait.Eventually(t, edge+" plays "+id, func(ctx context.Context) error {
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
