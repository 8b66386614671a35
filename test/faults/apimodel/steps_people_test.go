package apimodel

import (
	"fmt"
	"net/http"
	"slices"
	"time"
)

// linkSteps is for how many steps a login link is used. Later it might have expired on a busy machine.
const linkSteps = 40

var (
	people = []string{"ada", "ben", "cleo", "dev", "eve"}
	// roles favours owners, because only they can make most grants.
	roles = []string{"owner", "owner", "owner", "editor", "analyst", "operator"}
	// lifetimes are those of grants. Keys have the same ones, or none.
	lifetimes = []time.Duration{time.Hour, 24 * time.Hour, 720 * time.Hour}
)

// judgeAdmission is judge for a call that lets a person or a machine in.
func (w *world) judgeAdmission(by *grant, need scopes, success int) *verdict {
	w.reachIf(by.kind == apiKey && !by.ended && by.scopes.has(need) && !by.may(need), limitedKey)
	w.reachIf(by.may(need) && by.kind == apiKey && by.maker.ended, rotation)
	return judge(by, need, success)
}

// create applies the creation of a grant, which is asked to last for life, or for ever if that is zero.
func (w *world) create(by *grant, want *verdict, g *grant, life time.Duration, path string, body object, details string) *step {
	if g.life = life; life > 0 {
		body["expires_in"] = life.String()
		details += fmt.Sprintf(", %.0f h", life.Hours())
	}
	if want.ok() {
		w.reachIf(by.life > 0 && (life == 0 || life > by.life), cappedExpiry)
		w.issue(by, g)
	}
	return want.step(func(c *cluster) error { return c.create(by, want, g, path, body) }, "%v creates %v (%s)", by, g, details)
}

// withLapses ends what has lost its support in a step, and adds that to the step's text.
func (w *world) withLapses(s *step) *step {
	lapses := map[kind]situation{invitation: invitationLapses, loginLink: loginLinkLapses, uploadLink: uploadLinkLapses, nodeCode: nodeCodeLapses}
	ended := w.endUnsupported()
	for _, g := range ended {
		w.reachIf(g.kind != studioSession, lapses[g.kind])
		w.reachIf(g.maker.kind == member && !g.maker.ended, lapseByDemotion)
		w.reachIf(g.maker.kind == apiKey && !g.maker.ended, lapseThroughKey)
	}
	if len(ended) > 0 {
		s.text += fmt.Sprintf(", which ends %v", ended)
	}
	return s
}

// hasDependents reports whether a member or key has made a grant that can lapse.
func (w *world) hasDependents(maker *grant) bool {
	return slices.ContainsFunc(w.open(invitation, loginLink, uploadLink, nodeCode), func(g *grant) bool { return g.madeThrough(maker) })
}

func isOpen(g *grant) bool { return !g.ended }

func (w *world) invite() *step {
	role := pick(w, roles)
	g := &grant{kind: invitation, name: w.name("invitation"), role: role, needs: peopleWrite | roleScopes[role]}
	by := w.caller(g.needs)
	want := w.judgeAdmission(by, g.needs, http.StatusCreated)
	return w.create(by, want, g, pick(w, lifetimes), "/v1/invitations", object{"name": g.name, "role": role}, role)
}

func (w *world) join() *step {
	i := prefer(w, w.all(invitation), isOpen)
	if i == nil {
		return nil
	}
	wallet := prefer(w, people, func(p string) bool { return w.memberWith(p) == nil })
	want := (&verdict{success: http.StatusOK}).refuse(i.ended, http.StatusForbidden).refuse(w.memberWith(wallet) != nil, http.StatusConflict)
	m := &grant{kind: member, name: w.name(wallet), wallet: wallet, role: i.role, scopes: roleScopes[i.role]}
	s := &grant{kind: studioSession, name: w.name("login"), maker: m}
	if want.ok() {
		w.reachIf(slices.ContainsFunc(w.all(member), func(o *grant) bool { return o.wallet == wallet }), removedReturns)
		w.end(i, m)
		w.issue(w.issue(i.maker, m), s)
	}
	return want.step(func(c *cluster) error { return c.signIn(wallet, i.secret, want, s) }, "%v joins with %v as %s", s, i, i.role)
}

