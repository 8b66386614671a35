package admission_test

import (
	"net"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/cluster/admission"
)

func TestRestartedOriginExpectsAndCallsItsNodesUntilTheyAreRemoved(t *testing.T) {
	dir := secrets(t)
	o := start(t, dir, "origin-1")
	if err := admission.NewRenewer(edge(t, o, true)).Fetch(t.Context(), false); err != nil {
		t.Fatal(err)
	}
	want := func(when string, expected int, called ...string) {
		t.Helper()
		if got := o.GossipAddrs(); !slices.Equal(got, called) || len(o.Expected()) != expected {
			t.Errorf("%s: it calls %v and expects %v", when, got, o.Expected())
		}
	}

	_, port, _ := net.SplitHostPort(o.addr)
	want("as release 0.5 has stored it", 0, "127.0.0.1:"+port)

	if err := o.NoteGossipAddr("edge-1", "198.51.100.2:7946"); err != nil {
		t.Fatal(err)
	}
	o.stop()
	o = start(t, dir, "origin-1")
	want("after a restart", 1, "198.51.100.2:7946")

	o.cluster.set(func() { o.cluster.removed["edge-1"] = time.Now().Add(time.Minute) })
	want("after the removal", 0)
}

func TestOriginKnowsWhoseCertificateHasExpired(t *testing.T) {
	for life, want := range map[time.Duration]bool{time.Hour: false, -time.Minute: true} {
		o := start(t, secrets(t), "origin-1", func(c *admission.Config) { c.Life = life })
		if err := admission.NewRenewer(edge(t, o, true)).Fetch(t.Context(), false); err != nil {
			t.Fatal(err)
		}

		if at, got := o.Expired("edge-1"); got != want {
			t.Errorf("with a life of %v, it expires at %v: expired is %v", life, at, got)
		}
	}
}

func TestNodeAsksAnOriginAtTheAddressInTheView(t *testing.T) {
	o := start(t, secrets(t), "origin-1")
	cfg := edge(t, o, false)
	cfg.Origins = []string{"127.0.0.1:1"}
	cfg.Live = func() []string { return []string{o.addr} }

	cfg.IsAlone = true
	if err := admission.NewRenewer(cfg).Fetch(t.Context(), false); err == nil {
		t.Error("a node that is alone has asked an origin")
	}

	cfg.IsAlone = false
	if err := admission.NewRenewer(cfg).Fetch(t.Context(), false); err != nil {
		t.Fatal(err)
	}
	if got := admission.NewRenewer(cfg).OriginAddresses(); !slices.Equal(got, []string{o.addr}) {
		t.Errorf("after a restart, the node knows %v", got)
	}
}
