package membership

import (
	"reflect"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/streamgate/streamgate/internal/model"
)

func FuzzNodeMeta(f *testing.F) {
	valid, err := encodeMeta(model.Node{Name: "a", Region: "eu", Roles: []model.Role{model.EdgeRole, model.WatcherRole},
		Incarnation: 7, ActorAddr: "h:1", PeerURL: "https://h:2", PublicURL: "https://h:3", Chains: []model.ChainID{1, 137}})
	if err != nil {
		f.Fatal(err)
	}
	f.Add(valid)
	f.Add([]byte{})
	f.Add([]byte("\x12\x03foo"))
	f.Fuzz(func(t *testing.T, b []byte) {
		n, err := decodeMeta("a", b)
		if err != nil {
			return
		}
		again, err := encodeMeta(n)
		if err != nil {
			return // an unknown field was dropped and the encoding grew
		}
		back, err := decodeMeta("a", again)
		if err != nil || !reflect.DeepEqual(n, back) {
			t.Fatalf("node %+v is %+v after a round trip, error %v", n, back, err)
		}
	})
}

func TestUnknownFieldsOfALaterReleaseAreIgnored(t *testing.T) {
	b, err := encodeMeta(model.Node{Name: "a", Region: "eu", Roles: []model.Role{model.EdgeRole, "archivist"}})
	if err != nil {
		t.Fatal(err)
	}
	b = protowire.AppendString(protowire.AppendTag(b, 1000, protowire.BytesType), "a field of a later release")
	n, err := decodeMeta("a", b)
	if err != nil || n.Region != "eu" || len(n.Roles) != 1 || n.Roles[0] != model.EdgeRole {
		t.Errorf("%+v, %v", n, err)
	}
}

func TestMetadataSaysWhetherANodeTakesViewers(t *testing.T) {
	for _, tc := range []struct {
		busy     int
		draining bool
		takes    bool
	}{{0, false, true}, {99, false, true}, {100, false, false}, {1 << 20, false, false}, {5, true, false}} {
		b, err := encodeMeta(model.Node{Name: "a", PublicURL: "https://h:3", Busy: tc.busy, Draining: tc.draining})
		if err != nil {
			t.Fatal(err)
		}
		n, err := decodeMeta("a", b)
		if err != nil || n.AcceptsViewers() != tc.takes || n.Busy > maxBusy {
			t.Errorf("%+v: decoded %+v, %v", tc, n, err)
		}
	}
}

func TestEdgeAnnouncesThatHTTP3IsOff(t *testing.T) {
	for _, off := range []bool{false, true} {
		b, err := encodeMeta(model.Node{Name: "a", Roles: []model.Role{model.EdgeRole}, Incarnation: 7, ActorAddr: "h:1", NoHTTP3: off})
		if err != nil {
			t.Fatal(err)
		}
		if n, err := decodeMeta("a", b); err != nil || n.NoHTTP3 != off {
			t.Errorf("want %v: %+v, %v", off, n, err)
		}
	}
}

func TestStageOfATrialReachesTheView(t *testing.T) {
	b, err := encodeMeta(model.Node{Name: "a", Trial: model.TrialPassed})
	if err != nil {
		t.Fatal(err)
	}
	n, err := decodeMeta("a", b)
	if err != nil || n.Trial != model.TrialPassed {
		t.Fatalf("stage %q, %v", n.Trial, err)
	}
	if sameNodes([]model.Node{n}, []model.Node{{Name: "a", Trial: model.TrialProven}}) {
		t.Error("a new stage makes no new view")
	}
}
