package main

import "github.com/streamgate/streamgate/internal/model"

// With Size.Named, the evidence names the token, so the session holds its responses when that token
// leaves. The other checks ignore holds: the bound must not depend on them. A refusal that a watcher
// pushes answers the question under way at its block, so the steps of deciding include it.

// announcing returns the steps of a log subscription: at any time, it may announce a sale in the
// block after the chain's head, which need never be mined, and the hold for it may expire.
func (m *rig) announcing(w world, take func(step, world)) {
	if !m.size.Named || w.e.session == none {
		return
	}
	n := w
	m.tellSession(&n, sessionEvent{what: saleAnnounced, a: int32(m.t.ref(w.tip).Number) + 1})
	take(step{what: announced}, n)
	n = w
	m.tellSession(&n, sessionEvent{what: announcementOver})
	take(step{what: announcementExpired}, n)
}

func pass() model.TokenRef { return model.TokenRef{Chain: chainID, Contract: contract, ID: "1"} }

// unheld checks that an edge that was told of the sale sends nothing more.
func (m *rig) unheld(w world) string {
	if m.size.Named && w.told != never && !m.t.sessions.at(w.e.session).core.Holding() {
		return "responses are not held after the edge was told that the named token was sold"
	}
	return ""
}
