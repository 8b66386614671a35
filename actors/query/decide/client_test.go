package decide_test

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/actors/query/decide"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// answers maps the names of nodes to their answers.
type answers map[model.NodeName]func(context.Context, proto.Message) (proto.Message, error)

// fakeCluster is a cluster without a network: it answers as its nodes would.
type fakeCluster struct {
	self    model.NodeName
	nodes   []model.Node
	answers answers

	mu    sync.Mutex // guards asked
	asked []model.NodeName
}

func (w *fakeCluster) Self() model.Node       { return model.Node{Name: w.self} }
func (w *fakeCluster) View() *membership.View { return &membership.View{Epoch: 1, Nodes: w.nodes} }
func (w *fakeCluster) Ask(ctx context.Context, n model.Node, _ string, m proto.Message) (proto.Message, error) {
	w.mu.Lock()
	w.asked = append(w.asked, n.Name)
	w.mu.Unlock()
	return w.answers[n.Name](ctx, m)
}

func (w *fakeCluster) askedNodes() []model.NodeName {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.asked)
}

func watcher(name model.NodeName, chains ...model.ChainID) model.Node {
	return model.Node{Name: name, Roles: []model.Role{model.WatcherRole}, Chains: chains}
}

func allowing(rule string) func(context.Context, proto.Message) (proto.Message, error) {
	return func(context.Context, proto.Message) (proto.Message, error) {
		return codec.Verdict(model.Verdict{Allowed: true, Rule: rule}), nil
	}
}

func failing(k fault.Kind) func(context.Context, proto.Message) (proto.Message, error) {
	return func(context.Context, proto.Message) (proto.Message, error) {
		return nil, fault.New("watcher", k, "no")
	}
}

func notAnswering(ctx context.Context, _ proto.Message) (proto.Message, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

const gate = `{"any":[{"erc721":{"chain":1,"contract":"0x00","min":1}},{"all":[{"erc20":{"chain":137}},{"allow":["0x00"]}]}]}`

func decideIn(t *testing.T, w *fakeCluster, rule string) (model.Verdict, error) {
	t.Helper()
	c := decide.NewClient(decide.ClientConfig{}, w, w)
	return c.Decide(t.Context(), []byte(rule), model.Wallet{1}, nil)
}

func TestOnlyWatchersOfAllChainsAreAsked(t *testing.T) {
	w := &fakeCluster{nodes: []model.Node{watcher("one", 1), watcher("both", 137, 1), watcher("none"), {Name: "edge", Roles: []model.Role{model.EdgeRole}, Chains: []model.ChainID{1, 137}}},
		answers: answers{"both": allowing("r")}}
	v, err := decideIn(t, w, gate)
	if err != nil || !v.Allowed || !slices.Equal(w.askedNodes(), []model.NodeName{"both"}) {
		t.Errorf("%+v, %v, asked %v", v, err, w.askedNodes())
	}
}

func TestDecisionFailsWithoutAWatcher(t *testing.T) {
	for name, nodes := range map[string][]model.Node{"no watcher": nil, "a watcher of another chain": {watcher("a", 5)}} {
		if _, err := decideIn(t, &fakeCluster{nodes: nodes}, gate); fault.KindOf(err) != fault.Stale {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestLocalWatcherIsAskedFirst(t *testing.T) {
	for _, self := range []model.NodeName{"a", "b", "c"} {
		w := &fakeCluster{self: self, nodes: []model.Node{watcher("a", 1, 137), watcher("b", 1, 137), watcher("c", 1, 137)},
			answers: answers{self: allowing("own")}}
		if v, err := decideIn(t, w, gate); err != nil || v.Rule != "own" {
			t.Errorf("%s: %+v, %v", self, v, err)
		}
	}
}

func TestNextWatcherIsAskedWhenTheFirstFailsOrIsSlow(t *testing.T) {
	tests := []struct {
		name  string
		first func(context.Context, proto.Message) (proto.Message, error)
		most  time.Duration
	}{
		{"it has not reached the block", failing(fault.Stale), 0},
		{"it left the cluster", failing(fault.Unavailable), 0},
		{"it has an internal error", failing(fault.Internal), 0},
		{"it is of an older release and does not know the rule", failing(fault.Unsupported), 0},
		{"its answer has the wrong type", func(context.Context, proto.Message) (proto.Message, error) { return &v1.FeedAck{}, nil }, 0},
		{"it does not answer", notAnswering, 200 * time.Millisecond},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := &fakeCluster{self: "first", nodes: []model.Node{watcher("first", 1, 137), watcher("second", 1, 137)},
					answers: answers{"first": tt.first, "second": allowing("second")}}
				start := time.Now()
				v, err := decideIn(t, w, gate)
				if err != nil || v.Rule != "second" {
					t.Errorf("%+v, %v", v, err)
				}
				if took := time.Since(start); took > tt.most {
					t.Errorf("took %s", took)
				}
			})
		})
	}
}

