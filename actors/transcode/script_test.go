package transcode

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/kit/scripttest"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

var start = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

// Each command is an event, and below it are the effects. `at=` moves the clock.
func TestScripts(t *testing.T) {
	scripttest.Files(t, "testdata/*.txt", func(t *testing.T) func(scripttest.Command) string {
		now := start
		s := newState(slots(t), 0)
		return func(c scripttest.Command) string {
			now = start.Add(c.Duration("at", now.Sub(start)))
			if c.Name == "wake" {
				if s.nextTick().IsZero() {
					return "never"
				}
				return s.nextTick().Sub(start).String()
			}
			if c.Name == "backlog" {
				return s.backlog().String()
			}
			var b strings.Builder
			for _, ev := range scriptEvents(c) {
				for _, e := range s.apply(now, ev) {
					fmt.Fprintln(&b, e)
				}
			}
			return b.String()
		}
	})
}

// slots is how many this node has in a script.
func slots(t *testing.T) int {
	if strings.HasSuffix(t.Name(), "only_workers") {
		return 0
	}
	return 2
}

func scriptEvents(c scripttest.Command) (out []event) {
	lease := c.Uint("lease", 0)
	switch c.Name {
	case "submit":
		for n := range c.Uint("chunks", 1) {
			out = append(out, submitted{Key: key{model.VideoID(c.Words[0]), int(c.Uint("from", 0) + n)}, Creator: c.Args["by"],
				Bytes: int64(c.Uint("bytes", 0)), Home: c.Args["home"] != "", Work: c.Duration("work", 0),
				AV1Encoder: c.Args["av1"]})
		}
		return out
	case "offer":
		return []event{offered{Slot: c.Uint("slot", 0), Machine: model.NodeName(c.Words[0]), MaxSource: int64(c.Uint("room", 100)),
			AV1Encoder: c.Args["av1"]}}
	case "withdraw":
		return []event{withdrawn{Slot: c.Uint("slot", 0)}}
	case "lost":
		return []event{ran{Lease: lease, Failed: true, Kind: fault.Unavailable}}
	case "done":
		return []event{ran{Lease: lease}}
	case "failed":
		return []event{ran{Lease: lease, Failed: true}}
	case "refused":
		return []event{ran{Lease: lease, Failed: true, Kind: fault.Invalid}}
	case "progress":
		return []event{progressed{Lease: lease, Done: 1, Total: 2}}
	case "cancel":
		return []event{cancelled{model.VideoID(c.Words[0])}}
	case "tick":
		return []event{ticked{}}
	}
	c.Fatalf("unknown command %q", c.Name)
	return nil
}
