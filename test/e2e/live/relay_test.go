package live

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/cluster/placement"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const sentToEdges = "streamgate_peer_sent_bytes_total"

// withEdges adds edges to the region of the first.
func withEdges(more int) func(*stage) {
	return func(s *stage) {
		for i := range more {
			s.add(fmt.Sprint("edge-", i+2), model.EdgeRole)
		}
	}
}

// edgesFor lists the edges, the relay of a show first.
func (s *stage) edgesFor(show model.VideoID) (ranked []*harness.Node) {
	var all []model.Node
	for _, n := range s.Nodes {
		all = append(all, model.Node{Name: model.NodeName(n.Name), Roles: n.Config.Roles})
	}
	for _, n := range placement.Ranked(all, model.EdgeRole, string(show)) {
		ranked = append(ranked, s.Node(string(n.Name)))
	}
	return ranked
}

func (s *stage) sentBy(edges ...*harness.Node) float64 {
	sent, err := harness.Sum(s.t.Context(), edges, sentToEdges)
	noError(s.t, err)
	return sent
}

// follower fetches every part of a show in order, as a player does.
type follower struct {
	*stage
	session harness.Session
	head    viewer.Head
}

// play fails if a part is left out or refused, or the playlist shrinks.
func (f *follower) play(parts int) {
	f.t.Helper()
	for last := f.head.Next + parts; f.head.Next < last; {
		list, err := f.Viewer().List(f.t.Context(), f.session, f.head)
		noError(f.t, err)
		if list.Next < f.head.Next || !slices.ContainsFunc(list.Parts, func(p viewer.Part) bool { return p.ID == f.head.Next }) {
			f.t.Fatalf("after part %d, the playlist has %+v", f.head.Next-1, list)
		}

		for id := f.head.Next; id < list.Next; id++ {
			noError(f.t, f.Served(f.t.Context(), f.session.URL(viewer.PartFile(id))))
		}
		f.head = list.Head
	}
}

// playUntilRelayedBy plays until an edge has sent more.
func (f *follower) playUntilRelayedBy(relay *harness.Node) {
	f.t.Helper()
	before := f.sentBy(relay)
	wait.Until(f.t, relay.Name+" relays the show", func() bool {
		f.play(2)
		return f.sentBy(relay) > before
	})
}

func TestAShowOutlastsEachOfItsRelays(t *testing.T) {
	s := newStage(t, withEdges(3))
	edges := s.edgesFor(s.show.ID)
	s.edge = edges[3]
	s.send(tiny)

	f := &follower{stage: s, session: s.open("")}
	wait.Eventually(t, "a part is announced", func(ctx context.Context) (err error) {
		f.head, err = s.Viewer().Head(ctx, f.session, viewer.Head{})
		return err
	})
	f.playUntilRelayedBy(edges[0])

	noError(t, edges[0].Freeze())
	f.playUntilRelayedBy(edges[1])
	edges[0].Kill()
	edges[1].Kill()
	f.playUntilRelayedBy(edges[2])
	noError(t, edges[2].Stop())
	f.play(8)

	// The edge has changed to a stream with bytes, and changes back.
	noError(t, edges[0].Start(), edges[0].AwaitReady(t.Context()))
	f.playUntilRelayedBy(edges[0])
	s.recordingIsWhole(f.session)
}

func TestARehearsalPassesNoOtherEdge(t *testing.T) {
	s := newStage(t, withEdges(2)).create("--rehearse")
	s.send(tiny)
	s.rehearses(2)

	for _, edge := range s.Edges {
		team, session, err := s.Preview(t.Context(), edge, s.show.ID)
		noError(t, err)
		head, err := team.Patient().Head(t.Context(), session, viewer.Head{})
		noError(t, err)
		list, err := team.Playlist(t.Context(), session)
		noError(t, err, team.Served(t.Context(), session.URL(viewer.PartFile(head.Next))))
		_, err = team.Play(t.Context(), session, list.Segments[0])
		noError(t, err)
	}

	if sent := s.sentBy(s.edgesFor(s.show.ID)...); sent > 0 {
		t.Errorf("edges have sent each other %v bytes", sent)
	}
}
