package apimodel

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
)

// compareEvery is the number of steps between full comparisons. One also follows each restart and the last step.
const compareEvery = 200

// world is the model's state, and the generator that changes it.
type world struct {
	admin    *grant
	grants   []*grant
	videos   []*video
	uploads  []*upload
	sessions []*session

	justEnded []*grant // by the latest step

	random  *rand.Rand
	steps   int
	names   map[string]int // number of names given, by prefix
	spent   map[expense]int
	reached map[situation]int
}

func newWorld(seed uint64) *world {
	admin := &grant{kind: adminToken, name: "admin", scopes: allScopes}
	return &world{admin: admin, grants: []*grant{admin}, random: rand.New(rand.NewPCG(seed, 0)),
		names: map[string]int{}, spent: map[expense]int{}, reached: map[situation]int{}}
}

// step is an operation that has been applied to the model. Run carries it out and compares the answer.
type step struct {
	text string
	run  func(*cluster) error
	// compareAll asks for a full comparison after the step.
	compareAll bool
}

// operations have relative weights. Each returns nil if it cannot be done in the current state.
var operations = []struct {
	weight int
	choose func(*world) *step
}{
	{8, (*world).invite}, {6, (*world).join}, {2, (*world).signIn}, {1, (*world).signOut}, {4, (*world).changeRole},
	{2, (*world).removeMember}, {3, (*world).createLoginLink}, {2, (*world).useLoginLink},
	{8, (*world).createKey}, {4, (*world).endKey}, {2, (*world).endGrant}, {1, (*world).revokeAll},
	{3, (*world).createWebhook}, {1, (*world).redirectWebhook}, {1, (*world).testWebhook},
	{5, (*world).createNodeCode}, {2, (*world).useNodeCode},
	{2, (*world).createVideo}, {4, (*world).createUploadLink}, {3, (*world).deleteVideo},
	{12, (*world).createUpload}, {3, (*world).continueUpload}, {7, (*world).finishUpload}, {3, (*world).abandonUpload},
	{4, (*world).replace}, {1, (*world).dropPrevious}, {4, (*world).publish}, {5, (*world).setGate}, {7, (*world).watch},
	{2, (*world).restart},
}

// sequence yields n steps, and then deletes the remaining videos. Each step must run before the next is drawn,
// because it reads the model.
func (w *world) sequence(n int) iter.Seq[*step] {
	var lots []func(*world) *step
	for _, op := range operations {
		lots = append(lots, slices.Repeat([]func(*world) *step{op.choose}, op.weight)...)
	}
	next := func() *step {
		for w.steps < n {
			if s := pick(w, lots)(w); s != nil {
				return s
			}
		}
		if left := w.liveVideos(); len(left) > 0 {
			return w.deleteAs(w.admin, left[0])
		}
		return nil
	}
	return func(yield func(*step) bool) {
		for s := next(); s != nil; s = next() {
			w.steps++
			w.reviewSessions()
			s.compareAll = s.compareAll || w.steps%compareEvery == 0 || w.steps >= n && len(w.liveVideos()) == 0
			if !yield(s) {
				return
			}
			w.justEnded = nil
		}
	}
}

// expense is a slow operation, which happens at most once in a number of steps, on average.
type expense struct {
	name  string
	every int
}

var (
	transcoding          = expense{"transcoding", 60}
	restarting           = expense{"restart", 200}
	killWhileTranscoding = expense{"kill while transcoding", 300}
)

// afford reports whether the run can pay for another slow operation, and counts it if so.
func (w *world) afford(e expense) bool {
	if w.spent[e] > w.steps/e.every {
		return false
	}
	w.spent[e]++
	return true
}

func (w *world) restart() *step {
	begun := slices.ContainsFunc(w.uploads, func(u *upload) bool { return u.exists() && u.sent > 0 && u.sent < parts })
	if !begun && w.chance(90) || !w.afford(restarting) {
		return nil
	}
	w.reachIf(begun, restartDuringUpload)
	switch w.random.IntN(4) {
	case 0:
		return &step{"the edge is killed and restarts", func(c *cluster) error { return c.crash(c.edge) }, true}
	case 1:
		return &step{"the origin stops and restarts", func(c *cluster) error { return c.reboot(c.origin) }, true}
	}
	return &step{"the origin is killed and restarts", func(c *cluster) error { return c.crash(c.origin) }, true}
}

func (w *world) name(prefix string) string {
	w.names[prefix]++
	return prefix + strconv.Itoa(w.names[prefix])
}

func (w *world) chance(percent int) bool { return w.random.IntN(100) < percent }

// pick returns a random element, or the zero value if there is none.
func pick[T any](w *world, from []T) (one T) {
	if len(from) == 0 {
		return one
	}
	return from[w.random.IntN(len(from))]
}

// prefer is pick, but mostly returns an element that meets the condition.
func prefer[T any](w *world, from []T, wanted func(T) bool) T {
	if some := filter(from, wanted); len(some) > 0 && w.chance(85) {
		from = some
	}
	return pick(w, from)
}

func filter[T any](from []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(from), func(one T) bool { return !keep(one) })
}

// caller returns a credential that usually has the scopes. Otherwise it is any that was ever issued. The admin
// token is the last resort, because nothing that it makes ever lapses.
func (w *world) caller(need scopes) *grant {
	others := w.all(studioSession, apiKey)
	able := filter(others, func(g *grant) bool { return g.may(need) })
	limited := filter(others, func(g *grant) bool { return g.kind == apiKey && !g.ended && g.scopes.has(need) && !g.may(need) })
	switch {
	case len(limited) > 0 && w.chance(6):
		return pick(w, limited)
	case len(others) > 0 && w.chance(12):
		return pick(w, others)
	case len(able) == 0 || w.chance(8):
		return w.admin
	}
	// Sessions and keys get equal shares, however many there are of each.
	kind := pick(w, []kind{studioSession, apiKey})
	return prefer(w, able, func(g *grant) bool { return g.kind == kind })
}

// verdict is the answer that the model expects. If several refusals apply, any of them is right.
type verdict struct {
	success  int
	refusals []int
}

// judge begins the verdict for a call that needs scopes.
func judge(by *grant, need scopes, success int) *verdict {
	v := &verdict{success: success}
	return v.refuse(by.rights() == 0, http.StatusUnauthorized).refuse(!by.may(need), http.StatusForbidden)
}

// refuse adds a refusal if its condition holds. A caller that is not signed in learns nothing else.
func (v *verdict) refuse(applies bool, status int) *verdict {
	if applies && !slices.Contains(v.refusals, status) && !slices.Contains(v.refusals, http.StatusUnauthorized) {
		v.refusals = append(v.refusals, status)
	}
	return v
}

func (v *verdict) ok() bool { return len(v.refusals) == 0 }

func (v *verdict) statuses() []int {
	if v.ok() {
		return []int{v.success}
	}
	return v.refusals
}

func (v *verdict) String() string {
	return strings.ReplaceAll(strings.Trim(fmt.Sprint(v.statuses()), "[]"), " ", " or ")
}

// step describes a call with this verdict.
func (v *verdict) step(run func(*cluster) error, format string, args ...any) *step {
	return &step{text: fmt.Sprintf(format, args...) + ": " + v.String(), run: run}
}
