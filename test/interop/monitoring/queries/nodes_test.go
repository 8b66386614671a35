package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
)

// The source and the nodes of a running cluster agree about the metrics. METRICS is a folder with
// the answers of their /metrics; `make test-monitoring` fills it.
func TestRunningNodesHaveTheMetricsOfTheSource(t *testing.T) {
	dir := os.Getenv("METRICS")
	if dir == "" {
		t.Skip("METRICS is not set")
	}
	files, err := filepath.Glob(filepath.Join(dir, "*.txt"))
	if err != nil || len(files) < 2 {
		t.Fatalf("%d files in %s, %v", len(files), dir, err)
	}
	c, seen := sourceOfAll(t), map[string]bool{}
	for _, path := range files {
		f, err := os.Open(path)
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		parser := expfmt.NewTextParser(model.UTF8Validation)
		families, err := parser.TextToMetricFamilies(f)
		if err != nil {
			t.Fatalf("%s: %v", path, err)
		}
		for name, family := range families {
			m, ok := c.metrics[name]
			slices.Sort(m.labels)
			if got := labelsOf(family); !ok || strings.HasPrefix(name, "streamgate_") && !slices.Equal(got, m.labels) {
				t.Errorf("%s: %s has the labels %v, according to the source %v", filepath.Base(path), name, got, m.labels)
			}
			seen[name] = true
		}
	}
	missing := []string{}
	for name := range c.metrics {
		if !seen[name] {
			missing = append(missing, name)
		}
	}
	slices.Sort(missing)
	t.Logf("%d metrics; these have no series yet: %v", len(seen), missing)
	if len(missing) > len(c.metrics)/3 {
		t.Errorf("%d of %d metrics have no series", len(missing), len(c.metrics))
	}
}
