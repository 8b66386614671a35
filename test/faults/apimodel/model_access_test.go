package apimodel

import (
	"slices"
	"strings"
	"time"
)

// scopes is a set of scopes. A write scope includes its read scope.
type scopes uint

const (
	videosRead scopes = 1 << iota
	sessionsRead
	peopleRead
	nodesRead
	auditRead
	viewersRead

	videosWrite  = videosRead | videosRead<<8
	peopleWrite  = peopleRead | peopleRead<<8
	nodesWrite   = nodesRead | nodesRead<<8
	viewersWrite = viewersRead | viewersRead<<8
	allScopes    = videosWrite | sessionsRead | peopleWrite | nodesWrite | auditRead | viewersWrite
)

var scopeNames = map[string]scopes{"videos:read": videosRead, "videos:write": videosWrite, "sessions:read": sessionsRead,
	"people:read": peopleRead, "people:write": peopleWrite, "nodes:read": nodesRead, "nodes:write": nodesWrite,
	"audit:read": auditRead, "viewers:write": viewersWrite}

func (s scopes) has(need scopes) bool { return s&need == need }

// names returns the shortest list of scopes that gives the set.
func (s scopes) names() (out []string) {
	for name, one := range scopeNames {
		if write, ok := scopeNames[strings.Replace(name, ":read", ":write", 1)]; s.has(one) && !(ok && write != one && s.has(write)) {
			out = append(out, name)
		}
	}
	slices.Sort(out)
	return out
}

var roleScopes = map[string]scopes{"owner": allScopes, "editor": videosWrite | sessionsRead, "analyst": videosRead | sessionsRead,
	"operator": videosRead | nodesWrite | auditRead}

// kind is a kind of grant, named as in /v1/grants.
type kind string

const (
	adminToken    kind = "admin"
	member        kind = "member"
	studioSession kind = "studio_session"
	apiKey        kind = "key"
	invitation    kind = "invitation"
	loginLink     kind = "login_link"
	uploadLink    kind = "upload_link"
	webhook       kind = "webhook"
	nodeCode      kind = "node_invitation"
)

// grant is anything that gives access.
type grant struct {
	kind     kind
	name     string
	maker    *grant // the admin token, a member or a key
	ended    bool
	lapsed   bool          // it ended because its maker lost the authority
	scopes   scopes        // of the admin token, a member or a key
	needs    scopes        // what the maker must keep for the grant to stay open; for a webhook, what its events require
	role     string        // of a member or an invitation, or the node role of a code
	wallet   string        // the name of a member's wallet
	test     bool          // a test key
	heir     *grant        // the caller that ended a key
	reusable bool          // a node code for any number of workers
	life     time.Duration // as requested; zero for no end
	video    *video        // of an upload link
	madeAt   int           // step number

	// The driver stores the origin's answers here. The model and the generator never read them.
	id, secret string
	expires    time.Time
}

func (g *grant) String() string {
	if g.kind == studioSession {
		return g.maker.name + " (" + g.name + ")"
	}
	return g.name
}

// principal returns whose authority a caller uses.
func (g *grant) principal() *grant {
	if g.kind == studioSession {
		return g.maker
	}
	return g
}

// may reports whether a caller has scopes.
func (g *grant) may(need scopes) bool { return g.rights() != 0 && g.rights().has(need) }

// rights returns the scopes of a caller; none if it has ended or is suspended. A key has only those that the member
// behind it still has, and none after a key between them has ended, unless that was a rotation.
func (g *grant) rights() scopes {
	caller := g.principal()
	above := caller
	for ; above.kind == apiKey; above = above.maker {
		if above.ended && !caller.succeeds(above) {
			return 0
		}
	}
	if g.ended || above.ended {
		return 0
	}
	return caller.scopes & above.scopes
}

// isSuspended reports whether the member behind a webhook may no longer read its events.
func (g *grant) isSuspended() bool {
	above := g.maker
	for above.kind == apiKey {
		above = above.maker
	}
	return !mayReadEvents(above, g)
}

// succeeds reports whether a key is a successor of the ended key old, which is above it.
func (g *grant) succeeds(old *grant) bool {
	heir := old.heir
	return heir == old || heir.kind == apiKey && heir.madeThrough(old) && (g == heir || g.madeThrough(heir))
}

// madeThrough reports whether a member or key made the grant, directly or through keys.
func (g *grant) madeThrough(maker *grant) bool {
	return g.maker != nil && (g.maker == maker || g.maker.kind == apiKey && g.maker.madeThrough(maker))
}

// supported reports whether the maker still has the authority that the grant depends on.
func (g *grant) supported() bool {
	switch g.kind {
	case studioSession:
		return !g.maker.ended
	case uploadLink, invitation, loginLink, nodeCode:
		return g.maker.may(g.needs)
	}
	return true // members outlive their makers, and suspended keys and webhooks stay listed
}

// issue adds a grant that a caller made.
func (w *world) issue(by *grant, g *grant) *grant {
	g.maker, g.madeAt = by.principal(), w.steps
	w.grants = append(w.grants, g)
	return g
}

// end ends a grant for good, and with it the unfinished upload of a link.
func (w *world) end(g, by *grant) {
	g.ended, g.heir = true, by
	w.justEnded = append(w.justEnded, g)
	if v := g.video; v != nil && !v.deleted && v.state == uploading && v.upload.by == g {
		w.reach(uploadEndsWithLink)
		v.dropUpload()
	}
}

// endUnsupported ends the grants whose makers have lost the authority, and returns them.
func (w *world) endUnsupported() (ended []*grant) {
	for _, g := range w.grants {
		if !g.ended && !g.supported() {
			g.lapsed = true
			w.end(g, g.maker)
			ended = append(ended, g)
		}
	}
	return ended
}

// all returns the grants of some kinds that were ever issued.
func (w *world) all(kinds ...kind) []*grant {
	return filter(w.grants, func(g *grant) bool { return slices.Contains(kinds, g.kind) })
}

// open returns the grants of some kinds that have not ended.
func (w *world) open(kinds ...kind) []*grant {
	return filter(w.all(kinds...), func(g *grant) bool { return !g.ended })
}

// memberWith returns the member who has a wallet, or nil.
func (w *world) memberWith(wallet string) *grant {
	for _, m := range w.open(member) {
		if m.wallet == wallet {
			return m
		}
	}
	return nil
}

func (w *world) isLastOwner(m *grant) bool {
	owners := filter(w.open(member), func(o *grant) bool { return o.role == "owner" })
	return len(owners) == 1 && owners[0] == m
}
