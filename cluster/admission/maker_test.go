package admission_test

import (
	"slices"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/fault"
)

func TestCodeNeedsItsMakerWhenItIsUsed(t *testing.T) {
	t.Parallel()
	var removed atomic.Bool
	o := start(t, secrets(t), "origin-1", func(c *admission.Config) {
		c.Backed = func(i admission.Invitation) bool { return i.By == "member:ada" && !removed.Load() }
	})
	_, single := invite(t, o, admission.Invite{By: "member:ada"})
	_, reusable := invite(t, o, admission.Invite{By: "member:ada", Roles: workers(), Reusable: true})
	b, err := admission.Enter(t.Context(), reusable, machine(t))
	if err != nil {
		t.Fatal(err)
	}
	removed.Store(true)
	for _, code := range []admission.Code{single, reusable} {
		if _, err := admission.Enter(t.Context(), code, machine(t)); fault.KindOf(err) != fault.Forbidden {
			t.Errorf("code of a removed member: %v", err)
		}
	}
	if !slices.ContainsFunc(o.Nodes(), func(n admission.Node) bool { return n.Name == b.Welcome.Name && n.InvitedBy == "member:ada" }) {
		t.Errorf("the node that joined is not listed with its maker: %+v", o.Nodes())
	}
}
