package cache

import (
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
)

func TestRecentFillsExpireAndHaveALimit(t *testing.T) {
	gauge := prometheus.NewGauge(prometheus.GaugeOpts{})
	r, now := newRecent(10, gauge), time.Unix(1, 0)
	reported := func() int64 {
		var m dto.Metric
		if err := gauge.Write(&m); err != nil {
			t.Fatal(err)
		}
		return int64(m.GetGauge().GetValue())
	}
	r.add("a", make([]byte, 4), now)
	r.add("a", make([]byte, 4), now)
	r.add("b", make([]byte, 6), now.Add(time.Second))
	r.add("too large", make([]byte, 11), now)
	if r.bytes != 10 || reported() != 10 || r.get("a", now) == nil || r.get("b", now) == nil || r.get("too large", now) != nil {
		t.Fatalf("holds %d bytes: %v", r.bytes, r.order)
	}
	r.add("c", make([]byte, 1), now.Add(time.Second))
	if r.bytes != 7 || reported() != 7 || r.get("a", now) != nil || r.get("b", now) == nil {
		t.Fatalf("the oldest was not removed: %d bytes, %v", r.bytes, r.order)
	}
	r.remove("b")
	r.remove("b")
	if r.bytes != 1 || reported() != 1 || r.get("b", now) != nil || r.get("c", now) == nil {
		t.Fatalf("after removing b: %d bytes, %v", r.bytes, r.order)
	}
	if r.get("c", now.Add(time.Second+recentTTL)) != nil || r.bytes != 0 || reported() != 0 || len(r.order) != 0 {
		t.Fatalf("after the TTL: %d bytes, %v", r.bytes, r.order)
	}
}
