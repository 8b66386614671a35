package origin

import (
	"net/netip"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestRemovedNameServersRecordsAreListed(t *testing.T) {
	const ns = "v.example. NS dns-2.v.example.; "
	for want, public := range map[string][]netip.Addr{
		ns + "dns-2.v.example. A 203.0.113.5; dns-2.v.example. AAAA 2001:db8::5": {netip.MustParseAddr("203.0.113.5"), netip.MustParseAddr("2001:db8::5")},
		ns + "dns-2.v.example. A; dns-2.v.example. AAAA":                         nil,
	} {
		if got := strings.Join(delegation(model.Node{Name: "dns-2", Public: public}, "v.example"), "; "); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
