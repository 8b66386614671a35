package monitoring

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	collector "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	"google.golang.org/protobuf/proto"
)

// maxExport bounds a request of a node. They send at most 512 spans at once.
const maxExport = 4 << 20

// span is a step of a trace.
type span struct {
	id, parent, name, node string
	begin, end             time.Time
}

// traces receives spans over OTLP/HTTP, as a collector of OpenTelemetry does.
type traces struct {
	mu   sync.Mutex // guards byID
	byID map[string][]span
}

// ServeHTTP takes an export of a node.
func (c *traces) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxExport))
	var in collector.ExportTraceServiceRequest
	if err == nil {
		err = proto.Unmarshal(body, &in)
	}
	if err != nil || r.Method != http.MethodPost || r.URL.Path != "/v1/traces" {
		http.Error(w, fmt.Sprintf("%s %s: %v", r.Method, r.URL.Path, err), http.StatusBadRequest)
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, resource := range in.GetResourceSpans() {
		node := ""
		for _, a := range resource.GetResource().GetAttributes() {
			if a.GetKey() == "service.instance.id" {
				node = a.GetValue().GetStringValue()
			}
		}
		for _, scope := range resource.GetScopeSpans() {
			for _, s := range scope.GetSpans() {
				id := fmt.Sprintf("%x", s.GetTraceId())
				c.byID[id] = append(c.byID[id], span{fmt.Sprintf("%x", s.GetSpanId()), fmt.Sprintf("%x", s.GetParentSpanId()), s.GetName(), node,
					time.Unix(0, int64(s.GetStartTimeUnixNano())), time.Unix(0, int64(s.GetEndTimeUnixNano()))})
			}
		}
	}
	w.Header().Set("Content-Type", "application/x-protobuf") // an empty answer is an empty message
}

// with returns the trace that has most of these steps, in order of their beginning, and the steps
// that it lacks.
func (c *traces) with(names ...string) (id string, steps []span, missing []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	missing = names
	for candidate, all := range c.byID {
		if lacks := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return has(all, name) }); len(lacks) < len(missing) {
			id, steps, missing = candidate, slices.Clone(all), lacks
		}
	}
	slices.SortFunc(steps, func(a, b span) int { return cmp.Or(a.begin.Compare(b.begin), b.end.Compare(a.end)) })
	return id, steps, missing
}

func has(steps []span, name string) bool {
	return slices.ContainsFunc(steps, func(s span) bool { return s.name == name })
}

// orphan finds a step whose parent is not among the steps.
func orphan(steps []span) (span, bool) {
	known := map[string]bool{}
	for _, s := range steps {
		known[s.id] = true
	}

	for _, s := range steps {
		if s.parent != "" && !known[s.parent] {
			return s, true
		}
	}
	return span{}, false
}

// table shows a trace to people.
func table(id string, steps []span) string {
	var out strings.Builder
	if len(steps) == 0 {
		return "no trace"
	}
	fmt.Fprintf(&out, "trace %s\n%10s %10s  %-9s %s\n", id, "after", "took", "node", "step")
	for _, s := range steps {
		fmt.Fprintf(&out, "%10v %10v  %-9s %s\n", s.begin.Sub(steps[0].begin).Round(time.Microsecond), s.end.Sub(s.begin).Round(time.Microsecond), s.node, s.name)
	}
	return out.String()
}
