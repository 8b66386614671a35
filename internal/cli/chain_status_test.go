package cli

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestChainStatusAddsUpTheProjectionsOfAllWatchers(t *testing.T) {
	var rows []chainRow
	err := json.Unmarshal([]byte(`[{"id":8453,"name":"Base","watchers":[
		{"node":"a","age_ns":41000000000,"resting":true,"providers":[
			{"host":"one.example","projected_calls_per_month":213400,"measured_over_ns":36000000000000},
			{"host":"two.example","projected_calls_per_month":8640,"measured_over_ns":36000000000000}]},
		{"node":"b","providers":[
			{"host":"one.example","projected_calls_per_month":4700000,"measured_over_ns":600000000000},
			{"host":"unused.example"}]}]}]`), &rows)
	if err != nil {
		t.Fatal(err)
	}

	var out strings.Builder
	printChainStatus(&out, rows)
	for _, want := range []string{"seen 41s ago (resting)", "last 10 minutes: about 4.9 million to one.example, 9,000 to two.example\n"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("no %q in\n%s", want, &out)
		}
	}
}