func (w *world) signIn() *step {
	wallet := pick(w, people)
	m := w.memberWith(wallet)
	want := (&verdict{success: http.StatusOK}).refuse(m == nil, http.StatusForbidden)
	s := &grant{kind: studioSession, name: w.name("login")}
	if want.ok() {
		w.issue(m, s)
	}
	return want.step(func(c *cluster) error { return c.signIn(wallet, "", want, s) }, "%s's wallet signs in (%s)", wallet, s.name)
}

func (w *world) signOut() *step {
	s := pick(w, w.open(studioSession))
	if s == nil {
		return nil
	}
	w.end(s, s)
	want := &verdict{success: http.StatusNoContent}
	return want.step(func(c *cluster) error { return c.call(s, want, "POST /v1/logout", nil, nil) }, "%v signs out", s)
}

func (w *world) changeRole() *step {
	lostGrants := func(m *grant) bool {
		return m.role != "owner" && slices.ContainsFunc(w.grants, func(g *grant) bool { return g.lapsed && g.madeThrough(m) })
	}
	m := prefer(w, w.all(member), func(m *grant) bool { return !m.ended && (w.hasDependents(m) || lostGrants(m)) })
	if m == nil {
		return nil
	}
	role := prefer(w, filter(roles, func(r string) bool { return r != m.role }), func(r string) bool { return r == "owner" })
	by := w.caller(allScopes)
	want := w.judgeAdmission(by, peopleWrite|roleScopes[role], http.StatusOK).refuse(m.ended, http.StatusNotFound).
		refuse(!by.may(m.scopes), http.StatusForbidden).refuse(w.isLastOwner(m), http.StatusConflict)
	s := want.step(func(c *cluster) error { return c.call(by, want, "PATCH /v1/members/"+m.id, object{"role": role}, nil) },
		"%v changes %v from %s to %s", by, m, m.role, role)
	if want.ok() {
		w.reachIf(role == "owner" && lostGrants(m), promotedAgain)
		m.role, m.scopes = role, roleScopes[role]
	}
	return w.withLapses(s)
}

func (w *world) removeMember() *step {
	m := prefer(w, w.all(member), func(m *grant) bool { return m.role == "owner" && !m.ended && w.hasDependents(m) })
	if m == nil {
		return nil
	}
	by := w.caller(allScopes)
	want := judge(by, peopleWrite|m.scopes, http.StatusNoContent).refuse(m.ended, http.StatusNotFound).refuse(w.isLastOwner(m), http.StatusConflict)
	if want.ok() {
		w.end(m, by)
	}
	return w.withLapses(want.step(func(c *cluster) error { return c.call(by, want, "DELETE /v1/members/"+m.id, nil, nil) }, "%v removes %v", by, m))
}

func (w *world) createLoginLink() *step {
	by := prefer(w, w.all(adminToken, studioSession, apiKey), func(g *grant) bool { return g.kind == studioSession && g.may(peopleWrite) })
	want := judge(by, peopleWrite, http.StatusCreated).refuse(by.kind == apiKey, http.StatusForbidden)
	g := &grant{kind: loginLink, name: w.name("loginlink"), needs: peopleWrite, life: 5 * time.Minute}
	if want.ok() {
		w.issue(by, g)
	}
	return want.step(func(c *cluster) error { return c.create(by, want, g, "/v1/login_links", object{}) }, "%v creates %v", by, g)
}

// mayHaveExpired reports whether the grant is a login link that is too old to rely on.
func (w *world) mayHaveExpired(g *grant) bool {
	return g.kind == loginLink && !g.ended && w.steps-g.madeAt > linkSteps
}

