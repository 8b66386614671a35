package membership

import (
	"testing"

	"github.com/hashicorp/memberlist"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

func gossipOf(t *testing.T, version string, release uint32) *memberlist.Node {
	t.Helper()
	meta, err := proto.Marshal(&v1.NodeMeta{Version: version, Release: release})
	if err != nil {
		t.Fatal(err)
	}
	return &memberlist.Node{Name: "edge-1", Meta: meta}
}

func TestReleasesBeforeTheMinimumAreKnownByTheirVersions(t *testing.T) {
	for version, want := range map[string]bool{
		"0.1.0":                              true,
		"0.5.0":                              true,
		"v0.5.1":                             true,
		"243422bd2-dirty":                    true,
		"v0.0.0-20261101120000-289a53d4a26c": true,
		"0.6.0":                              false,
		"0.5.0.505.g722f6207":                false,
		"0.5.0.0.dev":                        false,
		"v0.0.0-20270108120000-722f6207b000": false,
		"0.10.0":                             false,
	} {
		if got := isOutdated(gossipOf(t, version, 0).Meta); got != want {
			t.Errorf("%s: outdated %v, want %v", version, got, want)
		}
	}

	own, err := encodeMeta(model.Node{Version: "0.1.0"})
	if err != nil || isOutdated(own) {
		t.Errorf("this release is refused for the version that its builder chose; %v", err)
	}
}

func TestOutdatedNodeIsInNoViewUntilItIsUpgraded(t *testing.T) {
	m := &Members{state: newState(trustAll{}.Excludes)}
	d := delegate{state: m.state, log: zap.NewNop()}
	expect := func(what string, alive int, outdated string) {
		t.Helper()
		if len(m.state.alive()) != alive || len(m.Gone()) != 1-alive || m.Outdated()["edge-1"] != outdated {
			t.Errorf("%s: alive %v, outdated %v", what, m.state.alive(), m.Outdated())
		}
	}

	d.NotifyJoin(gossipOf(t, "0.5.0", 0))
	expect("old", 0, "0.5.0")
	d.NotifyUpdate(gossipOf(t, "0.6.0", 0))
	expect("upgraded", 1, "")
	d.NotifyUpdate(gossipOf(t, "0.5.0", 0))
	expect("downgraded", 0, "0.5.0")
	m.state.remove("edge-1", "")
	expect("stopped", 0, "")
}
