package holders_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/actors/kit/kittest"
	"github.com/streamgate/streamgate/actors/query/holders"
	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestMain(m *testing.M) {
	clustertest.Main(m, map[string]clustertest.Program{"slow": watcherNode(40), "whole": watcherNode(100), "edge": askNode, "origin": askNode})
}

// output is a line that a program prints.
type output struct {
	Gossip  string
	Sees    int
	Done    string
	Kind    string
	Page    model.IndexPage
	States  []model.IndexState
	Guesses []model.WalletGuess
	Blocks  []model.BlockRef
	Count   model.GateCount
}

func startNode(raw []byte) (*clustertest.Node, kit.Kit, error) {
	n, k, err := kittest.StartNode(raw)
	if err == nil {
		clustertest.Say(output{Gossip: n.Members.Addr()})
	}
	return n, k, err
}

func printViews(n *clustertest.Node) func(context.Context) error {
	return n.WatchView(func(names []model.NodeName) { clustertest.Say(output{Sees: len(names)}) })
}

// fakeIndex is complete up to a block. It does not index contract 9.
type fakeIndex struct{ through int64 }

func (s fakeIndex) state() model.IndexState {
	st := model.IndexState{State: model.IndexBackfilling, Through: s.through, Head: 100, Percent: float64(s.through), ETASeconds: 7}
	if s.through == 100 {
		st.State, st.ETASeconds = model.IndexComplete, 0
	}
	return st
}

func (s fakeIndex) List(_ context.Context, q model.IndexQuery) (model.IndexPage, error) {
	if q.Contract[0] == 9 {
		return model.IndexPage{}, fault.New("test", fault.NotFound, "contract is not indexed")
	}
	p := model.IndexPage{State: s.state(), At: model.BlockRef{Chain: q.Chain, Number: uint64(s.through)}, Next: append(slices.Clone(q.After), 1)}
	p.Holdings = []model.Holding{{Wallet: q.Wallet, Token: q.Token, Amount: "5"}}
	p.Movements = []model.Movement{{Block: 3, Log: 2, Sub: 1, What: q.List, Token: "1", Last: "9", From: model.Address{1}, To: model.Address{2}, Value: "9", Balance: "8"}}
	if q.Block != nil {
		p.At.Number = *q.Block
	}
	return p, nil
}

func (s fakeIndex) Track(_ context.Context, _ model.ChainID, contracts []model.Address) ([]model.IndexState, error) {
	return slices.Repeat([]model.IndexState{s.state()}, len(contracts)), nil
}

func (s fakeIndex) Estimate(_ context.Context, _ json.RawMessage, wallets []model.Wallet, blocks []model.BlockRef) ([]model.WalletGuess, []model.BlockRef, error) {
	out := make([]model.WalletGuess, len(wallets))
	for i, w := range wallets {
		out[i] = model.WalletGuess{Wallet: w, Guess: []string{"likely", "nonsense"}[w[0]%2]}
	}
	return out, blocks, nil
}

func (s fakeIndex) Count(context.Context, json.RawMessage) (model.GateCount, error) {
	if s.through < 100 {
		return model.GateCount{Counting: true, Progress: float64(s.through) / 100}, nil
	}
	return model.GateCount{Wallets: 7, Exact: true, Progress: 1, Blocks: []model.BlockRef{{Chain: 1, Number: 100}}, Rules: []model.RuleCount{{Pointer: "/erc721", Wallets: 7}}}, nil
}

func watcherNode(through int64) clustertest.Program {
	return func(ctx context.Context, raw []byte) error {
		n, k, err := startNode(raw)
		if err != nil {
			return err
		}
		return n.Run(ctx, holders.NewService(k, fakeIndex{through}, zap.NewNop()).Run, printViews(n))
	}
}

// askNode takes the commands "list CONTRACT [BLOCK]", "track" and "estimate". CONTRACT is the first
// byte of the address.
func askNode(ctx context.Context, raw []byte) error {
	n, _, err := startNode(raw)
	if err != nil {
		return err
	}
	c := holders.NewClient(n.Asker, n.Members)
	runCommands := clustertest.RunCommands(func(ctx context.Context, text string) error {
		w := output{Done: text}
		var err error
		var verb string
		var contract, block uint64
		_, _ = fmt.Sscan(text, &verb, &contract, &block) // written by the test
		switch verb {
		case "list":
			q := model.IndexQuery{List: model.ListTransfers, Chain: 1, Contract: model.Address{byte(contract)}, Wallet: model.Wallet{7}, Token: "12", After: []byte{5}}
			if block > 0 {
				q.Block = &block
			}
			w.Page, err = c.List(ctx, q)
		case "track":
			w.States, err = c.Track(ctx, 1, []model.Address{{1}, {2}})
		case "estimate":
			w.Guesses, w.Blocks, err = c.Estimate(ctx, []byte(`{}`), []model.ChainID{1}, []model.Wallet{{1}, {2}}, []model.BlockRef{{Chain: 1, Number: 4}})
		case "count":
			w.Count, err = c.Count(ctx, []byte(`{}`), []model.ChainID{1})
		}
		if err != nil {
			w.Kind = fault.KindOf(err).String()
		}
		clustertest.Say(w)
		return nil
	})
	return n.Run(ctx, printViews(n), runCommands)
}

