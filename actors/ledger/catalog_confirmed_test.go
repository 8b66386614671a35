package ledger

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/cluster/fanout"
	"github.com/streamgate/streamgate/internal/model"
)

func TestCatalogIsConfirmedAsOfTheOldestCompletePull(t *testing.T) {
	s := newState(time.Second, 3*time.Second)
	origin := func(name model.NodeName) publisher {
		return publisher{Name: name, Incarnation: 1, Feeds: map[string]fanout.Cursor{CatalogFeed: {Generation: 7}}}
	}
	answer := func(from model.NodeName, asked int, last uint64) {
		s.Apply(second(asked), ticked{})
		page := fanout.Batch{Feed: CatalogFeed, Generation: 7, Incarnation: 1, Last: last}
		s.Apply(second(asked+1), pulled{From: from, Turn: s.nodes[from].turn, Asked: second(asked), Pages: []fanout.Batch{page}})
	}
	want := func(when string, at time.Time) {
		t.Helper()
		if got := s.catalogConfirmed(); !got.Equal(at) {
			t.Errorf("%s: confirmed at %v, want %v", when, got, at)
		}
	}
	s.Apply(second(0), membersChanged{[]publisher{origin("a"), origin("b")}})
	answer("a", 0, 0)
	want("before one origin has answered", time.Time{})
	answer("b", 5, 0)
	want("after both have", second(0))
	answer("a", 10, 1)
	want("after an answer that lacks an entry", second(0))
	s.Apply(second(12), membersChanged{[]publisher{origin("b")}})
	want("after that origin has left", second(5))
}
