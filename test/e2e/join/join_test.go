package join

import (
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// firstViewer is how soon after `join` a viewer must be served.
const firstViewer = 30 * time.Second

// alice is a well-known wallet of test chains.
var alice = harness.Wallet{Name: "alice", Address: "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266", Key: "0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80"}

func TestRegionJoinsWithOneCommand(t *testing.T) {
	tier.Slow(t)
	origin, c := found(t)
	public, listed := origin.publish(`{"public":true}`), origin.publish(`{"any":[{"allow":["`+alice.Address+`"]}]}`)

	code := origin.invite("--roles", "edge", "--region", "us-east")
	edge := newMachine(t)
	began := time.Now()
	edge.start(edge.here(append(code, "--serve")...)...)
	wait.Eventually(t, "the new edge serves a viewer", watch(c, edge, "", public))
	took := time.Since(began)
	t.Logf("first viewer %.1f s after join", took.Seconds())
	tier.Within(t, "serving the first viewer", took, firstViewer)
	if err := watch(c, edge, c.Login(t, edge.edgeURL(), alice), listed)(t.Context()); err != nil {
		t.Errorf("a listed wallet: %v", err)
	}

	// The code is used up, and the name is taken.
	late := newMachine(t)
	join := func(code []string, args ...string) string {
		_, errs, err := late.run(late.here(append(code, args...)...)...)
		if err == nil {
			t.Errorf("join %v succeeded", args)
		}
		return errs
	}
	if says := join(code); !strings.Contains(says, "already used, by edge-1") {
		t.Errorf("used code: %s", says)
	}
	code = origin.invite()
	if says := join(code, "--name", "edge-1"); !strings.Contains(says, `named "edge-1" is in the cluster`) {
		t.Errorf("name in use: %s", says)
	}

	// Viewers of the second edge can continue at the first, whose files nobody has changed.
	late.start(late.here(append(code, "--region", "ap-south", "--serve")...)...)
	wait.Eventually(t, "the second edge serves a viewer", watch(c, late, "", public))
	token := c.Login(t, late.edgeURL(), alice)
	wait.Eventually(t, "the first edge accepts a login at the second", watch(c, edge, token, listed))
	if out := origin.must("cluster", "members"); !strings.Contains(out, "edge-2") || !strings.Contains(out, "ap-south") {
		t.Errorf("members:\n%s", out)
	}
}
