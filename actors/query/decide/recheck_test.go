package decide_test

import (
	"context"
	"encoding/json"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/actors/query/decide"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// allowOnlyFirst allows the first right of a request and leaves out the others.
func allowOnlyFirst(_ context.Context, m proto.Message) (proto.Message, error) {
	out := &v1.RecheckReply{}
	for i := range m.(*v1.RecheckRequest).GetRights() {
		one := &v1.RecheckedRight{}
		if i == 0 {
			one.Verdict = codec.Verdict(model.Verdict{Allowed: true, Rule: "r"})
		}
		out.Rights = append(out.Rights, one)
	}
	return out, nil
}

func TestRecheckSkipsAWatcherThatFails(t *testing.T) {
	rights := []model.Right{{Gate: []byte(gate), Wallet: model.Wallet{1}}, {Gate: []byte(gate), Wallet: model.Wallet{2}}}
	down := failing(fault.Unavailable)
	for name, tc := range map[string]struct {
		say  answers
		kind fault.Kind
	}{
		"one answers":   {answers{"a": down, "b": down, "c": allowOnlyFirst}, fault.Internal},
		"all are stale": {answers{"a": failing(fault.Stale), "b": failing(fault.Stale), "c": failing(fault.Stale)}, fault.Stale},
	} {
		t.Run(name, func(t *testing.T) {
			w := &fakeCluster{nodes: []model.Node{watcher("a", 1, 137), watcher("b", 1, 137), watcher("c", 1, 137)}, answers: tc.say}
			got, err := decide.NewClient(decide.ClientConfig{}, w, w).Recheck(t.Context(), rights, nil)
			if tc.kind != fault.Internal {
				if err == nil || fault.KindOf(err) != tc.kind {
					t.Fatalf("%v, %v", got, err)
				}
				return
			}
			if err != nil || len(got) != 2 || got[0] == nil || !got[0].Allowed || got[1] != nil || !slices.Contains(w.askedNodes(), "c") {
				t.Fatalf("%v, %v", got, err)
			}
		})
	}
}

func TestGateChangeIsAskedInBatches(t *testing.T) {
	both := func(_ context.Context, m proto.Message) (proto.Message, error) {
		out := &v1.RecheckReply{}
		for _, w := range m.(*v1.RegateRequest).GetWallets() {
			out.Rights = append(out.Rights, &v1.RecheckedRight{Verdict: codec.Verdict(model.Verdict{Allowed: w[0] == 1, Rule: "r"})})
		}
		return out, nil
	}
	for name, tc := range map[string]struct {
		a, b func(context.Context, proto.Message) (proto.Message, error)
		kind fault.Kind
	}{
		"one fails":           {failing(fault.Unavailable), both, fault.Internal},
		"all are stale":       {failing(fault.Stale), failing(fault.Stale), fault.Stale},
		"one does not answer": {notAnswering, both, fault.Internal},
	} {
		t.Run(name, func(t *testing.T) {
			w := &fakeCluster{nodes: []model.Node{watcher("a", 1, 137), watcher("b", 1, 137)}, answers: answers{"a": tc.a, "b": tc.b}}
			got, err := decide.NewClient(decide.ClientConfig{}, w, w).Regate(t.Context(), []byte(gate), []model.Wallet{{1}, {2}}, nil)
			if tc.kind != fault.Internal {
				if err == nil || fault.KindOf(err) != tc.kind {
					t.Fatalf("%v, %v", got, err)
				}
				return
			}
			if err != nil || len(got) != 2 || !got[0].Allowed || got[1].Allowed {
				t.Fatalf("%v, %v", got, err)
			}
		})
	}
}

func TestOnlyEdgesAskForRechecks(t *testing.T) {
	_, edge, origin := startCluster(t)
	for _, verb := range []string{"again", "regate"} {
		edge.Send(verb + " 1 5") // and for wallet 2, which the watcher leaves out
		if w := awaitOutput(edge, verb); w.Kind != "" || !w.Verdict.Allowed || w.Verdict.Block().Number != 99 || w.Reads != 1 {
			t.Errorf("%s: %+v", verb, w)
		}
		edge.Send(verb + " 1 100")
		if w := awaitOutput(edge, verb); w.Kind != "chain-stale" {
			t.Errorf("%s: block that the watcher has not reached: %+v", verb, w)
		}
		origin.Send(verb + " 1 5")
		if w := awaitOutput(origin, verb); w.Kind != "forbidden" {
			t.Errorf("%s: an origin: %+v", verb, w)
		}
	}
}

// Recheck answers only for wallets that begin with 1.
func (o *fakeDecider) Recheck(ctx context.Context, rights []model.Right, atLeast []model.BlockRef) ([]*model.Verdict, error) {
	if rights[0].Wallet[0] == crowdWallet {
		return make([]*model.Verdict, len(rights)), o.crowd.join(ctx)
	}
	out := make([]*model.Verdict, len(rights))
	for i, r := range rights {
		if r.Wallet[0] != 1 {
			continue
		}
		v, err := o.Decide(ctx, r.Gate, r.Wallet, atLeast)
		if err != nil {
			return nil, err
		}
		out[i] = &v
	}
	return out, nil
}

// Regate leaves out the same wallets.
func (o *fakeDecider) Regate(ctx context.Context, gate json.RawMessage, wallets []model.Wallet, atLeast []model.BlockRef) ([]*model.Verdict, error) {
	rights := make([]model.Right, len(wallets))
	for i, w := range wallets {
		rights[i] = model.Right{Gate: gate, Wallet: w}
	}
	return o.Recheck(ctx, rights, atLeast)
}

// DecideGates answers like Decide.
func (o *fakeDecider) DecideGates(ctx context.Context, gates []json.RawMessage, wallet model.Wallet) []model.GateAnswer {
	out := make([]model.GateAnswer, len(gates))
	for i, g := range gates {
		v, err := o.Decide(ctx, g, wallet, nil)
		out[i] = model.GateAnswer{Known: err == nil, Admits: v.Allowed}
	}
	return out
}
