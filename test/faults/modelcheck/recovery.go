package main

import (
	"hash/maphash"
	"unsafe"
)

// calmEvery is the sampling rate of the check in restless, because many states differ only in
// details that do not matter for it.
const calmEvery = 64

// calmRounds is the number of ticks without faults after which everything must be correct.
const calmRounds = 5

// restless checks for some states that faults have no lasting effect: once all parts run, all
// messages arrive and a block is mined, the holder is served and nobody else.
func (m *rig) restless(w world) string {
	if m.broken != right {
		return "" // covered by the search for violations of the bound
	}
	raw := unsafe.Slice((*byte)(unsafe.Pointer(&w)), unsafe.Sizeof(w))
	if maphash.Bytes(m.seed, raw)%calmEvery != 0 {
		return ""
	}
	m.canonical(&w, m.grow(w.tip, m.t.blocks.at(w.tip).held, w.used.reorgs))
	for round := range calmRounds {
		if round == 2 && w.e.session == none {
			m.tellSession(&w, sessionEvent{what: opened})
		}
		for i := range w.w {
			for _, s := range []stepKind{started, woken, looked, showed, met} {
				w = m.try(w, s, i)
			}
		}
		m.pass(&w)
		for i := range w.w {
			for _, s := range []stepKind{looked, showed, paged, heard, paged, heard} {
				w = m.try(w, s, i)
			}
		}
		for i := range w.w {
			w = m.try(w, decided, i)
		}
		for range questions {
			w = m.try(w, told, 0)
		}
	}
	held, serves := m.t.blocks.at(w.tip).held, m.serves(&w)
	switch {
	case held && !serves:
		return "without further faults, the holder is not served:" + m.brief(w)
	case !held && serves:
		return "without further faults, a wallet without the right is served:" + m.brief(w)
	}
	return ""
}

// try takes the first possible step of a kind, for watcher or question i.
func (m *rig) try(w world, what stepKind, i int) world {
	out, done := w, false
	m.Steps(w, func(s step, next world) {
		if s.what == what && s.a == int32(i) && s.c == 0 && !done {
			out, done = next, true
		}
	})
	return out
}
