package prefetch

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/kit/scripttest"
)

// Each command is an event, and below it are the effects. `at=` moves the clock.
func TestScripts(t *testing.T) {
	start := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	scripttest.Files(t, "testdata/*.txt", func(*testing.T) func(scripttest.Command) string {
		now := start
		s := newState(now, 3)
		return func(c scripttest.Command) string {
			now = start.Add(c.Duration("at", now.Sub(start)))
			var b strings.Builder
			for _, e := range s.apply(now, scriptEvent(c)) {
				fmt.Fprintln(&b, e)
			}
			return b.String()
		}
	})
}

func scriptEvent(c scripttest.Command) event {
	k := key{c.String("of", "720p"), int(c.Uint("n", 0))}
	switch c.Name {
	case "missed":
		return requested{Key: k, Missed: true}
	case "served":
		return requested{Key: k}
	case "arrive":
		return viewersChanged{1}
	case "leave":
		return viewersChanged{-1}
	case "loaded":
		return loaded{map[string]int{"720p": 10, "audio": 10}}
	case "unloaded":
		return loaded{}
	case "filled":
		return filled{ID: c.Uint("id", 0), Key: k, OK: true}
	case "failed":
		return filled{ID: c.Uint("id", 0), Key: k}
	case "sweep":
		return idleChecked{}
	}
	c.Fatalf("unknown command %q", c.Name)
	return nil
}
