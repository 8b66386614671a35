package doctor

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
)

func TestLoginDomainThatIsAURLIsAWarning(t *testing.T) {
	got := checkLoginDomains([]string{"*.example.org", "https://localhost:8443/"})
	if len(got) != 1 || !got[0].Warning || !strings.Contains(got[0].Says, `write "localhost:8443"`) {
		t.Errorf("%+v", got)
	}
}

func TestEdgeAddressesAreChecked(t *testing.T) {
	for _, tc := range []struct{ public, domain, segments, fix string }{
		{"https://Example.org:443/", "example.org", "https://segments", ""},
		{"https://edge-1.video.example:8443", "*.video.example", "https://cdn.example/my-segments", ""},
		{"https://localhost:8443", "localhost", "", `add "localhost:8443"`},
		{"https://example.org", "example.org:443", "", `add "example.org"`},
		{"https://edge-1.video.example", "video.example", "", `add "*.video.example"`},
		{"https://a.b.video.example", "*.video.example", "", `add "a.b.video.example"`},
		{"https://example.org", "example.org", "https://cdn.example/segments/", "remove /segments"},
	} {
		got := checkEdgeAddresses(conf.Config{Cluster: conf.Cluster{Zone: "video.example"},
			Edge: conf.Edge{PublicURL: tc.public, Domains: []string{tc.domain}, SegmentURL: tc.segments}})
		if tc.fix == "" && len(got) != 0 || tc.fix != "" && (len(got) != 1 || !got[0].Warning || !strings.Contains(got[0].Fix, tc.fix)) {
			t.Errorf("%+v: %+v", tc, got)
		}
	}
}
