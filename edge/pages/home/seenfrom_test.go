package home_test

import (
	"testing"

	"github.com/streamgate/streamgate/edge/pages/home"
	"github.com/streamgate/streamgate/internal/model"
)

func TestATrailerThatStrangersFindRevealsNoUnlistedEpisode(t *testing.T) {
	s := &model.PublicSeries{ID: "boats", Visibility: "episodes", Trailer: "welcome",
		Episodes: []model.Episode{{ID: "welcome"}, {ID: "lofting", Listed: true}, {ID: "private"}}}
	if seen := home.SeenFrom(s, "welcome", false); seen.ID != "" || len(seen.Episodes) != 2 || seen.Episodes[1].ID != "lofting" {
		t.Errorf("its viewers see %+v", seen)
	}
	s.Episodes[1].Listed = false // only those who were sent a link find it now
	if seen := home.SeenFrom(s, "welcome", false); seen != s {
		t.Errorf("with no listed episode, its viewers see %+v", seen)
	}
}
