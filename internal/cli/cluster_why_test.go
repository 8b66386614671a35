package cli

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestWhySaysWhoCouldNotReachTheEdge(t *testing.T) {
	for _, tc := range []struct{ reason, report, want string }{
		{"origin-1: connection refused, since 10:00:00", "connection refused", "origin-1 could not reach the edge's public URL https://e.example: connection refused, since 10:00:00"},
		{"origin-1: not ready: disk", "not ready: disk", "origin-1 checked the edge's public URL https://e.example: not ready: disk"},
		{"it is draining", "connection refused", "it is draining"},
	} {
		var out strings.Builder
		printWhy(&out, clusterNode{Node: model.Node{PublicURL: "https://e.example"}, Status: &model.NodeStatus{},
			Steering: &model.EdgeSteering{State: "down", Reason: tc.reason, Reports: []model.EdgeReport{{Node: "origin-1", Reason: tc.report}}}})
		if want := "new viewers: down: " + tc.want + "\n"; out.String() != want {
			t.Errorf("got %q, want %q", out.String(), want)
		}
	}
}
