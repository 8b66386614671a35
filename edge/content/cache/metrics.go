package cache

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// Metrics show whether the cache saves requests to other nodes, and how fills end.
type Metrics struct {
	lookups     *prometheus.CounterVec
	hit         prometheus.Counter // for look-ups on the hot path, without a search by label
	fills       *prometheus.CounterVec
	fillSeconds *prometheus.HistogramVec
	fillBytes   prometheus.Counter
	evicted     *prometheus.CounterVec
	memoryBytes prometheus.Gauge
	recentBytes prometheus.Gauge
	diskBytes   prometheus.Gauge
	degraded    *prometheus.GaugeVec
	dropped     prometheus.Counter
	corrupt     prometheus.Counter
	rebuilt     prometheus.Counter
}

// NewMetrics registers the cache's metrics with reg.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{
		lookups: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_cache_lookups_total",
			Help: "Look-ups by outcome: hit (in memory), disk (started a fill from disk), miss (started a fill from another node), collapsed (joined a fill)."}, []string{"outcome"}),
		fills: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_cache_fills_total",
			Help: "Fills by source (disk; node: another edge or an origin) and outcome (ok, abandoned because nobody waited, or the kind of failure)."}, []string{"source", "outcome"}),
		fillSeconds: prometheus.NewHistogramVec(prometheus.HistogramOpts{Name: "streamgate_cache_fill_seconds",
			Help: "Duration of a fill.", Buckets: prometheus.ExponentialBuckets(0.001, 2, 14)}, []string{"source"}),
		fillBytes: prometheus.NewCounter(prometheus.CounterOpts{Name: "streamgate_cache_fill_bytes_total", Help: "Bytes filled."}),
		evicted: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_cache_evictions_total",
			Help: "Blobs (memory) and blocks (disk) removed to stay within the limit."}, []string{"source"}),
		memoryBytes: prometheus.NewGauge(prometheus.GaugeOpts{Name: "streamgate_cache_memory_bytes", Help: "Bytes in memory that were requested frequently or recently."}),
		recentBytes: prometheus.NewGauge(prometheus.GaugeOpts{Name: "streamgate_cache_landed_bytes",
			Help: "Bytes of recent fills, kept for late readers. Bytes that streamgate_cache_memory_bytes also counts are stored only once."}),
		diskBytes: prometheus.NewGauge(prometheus.GaugeOpts{Name: "streamgate_cache_disk_bytes", Help: "Bytes on disk."}),
		degraded: prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_cache_disk_degraded",
			Help: "1 while the cache does not use its disk, by reason: full, slow, failing."}, []string{"reason"}),
		dropped: prometheus.NewCounter(prometheus.CounterOpts{Name: "streamgate_cache_disk_dropped_total",
			Help: "Segments not written to disk because it was degraded or too slow."}),
		corrupt: prometheus.NewCounter(prometheus.CounterOpts{Name: "streamgate_cache_disk_corrupt_total",
			Help: "Blocks on disk that were unreadable or did not match their hash; they were fetched again."}),
		rebuilt: prometheus.NewCounter(prometheus.CounterOpts{Name: "streamgate_cache_disk_rebuilt_total",
			Help: "Parts of the cache on disk that were deleted because they were unreadable."}),
	}
	m.hit = m.lookups.WithLabelValues(string(Hit))
	reg.MustRegister(m.lookups, m.fills, m.fillSeconds, m.fillBytes, m.evicted, m.memoryBytes, m.recentBytes, m.diskBytes, m.degraded, m.dropped, m.corrupt, m.rebuilt)
	return m
}

func (m *Metrics) lookup(o Outcome) { m.lookups.WithLabelValues(string(o)).Inc() }

func (m *Metrics) filled(outcome string, fromDisk bool, took time.Duration, n int) {
	source := "node"
	if fromDisk {
		source = "disk"
	}
	m.fills.WithLabelValues(source, outcome).Inc()
	m.fillSeconds.WithLabelValues(source).Observe(took.Seconds())
	if outcome == "ok" {
		m.fillBytes.Add(float64(n))
	}
}
