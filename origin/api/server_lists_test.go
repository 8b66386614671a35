package api_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/api"
)

func TestListsPageWithoutRepeats(t *testing.T) {
	var nodes []model.Node
	for i := range 7 {
		nodes = append(nodes, model.Node{Name: model.NodeName(fmt.Sprintf("n%d", (i*3)%7))})
	}
	w := open(t, cluster{nodes: nodes})
	for range 5 {
		w.want(201, nil, "POST", "/v1/videos", `{"title":"x"}`)
	}
	for _, list := range []struct {
		path, name, key string
		want            int
	}{{"/v1/nodes", "nodes", "name", 7}, {"/v1/videos", "videos", "id", 5}, {"/v1/audit", "lines", "number", 5}, {"/v1/contracts", "contracts", "", 0}} {
		seen, at := map[any]bool{}, ""
		for {
			var page map[string]any
			w.want(200, &page, "GET", list.path+"?page_size=2&page_token="+at, "")
			items, is := page[list.name].([]any)
			if !is || len(items) > 2 {
				t.Fatalf("%s: %v", list.path, page)
			}
			for _, it := range items {
				k := it.(map[string]any)[list.key]
				if seen[k] {
					t.Errorf("%s: %v is listed twice", list.path, k)
				}
				seen[k] = true
			}
			if at, is = page["next_page_token"].(string); !is {
				break
			}
		}
		if len(seen) != list.want {
			t.Errorf("%s: %d items, want %d", list.path, len(seen), list.want)
		}
	}
}

func TestListsNameNodesThatDidNotAnswer(t *testing.T) {
	w := open(t, cluster{})
	c, err := client.New(client.Config{Base: w.url, Token: token, CAFile: w.ca.CAFile()})
	must(t, err)
	defer c.CloseIdle()
	var v model.Video
	must(t, c.Call(t.Context(), "POST", "/v1/videos", map[string]any{"title": "A film"}, &v))
	sessions, err := client.All[api.Session](t.Context(), c, client.Query{Path: client.Path("/v1/videos/%s/sessions", string(v.ID)), Name: "sessions"})
	must(t, err)
	if len(sessions.Entries) != 1 || !slices.Equal(sessions.Missing, []string{"edge-2"}) || sessions.Complete() {
		t.Errorf("sessions: %+v", sessions)
	}
	chains, err := client.All[api.Chain](t.Context(), c, client.Query{Path: "/v1/chains", Name: "chains"})
	must(t, err)
	if len(chains.Entries) != 2 || !slices.Equal(chains.Missing, []string{"watcher-1"}) {
		t.Errorf("chains: %+v", chains)
	}
}
