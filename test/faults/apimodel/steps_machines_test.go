package apimodel

import (
	"net/http"
	"time"
)

// maxWebhooks limits the cost of deliveries.
const maxWebhooks = 6

// mayReadEvents reports whether a caller has the scopes for a webhook's events. Whoever may see viewers' events may
// see those of videos too.
func mayReadEvents(by, hook *grant) bool { return by.may(hook.needs) || by.may(sessionsRead) }

func (w *world) createWebhook() *step {
	if len(w.open(webhook)) >= maxWebhooks {
		return nil
	}
	g, event := &grant{kind: webhook, name: w.name("webhook"), needs: videosRead}, "video.errored"
	if w.chance(60) {
		g.needs, event = sessionsRead, "access.denied"
	}
	by := w.caller(peopleWrite)
	if w.chance(40) {
		by = prefer(w, w.all(adminToken, apiKey), func(k *grant) bool { return k.may(peopleWrite) && !mayReadEvents(k, g) })
	}
	want := w.judgeAdmission(by, peopleWrite, http.StatusCreated)
	w.reachIf(want.ok() && !mayReadEvents(by, g), webhookNeedsScope)
	want.refuse(!mayReadEvents(by, g), http.StatusForbidden)
	body := object{"types": []string{event}}
	s := w.create(by, want, g, 0, "/v1/webhooks", body, event)
	create := s.run
	s.run = func(c *cluster) error {
		body["url"] = c.receiver.URL + "/" + g.name
		return create(c)
	}
	return s
}

// redirectWebhook changes a webhook's URL, which makes the caller its maker.
func (w *world) redirectWebhook() *step {
	g := prefer(w, w.all(webhook), isOpen)
	if g == nil {
		return nil
	}
	by, path := w.caller(peopleWrite), w.name("/moved")
	want := w.judgeAdmission(by, peopleWrite, http.StatusOK).refuse(g.ended, http.StatusNotFound).refuse(!mayReadEvents(by, g), http.StatusForbidden)
	want.refuse(g.isSuspended(), http.StatusConflict)
	if want.ok() {
		g.maker = by.principal()
	}
	return want.step(func(c *cluster) error {
		var out struct {
			ExpiresAt time.Time `json:"expires_at"`
		}
		if err := c.call(by, want, "PATCH /v1/webhooks/"+g.id, object{"url": c.receiver.URL + path}, &out); err != nil || !want.ok() {
			return err
		}
		g.expires = out.ExpiresAt
		return g.checkOutlivesMaker()
	}, "%v redirects %v", by, g)
}

func (w *world) testWebhook() *step {
	g := prefer(w, w.all(webhook), isOpen)
	if g == nil {
		return nil
	}
	by := w.caller(peopleWrite)
	want := judge(by, peopleWrite, http.StatusOK).refuse(g.ended, http.StatusNotFound).refuse(!mayReadEvents(by, g), http.StatusForbidden)
	received := http.StatusOK
	if g.isSuspended() {
		received = 0
	}
	return want.step(func(c *cluster) error {
		var delivery struct{ Status int }
		if err := c.call(by, want, "POST /v1/webhooks/"+g.id+":test", nil, &delivery); err != nil || !want.ok() {
			return err
		}
		return differ("the receiver's status", delivery.Status, received)
	}, "%v tests %v", by, g)
}

func (w *world) createNodeCode() *step {
	g := &grant{kind: nodeCode, name: w.name("code"), role: pick(w, []string{"worker", "worker", "edge", "origin"}), needs: nodesWrite}
	details := g.role
	if g.reusable = g.role == "worker" && w.chance(50); g.reusable {
		details += ", reusable"
	}
	if g.role == "origin" {
		g.needs = allScopes // an origin gets the admin token
	}
	by := w.caller(g.needs)
	want := w.judgeAdmission(by, g.needs, http.StatusCreated)
	return w.create(by, want, g, pick(w, lifetimes), "/v1/node_invitations", object{"roles": []string{g.role}, "reusable": g.reusable}, details)
}

// useNodeCode joins as a worker. Other roles would leave the cluster waiting for a node that never starts.
func (w *world) useNodeCode() *step {
	g := prefer(w, filter(w.all(nodeCode), func(g *grant) bool { return g.role == "worker" }), isOpen)
	if g == nil {
		return nil
	}
	want := (&verdict{success: http.StatusOK}).refuse(g.ended, http.StatusForbidden)
	if want.ok() && !g.reusable {
		w.end(g, g)
	}
	return want.step(func(c *cluster) error { return c.joinNode(g, want) }, "a machine joins with %v", g)
}
