package backup

import "github.com/prometheus/client_golang/prometheus"

// Metrics of the backups of an origin.
type Metrics struct {
	last  prometheus.Gauge
	every prometheus.Gauge
	runs  *prometheus.CounterVec
	sent  prometheus.Counter
}

// NewMetrics registers the metrics of backups with reg.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{
		last: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "streamgate_backup_last_success_timestamp_seconds", Help: "When the last complete backup ended, in seconds since 1970; 0 without any."}),
		every: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "streamgate_backup_interval_seconds", Help: "Interval between scheduled backups, 0 if none are scheduled."}),
		runs: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_backup_runs_total", Help: "Backups by outcome: ok, failed."}, []string{"outcome"}),
		sent: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "streamgate_backup_sent_bytes_total", Help: "Bytes uploaded to the backup destination."}),
	}
	reg.MustRegister(m.last, m.every, m.runs, m.sent)
	return m
}

// run counts a backup. Done is nil if it is incomplete.
func (m *Metrics) run(err error, done *Summary) {
	outcome := "ok"
	if err != nil {
		outcome = "failed"
	}
	m.runs.WithLabelValues(outcome).Inc()
	if done != nil {
		m.last.Set(float64(done.Ended.Unix()))
		m.sent.Add(float64(done.Sent))
	}
}
