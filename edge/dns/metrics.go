package dns

import (
	"strconv"

	"github.com/miekg/dns"
	"github.com/prometheus/client_golang/prometheus"
)

// countedTypes have a label of their own; the others are counted together.
var countedTypes = []uint16{dns.TypeA, dns.TypeAAAA, dns.TypeHTTPS, dns.TypeNS, dns.TypeSOA, dns.TypeTXT, dns.TypeCAA, dns.TypeDNSKEY, dns.TypeDS}

// countedCodes are the response codes that this server gives, with their indices.
var countedCodes = []int{dns.RcodeSuccess, dns.RcodeFormatError, dns.RcodeServerFailure, dns.RcodeNameError, dns.RcodeNotImplemented, dns.RcodeRefused, dns.RcodeBadVers}

// Metrics counts queries. Its counters are made in advance, because a look-up by labels would take
// longer than an answer.
type Metrics struct {
	queries   [2][][]prometheus.Counter // by TCP, type and code
	limited   prometheus.Counter
	recompute prometheus.Histogram
}

// NewMetrics registers the metrics.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	queries := prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_dns_queries_total",
		Help: "Answered DNS queries by record type, transport and response code."}, []string{"type", "transport", "rcode"})
	m := &Metrics{
		limited: prometheus.NewCounter(prometheus.CounterOpts{Name: "streamgate_dns_rate_limited_total",
			Help: "DNS answers that were dropped or truncated, because their network exceeded the rate limit."}),
		recompute: prometheus.NewHistogram(prometheus.HistogramOpts{Name: "streamgate_dns_recompute_seconds",
			Help: "Time from a change in the cluster until all DNS answers contain it.", Buckets: prometheus.ExponentialBuckets(0.00025, 2, 12)}),
	}
	reg.MustRegister(queries, m.limited, m.recompute)
	for tcp, transport := range []string{"udp", "tcp"} {
		for i := range len(countedTypes) + 1 {
			name := "other"
			if i < len(countedTypes) {
				name = dns.TypeToString[countedTypes[i]]
			}
			var codes []prometheus.Counter
			for _, c := range countedCodes {
				codes = append(codes, queries.WithLabelValues(name, transport, rcodeName(c)))
			}
			m.queries[tcp] = append(m.queries[tcp], codes)
		}
	}
	return m
}

func rcodeName(code int) string {
	if code == dns.RcodeBadVers {
		return "BADVERS" // the library uses the name of another code with the same number
	}
	if name, ok := dns.RcodeToString[code]; ok {
		return name
	}
	return strconv.Itoa(code)
}

// count counts an answered query.
func (m *Metrics) count(tcp bool, qtype uint16, rcode int) {
	t, c, transport := len(countedTypes), 0, 0
	for i := range countedTypes {
		if countedTypes[i] == qtype {
			t = i
		}
	}
	for i := range countedCodes {
		if countedCodes[i] == rcode {
			c = i
		}
	}
	if tcp {
		transport = 1
	}
	m.queries[transport][t][c].Inc()
}