func TestDecisionFailsAfterPatience(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &fakeCluster{nodes: []model.Node{watcher("a", 1, 137), watcher("b", 1, 137)},
			answers: answers{"a": notAnswering, "b": notAnswering}}
		start := time.Now()
		_, err := decideIn(t, w, gate)
		if took := time.Since(start); fault.KindOf(err) != fault.Stale || took != 2*time.Second {
			t.Errorf("%v after %s", err, took)
		}
	})
}

func TestInvalidGateIsReported(t *testing.T) {
	w := &fakeCluster{nodes: []model.Node{watcher("a", 1, 137)},
		answers: answers{"a": failing(fault.Invalid)}}
	if _, err := decideIn(t, w, gate); fault.KindOf(err) != fault.Invalid {
		t.Errorf("%v", err)
	}
	for _, bad := range []string{``, `{`, `{"erc721":{"chain":"1"}}`, `{"erc721":{"chain":-1}}`, `{"erc721":{"chain":1.5}}`} {
		if _, err := decideIn(t, w, bad); fault.KindOf(err) != fault.Invalid {
			t.Errorf("%q: %v", bad, err)
		}
	}
}

func TestQuestionContainsWalletAndBlocks(t *testing.T) {
	var got *v1.DecideRequest
	w := &fakeCluster{nodes: []model.Node{watcher("a", 1)}, answers: answers{
		"a": func(_ context.Context, m proto.Message) (proto.Message, error) {
			got, _ = m.(*v1.DecideRequest)
			return nil, errors.New("enough")
		}}}
	c := decide.NewClient(decide.ClientConfig{}, w, w)
	block := model.BlockRef{Chain: 1, Number: 7, Hash: model.Hash{7}}
	_, _ = c.Decide(t.Context(), []byte(`{"erc721":{"chain":1}}`), model.Wallet{9}, []model.BlockRef{block}) // fails; only the question matters
	if got == nil || string(got.GetWallet()) != string(append([]byte{9}, make([]byte, 19)...)) || len(got.GetMinBlocks()) != 1 || got.GetMinBlocks()[0].GetNumber() != 7 {
		t.Errorf("asked %v", got)
	}
}

func FuzzChainsOfGate(f *testing.F) {
	f.Add([]byte(gate))
	f.Add([]byte(`{"chain":18446744073709551615}`))
	f.Add([]byte(`[[[[{"chain":{}}]]]]`))
	f.Fuzz(func(t *testing.T, b []byte) {
		w := &fakeCluster{}
		c := decide.NewClient(decide.ClientConfig{Patience: time.Second}, w, w)
		if _, err := c.Decide(t.Context(), b, model.Wallet{}, nil); err == nil {
			t.Fatal("decided without a watcher")
		}
	})
}

// The hedge and the way to the far watcher together take longer than a decision may.
func TestNearWatcherThatHangsIsAskedLastForAWhile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		far := watcher("far", 1, 137)
		far.Region = "overseas"
		w := &fakeCluster{self: "edge", nodes: []model.Node{{Name: "edge"}, watcher("near", 1, 137), far}, answers: answers{
			"near": notAnswering,
			"far": func(ctx context.Context, m proto.Message) (proto.Message, error) {
				time.Sleep(360 * time.Millisecond) // fake time
				return allowing("far")(ctx, m)
			}}}
		c := decide.NewClient(decide.ClientConfig{Patience: 500 * time.Millisecond, Hedge: 166 * time.Millisecond}, w, w)
		if _, err := c.Decide(t.Context(), []byte(gate), model.Wallet{1}, nil); fault.KindOf(err) != fault.Stale {
			t.Fatalf("first question: %v", err)
		}
		if v, err := c.Decide(t.Context(), []byte(gate), model.Wallet{2}, nil); err != nil || v.Rule != "far" {
			t.Fatalf("second question: %+v, %v", v, err)
		}
		time.Sleep(10 * time.Second)
		synctest.Wait()
		w.answers["near"] = allowing("near")
		before := len(w.askedNodes())
		if v, err := c.Decide(t.Context(), []byte(gate), model.Wallet{3}, nil); err != nil || v.Rule != "near" || len(w.askedNodes()) != before+1 {
			t.Errorf("after its recovery: %+v, %v, asked %v", v, err, w.askedNodes())
		}
	})
}
