package ledger

import (
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/cluster/fanout"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

func TestARestingChainIsNeitherConfirmedNorStale(t *testing.T) {
	now, feed := time.Now(), ChainFeed(1)
	s := newState(time.Second, 3*time.Second)
	s.Apply(now, membersChanged{[]publisher{{Name: "w", Incarnation: 1, Feeds: map[string]fanout.Cursor{feed: {}}}}})

	view := &model.ChainView{Head: model.BlockRef{Chain: 1, Number: 9}, Age: time.Minute, Resting: true}
	page := fanout.Batch{Feed: feed, Generation: 7, Incarnation: 1, Reset: true, View: view}
	s.Apply(now, pulled{From: "w", Turn: 1, Asked: now, Pages: []fanout.Batch{page}})
	if c := s.chains[1]; c.stale || now.Sub(c.confirmed) != time.Minute {
		t.Errorf("stale: %v, confirmed %v ago", c.stale, now.Sub(c.confirmed))
	}

	s.Apply(now.Add(4*time.Second), ticked{})
	if !s.chains[1].stale {
		t.Error("not stale after the watcher has fallen silent")
	}
}

func TestAPullWakesEveryChainThatItDoesNotCallUnneeded(t *testing.T) {
	var woken []model.ChainID
	p := &Publisher{sources: map[string]*feedSource{}}
	pull := &v1.FeedPull{} // as release 0.5 sends it
	for _, id := range []model.ChainID{1, 2} {
		p.sources[ChainFeed(id)] = &feedSource{feed: Feed{Wake: func() { woken = append(woken, id) }}}
		pull.Cursors = append(pull.Cursors, &v1.FeedCursor{Feed: ChainFeed(id)})
	}

	p.wakeChains(pull)
	pull.Unneeded = []string{ChainFeed(1)}
	p.wakeChains(pull)
	if !slices.Equal(woken, []model.ChainID{1, 2, 2}) {
		t.Errorf("woken: %v", woken)
	}
}

func TestAnEdgeNeedsTheChainsOfItsSessionsAndThoseThatItWoke(t *testing.T) {
	l := &Ledger{cfg: Config{HasSessions: func(c model.ChainID) bool { return c == 1 }},
		wants: wants{at: map[model.ChainID]time.Time{3: time.Now().Add(-wantedFor)}}}
	l.Wake(2)

	if !l.needs(1) || !l.needs(2) || l.needs(3) || l.needs(4) {
		t.Error(l.needs(1), l.needs(2), l.needs(3), l.needs(4))
	}
}
