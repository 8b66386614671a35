package challenge

import (
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestOnlyOriginsProveTheirSharedName(t *testing.T) {
	for _, c := range []struct {
		node model.NodeName
		role model.Role
		want bool
	}{{"origin-2", model.OriginRole, true}, {"edge-1", model.EdgeRole, false}, {"origin", model.EdgeRole, false}} {
		n := model.Node{Roles: []model.Role{c.role}}
		if got := mayProve("_acme-challenge.origin.video.test", "video.test", c.node, n.Has); got != c.want {
			t.Errorf("%s %s: %t", c.role, c.node, got)
		}
	}
}
