package gateinfo

import (
	"cmp"
	"slices"
	"strings"
)

// maxIDDigits is the longest token id that is written in full. Some collections use hashes as ids.
const maxIDDigits = 12

// Sentence says who may watch, such as "For holders of the Workshop Pass", without a full stop. It is plain
// text. web/player/src/pass/rule.ts makes the same sentence for pages, and testdata/sentences.json tests both.
func (l Language) Sentence(n Needs) string {
	switch {
	case n.Kind == kindPublic:
		return l.say("Open to everyone")
	case n.Kind == kindList:
		return l.say("For invited viewers")
	}
	what := l.phrase(n)
	if what == l.say("a pass") {
		return l.say("For pass holders")
	}
	return l.say("For holders of {what}", "{what}", what)
}

func (l Language) phrase(n Needs) string {
	switch n.Kind {
	case kindAny, kindAll:
		return l.group(n)
	case kindList:
		return l.say("an invitation")
	case kindCoins:
		if n.Amount == "" {
			return l.say("enough tokens")
		}
		return l.say("at least {amount} {name}", "{amount}", l.number(n.Amount), "{name}", cmp.Or(n.Name, l.say("tokens")))
	case kindPass:
		return l.pass(n)
	case kindRental:
		return l.say("{what} (rented)", "{what}", l.pass(n))
	case kindSubscription:
		return l.say("{what} (active subscription)", "{what}", l.pass(n))
	}
	return l.say("other passes")
}

func (l Language) group(n Needs) string {
	joint := "{a} and {b}"
	if n.Kind == kindAny {
		joint = "{a} or {b}"
	}
	var parts []string
	for _, part := range n.Of {
		text := l.phrase(part)
		if part.Of != nil && n.Kind == kindAny {
			joint = "{a}, or {b}"
		} else if part.Of != nil {
			text = "(" + text + ")"
		}
		if n.Kind == kindAll || !slices.Contains(parts, text) { // the same pass on several chains
			parts = append(parts, text)
		}
	}
	return l.join(joint, parts)
}

func (l Language) pass(n Needs) string {
	what := n.Name
	switch {
	case n.Amount != "":
		what = l.number(n.Amount) + " × " + cmp.Or(n.Name, l.say("pass"))
	case n.Name == "":
		what = l.say("a pass")
	case !strings.HasPrefix(strings.ToLower(n.Name), "the "):
		what = l.say("the {name}", "{name}", n.Name)
	}
	if n.Selected {
		return l.say("{what} (selected numbers)", "{what}", what)
	}
	if len(n.TokenIDs) == 0 {
		return what
	}
	ids := slices.Clone(n.TokenIDs)
	for i, id := range ids {
		if len(id) > maxIDDigits {
			ids[i] = id[:6] + "…" + id[len(id)-4:]
		}
	}
	joint := "{a} or {b}"
	if n.Amount != "" {
		joint = "{a}, {b}"
	}
	return l.say("{what} (no. {ids})", "{what}", what, "{ids}", l.join(joint, ids))
}

func (l Language) join(joint string, parts []string) (out string) {
	for i, part := range parts {
		if i > 0 {
			part = l.say(joint, "{a}", out, "{b}", part)
		}
		out = part
	}
	return out
}
