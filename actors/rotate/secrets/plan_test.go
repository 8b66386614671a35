package secrets

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
)

var start = time.Date(2026, 12, 20, 12, 0, 0, 0, time.UTC)

// first returns a secret that was made by hand.
func first() secret.Secret {
	s := secret.New(time.Time{})
	s.Made = time.Time{}
	return s
}

func TestReplacementTakesThreeSteps(t *testing.T) {
	old, fresh := first(), secret.New(start)
	edges := map[model.NodeName]report{"edge-1": {edge: true, now: start.Add(2 * time.Second), login: 13 * time.Hour}, "edge-2": {edge: true, now: start.Add(time.Second)}, "watcher-1": {now: start.Add(time.Hour)}}
	added := []secret.Secret{old, fresh}
	used := next(added, edges, start)
	if used[0].ID != fresh.ID || !inUse(used[1]) {
		t.Fatalf("second step: %v", used)
	}
	over := next(used, edges, start)
	if got := over[1]; got.ID != old.ID || !got.Retired.Equal(start.Add(2*time.Second)) || got.Until.Sub(got.Retired) != minAccepted || got.Login != 13*time.Hour {
		t.Fatalf("third step: %v, retired %v, until %v", over, got.Retired, got.Until)
	}
	if again := next(over, edges, start); !slices.EqualFunc(again, over, sameSecret) {
		t.Errorf("there is a fourth step: %v", again)
	}
	if alone := next([]secret.Secret{old, first()}, edges, start); alone[0].ID != old.ID || !inUse(alone[1]) {
		t.Error("secrets made by hand were changed")
	}
}

func sameSecret(a, b secret.Secret) bool {
	return a.ID == b.ID && a.Made.Equal(b.Made) && a.Retired.Equal(b.Retired) && a.Until.Equal(b.Until) && a.Login == b.Login
}

func TestOriginReplacesSecretsThatNoOriginHas(t *testing.T) {
	old, lost := first(), secret.New(start)
	edge := report{edge: true, secrets: []secret.Secret{lost, old}}
	if made := unknown([]secret.Secret{old}, map[model.NodeName]report{"edge-1": edge}); !made.Equal(lost.Made) {
		t.Errorf("newest unknown secret is of %v, want %v", made, lost.Made)
	}
	other := report{origin: true, secrets: edge.secrets}
	for what, made := range map[string]time.Time{
		"another origin has it": unknown([]secret.Secret{old}, map[model.NodeName]report{"edge-1": edge, "origin-2": other}),
		"this origin has it":    unknown([]secret.Secret{old, lost}, map[model.NodeName]report{"edge-1": edge}),
	} {
		if !made.IsZero() {
			t.Errorf("%s, and yet it is unknown", what)
		}
	}
}

// An operator signs all viewers out with a file that has one secret, newer than all others.
func TestNewSecretAloneEndsAllOthers(t *testing.T) {
	old, used, fresh := first(), secret.New(start), secret.New(start.Add(time.Second))
	if got := merge([]secret.Secret{used, old}, []secret.Secret{fresh}); len(got) != 1 || got[0].ID != fresh.ID {
		t.Errorf("a node then has %v", got)
	}
}

func TestNodeThatWasAwayForgetsExpiredSecrets(t *testing.T) {
	old, fresh := first(), secret.New(start)
	if got := merge([]secret.Secret{old}, []secret.Secret{fresh}); len(got) != 1 || got[0].ID != fresh.ID {
		t.Errorf("it has %v", got)
	}
	if got := merge([]secret.Secret{fresh}, []secret.Secret{old}); len(got) != 1 || got[0].ID != fresh.ID {
		t.Errorf("an origin that was away brought back an expired secret: %v", got)
	}
}

// site is a cluster in which origins lead replacements, fail, and contradict each other.
type site struct {
	t     *testing.T
	r     *rand.Rand
	now   time.Time
	nodes map[model.NodeName][]secret.Secret
}

var names = []model.NodeName{"edge-1", "edge-2", "edge-3", "origin-1", "origin-2"}

// deliver lets a node learn secrets, and then checks that every node accepts what any of them signs.
func (s *site) deliver(to model.NodeName, told []secret.Secret) report {
	s.now = s.now.Add(time.Millisecond)
	s.nodes[to] = merge(s.nodes[to], told)
	for _, by := range names {
		for _, at := range names {
			i := indexOf(s.nodes[at], s.nodes[by][0].ID)
			if i < 0 || !s.nodes[at][i].Retired.IsZero() && s.now.After(s.nodes[at][i].Retired) {
				s.t.Fatalf("%s refuses what %s signs", at, by)
			}
		}
	}
	return report{edge: true, secrets: s.nodes[to], now: s.now.Add(time.Millisecond), login: time.Hour}
}

// lead is a round of an origin that may fail at any moment.
func (s *site) lead(by model.NodeName, fails bool) (done bool) {
	for range maxSteps {
		own := s.nodes[by]
		reports := map[model.NodeName]report{}
		for _, i := range s.r.Perm(len(names)) {
			if fails && s.r.IntN(8) == 0 {
				return false
			}
			n := names[i]
			reports[n] = report{edge: true, secrets: s.nodes[n], now: s.now.Add(time.Millisecond), login: time.Hour}
			if !reports[n].has(own) && !s.nodes[n][0].NewerThan(newestOf(own)) {
				reports[n] = s.deliver(n, own)
			}
		}
		if len(outcome(own, reports).Pending) > 0 {
			return false
		}
		step := next(own, reports, s.now)
		if slices.EqualFunc(step, own, sameSecret) {
			return true
		}
		s.deliver(by, step)
	}
	return false
}

func TestEveryNodeAcceptsWhatAnotherSignsAtAnyMoment(t *testing.T) {
	for seed := range uint64(300) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s := &site{t: t, r: rand.New(rand.NewPCG(seed, 1)), now: start, nodes: map[model.NodeName][]secret.Secret{}}
			old := first()
			for _, n := range names {
				s.nodes[n] = []secret.Secret{old}
			}
			for range 1 + s.r.IntN(3) { // replacements, by either origin
				by := names[3+s.r.IntN(2)]
				s.now = s.now.Add(time.Second)
				s.deliver(by, append(slices.Clone(s.nodes[by]), secret.New(s.now)))
				for range 3 {
					s.lead(names[3+s.r.IntN(2)], true)
				}
			}
			done := false
			for range 6 {
				one, two := s.lead("origin-1", false), s.lead("origin-2", false)
				done = one && two
			}
			for _, n := range names {
				got := s.nodes[n]
				if !done || got[0].ID != s.nodes["edge-1"][0].ID || got[0].ID == old.ID || slices.ContainsFunc(got[1:], inUse) {
					t.Fatalf("settled: %t; %s has %v", done, n, got)
				}
			}
		})
	}
}
