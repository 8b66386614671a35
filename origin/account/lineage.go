package account

import (
	"maps"
	"math"
	"slices"
	"strings"
)

// maxAncestors bounds a chain of working keys in which each made the next, because every key stores its chain.
const maxAncestors = 32

// unknownActor is EndedBy if origins disagree about it, or if an origin of an early release removed a member.
const unknownActor = "unknown"

// Lineage is the part of an entry that ties its authority to its source. Origins of an early release drop
// it from the entries that they pass on, so each field merges by itself and never shrinks.
type Lineage struct {
	// Epoch is Maker.Epoch of an invitation.
	Epoch int64 `json:"maker_epoch,omitempty"`
	// Ancestors are the member and the keys above a key that still worked when it was made, topmost first.
	Ancestors []string `json:"ancestors,omitempty"`
	// Orphaned is true for a key with an ancestor that was ended, other than in a rotation. It is suspended for good.
	Orphaned bool `json:"orphaned,omitempty"`
	// Lost has, by scope, the ChangedAt of the last demotion that took the scope from a member.
	Lost map[string]int64 `json:"lost_at_unix_millis,omitempty"`
	// EndedBy is who ended a member or a key. It is empty for those that an early release ended: such a key counts as rotated.
	EndedBy string `json:"ended_by,omitempty"`
}

func (l Lineage) merge(o Lineage) Lineage {
	l.Epoch, l.Orphaned = max(l.Epoch, o.Epoch), l.Orphaned || o.Orphaned
	if l.Ancestors == nil {
		l.Ancestors = o.Ancestors
	}
	for scope, at := range o.Lost {
		l.lose(scope, at)
	}
	if l.EndedBy == "" {
		l.EndedBy = o.EndedBy
	} else if o.EndedBy != "" && o.EndedBy != l.EndedBy {
		l.EndedBy = unknownActor
	}
	return l
}

// lose records the loss of a scope. It copies the map, which copies of the entry share.
func (l *Lineage) lose(scope string, at int64) {
	if at > l.Lost[scope] {
		lost := map[string]int64{}
		maps.Copy(lost, l.Lost)
		lost[scope] = at
		l.Lost = lost
	}
}

// noteLosses records what a member has lost since an earlier version of the entry.
func (e *Entry) noteLosses(was Entry) {
	if was.Kind != Member {
		return
	}
	if e.Ended && !was.Ended && e.EndedBy == "" {
		e.EndedBy = unknownActor
	}
	for _, s := range was.Role.Scopes() {
		if !slices.Contains(e.Role.Scopes(), s) {
			e.lose(s, e.ChangedAt)
		}
	}
}

// ancestors returns the member and the keys above a key, topmost first. For keys of an early release it
// follows created_by. The caller holds mu.
func (a *Accounts) ancestors(key Entry) []string {
	var below []string
	for key.Kind == Key && key.Ancestors == nil && len(below) < maxAncestors {
		maker, known := a.actor(key.By)
		if !known {
			break
		}
		below, key = slices.Insert(below, 0, key.By), maker
	}
	return slices.Concat(key.Ancestors, below)
}

// ancestorsFor returns the Ancestors of a key that a caller makes. The caller holds mu.
func (a *Accounts) ancestorsFor(by Caller) []string {
	maker, known := a.actor(by.Actor())
	if !known {
		return nil
	}
	working := slices.DeleteFunc(a.ancestors(maker), func(name string) bool {
		e, _ := a.actor(name)
		return !e.open(a.cfg.Now())
	})
	return append(working, by.Actor())
}

// orphaned reports whether a key has lost an ancestor. It is a rotation, and no loss, if the ancestor ended
// itself or was ended by a key on the way down to this one. The caller holds mu.
func (a *Accounts) orphaned(key Entry) bool {
	line := append(a.ancestors(key), key.Caller().Actor())
	for i, name := range line {
		if e, _ := a.actor(name); e.EndedBy != "" && (e.Kind == Member || !slices.Contains(line[i:], e.EndedBy)) {
			return true
		}
	}
	return key.Orphaned
}

// responsible returns the member who answers for an actor: the actor itself, or the one above a key, even if that key
// has ended. It is empty if there is none, as for the admin token and its keys. The caller holds mu.
func (a *Accounts) responsible(actor string) string {
	for range maxAncestors {
		key, known := a.actor(actor)
		if !known || key.Kind != Key {
			break
		}

		actor = key.By
		if len(key.Ancestors) > 0 {
			actor = key.Ancestors[0]
		}
	}

	if !strings.HasPrefix(actor, string(Member)+":") {
		return ""
	}
	return actor
}

// Responsible returns the member who answers for a member or key, as an actor; empty if there is none.
func (a *Accounts) Responsible(actor string) string {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.responsible(actor)
}

// May reports whether an actor works and has a scope now. Unlike with Valid, a promotion restores what a demotion took.
// An empty actor counts as the admin token.
func (a *Accounts) May(actor, scope string) bool {
	return a.Valid(Maker{By: actor, Epoch: math.MaxInt64}, ToUse(scope))
}

// keyStanding judges a key by the member and the keys above it. Unless it is valid, the key is suspended. The caller
// holds mu.
func (a *Accounts) keyStanding(key Entry) standing {
	if a.orphaned(key) {
		return lapsed
	}
	return a.standing(Maker{By: a.responsible(key.Caller().Actor())}, Need{})
}

// keyCaller returns the caller that a key is, limited to what its member may do now. The caller holds mu.
func (a *Accounts) keyCaller(key Entry) Caller {
	c := key.Caller()
	member, known := a.actor(a.responsible(c.Actor()))
	if !known {
		return c
	}

	limit := member.Caller()
	c.epoch = member.ChangedAt
	c.Scopes = []string{}
	for _, scope := range key.Scopes {
		if scope == VideosWrite && !limit.May(scope) {
			scope = VideosRead // which it includes, and every role has
		}
		if limit.May(scope) && !slices.Contains(c.Scopes, scope) {
			c.Scopes = append(c.Scopes, scope)
		}
	}
	return c
}

// Rights returns the scopes that a key has now. A suspended key has none, until somebody adopts it.
func (a *Accounts) Rights(key Entry) (scopes []string, isSuspended bool) {
	a.mu.RLock()
	defer a.mu.RUnlock()

	scopes = a.keyCaller(key).Scopes
	if len(scopes) == 0 || a.keyStanding(key) != valid {
		return nil, true
	}
	return scopes, false
}

// Through returns an actor and the keys that it made, directly or through other keys. Ended keys are included.
func (a *Accounts) Through(actor string) map[string]bool {
	a.mu.RLock()
	defer a.mu.RUnlock()
	made := map[string][]string{}
	for _, e := range a.entries {
		if e.Kind == Key {
			for _, above := range slices.Concat(e.Ancestors, []string{e.By}) {
				made[above] = append(made[above], e.Caller().Actor())
			}
		}
	}
	all := map[string]bool{}
	for queue := []string{actor}; len(queue) > 0; queue = queue[1:] {
		if !all[queue[0]] {
			all[queue[0]] = true
			queue = append(queue, made[queue[0]]...)
		}
	}
	return all
}
