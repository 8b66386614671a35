package main

// The chain has one canonical branch, which watchers and their providers see in its current state.

// grow adds a block to a parent.
func (m *rig) grow(parent int32, held bool, branch int32) int32 {
	p := m.t.blocks.at(parent)
	b := block{parent: parent, number: p.number + 1, held: held, branch: branch}
	return m.t.blocks.id(b, b)
}

// canonical makes a block the head.
func (m *rig) canonical(w *world, tip int32) {
	w.tip = tip
	switch {
	case m.t.blocks.at(tip).held:
		w.lost, w.told, w.silent = never, never, 0
		w.lostAtRest = 0
	case w.lost == never:
		w.lost, w.silent = 0, truth(m.t.blocks.at(tip).silent)
		m.noteLossAtRest(w)
	}
}

// isCanonical reports whether a block is on the canonical branch.
func (m *rig) isCanonical(w *world, b int32) bool {
	at := w.tip
	for m.t.blocks.at(at).number > m.t.blocks.at(b).number {
		at = m.t.blocks.at(at).parent
	}
	return at == b
}

// way returns the path from one block to another: the blocks to undo, newest first, and the blocks
// to add, oldest first.
func (m *rig) way(from, to int32) (undo, add []int32) {
	for from != to {
		a, b := m.t.blocks.at(from), m.t.blocks.at(to)
		if a.number >= b.number {
			undo = append(undo, from)
			from = a.parent
		}
		if b.number >= a.number {
			add = append([]int32{to}, add...)
			to = b.parent
		}
	}
	return undo, add
}

// moves reports whether a block changes the token's holder with an event.
func (m *rig) moves(b int32) bool {
	at := m.t.blocks.at(b)
	return at.parent != none && !at.silent && m.t.blocks.at(at.parent).held != at.held
}

// mining returns the possible steps of the chain.
func (m *rig) mining(w world, take func(step, world)) {
	if w.used.blocks < m.size.Blocks {
		held := m.t.blocks.at(w.tip).held
		for _, moved := range []bool{false, true} {
			n := w
			n.used.blocks++
			m.canonical(&n, m.grow(w.tip, held != moved, w.used.reorgs))
			take(step{what: mined, a: n.tip}, n)
		}
	}
	if w.used.silent < m.size.Silent && m.t.blocks.at(w.tip).held {
		n := w
		n.used.silent++
		b := block{parent: w.tip, number: m.t.blocks.at(w.tip).number + 1, silent: true}
		m.canonical(&n, m.t.blocks.id(b, b))
		take(step{what: mined, a: n.tip}, n)
	}
	if w.used.reorgs >= m.size.Reorgs {
		return
	}
	base := w.tip
	for d := int32(1); d <= m.size.Depth && m.t.blocks.at(base).number > 1; d++ {
		base = m.t.blocks.at(base).parent
		for _, moved := range []bool{false, true} {
			n := w
			n.used.reorgs++
			at := m.grow(base, m.t.blocks.at(base).held != moved, n.used.reorgs)
			for range d - 1 {
				at = m.grow(at, m.t.blocks.at(at).held, n.used.reorgs)
			}
			m.canonical(&n, at)
			take(step{what: reorged, a: d, b: n.tip}, n)
		}
	}
}
