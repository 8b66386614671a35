package playback

import (
	"net/http/httptest"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"

	"github.com/streamgate/streamgate/edge/content/cache"
)

func TestCacheHitsOfEveryKindAreCounted(t *testing.T) {
	for kind := range objectKinds {
		m := NewMetrics(prometheus.NewRegistry())
		m.request(httptest.NewRequest("GET", "/", nil), kind, string(cache.Hit))
		if n := testutil.ToFloat64(m.requests.WithLabelValues(protocols[0], kind.String(), string(cache.Hit))); n != 1 {
			t.Errorf("%s: %v hits", kind.route(), n)
		}
	}
}
