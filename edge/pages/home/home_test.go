package home_test

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/edge/pages/home"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// cluster has two origins and a watcher, which admits wallets to gates that have their first digit.
type cluster struct {
	mu    sync.Mutex // guards all
	lists map[model.NodeName][]model.ListedVideo
	errs  map[model.NodeName]error
	away  model.NodeName
	reads int                 // of lists
	asked [][]json.RawMessage // gates
	stale bool
}

func (c *cluster) Origins() []model.Node { return []model.Node{{Name: "a"}, {Name: "b"}} }

func (c *cluster) Away() model.NodeName { return c.away }

func (c *cluster) Listed(_ context.Context, o model.Node) ([]model.ListedVideo, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.reads++
	return c.lists[o.Name], c.errs[o.Name]
}

func (c *cluster) DecideGates(_ context.Context, gates []json.RawMessage, w model.Wallet) ([]model.GateAnswer, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.asked = append(c.asked, gates)
	if c.stale {
		return nil, fault.New("watcher", fault.Stale, "no")
	}
	out := make([]model.GateAnswer, len(gates))
	for i, g := range gates {
		out[i] = model.GateAnswer{Known: true, Admits: string(g) == fmt.Sprint(w[0])}
	}
	return out, nil
}

func video(id string, day int, gate string) model.ListedVideo {
	return model.ListedVideo{ID: model.VideoID(id), CreatedAt: time.Date(2026, 1, day, 0, 0, 0, 0, time.UTC), Gate: json.RawMessage(gate), Poster: &model.Blob{CID: id}}
}

func ids(t *testing.T, h *home.Home) string {
	t.Helper()
	all, err := h.Videos(t.Context())
	if err != nil {
		return fault.KindOf(err).String()
	}
	out := ""
	for _, v := range all {
		out += string(v.ID) + " "
	}
	return out
}

func TestListJoinsTheOriginsAndFollowsChanges(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		away := fault.New("origin", fault.Unavailable, "away")
		c := &cluster{lists: map[model.NodeName][]model.ListedVideo{"a": {video("a1", 3, "1"), video("a2", 1, "1")}, "b": {video("b1", 2, "1")}},
			errs: map[model.NodeName]error{"a": away, "b": away}}
		h := home.New(c, c, c)
		expect := func(when, want string) {
			t.Helper()
			if got := ids(t, h); got != want {
				t.Errorf("%s: %q, want %q", when, got, want)
			}
		}
		expect("no origin responds", "unavailable")
		c.errs = map[model.NodeName]error{}
		c.lists["b"] = nil
		expect("one origin has no lists", "a1 a2 ")
		c.errs, c.lists["b"] = map[model.NodeName]error{}, []model.ListedVideo{video("b1", 2, "1")}
		before := c.reads
		expect("cached", "a1 a2 ")
		if c.reads != before {
			t.Errorf("%d reads of a list that has not changed", c.reads-before)
		}
		h.Changed()
		expect("changed", "a1 b1 a2 ")
		if p := h.Poster("b1"); p == nil || p.CID != "b1" || h.Poster("c") != nil {
			t.Errorf("poster %+v", p)
		}
		c.errs["a"] = away
		time.Sleep(2 * time.Minute)
		expect("an origin is away", "a1 b1 a2 ")
		time.Sleep(10 * time.Minute)
		if h.Partial() {
			t.Error("the list is called partial, although it has the videos of all origins")
		}
		expect("it stays away", "b1 ")
		if !h.Partial() {
			t.Error("nothing says that the videos of an origin are missing")
		}
		delete(c.errs, "a")
		h.Changed()
		expect("it is back", "a1 b1 a2 ")
		c.away = "b"
		h.Changed()
		expect("one has left, whose list is known", "a1 b1 a2 ")
		if h.Partial() {
			t.Error("the list is called partial, although all origins have answered")
		}
		c.away = "c"
		h.Changed()
		expect("one has left that never answered", "a1 b1 a2 ")
		if !h.Partial() {
			t.Error("nothing says that an origin has left")
		}
	})
}

func TestWalletIsOneQuestionForAllVideos(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var many []model.ListedVideo
		for i := range 100 {
			many = append(many, video(fmt.Sprint(i), 1, fmt.Sprint(i%10)))
		}
		c := &cluster{lists: map[model.NodeName][]model.ListedVideo{"a": append(many, video("all", 2, `{"public":true}`))}}
		h := home.New(c, c, c)
		open := func(first byte) int {
			t.Helper()
			list, answers, err := h.Opened(t.Context(), model.Wallet{first})
			if err != nil {
				t.Fatal(err)
			}
			n := 0
			for i := range list {
				if answers[i].Admits {
					n++
				}
			}
			return n
		}
		if a, b, c := open(7), open(7), open(11); a != 11 || b != 11 || c != 1 {
			t.Errorf("%d, %d and %d videos, want 11, 11 and the public one", a, b, c)
		}
		if len(c.asked) != 2 || len(c.asked[0]) != 10 {
			t.Errorf("%d questions, the first about %d gates, want 2 about 10", len(c.asked), len(c.asked[0]))
		}
		time.Sleep(6 * time.Second)
		c.stale = true
		if _, _, err := h.Opened(t.Context(), model.Wallet{7}); fault.KindOf(err) != fault.Stale {
			t.Errorf("no watcher answers: %v", err)
		}
	})
}
