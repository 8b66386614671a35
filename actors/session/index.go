package session

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// entry is what the rest of the package sees of a session. Only the session's actor writes grant and
// info.
type entry struct {
	id      model.SessionID
	video   model.VideoID
	file    int // number of the video's file that the session began with
	wallet  model.Wallet
	voucher *voucher       // nil unless a contract account signed in
	login   model.Login    // empty for guests
	site    string         // host of the customer's page that plays the session; empty for our own pages
	preview *model.Receipt // the origin's grant; nil unless the session shows a preview
	ticket  model.Ticket   // set by the actor before grant and info, unless a ticket started the session
	opened  time.Time
	pid     atomic.Pointer[actor.PID] // set before the entry is shared; nil once the session has ended

	grant  atomic.Pointer[model.Grant]
	info   atomic.Pointer[model.SessionInfo]
	newest atomic.Pointer[model.Ticket] // of the latest renewal on this edge; nil before the first

	gateDecided atomic.Pointer[chan struct{}] // nil unless the session awaits its gate; closed when that ends

	used     atomic.Int64 // when the viewer last used it, in Service.ticks
	played   atomic.Int64 // likewise, but only for media
	inDoubt  atomic.Bool  // it awaits a verdict other than a routine recheck
	followed atomic.Bool  // it has had a subscriber
	idle     atomic.Bool  // as origins were last told
	waits    atomic.Bool  // its stage is not playing
	upcoming atomic.Bool  // it is open, and its video has not started

	mu          sync.Mutex // guards what follows
	subscribers map[chan model.SessionInfo]struct{}
	aliases     []model.Ticket // other tickets of the session that are in the table, oldest first
	over        bool           // ended or removed: info is final
	counted     bool           // in Service.waiting
	atEnd       func()         // runs when over becomes true
	isRemoved   bool
	removedCh   chan struct{} // closed when isRemoved becomes true; nil until somebody waits

	// Guarded by index.mu.
	gateContracts []model.TokenRef // contracts of the gate
	tokens        []model.TokenRef // all events of these tokens affect the session
	wallets       []model.Wallet   // their holdings may count for the session's wallet, by delegation
	classes       []staleClass
	headChains    []model.ChainID // chains whose next block the session waits for
	lapse         lapseWait       // if set, only blocks that bring this lapse nearer
	admitted      bool
	ended         bool // no longer counted for its wallet
}

// holderKey finds the sessions that a change of ownership affects: it names a contract and the wallets
// on both sides.
type holderKey struct {
	chain    model.ChainID
	contract model.Address
	wallet   model.Wallet
}

// walletSessions are the sessions of one wallet. Guests have none: their number is not limited.
type walletSessions struct {
	opening  int
	admitted []*entry // not ended, oldest first
}

// index finds the sessions that a change affects, and no others.
type index struct {
	opened chan struct{} // capacity 1; receives when the first of the sessions with an actor is added

	mu             sync.RWMutex // guards everything below, and fields of entries that say so
	ids            map[model.SessionID]*entry
	kept           []endedSession // those in ids that only tell why they ended, oldest first
	videos         map[model.VideoID]map[*entry]struct{}
	wallets        map[model.Wallet]*walletSessions
	guests         int // sessions of guests that have not ended
	holders        map[holderKey]map[*entry]struct{}
	waitingForHead map[model.ChainID]map[*entry]struct{}
	classes        map[staleClass]*classMembers
	// contracts lists the sessions that depend on a contract; the key's ID is empty.
	contracts map[model.TokenRef]map[*entry]struct{}
	// tokens lists the sessions that follow all events of a token.
	tokens map[model.TokenRef]map[*entry]struct{}
	// vouchers lists the sessions of a contract account's login.
	vouchers map[model.VoucherID]map[*entry]struct{}
}

func newIndex() *index {
	return &index{
		opened:         make(chan struct{}, 1),
		ids:            map[model.SessionID]*entry{},
		videos:         map[model.VideoID]map[*entry]struct{}{},
		wallets:        map[model.Wallet]*walletSessions{},
		holders:        map[holderKey]map[*entry]struct{}{},
		waitingForHead: map[model.ChainID]map[*entry]struct{}{},
		classes:        map[staleClass]*classMembers{},

		contracts: map[model.TokenRef]map[*entry]struct{}{}, tokens: map[model.TokenRef]map[*entry]struct{}{},
		vouchers: map[model.VoucherID]map[*entry]struct{}{},
	}
}

