package ledger

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/kit/scripttest"
	"github.com/streamgate/streamgate/cluster/fanout"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
)

// TestScripts runs testdata/*.txt. Commands, at=TIME since the start:
//
//	view NAME ... inc=1 chain=1     the publishers in the view, each with that chain's feed and the catalog
//	push NAME after=0 n=1 last=1 head=0 gen=7 inc=1 feed=chain/1 [bad] [of=2]
//	page NAME as push, and turn=1 asked=0s age=0s [reset] [stale] [covered]
//	contracts N ...                 that sessions depend on, of chain=1
//	fail NAME turn=1
//	tick
//	next-tick                       when the next tick is due
func TestScripts(t *testing.T) {
	scripttest.Files(t, "testdata/*.txt", func(t *testing.T) func(scripttest.Command) string {
		s := newState(time.Second, 3*time.Second)
		zero := time.Now()
		var clock time.Duration
		kept := map[feedKey]fanout.Cursor{}
		return func(c scripttest.Command) string {
			clock = c.Duration("at", clock)
			now := zero.Add(clock)
			if c.Name == "next-tick" {
				return "at " + s.nextTick(now).Sub(zero).String()
			}
			var out []string
			for _, ef := range s.Apply(now, parseEvent(c, zero, kept)) {
				if k, ok := ef.(saveCursor); ok {
					kept[k.Key] = k.Cursor
				}
				out = append(out, printed(ef, zero))
			}
			return strings.Join(out, "\n")
		}
	})
}

func parseEvent(c scripttest.Command, zero time.Time, kept map[feedKey]fanout.Cursor) event {
	name := model.NodeName("")
	if len(c.Words) > 0 {
		name = model.NodeName(c.Words[0])
	}
	switch c.Name {
	case "view":
		var v membersChanged
		for _, w := range c.Words {
			p := publisher{Name: model.NodeName(w), Incarnation: c.Uint("inc", 1), Feeds: map[string]fanout.Cursor{}}
			for _, f := range []string{ChainFeed(model.ChainID(c.Uint("chain", 1))), CatalogFeed} {
				p.Feeds[f] = kept[feedKey{p.Name, f}]
			}
			v.Publishers = append(v.Publishers, p)
		}
		return v
	case "push":
		return pushed{From: name, Batch: parseBatch(c)}
	case "page":
		return pulled{From: name, Turn: c.Uint("turn", 1), Asked: zero.Add(c.Duration("asked", 0)), Pages: []fanout.Batch{parseBatch(c)}}
	case "contracts":
		n := contractsNeeded{map[model.ChainID][]model.Address{}}
		id := model.ChainID(c.Uint("chain", 1))
		for _, w := range c.Words {
			n.Contracts[id] = append(n.Contracts[id], model.Address{w[0] - '0'})
		}
		return n
	case "fail":
		return pullFailed{From: name, Turn: c.Uint("turn", 1)}
	case "tick":
		return ticked{}
	}
	c.Fatalf("unknown command %q", c.Name)
	return nil
}

func parseBatch(c scripttest.Command) fanout.Batch {
	b := fanout.Batch{Feed: c.String("feed", "chain/1"), Generation: c.Uint("gen", 7), Incarnation: c.Uint("inc", 1),
		After: c.Uint("after", 0), Reset: c.Has("reset"), Covered: c.Has("covered")}
	n := c.Uint("n", 0)
	b.Last = c.Uint("last", b.After+n)
	for i := range n {
		b.Entries = append(b.Entries, fanout.Entry{Seq: b.After + i + 1, Payload: payload(c, b.Feed, b.After+i+1)})
	}
	if id := chainOf(b.Feed); id != 0 && !c.Has("stale") {
		b.View = &model.ChainView{Head: model.BlockRef{Chain: id, Number: c.Uint("head", b.Last)}, Age: c.Duration("age", 0)}
	}
	return b
}

func payload(c scripttest.Command, feed string, seq uint64) []byte {
	ch := codec.Change{Catalog: &codec.CatalogChange{Video: "v", Version: seq, What: "gate"}}
	if id := chainOf(feed); id != 0 {
		of := model.ChainID(c.Uint("of", uint64(id)))
		ch = codec.Change{Ownership: &model.OwnershipChange{Block: model.BlockRef{Chain: of, Number: seq}}}
	}
	raw, err := codec.EncodeChange(ch)
	if err != nil || c.Has("bad") {
		return []byte("\xff")
	}
	return raw
}

func printed(ef effect, zero time.Time) string {
	switch ef := ef.(type) {
	case reportChange:
		return fmt.Sprintf("report change of block %d", ef.Change.Block.Number)
	case reportVideo:
		return fmt.Sprintf("report video %s version %d %s", ef.Change.Video, ef.Change.Version, ef.Change.What)
	case reportGap:
		out := fmt.Sprintf("report gap of chain %d: %s", ef.Chain, ef.Why)
		for _, a := range ef.Contracts {
			out += fmt.Sprintf(" %d", a[0])
		}
		return out
	case raiseHead:
		return fmt.Sprintf("raise head of chain %d to %d", ef.Block.Chain, ef.Block.Number)
	case setHead:
		return fmt.Sprintf("set head of chain %d to %d", ef.Head.Chain, ef.Head.Number)
	case confirmChain:
		return fmt.Sprintf("confirm chain %d as of %s", ef.Chain, ef.At.Sub(zero))
	case reportStale:
		return fmt.Sprintf("report chain %d stale", ef.Chain)
	case reportRecovered:
		return fmt.Sprintf("report chain %d recovered", ef.Chain)
	case saveCursor:
		return fmt.Sprintf("save cursor of %s %s: %d.%d.%d", ef.Key.Publisher, ef.Key.Feed, ef.Cursor.Generation, ef.Cursor.Incarnation, ef.Cursor.Seq)
	case sendAck:
		return fmt.Sprintf("acknowledge %s %s up to %d", ef.To, ef.Ack.Feed, ef.Ack.Seq)
	case sendPull:
		var of []string
		for _, f := range slices.Sorted(maps.Keys(ef.Cursors)) {
			word := fmt.Sprintf("%s:%d", f, ef.Cursors[f].Seq)
			for _, a := range ef.Contracts[f] {
				word += fmt.Sprintf("+%d", a[0])
			}
			of = append(of, word)
		}
		return fmt.Sprintf("pull #%d from %s: %s", ef.Turn, ef.To, strings.Join(of, " "))
	}
	return fmt.Sprintf("%#v", ef)
}
