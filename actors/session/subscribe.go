package session

import (
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxSubscribers bounds the subscribers of one session: a viewer has a tab or two.
const maxSubscribers = 8

// voucherChain is the chain of the contract account that signed in, 0 for other logins.
func (e *entry) voucherChain() model.ChainID {
	if e.voucher == nil {
		return 0
	}
	return e.voucher.depends
}

// subscribe adds a subscriber. The channel holds only the newest SessionInfo: the actor replaces one
// that was not read, so a slow reader delays nobody and never sees an old state after a newer one.
func (e *entry) subscribe() (<-chan model.SessionInfo, func(), error) {
	const op = "actors/session.Subscribe"
	e.mu.Lock()
	defer e.mu.Unlock()
	info := e.info.Load()
	if info == nil {
		return nil, nil, fault.New(op, fault.NotFound, "no such session")
	}
	if len(e.subscribers) >= maxSubscribers {
		return nil, nil, fault.New(op, fault.TooMany, "session has %d subscribers", maxSubscribers)
	}
	ch := make(chan model.SessionInfo, 1)
	ch <- *info
	if e.over {
		close(ch)
		return ch, func() {}, nil
	}
	if e.subscribers == nil {
		e.subscribers = map[chan model.SessionInfo]struct{}{}
	}
	e.subscribers[ch] = struct{}{}
	e.followed.Store(true)
	return ch, func() { e.unsubscribe(ch) }, nil
}

func (e *entry) hasSubscribers() bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	return len(e.subscribers) > 0
}

func (e *entry) unsubscribe(ch chan model.SessionInfo) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if _, ok := e.subscribers[ch]; ok {
		delete(e.subscribers, ch)
		close(ch)
	}
}

// publish sends info to all subscribers. Last closes their channels after it.
func (e *entry) publish(info model.SessionInfo, last bool) {
	if last {
		defer e.runAtEnd() // after the lock is free
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.info.Store(&info)
	if e.over {
		return
	}
	for ch := range e.subscribers {
		select {
		case <-ch: // not read yet: replace it
		default:
		}
		ch <- info // has room: the only sender holds mu
		if last {
			close(ch)
		}
	}
	if last {
		e.over, e.subscribers = true, nil
	}
}

// closeSubscriptions closes all channels without another message, when the node shuts down.
func (e *entry) closeSubscriptions() {
	defer e.runAtEnd() // after the lock is free
	e.mu.Lock()
	defer e.mu.Unlock()
	for ch := range e.subscribers {
		close(ch)
	}
	e.over, e.subscribers = true, nil
}

// onEnd runs do once the session has ended, at once if it already has.
func (e *entry) onEnd(do func()) {
	e.mu.Lock()
	over := e.over
	if !over {
		before := e.atEnd
		e.atEnd = func() {
			if before != nil {
				before()
			}
			do()
		}
	}
	e.mu.Unlock()
	if over {
		do()
	}
}

// markRemoved reports that the session is removed from memory. It is the actor's last call.
func (e *entry) markRemoved() {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.isRemoved = true; e.removedCh != nil {
		close(e.removedCh)
	}
}

// removed returns a channel that is closed once the session is removed from memory.
func (e *entry) removed() <-chan struct{} {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.removedCh == nil {
		if e.removedCh = make(chan struct{}); e.isRemoved {
			close(e.removedCh)
		}
	}
	return e.removedCh
}

// runAtEnd runs the functions given to onEnd, once.
func (e *entry) runAtEnd() {
	e.mu.Lock()
	do := e.atEnd
	e.atEnd = nil
	e.mu.Unlock()
	if do != nil {
		do()
	}
}
