package openingnight

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/test/harness/browser"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// browserBuyer is a buyer in a real browser, which test/browser/engines/buyer.mjs drives.
type browserBuyer struct {
	engine   string
	order    order
	script   *browser.Script
	passWait time.Duration
}

// screen is what a browser shows, and has shown.
type screen struct {
	Frame frame
	Gaps  []struct{ From, To int64 } // in ms since 1970
	// States are those of the player since the start of the show.
	States   []string
	Events   []string // of the video element
	Position float64  // in seconds
	Muted    bool
	Edge     string // of the latest part
}

func (s screen) gaps() (all []gap) {
	for _, g := range s.Gaps {
		all = append(all, gap{time.UnixMilli(g.From), time.UnixMilli(g.To)})
	}
	return all
}

func (v *venue) openBrowser(engine string, o order) *browserBuyer {
	wallet, err := viewer.NewWallet(engine)
	v.must(err)
	site := map[string]any{"engine": engine, "ca": v.CA, "edges": v.Edges, "chain_id": v.ChainID, "wallet": wallet}
	script, err := browser.Start(context.WithoutCancel(v.t.Context()), "test/browser/engines/buyer.mjs", site)
	v.must(err)
	v.t.Cleanup(script.Close)
	b := &browserBuyer{engine: engine, order: o, script: script}
	v.must(script.Do(map[string]any{"do": "open", "link": o.URL}, &struct{}{}))
	return b
}

// enter claims the pass, follows the link to the show, and signs in there.
func (b *browserBuyer) enter() error {
	var answer struct{ PassWaitMS float64 }
	err := b.script.Do(map[string]any{"do": "enter"}, &answer)
	b.passWait = time.Duration(answer.PassWaitMS * float64(time.Millisecond))
	return err
}

// play waits until the picture has moved for a second within an act.
func (b *browserBuyer) play(a act) (s screen, err error) {
	err = b.script.Do(map[string]any{"do": "play", "act": a.number}, &s)
	return s, err
}

// finish waits until the page says that the show has ended.
func (b *browserBuyer) finish() (s screen, err error) {
	err = b.script.Do(map[string]any{"do": "finish"}, &s)
	return s, err
}
