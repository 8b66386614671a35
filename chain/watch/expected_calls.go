package watch

import (
	"slices"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxExpectedWallets is the number of wallets and tokens whose calls are remembered, the most recently
	// decided ones. They take a few MB.
	maxExpectedWallets = 16_384
	// maxExpectedCalls bounds the calls of one wallet. The rest are read on request.
	maxExpectedCalls = 64
	// maxPrefetchedCalls bounds the calls made in advance for one block.
	maxPrefetchedCalls = 2_000
)

// expectedCall is a contract call that decisions about a wallet make, at the head and, if back is
// not 0, also that many blocks below it.
type expectedCall struct {
	to   model.Address
	data string
	gas  uint64
	back uint64
}

// trigger is a wallet or a token whose changes start calls.
type trigger struct {
	wallet model.Wallet
	token  model.TokenRef
}

// expectations holds the expected calls of each trigger. Safe for concurrent use.
type expectations = lru.Cache[trigger, []expectedCall]

// Expect notes which calls a decision about a wallet makes, at the head and `back` blocks below
// it. When a block changes what the wallet holds, the edges are notified and decide again, so the
// watcher makes these calls at once. It is a hint only: other calls are made on request.
func (w *Watcher) Expect(wallet model.Wallet, back uint64, calls []rpc.Call) {
	w.expect(trigger{wallet: wallet}, back, calls)
}

// ExpectForToken is Expect for any event of a token. The events that end a rental or a subscription
// do not name the wallet that loses it.
func (w *Watcher) ExpectForToken(token model.TokenRef, back uint64, calls []rpc.Call) {
	w.expect(trigger{token: token}, back, calls)
}

func (w *Watcher) expect(t trigger, back uint64, calls []rpc.Call) {
	before, _ := w.expected.Get(t)
	var fresh []expectedCall
	for _, c := range calls {
		e := expectedCall{c.To, string(c.Data), c.Gas, back}
		if !slices.Contains(before, e) && !slices.Contains(fresh, e) {
			fresh = append(fresh, e)
		}
	}
	if len(fresh) == 0 {
		return
	}
	all := append(fresh, before...) // a new slice: the old one is shared
	w.expected.Add(t, all[:min(len(all), maxExpectedCalls)])
}

// Link makes each watcher also start the others' expected calls, at their heads, for gates that read
// several chains.
func Link(watchers ...*Watcher) {
	for _, w := range watchers {
		others := slices.DeleteFunc(slices.Clone(watchers), func(o *Watcher) bool { return o == w })
		w.linked.Store(&others)
	}
}

// prefetchCalls makes the expected calls of the wallets and tokens in these changes. window is the
// chain's newest part.
func (w *Watcher) prefetchCalls(window []rpc.Header, changed []block) {
	seen := map[trigger]bool{{}: true} // the zero address mints and burns
	var triggers []trigger
	for _, b := range changed {
		for _, c := range b.changes {
			for _, t := range []trigger{{wallet: c.From}, {wallet: c.To}, {token: c.Token}} {
				if !seen[t] && w.expected.Contains(t) {
					seen[t], triggers = true, append(triggers, t)
				}
			}
		}
	}
	w.prefetchFor(window, triggers)
	if others := w.linked.Load(); others != nil {
		for _, o := range *others {
			o.prefetchFor(o.Window(), triggers)
		}
	}
}

func (w *Watcher) prefetchFor(window []rpc.Header, triggers []trigger) {
	var calls []rpc.Call
	for _, t := range triggers {
		if len(calls) >= maxPrefetchedCalls {
			break
		}
		list, _ := w.expected.Get(t)
		calls = append(calls, callsAt(window, list)...)
	}
	if len(calls) == 0 {
		return
	}
	// Nobody waits for the results. If the queue is full, they are read on request.
	_ = w.reader.enqueue(&w.reader.prefetched, calls, make([]rpc.Result, len(calls)), make([]*pendingRead, len(calls)))
}

// callsAt makes the expected calls at the newest block of the window and at those below it that
// the window has.
func callsAt(window []rpc.Header, list []expectedCall) []rpc.Call {
	var out []rpc.Call
	for _, e := range list {
		depths := []uint64{0, e.back}
		if e.back == 0 {
			depths = depths[:1]
		}
		for _, d := range depths {
			if d < uint64(len(window)) {
				out = append(out, rpc.Call{Block: window[len(window)-1-int(d)].Hash, To: e.to, Data: []byte(e.data), Gas: e.gas})
			}
		}
	}
	return out
}
