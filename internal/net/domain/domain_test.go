package domain_test

import (
	"testing"

	"github.com/streamgate/streamgate/internal/net/domain"
)

func TestPatternCoversOneLabelOfItsZone(t *testing.T) {
	t.Parallel()
	listed := []string{"*.video.example", "watch.other.example:8443"}
	more := func() []string { return []string{"203.0.113.7:8443"} }
	for host, want := range map[string]bool{
		"watch.video.example": true, "edge-1.video.example:8443": true, "watch.other.example:8443": true, "203.0.113.7:8443": true,
		"video.example": false, "a.b.video.example": false, "evilvideo.example": false, ".video.example": false, "watch.video.example.evil": false,
		"evil.example/.video.example": false, "evil@x.video.example": false, "edge-1.video.example:": false, "edge-1.video.example:x": false,
		"edge-1.video.example:8443:1": false, "edge-1.video.example:0": false, "edge-1.video.example:99999": false, "WATCH.video.example": false,
		"watch.other.example": false, "x.watch.other.example:8443": false, "203.0.113.7": false, "*.video.example": false, "": false,
	} {
		if got := domain.In(host, listed, more); got != want {
			t.Errorf("%q: %v", host, got)
		}
		if got := domain.Page("https://"+host, listed, more); got != want {
			t.Errorf("page of %q: %v", host, got)
		}
		if domain.Page("http://"+host, listed, more) {
			t.Errorf("page of %q without TLS is accepted", host)
		}
	}
	if domain.In("x", nil, nil) || domain.In("x.", []string{"*."}, nil) {
		t.Error("an empty list accepts a host")
	}
}
