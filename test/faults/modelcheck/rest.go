package main

// A watcher may fall asleep at any time, which is more than chain/watch does: an edge that is cut off cannot say that it
// has a session. While it rests it still reads the head now and then, and answers pulls, but decides nothing.

// The phases of a watcher's rest.
const (
	awake = int32(iota)
	asleep
	waking // somebody needs it, and it has yet to read the head
)

// resting returns the steps by which a watcher falls asleep or is woken.
func (m *rig) resting(w world, i int, take func(step, world)) {
	at := w.w[i]
	switch {
	case at.up == 0:
	case at.rest == awake && at.confirmed == 0 && at.looked == never && w.used.rests < m.size.Rests:
		n := w
		n.used.rests++
		n.w[i].rest = asleep
		take(step{what: rested, a: int32(i)}, n)
	case at.rest == asleep && w.e.session != none:
		n := w
		n.w[i].rest = waking
		take(step{what: woken, a: int32(i)}, n)
	}
}

// leaving lets the viewer close the session, so that the next one finds resting watchers.
func (m *rig) leaving(w world, take func(step, world)) {
	if m.size.Rests > 0 && w.e.session != none && w.used.opens < m.size.Opens {
		n := w
		n.told = never
		m.forget(&n)
		take(step{what: left}, n)
	}
}

// noteLossAtRest marks a loss that happens while nobody watches and all watchers rest. It allows no time limit: whoever
// comes next must be refused.
func (m *rig) noteLossAtRest(w *world) {
	w.lostAtRest = truth(w.e.session == none)
	for _, at := range w.w {
		if at.up != 0 && at.rest == awake {
			w.lostAtRest = 0
		}
	}
}