// add fails if the edge is full, or the wallet opens too many sessions at once.
func (x *index) add(e *entry, perWallet, perEdge int) error {
	const op = "actors/session.add"
	x.mu.Lock()
	defer x.mu.Unlock()
	ofWallet := x.wallets[e.wallet]
	switch {
	case x.ids[e.id] != nil:
		return fault.New(op, fault.Conflict, "session is already open on this edge")
	case len(x.ids)-len(x.kept) >= perEdge:
		return fault.New(op, fault.TooMany, "edge is full (%d sessions): try another one", perEdge)
	case e.wallet.IsZero():
		x.guests++
	case ofWallet != nil && ofWallet.opening >= perWallet:
		return fault.New(op, fault.TooMany, "wallet is already opening %d sessions", perWallet)
	case ofWallet == nil:
		x.wallets[e.wallet] = &walletSessions{opening: 1}
	default:
		ofWallet.opening++
	}
	x.ids[e.id] = e
	if len(x.ids)-len(x.kept) == 1 {
		select {
		case x.opened <- struct{}{}:
		default:
		}
	}
	addTo(x.videos, e.video, e)
	if e.voucher != nil {
		addTo(x.vouchers, e.voucher.id, e)
	}
	return nil
}

// admit counts an opened session for its wallet. If there are now more than perWallet, it returns the
// wallet's oldest waiting session, or else its oldest one.
func (x *index) admit(e *entry, perWallet int) (oldest *entry) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if e.admitted || e.ended {
		return nil
	}
	e.admitted = true
	ofWallet := x.wallets[e.wallet]
	if ofWallet == nil {
		return nil // a guest
	}
	ofWallet.opening--
	ofWallet.admitted = append(ofWallet.admitted, e)
	if len(ofWallet.admitted) > perWallet {
		i := max(0, slices.IndexFunc(ofWallet.admitted, func(o *entry) bool { return o != e && o.waits.Load() }))
		oldest = ofWallet.admitted[i]
		ofWallet.admitted = slices.Delete(ofWallet.admitted, i, i+1)
	}
	return oldest
}

// end removes an ended session from everything but ids: it gets no more events and no longer counts for
// its wallet.
func (x *index) end(e *entry) {
	x.waitForHead(e, nil, lapseWait{})
	x.mu.Lock()
	defer x.mu.Unlock()
	x.leaveClasses(e)
	x.unlink(e)
	e.gateContracts, e.tokens, e.wallets = nil, nil, nil
	removeFrom(x.videos, e.video, e)
	if e.voucher != nil {
		removeFrom(x.vouchers, e.voucher.id, e)
	}
	if e.ended || x.ids[e.id] != e {
		return // already ended, or never added
	}
	e.ended = true
	if e.wallet.IsZero() {
		x.guests--
		return
	}
	ofWallet := x.wallets[e.wallet]
	if e.admitted {
		ofWallet.admitted = slices.DeleteFunc(ofWallet.admitted, func(o *entry) bool { return o == e })
	} else {
		ofWallet.opening--
	}
	if ofWallet.opening == 0 && len(ofWallet.admitted) == 0 {
		delete(x.wallets, e.wallet)
	}
}

// remove deletes the entry.
func (x *index) remove(e *entry) {
	x.end(e)
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.ids[e.id] == e {
		delete(x.ids, e.id)
	}
}

func (x *index) find(id model.SessionID) *entry {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.ids[id]
}

// count counts the sessions that have not ended.
func (x *index) count() int {
	x.mu.RLock()
	defer x.mu.RUnlock()
	n := x.guests
	for _, ofWallet := range x.wallets {
		n += ofWallet.opening + len(ofWallet.admitted)
	}
	return n
}

// size counts the sessions that have an actor.
func (x *index) size() int {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return len(x.ids) - len(x.kept)
}

// isLive reports whether the session is here and has not ended.
func (x *index) isLive(id model.SessionID) bool {
	x.mu.RLock()
	defer x.mu.RUnlock()
	e := x.ids[id]
	return e != nil && !e.ended
}

func (x *index) all() []*entry {
	x.mu.RLock()
	defer x.mu.RUnlock()
	out := make([]*entry, 0, len(x.ids))
	for _, e := range x.ids {
		out = append(out, e)
	}
	return out
}

func (x *index) watchedVideos() []model.VideoID {
	x.mu.RLock()
	defer x.mu.RUnlock()
	out := make([]model.VideoID, 0, len(x.videos))
	for v := range x.videos {
		out = append(out, v)
	}
	return out
}

func (x *index) ofVideo(v model.VideoID) []*entry {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return keys(x.videos[v])
}

func (x *index) withVoucher(id model.VoucherID) []*entry {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return keys(x.vouchers[id])
}

func addTo[K comparable](m map[K]map[*entry]struct{}, k K, e *entry) {
	if m[k] == nil {
		m[k] = map[*entry]struct{}{}
	}
	m[k][e] = struct{}{}
}

func removeFrom[K comparable](m map[K]map[*entry]struct{}, k K, e *entry) {
	delete(m[k], e)
	if len(m[k]) == 0 {
		delete(m, k)
	}
}

func keys(m map[*entry]struct{}) []*entry {
	out := make([]*entry, 0, len(m))
	for e := range m {
		out = append(out, e)
	}
	return out
}
