package origin

import (
	"fmt"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/model"
)

func TestRolloutsKnowStandbysAndUnseenMembers(t *testing.T) {
	edge, both := []model.Role{model.EdgeRole}, []model.Role{model.OriginRole, model.EdgeRole}
	var got []string
	for _, n := range knownNodes([]model.Node{
		{Name: "leader", Roles: both, PeerURL: "https://a"},
		{Name: "standby", PeerURL: "https://b"},
		{Name: "standby-edge", Roles: edge, PeerURL: "https://c"},
		{Name: "edge", Roles: edge, PeerURL: "https://d"},
		{Name: "dns", Roles: []model.Role{model.DNSRole}},
	}, []admission.Node{
		{Name: "standby-edge", Roles: both}, {Name: "edge", Roles: edge}, {Name: "down", Roles: edge},
		{Name: "scaled-in", Roles: edge, Temporary: true}, {Name: "worker", Roles: []model.Role{model.WorkerRole}},
	}) {
		got = append(got, fmt.Sprint(n.Name, n.Roles))
	}
	if want := []string{"leader[origin edge]", "standby[origin]", "standby-edge[origin edge]", "edge[edge]", "dns[dns]", "down[edge]"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
