package keylimit

import (
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"github.com/streamgate/streamgate/internal/model"
)

// The sessions of one wallet share a limit for each video on one edge.
//
// The limit allows several devices as much as one session each, so that they do not wait for each
// other. Later sessions, from a page that was reloaded or from another edge, first request windows
// that the wallet already has, which costs nothing. The spare windows are for sessions that start
// elsewhere in the video.
const (
	// A quarter of the sessions that a wallet may have count as devices. Most of the others are
	// pages that were left open, or are about to expire.
	sessionsPerDevice = 4
	// minDevices is the minimum number of devices, unless a wallet may have fewer sessions.
	minDevices = 4
	spare      = 2 * burst
	// maxWalletRemembered limits the remembered windows of a wallet: those that its devices wait
	// for, and those of the last minutes.
	maxWalletRemembered = 32
	// maxWallets limits the remembered pairs of wallet and video; each takes up to 2.4 KiB. The
	// least recently used one is forgotten first. To force that, an attacker needs as many wallets
	// that may watch.
	maxWallets = 65_536
	// idle is how long an unused limit is remembered. Its bucket is full again by then, so
	// forgetting it does not allow more keys.
	idle = 10 * time.Minute
	// firstSweep is the number of sessions at which idle ones are first removed. The next sweep
	// follows when their number has doubled, so the cost per session is small.
	firstSweep = 1024
)

// Table has the limits of all sessions and wallets on an edge. Safe for concurrent use.
type Table struct {
	devices int

	mu       sync.Mutex // guards the rest
	sessions map[model.SessionID]*limited
	sweepAt  int
	wallets  *simplelru.LRU[walletAndVideo, *limited]
}

type limited struct {
	queue *queue
	used  time.Time
}

type walletAndVideo struct {
	wallet model.Wallet
	video  model.VideoID
}

// NewTable returns the table of an edge on which a wallet may have perWallet sessions.
func NewTable(perWallet int) *Table {
	wallets, _ := simplelru.NewLRU[walletAndVideo, *limited](maxWallets, nil) // fails only for a size below 1
	return &Table{devices: min(perWallet, max(minDevices, perWallet/sessionsPerDevice)), sessions: map[model.SessionID]*limited{}, sweepAt: firstSweep, wallets: wallets}
}

// Of returns the limit of a grant's session, for key windows of the given length.
func (t *Table) Of(g *model.Grant, window time.Duration, now time.Time) Limit {
	t.mu.Lock()
	defer t.mu.Unlock()
	s := t.sessions[g.Session]
	if s == nil {
		if len(t.sessions) >= t.sweepAt {
			t.sweep(now)
		}
		s = &limited{queue: NewLimit(window).session}
		t.sessions[g.Session] = s
	}
	s.used = now
	return Limit{session: s.queue, wallet: t.walletQueue(g, window, now)}
}

// walletQueue returns the queue of a wallet for a video. It returns nil for viewers without a
// login, who can only watch public videos. The caller holds t.mu.
func (t *Table) walletQueue(g *model.Grant, window time.Duration, now time.Time) *queue {
	if g.Wallet.IsZero() {
		return nil
	}
	key := walletAndVideo{g.Wallet, g.Video}
	w, ok := t.wallets.Get(key)
	if !ok {
		t.removeIdleWallets(now)
		w = &limited{queue: newQueue(window, t.devices, spare, maxWalletRemembered)}
		t.wallets.Add(key, w)
	}
	w.used = now
	return w.queue
}

// removeIdleWallets removes idle wallets, which are in the order of their last use. The caller
// holds t.mu.
func (t *Table) removeIdleWallets(now time.Time) {
	for {
		if _, w, ok := t.wallets.GetOldest(); !ok || now.Sub(w.used) <= idle {
			return
		}
		t.wallets.RemoveOldest()
	}
}

// sweep removes idle sessions. The caller holds t.mu.
func (t *Table) sweep(now time.Time) {
	for id, s := range t.sessions {
		if now.Sub(s.used) > idle {
			delete(t.sessions, id)
		}
	}
	t.sweepAt = max(firstSweep, 2*len(t.sessions))
}
