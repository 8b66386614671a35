package upstream_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// linkedAt answers as an origin with two links of the viewer. It ends the first one.
func linkedAt(first, second model.LoginID) http.HandlerFunc {
	return func(rw http.ResponseWriter, r *http.Request) {
		var q model.ViewerLinksQuery
		if err := json.NewDecoder(r.Body).Decode(&q); err != nil {
			rw.WriteHeader(http.StatusBadRequest)
			return
		}
		left := []model.ViewerLink{{ID: first}, {ID: second}}
		switch q.End {
		case "":
		case first:
			left = left[1:]
		default:
			refuses(fault.NotFound)(rw, r)
			return
		}
		_ = json.NewEncoder(rw).Encode(map[string]any{"links": left})
	}
}

func TestViewerLinksAreThoseOfAllOrigins(t *testing.T) {
	for name, c := range map[string]struct {
		second http.HandlerFunc
		end    model.LoginID
		want   string
		kind   fault.Kind // of the error; Internal for success
		part   bool
	}{
		"all":                           {linkedAt("c", "d"), "", "a b c d", fault.Internal, false},
		"after one has ended":           {linkedAt("c", "d"), "c", "a b d", fault.Internal, false},
		"an unknown one":                {linkedAt("c", "d"), "x", "", fault.NotFound, false},
		"one of an origin that is down": {refuses(fault.Unavailable), "c", "", fault.Unavailable, false},
		"a part":                        {refuses(fault.Unavailable), "", "a b", fault.Internal, true},
	} {
		cluster := newCluster(t)
		cluster.origin("origin-1", linkedAt("a", "b"))
		cluster.origin("origin-2", c.second)
		links, part, err := cluster.client().ViewerLinks(t.Context(), model.Viewer{Wallet: model.Wallet{1}}, c.end)
		var got []string
		for _, l := range links {
			got = append(got, string(l.ID))
		}
		if part != c.part || strings.Join(got, " ") != c.want || c.kind == fault.Internal && err != nil || c.kind != fault.Internal && fault.KindOf(err) != c.kind {
			t.Errorf("%s: %q, partial %t, %v", name, got, part, err)
		}
	}
}
