package upgrade

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

var allNodes = []string{"origin-1", watcherName, "edge-1", "edge-2"}

func TestRolloutFromThePreviousReleaseCanBeUndone(t *testing.T) {
	was, now := builds(t)
	s := start(t, was, now)
	for _, node := range allNodes {
		s.Configure(t, node, func(c harness.Settings) { c.Section("node")["staged_upgrades"] = true })
		s.run(t, node, was)
	}
	s.settle(t)

	stored := s.store(t)
	kept := s.proofs(t, s.Edges[0], s.season)
	audience := s.audience(t)
	rollout := func(to build, args ...string) {
		began := time.Now()
		var err error
		wait.Until(t, "the nodes have checked the staged program", func() bool {
			_, _, err = s.CLI().Run(t.Context(), append([]string{"cluster", "rollout"}, args...)...)
			return err == nil || !strings.Contains(err.Error(), "still being checked")
		})
		must(t, err)

		for _, node := range allNodes {
			wait.Eventually(t, node+" runs "+to.name, func(ctx context.Context) error { return s.runs(ctx, node, to) })
		}
		s.settle(t)
		s.check(t, kept)
		audience.check(t, args[0], time.Since(began))
		stored.check(t, s)
	}

	s.place(t, now)
	rollout(now, "start", "--soak", "1s")
	use := s.write(t)
	stored = s.store(t)

	rollout(was, "undo")
	use()
}

// write stores a pass, a claim link, a series, a video and an API key. The function that it returns uses them all.
func (s *site) write(t *testing.T) (use func()) {
	t.Helper()
	pass := s.Passes(t, "create", "Course")
	link := s.Passes(t, "link", pass, "1042")
	gate := map[string]any{"erc721": map[string]any{"chain": s.ChainID, "contract": pass}}

	var series, key struct{ ID, Secret string }
	wait.Eventually(t, "the watcher sees the pass", func(ctx context.Context) error {
		return s.Creator(t).Call(ctx, http.MethodPost, "/v1/series", map[string]any{"title": "Course", "gate": gate}, &series)
	})
	scopes := map[string]any{"name": "website", "scopes": []string{"videos:read"}}
	must(t, s.Creator(t).Call(t.Context(), http.MethodPost, "/v1/keys", scopes, &key))

	video := s.VideoCommand(t, "upload", harness.TinyFilm(t), "--wait")
	s.VideoCommand(t, "set", video, "--series", series.ID)
	s.VideoCommand(t, "publish", video)

	return func() {
		t.Helper()
		must(t, s.API(t, s.Origin, key.Secret).Call(t.Context(), http.MethodGet, "/v1/series/"+series.ID, nil, nil))

		buyer := newWallet(t, "buyer")
		must(t, s.Claim(t, link, buyer.Address))
		for _, edge := range s.Edges {
			s.AwaitPlayback(t, edge, s.Login(t, edge, buyer), video)
		}
	}
}
