package waiting_test

import (
	"testing"

	"github.com/streamgate/streamgate/edge/access/waiting"
	"github.com/streamgate/streamgate/internal/model"
)

var alice, bob, vault = model.Wallet{1}, model.Wallet{2}, model.Wallet{3}

func block(n uint64) model.BlockRef { return model.BlockRef{Chain: 5, Number: n} }

func awake(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

func TestAViewerIsWokenByWhatMayLetThemIn(t *testing.T) {
	refused := model.Verdict{Blocks: []model.BlockRef{block(10)}, Holders: []model.Wallet{vault}}
	pending := model.Verdict{Blocks: []model.BlockRef{block(10)}, Pending: true}
	to := func(w model.Wallet) func(*waiting.Registry) {
		return func(r *waiting.Registry) { r.OwnershipChanged(model.OwnershipChange{Block: block(11), To: w}) }
	}
	head := func(r *waiting.Registry) { r.HeadAdvanced(block(11)) }
	for name, tc := range map[string]struct {
		verdict model.Verdict
		event   func(*waiting.Registry)
		want    bool
	}{
		"a pass arrives":                {refused, to(alice), true},
		"somebody else's pass arrives":  {refused, to(bob), false},
		"a pass arrives at their vault": {refused, to(vault), true},
		"a block":                       {refused, head, false},
		"a confirmation":                {pending, head, true},
		"the gate changes":              {refused, func(r *waiting.Registry) { r.VideoChanged("film") }, true},
		"another gate changes":          {refused, func(r *waiting.Registry) { r.VideoChanged("other") }, false},
	} {
		r := waiting.New()
		p, err := r.Enter("film", alice)
		if err != nil {
			t.Fatal(err)
		}
		c := p.Await(tc.verdict)
		if awake(c) {
			t.Errorf("%s: woken before it", name)
		}
		if tc.event(r); awake(c) != tc.want {
			t.Errorf("%s: woken %t", name, !tc.want)
		}
		p.Leave()
		tc.event(r)
		if awake(c) {
			t.Errorf("%s: woken after leaving", name)
		}
	}
}

func TestAChangeDuringTheDecisionIsNotMissed(t *testing.T) {
	r := waiting.New()
	r.OwnershipChanged(model.OwnershipChange{Block: block(11), To: alice})
	p, err := r.Enter("film", alice)
	if err != nil {
		t.Fatal(err)
	}
	defer p.Leave()
	if !awake(p.Await(model.Verdict{Blocks: []model.BlockRef{block(10)}})) {
		t.Error("missed a change after the block of the refusal")
	}
	if awake(p.Await(model.Verdict{Blocks: []model.BlockRef{block(11)}})) {
		t.Error("woken by a change that the refusal knows")
	}
}

func TestWaitersPerWalletAreLimited(t *testing.T) {
	r := waiting.New()
	for range 8 {
		p, err := r.Enter("film", alice)
		if err != nil {
			t.Fatal(err)
		}
		defer p.Leave()
	}
	if _, err := r.Enter("film", alice); err == nil {
		t.Error("the ninth got a place")
	}
	if _, err := r.Enter("film", bob); err != nil {
		t.Error(err)
	}
}
