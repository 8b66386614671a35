package main

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/grafana/grafana-foundation-sdk/go/cog/variants"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql/parser"
)

type prometheusQuery = variants.Dataquery

// Grafana replaces $__rate_interval before it sends a query. To parse the query, a duration that
// nobody writes takes its place.
const (
	rateInterval = "$__rate_interval"
	standIn      = "7m7s"
)

func parse(expr string) (parser.Expr, error) {
	return parser.NewParser(parser.Options{}).ParseExpr(strings.ReplaceAll(expr, rateInterval, standIn))
}

// filtered adds the dashboard's filters to every metric of a query that has their labels.
func filtered(expr string) (string, error) {
	e, err := parse(expr)
	if err != nil {
		return "", fmt.Errorf("%s: %w", expr, err)
	}
	for _, s := range selectors(e) {
		if clusterWide(s.Name) {
			continue
		}
		for _, name := range []string{"region", "instance"} {
			s.LabelMatchers = append(s.LabelMatchers, labels.MustNewMatcher(labels.MatchRegexp, name, "$"+name))
		}
	}
	return strings.ReplaceAll(e.String(), standIn, rateInterval), nil
}

func selectors(e parser.Expr) (out []*parser.VectorSelector) {
	parser.Inspect(e, func(n parser.Node, _ []parser.Node) error {
		if s, ok := n.(*parser.VectorSelector); ok {
			out = append(out, s)
		}
		return nil
	})
	return out
}

// targetLabels are added by Prometheus: see deploy/monitoring/prometheus.yaml.
var targetLabels = []string{"instance", "job", "region"}

// plainWords matches a matcher's value that lists plain values.
var plainWords = regexp.MustCompile(`^[\w|-]+$`)

// faults checks what a query names. It returns the metrics that it uses.
func (c *catalogue) faults(expr string) (used []string, faults []string) {
	e, err := parse(expr)
	if err != nil {
		return nil, []string{err.Error()}
	}
	known := map[string]bool{}
	for _, s := range selectors(e) {
		m, ok := c.series(s.Name)
		if !ok {
			faults = append(faults, fmt.Sprintf("there is no metric %s", s.Name))
			continue
		}
		used = append(used, m.name)
		has := m.labels
		if !clusterWide(m.name) {
			has = slices.Concat(has, targetLabels)
		}
		for _, l := range has {
			known[l] = true
		}
		for _, match := range s.LabelMatchers {
			if match.Name != labels.MetricName && !slices.Contains(has, match.Name) {
				faults = append(faults, fmt.Sprintf("%s has no label %s, only %v", s.Name, match.Name, has))
			}
			if slices.Contains(m.labels, match.Name) && plainWords.MatchString(match.Value) {
				for value := range strings.SplitSeq(match.Value, "|") {
					if !c.texts[value] {
						faults = append(faults, fmt.Sprintf("%s is never %q", match.Name, value))
					}
				}
			}
		}
	}
	parser.Inspect(e, func(n parser.Node, _ []parser.Node) error {
		if a, ok := n.(*parser.AggregateExpr); ok {
			for _, l := range a.Grouping {
				if !known[l] {
					faults = append(faults, fmt.Sprintf("no metric in the query has the label %s, only %v", l, slices.Sorted(maps.Keys(known))))
				}
			}
		}
		return nil
	})
	return used, faults
}

// series finds the metric that a series belongs to.
func (c *catalogue) series(name string) (metric, bool) {
	if m, ok := c.metrics[name]; ok {
		return m, !m.histogram
	}
	for _, part := range []string{"_bucket", "_sum", "_count"} {
		if m, ok := c.metrics[strings.TrimSuffix(name, part)]; ok && m.histogram && strings.HasSuffix(name, part) {
			if part == "_bucket" {
				m.labels = append(slices.Clone(m.labels), "le")
			}
			return m, true
		}
	}
	return metric{}, false
}