func startCluster(t *testing.T) (whole, edge, origin *clustertest.Process) {
	t.Helper()
	t.Parallel()
	cert := clustertest.Certificates(t)
	var seeds []string
	var all []*clustertest.Process
	for _, n := range []struct {
		name   model.NodeName
		role   model.Role
		chains []model.ChainID
	}{{"slow", model.WatcherRole, []model.ChainID{1}}, {"whole", model.WatcherRole, []model.ChainID{1}}, {"edge", model.EdgeRole, nil}, {"origin", model.OriginRole, nil}} {
		p := clustertest.Start(t, string(n.name), clustertest.NodeConfig{
			Self: model.Node{Name: n.name, Roles: []model.Role{n.role}, Chains: n.chains}, Files: cert(n.name, n.role), Seeds: seeds})
		g := clustertest.Expect(p, "start", func(w output) bool { return w.Gossip != "" }).Gossip
		if seeds == nil {
			seeds = []string{g}
		}
		all = append(all, p)
	}
	for _, p := range all {
		clustertest.Expect(p, "all four", func(w output) bool { return w.Sees == 4 })
	}
	return all[1], all[2], all[3]
}

func askAndWait(p *clustertest.Process, what string) output {
	p.Send(what)
	return clustertest.Expect(p, what, func(w output) bool { return w.Done == what })
}

func TestAnswerComesFromTheMostCompleteIndex(t *testing.T) {
	whole, _, origin := startCluster(t)
	p := askAndWait(origin, "list 1 33").Page
	if p.State.State != model.IndexComplete || p.At.Number != 33 || len(p.Holdings) != 1 || p.Holdings[0] != (model.Holding{Wallet: model.Wallet{7}, Token: "12", Amount: "5"}) ||
		!slices.Equal(p.Next, []byte{5, 1}) {
		t.Errorf("%+v", p)
	}
	want := model.Movement{Block: 3, Log: 2, Sub: 1, What: model.ListTransfers, Token: "1", Last: "9", From: model.Address{1}, To: model.Address{2}, Value: "9", Balance: "8"}
	if len(p.Movements) != 1 || p.Movements[0] != want {
		t.Errorf("%+v", p.Movements)
	}
	if s := askAndWait(origin, "track").States; len(s) != 2 || s[0].State != model.IndexComplete {
		t.Errorf("%+v", s)
	}
	if w := askAndWait(origin, "list 9"); w.Kind != "not-found" {
		t.Errorf("contract that is not indexed: %+v", w)
	}
	w := askAndWait(origin, "estimate")
	if len(w.Guesses) != 2 || w.Guesses[0].Guess != "unsure" || w.Guesses[1].Guess != "likely" || len(w.Blocks) != 1 || w.Blocks[0].Number != 4 {
		t.Errorf("%+v", w)
	}
	if w := askAndWait(origin, "count").Count; w.Wallets != 7 || !w.Exact || len(w.Blocks) != 1 || len(w.Rules) != 1 || w.Rules[0].Pointer != "/erc721" {
		t.Errorf("%+v", w)
	}
	whole.Kill()
	if w := askAndWait(origin, "count").Count; !w.Counting || w.Progress != 0.4 {
		t.Errorf("with only the incomplete index: %+v", w)
	}
	if p := askAndWait(origin, "list 1").Page; p.State.State != model.IndexBackfilling || p.State.Through != 40 || p.State.ETASeconds != 7 {
		t.Errorf("with only the incomplete index: %+v", p)
	}
}

func TestOnlyOriginsMayLookUpHolders(t *testing.T) {
	_, edge, _ := startCluster(t)
	for _, what := range []string{"list 1", "track", "estimate", "count"} {
		if w := askAndWait(edge, what); w.Kind != "forbidden" {
			t.Errorf("%s by an edge: %+v", what, w)
		}
	}
}
