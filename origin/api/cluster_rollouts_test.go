package api_test

import (
	"cmp"
	"context"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/api"
)

// rollouts is an api.Rollouts with the rollouts 9 and 10, which reflect the orders that they get.
type rollouts struct{}

func (cluster) Rollouts() api.Rollouts { return rollouts{} }

func (rollouts) Releases(context.Context) []api.NodeReleases {
	return []api.NodeReleases{{Node: "edge-1", Roles: []model.Role{model.EdgeRole}, StagedUpgrades: true, Running: "1.2", Committed: "1.2", Error: "slow",
		Staged: []api.StagedRelease{{Version: "1.3", StagedAt: time.Unix(9, 0).UTC(), Problem: "exits"}, {Version: "1.1"}}}}
}

func rolloutWith(id string) api.Rollout {
	at := time.Unix(9, 0).UTC()
	return api.Rollout{ID: id, Version: "1.3", Strategy: "canary", State: "undone", Reason: "exits", FailedNode: "edge-1", Soak: "30s", Origin: "origin", StartedAt: at, Since: at,
		Nodes: []api.RolloutNode{{Name: "edge-1", Roles: []model.Role{model.EdgeRole}, Step: 1, State: "undone", PreviousVersion: "1.2", Since: at, Reason: "exits"}}}
}

func (rollouts) History() []api.Rollout { return []api.Rollout{rolloutWith("9"), rolloutWith("10")} }

func (rollouts) Get(id string) (api.Rollout, error) {
	if id != "9" && id != "10" && id != "latest" {
		return api.Rollout{}, fault.New("test", fault.NotFound, "no rollout %q", id)
	}
	return rolloutWith(strings.Replace(id, "latest", "10", 1)), nil
}

func (rollouts) Start(_ context.Context, r api.NewRollout) (api.Rollout, error) {
	out := rolloutWith("11")
	out.Version, out.Strategy = cmp.Or(r.Version, out.Version), cmp.Or(r.Strategy, out.Strategy)
	if r.Soak != nil {
		out.Soak = r.Soak.String()
	}
	return out, nil
}

func (r rollouts) Undo(id, by string) (api.Rollout, error) {
	out, err := r.Get(id)
	out.Reason = by
	return out, err
}

func (r rollouts) Commit(id string) (api.Rollout, error) { return r.Get(id) }

// Override refuses the node "watched", and so shows which change it was told of.
func (rollouts) Override(node model.NodeName, change api.NodeChange, apply func() error) error {
	if node == "watched" {
		return fault.New("test", fault.Conflict, "%s", map[api.NodeChange]string{api.Drained: "drain", api.Undrained: "undrain", api.WeightSet: "setWeight"}[change])
	}
	return apply()
}

func TestRolloutsAreListedStartedAndAudited(t *testing.T) {
	w := open(t, cluster{})
	var page struct {
		Rollouts []api.Rollout
		Next     string `json:"next_page_token"`
	}
	for _, want := range []string{"10", "9"} {
		if w.want(200, &page, "GET", "/v1/rollouts?page_size=1&page_token="+page.Next, ""); page.Rollouts[0].ID != want {
			t.Errorf("the page has rollout %s, want %s", page.Rollouts[0].ID, want)
		}
	}
	w.want(404, nil, "POST", "/v1/rollouts/3:undo", "")
	for _, body := range []string{`{"soak":"30"}`, `{"versions":"1"}`, `{"version":"` + strings.Repeat("1", 129) + `"}`} {
		w.want(400, nil, "POST", "/v1/rollouts", body)
	}
	var got api.Rollout
	if w.want(201, &got, "POST", "/v1/rollouts", ""); got.Soak != "30s" {
		t.Errorf("soak %s without a body, want the default", got.Soak)
	}
	if w.want(201, &got, "POST", "/v1/rollouts", `{"soak":"0s","version":"2","strategy":"blue-green"}`); got.Soak != "0s" {
		t.Errorf("soak %s, want 0s", got.Soak)
	}
	if w.want(200, &got, "POST", "/v1/rollouts/latest:undo", ""); got.Reason != "admin" {
		t.Errorf("undone by %q, want admin", got.Reason)
	}
	line := string(w.want(200, nil, "GET", "/v1/audit?action=rollout.start&page_size=1", "").Bytes)
	if want := `{"rollout":"11","strategy":"blue-green","version":"2"}`; !strings.Contains(line, want) {
		t.Errorf("audit line %s lacks %s", line, want)
	}
	for _, verb := range []string{"drain", "undrain", "setWeight"} {
		var problem fault.Problem
		if w.want(409, &problem, "POST", "/v1/nodes/watched:"+verb, ""); problem.Detail != verb {
			t.Errorf("%s reaches the rollout as %q", verb, problem.Detail)
		}
	}
}
