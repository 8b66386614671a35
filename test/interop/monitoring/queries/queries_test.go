package main

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/grafana/grafana-foundation-sdk/go/cog"
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
	"github.com/grafana/grafana-foundation-sdk/go/prometheus"
	"github.com/grafana/grafana-foundation-sdk/go/stat"
	"github.com/grafana/grafana-foundation-sdk/go/statetimeline"
	"github.com/grafana/grafana-foundation-sdk/go/timeseries"
)

// sourceOfAll reads the catalogue of metrics from the source.
func sourceOfAll(t *testing.T) *catalogue {
	t.Helper()
	c, err := readSource(root)
	if err != nil {
		t.Fatal(err)
	}
	if len(c.metrics) < 100 {
		t.Fatalf("found only %d metrics", len(c.metrics))
	}
	if err := c.addProcess(); err != nil {
		t.Fatal(err)
	}
	return c
}

func boards(t *testing.T) []board {
	t.Helper()
	all, err := readBoards(filepath.Join(monitoring, "panels.yaml"))
	if err != nil || len(all) < 3 {
		t.Fatalf("%d dashboards, %v", len(all), err)
	}
	return all
}

// refusedByGrafana checks a dashboard against Grafana's schema. The library returns an error without
// text if it has nothing to say.
func refusedByGrafana(text []byte) string {
	kinds := cog.NewRuntime()
	kinds.RegisterDataqueryVariant(prometheus.VariantConfig())
	kinds.RegisterPanelcfgVariant(stat.VariantConfig())
	kinds.RegisterPanelcfgVariant(timeseries.VariantConfig())
	kinds.RegisterPanelcfgVariant(statetimeline.VariantConfig())
	if err := new(dashboard.Dashboard).UnmarshalJSONStrict(text); err != nil {
		return err.Error()
	}
	return ""
}

func rules(t *testing.T) []rule {
	t.Helper()
	all, err := readRules(filepath.Join(monitoring, "alerts.yaml"))
	if err != nil || len(all) < 10 {
		t.Fatalf("%d rules, %v", len(all), err)
	}
	return all
}

func TestQueriesNameMetricsThatExistAndEachMetricHasAUse(t *testing.T) {
	c, uses := sourceOfAll(t), map[string]bool{}
	c.addRecorded(rules(t))
	check := func(where, expr string) {
		used, faults := c.faults(expr)
		for _, name := range used {
			uses[name] = true
		}
		for _, f := range faults {
			t.Errorf("%s: %s\n\t%s", where, f, expr)
		}
	}
	for _, b := range boards(t) {
		for _, row := range b.Rows {
			for _, p := range row.Panels {
				if len(p.all()) == 0 || !strings.HasSuffix(p.Title, "?") {
					t.Errorf("panel %q of %q: give it a query, and a question as its title", p.Title, b.Title)
				}
				for _, q := range p.all() {
					check(b.Title+", "+p.Title, q.Expr)
				}
			}
		}
	}
	for _, r := range rules(t) {
		check(r.Alert+r.Record, r.Expr)
	}
	for name := range c.metrics {
		if strings.Contains(name, "streamgate_") && !uses[name] {
			t.Errorf("%s has no use: add a panel to deploy/monitoring/panels.yaml and run 'make dashboards', or add an alert", name)
		}
	}
}

func TestWrongQueriesAreFound(t *testing.T) {
	c := sourceOfAll(t)
	c.addRecorded(rules(t))
	for _, expr := range []string{
		`sli:streamgate_burn_rate:2h`, `sli:streamgate_burn_rate:1h{region="eu"}`,
		`sum(`, `streamgate_session_opne`, `streamgate_session_open{status="active"}`, `streamgate_session_open{state=~"active|halted"}`,
		`sum by (wallet) (streamgate_session_open)`, `streamgate_edge_cut_seconds`, `rate(streamgate_edge_cut_seconds_total[5m])`,
	} {
		if _, faults := c.faults(expr); len(faults) == 0 {
			t.Errorf("no fault was found in %s", expr)
		}
	}
	if _, faults := c.faults(`sum by (region, state) (streamgate_session_open{state=~"active|suspended"})`); len(faults) > 0 {
		t.Error(faults)
	}
}

func TestFiltersLeaveClusterWideFiguresAlone(t *testing.T) {
	got, err := filtered(`sli:streamgate_burn_rate:1h or instance:streamgate_sli_errors:total`)
	if want := `sli:streamgate_burn_rate:1h or instance:streamgate_sli_errors:total{instance=~"$instance",region=~"$region"}`; err != nil || got != want {
		t.Errorf("got %s, %v", got, err)
	}
}

func TestDashboardsAreUpToDateAndAcceptedByGrafana(t *testing.T) {
	files, err := filepath.Glob(filepath.Join(monitoring, "dashboards", "*.json"))
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range boards(t) {
		want, err := b.json()
		if err != nil {
			t.Fatal(err)
		}
		if got, err := os.ReadFile(b.path()); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s is not what panels.yaml says: run 'make dashboards' (%v)", b.path(), err)
		}
		if fault := refusedByGrafana(want); fault != "" {
			t.Errorf("%s: %s", b.UID, fault)
		}
		for _, field := range []string{"refresh", "gridPos", "legendFormat", "displayMode"} {
			if refusedByGrafana(bytes.ReplaceAll(want, []byte(`"`+field+`"`), []byte(`"x`+field+`"`))) == "" {
				t.Errorf("%s: an unknown field instead of %s was accepted", b.UID, field)
			}
		}
		files = slices.DeleteFunc(files, func(f string) bool { return f == b.path() })
	}
	if len(files) > 0 {
		t.Errorf("these dashboards are not in panels.yaml: %v", files)
	}
}

func TestEachAlertHasATestAndARunbook(t *testing.T) {
	const pages = "https://github.com/streamgate/streamgate/blob/main/"
	files, err := filepath.Glob(filepath.Join(monitoring, "*_test.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var tests []byte
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		tests = append(tests, text...)
	}
	for _, a := range rules(t) {
		if a.Alert == "" {
			continue
		}
		if !strings.Contains(string(tests), `{labels: 'ALERTS{alertname="`+a.Alert+`"`) {
			t.Errorf("%s: no *_test.yaml shows that it is raised", a.Alert)
		}
		if s := a.Labels["severity"]; s != "critical" && s != "warning" {
			t.Errorf("%s has the severity %q: use critical or warning", a.Alert, s)
		}
		url, ok := strings.CutPrefix(a.Annotations["runbook_url"], pages+"docs/runbooks/")
		file, anchor, _ := strings.Cut(url, "#")
		text, err := os.ReadFile(filepath.Join(root, "docs/runbooks", file))
		if !ok || err != nil {
			t.Errorf("%s: the runbook %q is not a page in docs/runbooks: %v", a.Alert, a.Annotations["runbook_url"], err)
			continue
		}
		if anchor != "" && !slices.Contains(headings(string(text)), anchor) {
			t.Errorf("%s: %s has no heading #%s", a.Alert, file, anchor)
		}
	}
}

// headings lists the headings of a page as links name them.
func headings(page string) (out []string) {
	for line := range strings.Lines(page) {
		if title, ok := strings.CutPrefix(line, "## "); ok {
			out = append(out, strings.ReplaceAll(strings.ToLower(strings.TrimSpace(title)), " ", "-"))
		}
	}
	return out
}
