package seats

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/kit/scripttest"
	"github.com/streamgate/streamgate/internal/model"
)

var scriptStart = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

// Each command is an event, and below it are the effects. `at=` moves the clock. A session's name is a
// letter, and sessions are opened in alphabetical order.
func TestScripts(t *testing.T) {
	scripttest.Files(t, "testdata/*.txt", func(*testing.T) func(scripttest.Command) string {
		now, s := scriptStart, newState()
		return func(c scripttest.Command) string {
			now = scriptStart.Add(c.Duration("at", now.Sub(scriptStart)))
			if c.Name == "where" {
				return s.dump()
			}
			var b strings.Builder
			for _, e := range s.apply(now, scriptEvent(c, s)) {
				fmt.Fprintln(&b, e)
			}
			return b.String()
		}
	})
}

func scriptSeat(c scripttest.Command, name string) Seat {
	return Seat{Key: c.String("key", "k"), Session: model.SessionID(name), Limit: int(c.Uint("limit", 1)),
		Opened: scriptStart.Add(time.Duration(name[0]) * time.Millisecond), Waiting: c.Has("waiting"), Idle: c.Has("idle")}
}

func scriptSeats(c scripttest.Command, arg string) []Seat {
	var out []Seat
	for _, name := range strings.Fields(strings.ReplaceAll(c.String(arg, ""), ",", " ")) {
		out = append(out, scriptSeat(c, name))
	}
	return out
}

func scriptEvent(c scripttest.Command, s *State) event {
	from := func() model.NodeName { return model.NodeName(c.Words[0]) }
	incarnation, round := c.Uint("incarnation", 1), c.Uint("round", 0)
	switch c.Name {
	case "view":
		edges := map[model.NodeName]uint64{}
		for _, w := range c.Words {
			edges[model.NodeName(w)] = c.Uint(w+"-incarnation", 1)
		}
		return edgesChanged{edges}
	case "claim":
		return claimed{From: from(), Incarnation: incarnation, Round: round, Seat: scriptSeat(c, c.Words[1])}
	case "report":
		view := s.view
		if c.Has("elsewhere") {
			view++
		}
		return reported{From: from(), Incarnation: incarnation, Round: round, Part: uint32(c.Uint("part", 0)), Last: !c.Has("more"), View: view,
			Seats: scriptSeats(c, "held"), Claimed: scriptSeats(c, "claimed")}
	case "free", "close":
		return freed{From: from(), Incarnation: incarnation, Round: round, Seats: []Seat{scriptSeat(c, c.Words[1])}, Closed: c.Name == "close"}
	case "tick":
		return ticked{}
	}
	c.Fatalf("unknown command %q", c.Name)
	return nil
}

// dump prints what the owner knows.
func (s *State) dump() string {
	var b strings.Builder
	for _, key := range slices.Sorted(maps.Keys(s.seats)) {
		fmt.Fprintf(&b, "%s:", key)
		for _, id := range slices.Sorted(maps.Keys(s.seats[key])) {
			fmt.Fprintf(&b, " %s on %v", id, slices.Sorted(maps.Keys(s.seats[key][id].locations)))
		}
		b.WriteString("\n")
	}
	return b.String()
}
