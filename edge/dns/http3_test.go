package dns

import (
	"strings"
	"testing"

	"github.com/miekg/dns"
)

func TestOnlyEdgesWithHTTP3AreAnnouncedWithIt(t *testing.T) {
	nodes := testNodes()
	for i := range nodes {
		nodes[i].NoHTTP3 = nodes[i].Name == "edge-ams"
	}
	s := seeing(t, &cluster{nodes: nodes, changed: make(chan struct{})}, nil)
	seen := map[bool]bool{}
	for _, name := range []string{"edge-ams.video.test", "watch.video.test"} {
		for _, r := range answerTo(t, s, question(name, dns.TypeHTTPS)).Answer {
			target := r.(*dns.HTTPS).Target
			want := target != "." && !strings.HasPrefix(target, "edge-ams.") // the shared name includes edge-ams
			if seen[want] = true; strings.Contains(r.String(), "h3") != want {
				t.Errorf("want h3 %v: %s", want, r)
			}
		}
	}
	if len(seen) != 2 {
		t.Errorf("want records with and without h3: %v", seen)
	}
}
