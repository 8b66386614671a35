package edgeapi_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
)

// chunks is a fake of dispatch.Service without chunks.
type chunks struct{}

func (chunks) Routes() []rest.Route {
	return []rest.Route{{Pattern: "POST /chunks", Handle: func(w http.ResponseWriter, _ *http.Request) error {
		w.WriteHeader(http.StatusNoContent)
		return nil
	}}}
}

func TestWorkersGetChunksAndNothingElse(t *testing.T) {
	o := start(t)
	o.publish()
	worker, edge := o.client(o.certs("worker-1", model.WorkerRole)), o.client(o.certs("edge-1", model.EdgeRole))
	both := o.client(o.certs("edge-2", model.EdgeRole, model.WorkerRole))
	for _, c := range []struct {
		who          *http.Client
		method, path string
		want         int
	}{
		{worker, "POST", "/chunks", http.StatusNoContent},
		{both, "POST", "/chunks", http.StatusNoContent},
		{edge, "POST", "/chunks", http.StatusForbidden},
		{worker, "GET", "/healthz", http.StatusOK},
		{worker, "GET", "/facts/videos/v1", http.StatusForbidden},
		{both, "GET", "/facts/videos/v1", http.StatusOK},
		{worker, "GET", "/facts/listed", http.StatusForbidden},
		{worker, "GET", "/blobs/x", http.StatusForbidden},
		{worker, "POST", "/accounts", http.StatusForbidden},
		{worker, "POST", "/keys/v1/3", http.StatusForbidden},
		{worker, "GET", "/closings", http.StatusForbidden},
	} {
		req, err := http.NewRequestWithContext(t.Context(), c.method, o.url+c.path, strings.NewReader("{}"))
		must(t, err)
		resp, err := c.who.Do(req)
		must(t, err)
		_ = resp.Body.Close()
		if resp.StatusCode != c.want {
			t.Errorf("%s %s: %s, want %d", c.method, c.path, resp.Status, c.want)
		}
	}
}
