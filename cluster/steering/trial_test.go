package steering

import (
	"net/netip"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/model"
)

// reported is a cluster with one edge, and a note of the node "origin" on each topic.
type reported struct {
	edge  model.Node
	notes map[string][]Observation
}

func (r reported) View() *membership.View        { return &membership.View{Nodes: []model.Node{r.edge}} }
func (r reported) Changed() <-chan struct{}      { return nil }
func (r reported) NotesChanged() <-chan struct{} { return nil }
func (r reported) Notes(topic string) map[model.NodeName][]byte {
	if topic == TrialTopic { // another observer has no complaint
		return map[model.NodeName][]byte{"dns": nil, "origin": Encode(r.notes[topic], false, membership.MaxNoteBytes)}
	}
	return map[model.NodeName][]byte{"origin": Encode(r.notes[topic], false, membership.MaxNoteBytes)}
}

func TestStateSaysWhyAnEdgeIsOutOfService(t *testing.T) {
	note := func(topic string, incarnation uint64, reason string) map[string][]Observation {
		return map[string][]Observation{topic: {{Edge: "edge", Incarnation: incarnation, Down: true, Reason: reason}}}
	}
	for name, c := range map[string]struct {
		stage model.TrialStage
		notes map[string][]Observation
		want  State
		says  string
	}{
		"on trial":               {model.TrialWaiting, nil, Draining, "its new release is on trial"},
		"failed by its own word": {model.TrialFailed, nil, Down, "its release has failed its trial"},
		"failed by one observer": {model.TrialPassed, note(TrialTopic, 7, "wrong bytes"), Down, "origin: failed its trial: wrong bytes,"},
		"restarted since":        {model.TrialProven, note(TrialTopic, 6, "wrong bytes"), Up, ""},
		"unreachable":            {model.TrialProven, note(Topic, 7, "connection refused"), Down, "origin: connection refused at 192.0.2.1:8443 and [2001:db8::1]:8443,"},
		"not ready":              {model.TrialProven, note(Topic, 7, "not ready: disk-full"), Down, "origin: not ready: disk-full,"},
	} {
		edge := model.Node{Name: "edge", Roles: []model.Role{model.EdgeRole}, Incarnation: 7, Weight: 100, PublicURL: "https://edge.example:8443",
			Public: []netip.Addr{netip.MustParseAddr("192.0.2.1"), netip.MustParseAddr("2001:db8::1")}, Trial: c.stage, Draining: !c.stage.InService()}
		s := NewRanker(reported{edge, c.notes}).Snapshot()
		if got := s.States()[0]; got.State != c.want || !strings.HasPrefix(got.Reason, c.says) {
			t.Errorf("%s: %s: %s", name, got.State, got.Reason)
		}
		if (len(s.InService()) == 1) != (c.want == Up) || s.Rank(Viewer{})[0].Reachable == (c.want == Down) {
			t.Errorf("%s: in service %v, ranked %+v", name, s.InService(), s.Rank(Viewer{}))
		}
	}
}
