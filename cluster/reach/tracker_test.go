package reach

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// TestOpinionsFollowChecks runs scripts: "a+" is a check of edge a that succeeds, "a-" one that fails, "a~"
// one that fails over HTTP/3 alone; "here a b" sets the edges in the cluster, "restart a" restarts one,
// "upgrade a" does so with another release.
// "= text" is what the observer then says: edges that are down, edges without HTTP/3 with ~, recovering
// ones with ^.
func TestOpinionsFollowChecks(t *testing.T) {
	for name, script := range map[string]string{
		"three failures":          "here a b; a+ b+; a- a- =; a- = a; a+ a+ = a; a+ = a^",
		"a failure in between":    "here a b; a+ b+; a- a- a+ a- a- =",
		"dead from the start":     "here a b; b+ a- = a",
		"new and not ready yet":   "here a b; b+ a- = a; a- a- a- = a; a+ =; a- a- a- = a; a+ a+ a+ = a^",
		"started slowly":          "here a b; b+ a- = a; a+ =",
		"never reached any":       "here a b; a- b- a- b- a- b- = silent",
		"HTTP/3 alone":            "here a b; a+ b+; a~ a~ =; a~ = ~a; a+ =",
		"left and returned":       "here a b; a+ b+; here b =; here a b; a+ = a^",
		"restarted":               "here a b; a+ b+; restart a; a+ = a^",
		"upgraded":                "here a b; a+ b+; upgrade a; a+ =; restart a; a+ = a^",
		"new edges do not return": "here a b; a+ b+; here a b c; c+ =",
		"this node is cut off":    "here a b c; a+ b+ c+; a- a- a- = a; b- b- b- = a b; c- c- c- = alone a b; b+ = a b c; b+ b+ c+ c+ c+ = a b^ c^",
		"nothing checked yet":     "here a b; a+ = silent",
	} {
		tr, now := newTracker(), time.Unix(1e9, 0)
		incarnation, version := map[string]uint64{}, map[string]string{}
		var here []model.Node
		view := func(names []string) {
			here = nil
			for _, n := range names {
				here = append(here, model.Node{Name: model.NodeName(n), Incarnation: incarnation[n], Version: version[n], Trial: model.TrialProven})
			}
			tr.view(here, now)
		}
		var names []string
		for step := range strings.SplitSeq(script, ";") {
			step, want, says := strings.Cut(strings.TrimSpace(step), "=")
			words := strings.Fields(step)
			switch {
			case len(words) > 0 && words[0] == "here":
				names = words[1:]
				view(names)
			case len(words) > 0 && words[0] == "upgrade":
				version[words[1]] += "+"
				fallthrough
			case len(words) > 0 && words[0] == "restart":
				incarnation[words[1]]++
				view(names)
			default:
				for _, w := range words {
					r := map[byte]result{'+': {}, '-': {fault: "refused"}, '~': {http3: "no answer"}}[w[1]]
					tr.check(model.Node{Name: model.NodeName(w[:1]), Incarnation: incarnation[w[:1]]}, r, now)
				}
			}
			if !says {
				continue
			}
			observations, alone, ok := tr.observations(now)
			var got []string
			if alone {
				got = append(got, "alone")
			}
			if !ok {
				got = append(got, "silent")
			}
			for _, o := range observations {
				text := string(o.Edge)
				switch {
				case o.Reason != "" && !o.Down:
					text = "~" + text
				case !o.Down:
					text += "^"
				}
				got = append(got, text)
			}
			if fmt.Sprint(got) != fmt.Sprint(strings.Fields(want)) {
				t.Errorf("%s: after %q it says %v, want %s", name, step, got, want)
			}
		}
	}
}
