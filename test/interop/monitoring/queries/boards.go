package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"github.com/grafana/grafana-foundation-sdk/go/cog"
	"github.com/grafana/grafana-foundation-sdk/go/common"
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
	"github.com/grafana/grafana-foundation-sdk/go/prometheus"
	"github.com/grafana/grafana-foundation-sdk/go/stat"
	"github.com/grafana/grafana-foundation-sdk/go/statetimeline"
	"github.com/grafana/grafana-foundation-sdk/go/timeseries"
	"go.yaml.in/yaml/v4"
)

// board is a dashboard in panels.yaml.
type board struct {
	UID   string `yaml:"uid"`
	Title string `yaml:"title"`
	About string `yaml:"about"`
	Rows  []struct {
		Title  string  `yaml:"title"`
		Panels []panel `yaml:"panels"`
	} `yaml:"rows"`
}

// panel answers one question.
type panel struct {
	Title     string  `yaml:"title"`
	About     string  `yaml:"about"`
	Unit      string  `yaml:"unit"`     // as Grafana names it; a plain number without it
	Kind      string  `yaml:"kind"`     // timeline or figure; a graph without it
	Decimals  float64 `yaml:"decimals"` // of a figure
	Queries   []query `yaml:"queries"`
	Quantiles string  `yaml:"quantiles"` // name of a histogram, instead of queries
}

type query struct {
	Expr   string `yaml:"expr"`
	Legend string `yaml:"legend"`
}

func readBoards(path string) (out []board, err error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	dec := yaml.NewDecoder(bytes.NewReader(text))
	dec.KnownFields(true)
	return out, dec.Decode(&out)
}

func (b board) path() string { return filepath.Join(monitoring, "dashboards", b.UID+".json") }

// all returns the panel's queries without the filters of the dashboard.
func (p panel) all() []query {
	out := p.Queries
	if p.Quantiles != "" {
		for _, q := range []struct{ quantile, legend string }{{"0.5", "median"}, {"0.95", "95 %"}, {"0.99", "99 %"}} {
			out = append(out, query{fmt.Sprintf("histogram_quantile(%s, sum by (le) (rate(%s_bucket[$__rate_interval])))", q.quantile, p.Quantiles), q.legend})
		}
	}
	return out
}

// json returns the dashboard as Grafana imports it.
func (b board) json() ([]byte, error) {
	source := dashboard.NewDatasourceVariableBuilder("source").Label("Data source").Type("prometheus")
	d := dashboard.NewDashboardBuilder(b.Title).Uid(b.UID).Description(b.About).Tags([]string{"streamgate"}).
		Time("now-3h", "now").Refresh("30s").Timezone("browser").Tooltip(dashboard.DashboardCursorSyncCrosshair).
		Link(dashboard.NewDashboardLinkBuilder("StreamGate").Type(dashboard.DashboardLinkTypeDashboards).Tags([]string{"streamgate"}).KeepTime(true).IncludeVars(true)).
		WithVariable(source).WithVariable(filter("region", "Region", "label_values(streamgate_node_ready, region)")).
		WithVariable(filter("instance", "Node", `label_values(streamgate_node_ready{region=~"$region"}, instance)`))
	id := uint32(0)
	for _, row := range b.Rows {
		id++
		d = d.WithRow(dashboard.NewRowBuilder(row.Title).Id(id))
		for _, p := range row.Panels {
			id++
			made, err := p.build(id)
			if err != nil {
				return nil, fmt.Errorf("panel %q: %w", p.Title, err)
			}
			d = d.WithPanel(made)
		}
	}
	built, err := d.Build()
	if err != nil {
		return nil, err
	}
	text, err := json.MarshalIndent(built, "", "  ")
	return append(text, '\n'), err
}

// filter is a variable with the values of a label. "All" also matches series without the label.
func filter(name, label, from string) *dashboard.QueryVariableBuilder {
	return dashboard.NewQueryVariableBuilder(name).Label(label).Datasource(datasource()).Query(dashboard.StringOrMap{String: &from}).Definition(from).
		Refresh(dashboard.VariableRefreshOnTimeRangeChanged).Sort(dashboard.VariableSortAlphabeticalAsc).Multi(true).IncludeAll(true).AllValue(".*").
		Current(dashboard.VariableOption{Text: dashboard.StringOrArrayOfString{String: cog.ToPtr("All")}, Value: dashboard.StringOrArrayOfString{String: cog.ToPtr("$__all")}})
}

func datasource() common.DataSourceRef {
	return common.DataSourceRef{Type: cog.ToPtr("prometheus"), Uid: cog.ToPtr("${source}")}
}

func (p panel) build(id uint32) (cog.Builder[dashboard.Panel], error) {
	var targets []cog.Builder[prometheusQuery]
	for i, q := range p.all() {
		expr, err := filtered(q.Expr)
		if err != nil {
			return nil, err
		}
		target := prometheus.NewDataqueryBuilder().RefId(string(rune('A' + i))).Datasource(datasource()).Expr(expr).LegendFormat(q.Legend).Range()
		if p.Kind == "figure" {
			target = target.Instant()
		}
		targets = append(targets, target)
	}
	legend := common.NewVizLegendOptionsBuilder().ShowLegend(true).DisplayMode(common.LegendDisplayModeList).Placement(common.LegendPlacementBottom)
	switch p.Kind {
	case "timeline":
		return statetimeline.NewPanelBuilder().Id(id).Title(p.Title).Description(p.About).Datasource(datasource()).Targets(targets).
			Height(panelHeight).Span(panelWidth).Legend(legend), nil
	case "figure":
		return stat.NewPanelBuilder().Id(id).Title(p.Title).Description(p.About).Datasource(datasource()).Targets(targets).
			Height(panelHeight).Span(panelWidth).Unit(cmp.Or(p.Unit, "short")).Decimals(p.Decimals).
			TextMode(common.BigValueTextModeValueAndName).ColorMode(common.BigValueColorModeNone).GraphMode(common.BigValueGraphModeNone).
			ReduceOptions(common.NewReduceDataOptionsBuilder().Calcs([]string{"lastNotNull"})), nil
	case "":
		return timeseries.NewPanelBuilder().Id(id).Title(p.Title).Description(p.About).Datasource(datasource()).Targets(targets).
			Height(panelHeight).Span(panelWidth).Unit(cmp.Or(p.Unit, "short")).Min(0).FillOpacity(10).
			Tooltip(common.NewVizTooltipOptionsBuilder().Mode(common.TooltipDisplayModeMulti).Sort(common.SortOrderDescending)).Legend(legend), nil
	}
	return nil, fmt.Errorf("there is no kind %q of panels: use timeline or figure, or leave it out", p.Kind)
}

// Grafana's grid is 24 columns wide.
const panelWidth, panelHeight = 8, 8
