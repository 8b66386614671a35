package api_test

import (
	"encoding/json"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/catalog"
)

func TestWatchersOfAChainBecomeOneRow(t *testing.T) {
	watcher := func(name string, chains ...model.ChainID) model.Node {
		return model.Node{Name: model.NodeName(name), Roles: []model.Role{model.WatcherRole}, Chains: chains}
	}
	status := func(number uint64, age time.Duration, gas *model.GasStatus) []model.ChainStatus {
		return []model.ChainStatus{{Chain: 7, Head: model.BlockRef{Number: 70}}, {Chain: 1, Head: model.BlockRef{Number: number}, Age: age, Gas: gas}}
	}
	older, newer := &model.GasStatus{Age: time.Minute}, &model.GasStatus{Age: time.Second}
	r := api.ChainReport{
		Watchers: []model.Node{watcher("behind", 1, 7), watcher("blind", 1), watcher("fresh", 1), watcher("other", 7), watcher("silent", 1)},
		Away:     []model.Node{watcher("away", 1), watcher("fresh", 1), watcher("other-away", 7)},
		Statuses: map[model.NodeName][]model.ChainStatus{"behind": status(8, 3*time.Second, newer), "blind": status(99, -1, nil), "fresh": status(9, time.Second, older)},
	}
	row := r.Chain(1, "mainnet")
	if row.Head != 9 || row.AgeMS != 1000 {
		t.Errorf("head %d of %d ms ago, want that of the watcher that confirmed it last", row.Head, row.AgeMS)
	}
	if row.Gas != newer {
		t.Errorf("gas %+v, want the one read last", row.Gas)
	}
	if want := []model.NodeName{"behind", "blind", "fresh", "silent", "away"}; !row.Watched || !slices.Equal(row.Nodes, want) {
		t.Errorf("watched %v by %v, want %v", row.Watched, row.Nodes, want)
	}
	if len(row.Watchers) != 3 || row.Watchers[0].Gas != nil {
		t.Errorf("%d watchers answered, want 3 without gas of their own: %+v", len(row.Watchers), row.Watchers)
	}
	if row := r.Chain(5, "unwatched"); row.Watched || row.AgeMS != -1 || row.Nodes != nil || row.Watchers == nil {
		t.Errorf("a chain without watchers: %+v", row)
	}
}

func TestContractsAreListedWithTheVideosThatTheyGate(t *testing.T) {
	parse := func(raw json.RawMessage) (model.Gate, error) {
		pass := model.Rule{ERC721: &model.ERC721Rule{Chain: 1, Contract: model.Address{1}}}
		coin := model.Rule{ERC20: &model.ERC20Rule{Chain: 1, Contract: model.Address{2}}}
		switch string(raw) {
		case "pass":
			return model.Gate{Rule: pass}, nil
		case "both":
			return model.Gate{Rule: model.Rule{All: []model.Rule{coin, pass}}}, nil
		}
		return model.Gate{}, errors.New("names a chain that is not configured")
	}
	got := api.GatedContracts([]catalog.Gated{{ID: "a", Gate: []byte("pass")}, {ID: "b"}, {ID: "c", Gate: []byte("unknown chain")}, {ID: "d", Gate: []byte("both")}}, parse)
	if len(got) != 2 || got[0].Contract != (model.Address{1}) || !slices.Equal(got[0].Videos, []model.VideoID{"a", "d"}) ||
		got[1].Contract != (model.Address{2}) || !slices.Equal(got[1].Videos, []model.VideoID{"d"}) {
		t.Errorf("contracts %+v", got)
	}
}

func TestANodeThatIsEdgeAndWatcherIsListedOnce(t *testing.T) {
	asEdge, asWatcher := model.ChainStatus{Chain: 1, Resting: true}, model.ChainStatus{Chain: 1, Providers: []model.ProviderStatus{{Host: "a"}}}
	report := api.ChainReport{Watchers: []model.Node{{Name: "n", Chains: []model.ChainID{1}}},
		Statuses: map[model.NodeName][]model.ChainStatus{"n": {asEdge, asWatcher}}}

	if row := report.Chain(1, "Ethereum"); len(row.Watchers) != 1 || len(row.Watchers[0].Providers) != 1 || row.Resting {
		t.Errorf("%+v", row)
	}
}
