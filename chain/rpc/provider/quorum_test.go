package provider

import (
	"testing"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
)

func TestHeadAnnouncedByOneOfTwoIsPassedOnByHashOnly(t *testing.T) {
	var passed []rpc.Header
	listener := announceAgreed(func(h rpc.Header) { passed = append(passed, h) })
	a, b := listener(member{endpoint: &endpoint{}}), listener(member{endpoint: &endpoint{}})
	one := rpc.Header{Number: 1, Hash: model.Hash{1}, Parent: model.Hash{9}}
	forged := rpc.Header{Number: 1, Hash: model.Hash{1}, Parent: model.Hash{8}}
	two := rpc.Header{Number: 2, Hash: model.Hash{2}, Parent: model.Hash{1}}
	for _, step := range []struct {
		announce func(rpc.Header)
		head     rpc.Header
		agreed   bool
	}{
		{a, one, false}, {b, forged, false}, {b, one, true}, {a, two, false}, {b, two, true},
	} {
		step.announce(step.head)
		want := rpc.Header{Hash: step.head.Hash}
		if step.agreed {
			want = step.head
		}
		if got := passed[len(passed)-1]; !sameHeader(got, want) {
			t.Errorf("after %d announcements: %+v, want %+v", len(passed), got, want)
		}
	}
}
