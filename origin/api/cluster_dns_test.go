package api_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestAnswersOfDNSAreExplained(t *testing.T) {
	w := open(t, cluster{})
	for query, want := range map[string]string{
		"?client=203.0.113.7":          `"client":"203.0.113.7"`,
		"?client=203.0.113.0/24":       `"client":"203.0.113.0"`,
		"?client=::ffff:203.0.113.7":   `"client":"203.0.113.7"`,
		"?client=edge-1":               "want the IP address",
		"":                             "want the IP address",
		"?client=203.0.113.7&subnet=1": "unknown parameter",
	} {
		a := w.do("GET", "/v1/dns:explain"+query, "")
		if !strings.Contains(string(a.Bytes), want) || (a.StatusCode == 200) != strings.HasPrefix(want, `"client"`) {
			t.Errorf("%s: %s %s", query, a.Status, a.Bytes)
		}
	}
}

func TestWeightsAreChecked(t *testing.T) {
	w := open(t, cluster{nodes: []model.Node{{Name: "edge-2"}}})
	for body, status := range map[string]int{`{"percent":40}`: 200, `{"percent":0}`: 200, `{"percent":101}`: 400, `{"percent":-1}`: 400, `{}`: 400} {
		if a := w.do("POST", "/v1/nodes/edge-2:setWeight", body); a.StatusCode != status {
			t.Errorf("%s: %s %s", body, a.Status, a.Bytes)
		}
	}
	if a := w.do("POST", "/v1/nodes/edge-9:setWeight", `{"percent":40}`); a.StatusCode != 404 {
		t.Errorf("unknown node: %s %s", a.Status, a.Bytes)
	}
}