func (w *world) useLoginLink() *step {
	l := prefer(w, w.all(loginLink), isOpen)
	if l == nil || w.mayHaveExpired(l) {
		return nil
	}
	want := (&verdict{success: http.StatusOK}).refuse(l.ended, http.StatusForbidden)
	s := &grant{kind: studioSession, name: w.name("login"), maker: l.maker}
	if want.ok() {
		w.end(l, s)
		w.issue(l.maker, s)
	}
	return want.step(func(c *cluster) error { return c.enter("/v1/login/link", object{"code": l.secret}, want, s) }, "%v signs in with %v", s, l)
}

func (w *world) createKey() *step {
	g := &grant{kind: apiKey, name: w.name("key"), scopes: pick(w, []scopes{allScopes, allScopes, allScopes, peopleWrite, peopleWrite | videosWrite,
		videosWrite, videosWrite | sessionsRead, nodesWrite, videosRead | peopleRead | nodesRead})}
	g.test = videosWrite.has(g.scopes&^sessionsRead) && w.chance(60)
	body, details := object{"name": g.name, "scopes": g.scopes.names(), "test": g.test}, fmt.Sprint(g.scopes.names())
	if g.scopes == allScopes {
		body["site"], details = "https://club.example", "all scopes"
	}
	if g.test {
		details += ", test"
	}
	by := w.caller(peopleWrite | g.scopes)
	want := w.judgeAdmission(by, peopleWrite|g.scopes, http.StatusCreated)
	return w.create(by, want, g, pick(w, append([]time.Duration{0, 0}, lifetimes...)), "/v1/keys", body, details)
}

func (w *world) endKey() *step {
	successors := func(k *grant) []*grant {
		return filter(w.open(apiKey), func(o *grant) bool { return o.madeThrough(k) && o.may(peopleWrite) })
	}
	k := prefer(w, w.all(apiKey), func(k *grant) bool { return !k.ended && (w.hasDependents(k) || len(successors(k)) > 0) })
	if k == nil {
		return nil
	}
	by := w.caller(peopleWrite)
	if heirs := successors(k); len(heirs) > 0 && w.chance(70) {
		by = pick(w, append(heirs, k))
	}
	want := judge(by, peopleWrite, http.StatusNoContent).refuse(k.ended, http.StatusNotFound)
	if want.ok() {
		w.end(k, by)
	}
	return w.withLapses(want.step(func(c *cluster) error { return c.call(by, want, "DELETE /v1/keys/"+k.id, nil, nil) }, "%v ends %v", by, k))
}

func (w *world) endGrant() *step {
	g := prefer(w, w.all(invitation, loginLink, uploadLink, webhook, nodeCode), isOpen)
	if g == nil || w.mayHaveExpired(g) || g.isSpentLink() {
		return nil
	}
	need := map[kind]scopes{invitation: g.needs, loginLink: peopleWrite, uploadLink: videosWrite, webhook: peopleWrite, nodeCode: nodesWrite}[g.kind]
	by := w.caller(need)
	want := judge(by, need, http.StatusNoContent).refuse(by.test, http.StatusForbidden).refuse(g.ended, http.StatusNotFound)
	if want.ok() {
		w.end(g, by)
	}
	return want.step(func(c *cluster) error {
		return c.call(by, want, "DELETE /v1/grants/"+string(g.kind)+"/"+g.id, nil, nil)
	}, "%v ends %v", by, g)
}

// revokeAll ends what a removed member or an ended key has left behind.
func (w *world) revokeAll() *step {
	maker := pick(w, filter(w.all(member, apiKey), func(g *grant) bool { return g.ended }))
	by := w.caller(allScopes)
	if maker == nil || by.may(peopleWrite) && !by.may(allScopes) {
		return nil
	}
	want := judge(by, peopleWrite, http.StatusOK)
	s := want.step(func(c *cluster) error {
		return c.call(by, want, "POST /v1/grants:revoke", object{"created_by": maker.actor()}, nil)
	}, "%v revokes what %v made", by, maker)
	for _, g := range w.grants {
		spared := g == by || by.kind == apiKey && by.madeThrough(maker) && g.madeThrough(by)
		if want.ok() && !g.ended && g.kind != member && !spared && g.madeThrough(maker) {
			w.end(g, by)
			s.text += ", ending " + g.name
		}
	}
	return w.withLapses(s)
}
