package conf

import (
	"slices"
	"strings"
	"testing"
)

func TestUnknownSettingsGetASuggestion(t *testing.T) {
	for text, want := range map[string]string{
		"edge:\n  public_ulr: x":             "line 2: unknown setting public_ulr. Did you mean edge.public_url?",
		"origin: {publicUrl: x}":             "Did you mean origin.public_url?",
		"egde: {weight: 1}":                  "Did you mean edge?",
		"origins: {addr: x}":                 "Did you mean origin?",
		"edge: {memory: 1}":                  "Did you mean edge.memory_bytes?",
		"edge: {tls: {cert_file: x}}":        "Did you mean edge.tls.cert?",
		"edge: {cert: x}":                    `Did you mean edge.tls.cert? Write it as "cert:", indented below edge.tls.`,
		"edge: {drain_on_stop: 1s}":          `Did you mean node.drain_on_stop? Write it as "drain_on_stop:", indented below node.`,
		"log.level: debug":                   `Did you mean log.level? Write it as "level:", indented below log.`,
		"public_url: x":                      "Did you mean origin.public_url or edge.public_url?",
		"node: {roles: [edge]}":              "Did you mean roles? It belongs at the top level, without indentation.",
		"chains: [{rcp: [x]}]":               "Did you mean chains[].rpc?",
		"chains: [{budgets: [{perday: 1}]}]": "Did you mean chains[].budgets[].per_day?",
		"edge: {<<: {wieght: 1}}":            "Did you mean edge.weight?",
		"edge: {banana: 1}":                  "line 1: unknown setting banana",
		"edge: {banana: 1, prefetch: x}":     "unknown setting banana\n  line 1: found value `x`, want a whole number",
		"edge: &e {<<: *e}":                  "line 1: merge-key: cyclic merge alias",
	} {
		if err := Parse([]byte(text), &Config{}); err == nil || !strings.HasSuffix(err.Error(), want) {
			t.Errorf("%s: %v, want %q", text, err, want)
		}
	}
}

func TestEverySettingIsFoundAfterATypo(t *testing.T) {
	swapped := func(s string) string { n := len(s); return s[:n-2] + s[n-1:] + s[n-2:n-1] }
	for _, f := range fields() {
		if !slices.ContainsFunc(nearest(f.parent, swapped(f.name), func(field) bool { return true }), func(g field) bool { return g.path == f.path }) {
			t.Errorf("%s is not suggested for %s", f.path, swapped(f.name))
		}
		if f.variable != "" && swapped(f.variable) != f.variable {
			if got := UnknownVariables([]string{swapped(f.variable) + "=1", f.variable + "=1"}); len(got) != 1 || !strings.Contains(got[0], "("+f.path+")") {
				t.Errorf("%s: %q", swapped(f.variable), got)
			}
		}
	}
}

func TestUnknownVariablesGetAWarning(t *testing.T) {
	for name, want := range map[string]string{
		"EDGE_WIEGHT": ". Did you mean STREAMGATE_EDGE_WEIGHT (edge.weight)?",
		"NODE_WEIGHT": ". Did you mean STREAMGATE_EDGE_WEIGHT (edge.weight)?",
		"DATA_DIR":    ". Did you mean STREAMGATE_NODE_DATA_DIR (node.data_dir)?",
		"log_level":   ". Did you mean STREAMGATE_LOG_LEVEL (log.level)?",
		"TOKNE":       ". Did you mean STREAMGATE_TOKEN?",
		"CHAINS_0_ID": ". Chains can be set only in the configuration file.",
		"CONFIG":      ". Name the configuration file with --config.",
		"BANANA":      "",
		"EDGE_PORT":   "",
	} {
		want = EnvPrefix + name + " is not a setting and is ignored" + want
		if got := UnknownVariables([]string{EnvPrefix + name + "=secret"}); !slices.Equal(got, []string{want}) {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestVariablesOfOtherProgramsGetNoWarning(t *testing.T) {
	environ := strings.Fields(`PATH=/bin STREAMGATE_TOKEN=x STREAMGATE_BIN=x STREAMGATE_TEST_CONFIG=x STREAMGATE_PARENT=x
		STREAMGATE_SERVICE_HOST=10.0.0.1 STREAMGATE_EDGE_SERVICE_PORT_HTTPS=443 STREAMGATE_EDGE_PORT=tcp://10.0.0.1:443
		STREAMGATE_PORT=udp://10.0.0.1:53 STREAMGATE_EDGE_PORT_443_UDP=udp://10.0.0.1:443 STREAMGATE_ORIGIN_PORT_7443_TCP_ADDR=10.0.0.1`)
	if got := UnknownVariables(environ); len(got) > 0 {
		t.Errorf("%q", got)
	}
}

func TestChangedSettingsAreNamedAndCopied(t *testing.T) {
	a, b := Default(), Default()
	b.Edge.TLS.Cert, b.Log.Level, b.Chains, b.Cluster.Seeds = "new.pem", "debug", []Chain{{ID: 1}}, []string{}
	if got := Changed(a, b); !slices.Equal(got, []string{"log.level", "edge.tls.cert", "chains"}) {
		t.Errorf("changed: %q", got)
	}
	a.Adopt(b, "log.level", "edge.tls.cert")
	if got := Changed(a, b); !slices.Equal(got, []string{"chains"}) {
		t.Errorf("still changed: %q", got)
	}
}
