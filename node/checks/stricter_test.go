package checks

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog"
)

type gatedVideos struct {
	Catalog
	all []catalog.Gated
}

func (c gatedVideos) Gated() []catalog.Gated { return c.all }

func TestGatesThatAnUpgradeMakesStricterAreNamedOnce(t *testing.T) {
	club, forever, hybrid, art := model.Address{1}, model.Address{2}, model.Address{3}, model.Address{4}
	var videos gatedVideos
	add := func(title, rule string, at model.Address) {
		raw := fmt.Appendf(nil, `{%q: {"chain": 1, "contract": "%s"}}`, rule, at)
		videos.all = append(videos.all, catalog.Gated{ID: "v", Title: title, Gate: raw})
	}
	add("Members", "erc721", club)
	add("Checked", "erc5643", club)
	add("Course", "erc721", forever)
	add("Dust", "erc721", hybrid)
	add("Art", "erc721", art)

	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()

	var told []string
	s := StricterGates{Catalog: videos, Rows: db.Bucket("alerts")}
	s.Parse = func(raw json.RawMessage) model.Gate {
		g, _ := gate.Parse(raw, gate.Known{Chains: map[model.ChainID]uint64{1: 0}})
		return g
	}
	s.Managed = func(ref model.TokenRef) (bool, bool) {
		return ref.Contract == club || ref.Contract == forever, ref.Contract == club
	}
	s.Identify = func(_ context.Context, _ model.ChainID, at []model.Address, _ string) ([]model.ContractFacts, error) {
		return []model.ContractFacts{{Decimals: map[model.Address]int{hybrid: 18}[at[0]]}}, nil
	}
	s.TellTeam = func(_, text string) error { told = append(told, text); return nil }

	for range 2 { // starts
		found, err := s.load(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		s.found.Store(&found)
	}
	want := []string{`"Members" (v)`, `"Dust" (v)`}
	if got := s.recent(time.Now()); !slices.Equal(got, want) || len(told) != 1 || !strings.Contains(told[0], want[1]) {
		t.Errorf("the check names %q, and the team is told %q", got, told)
	}
	if got := s.recent(time.Now().Add(stricterShownFor)); got != nil {
		t.Errorf("two weeks later, it still names %q", got)
	}
}
