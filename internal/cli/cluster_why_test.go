package cli

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestWhySaysWhoCouldNotReachTheEdge(t *testing.T) {
	for _, tc := range []struct{ reason, report, want string }{
		{"origin-1: connection refused, since 10:00:00", "connection refused", "origin-1 could not reach the edge's public URL https://e.example: connection refused, since 10:00:00\n" +
			"check that node.public_addresses and edge.public_url are right, and that firewalls and port forwards pass TCP and UDP on that port to edge.addr"},
		{"origin-1: HTTP/3: no answer", "HTTP/3: no answer", "origin-1 could not reach the edge's public URL https://e.example: HTTP/3: no answer\n" +
			"check that firewalls and port forwards pass UDP on that port, or set edge.http3 to false"},
		{"origin-1: failed its trial: wrong bytes", "failed its trial: wrong bytes", "origin-1 found that its release fails the trial: wrong bytes"},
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

func TestWhyWordsDrainsAndWarnings(t *testing.T) {
	var out strings.Builder
	printWhy(&out, clusterNode{Status: &model.NodeStatus{Warnings: []model.NotReady{{Part: "reload-failed", Reason: "a typo"}}},
		Steering: &model.EdgeSteering{State: "draining", Reason: "it is draining"}})
	if want := "new viewers: none, because it is draining\nwarning, reload-failed: a typo\n"; out.String() != want {
		t.Errorf("got %q, want %q", out.String(), want)
	}
}

func TestDrainHelpSaysWhenWaitReturnsAtOnce(t *testing.T) {
	if _, out, _ := call(t, rolloutOrigin(new(string), "none"), "cluster", "drain", "--help"); !strings.Contains(out, "--wait returns at once if no other edge") {
		t.Error(out)
	}
}
