package decide_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/actors/kit/kittest"
	"github.com/streamgate/streamgate/actors/query/decide"
	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestMain(m *testing.M) {
	clustertest.Main(m, map[string]clustertest.Program{"watcher": watcherNode, "edge": edgeNode, "origin": edgeNode})
}

// output is a line that a program prints.
type output struct {
	Gossip  string
	Sees    int
	Done    string
	Kind    string
	Verdict model.Verdict
	Second  model.Verdict
	Listing decide.Listing
	Most    int64
	Reads   int
	Detail  string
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

// fakeDecider allows wallets that begin with 1, does not answer for those that begin with 2, and has
// not reached block 100.
type fakeDecider struct {
	open, most atomic.Int64
	crowd      gathering
}

func (d *fakeDecider) Decide(ctx context.Context, gate json.RawMessage, w model.Wallet, atLeast []model.BlockRef) (model.Verdict, error) {
	if n := d.open.Add(1); n > d.most.Load() {
		d.most.Store(n) // an approximation is enough
	}
	defer d.open.Add(-1)
	for _, b := range atLeast {
		if b.Number >= 100 {
			return model.Verdict{}, fault.New("fake", fault.Stale, "head is 99")
		}
	}
	if w[0] == 2 {
		<-ctx.Done() // the sender waits
		return model.Verdict{}, fault.As("fake", fault.Unavailable, ctx.Err())
	}
	return model.Verdict{Allowed: w[0] == 1, Rule: "fake", Blocks: []model.BlockRef{{Chain: 1, Number: 99}}}, nil
}

func (d *fakeDecider) DecideMany(ctx context.Context, gate json.RawMessage, ws []model.Wallet, at []model.BlockRef) (out []model.Verdict, err error) {
	for _, w := range ws {
		e, err := d.Explain(ctx, gate, w, at)
		if err != nil {
			return nil, err
		}
		out = append(out, e.Verdict)
	}
	return out, nil
}

func (d *fakeDecider) Explain(_ context.Context, _ json.RawMessage, w model.Wallet, at []model.BlockRef) (model.Explanation, error) {
	if len(at) == 1 && at[0].Number == 1 {
		return model.Explanation{}, fault.At("fake", fault.Unsupported, "/blocks", "pruned")
	}
	return model.Explanation{Verdict: model.Verdict{Allowed: w[0] == 1, Rule: "fake", Blocks: at}, Rules: model.RuleAnswer{Rule: "fake"},
		Reads: []model.ChainRead{{Call: "ownerOf(1)", Block: model.BlockRef{Chain: 1, Number: 7}}}}, nil
}

// DecideVouched is Decide, but the signature must be "good". Reason is the edge that asked.
func (d *fakeDecider) DecideVouched(ctx context.Context, gate json.RawMessage, v model.Voucher, edge model.NodeName, atLeast []model.BlockRef) (model.Verdict, error) {
	verdict, err := d.Decide(ctx, gate, v.Wallet, atLeast)
	verdict.Allowed = verdict.Allowed && string(v.Signature) == "good"
	verdict.Reason = string(edge)
	return verdict, err
}

// Check accepts the signature "good" and fails for "stale".
func (d *fakeDecider) Check(_ context.Context, v model.Voucher) (bool, model.BlockRef, error) {
	if string(v.Signature) == "stale" {
		return false, model.BlockRef{}, fault.New("fake", fault.Stale, "chain is stale")
	}
	return string(v.Signature) == "good", model.BlockRef{Chain: v.Chain, Number: 99}, nil
}

func watcherNode(ctx context.Context, raw []byte) error {
	n, k, err := startNode(raw)
	if err != nil {
		return err
	}
	decider := &fakeDecider{crowd: gathering{complete: make(chan struct{})}}
	s := decide.NewService(k, decider, zap.NewNop(), decide.NewMetrics(prometheus.NewRegistry()))
	commands := clustertest.RunCommands(func(ctx context.Context, command string) error {
		out := output{Done: command, Most: decider.most.Load()}
		switch command {
		case "list":
			out.Listing = decide.Sessions(ctx, n.Asker, n.Members, "film", 2)
		case "turn":
			id := model.Voucher{Chain: 1, Signature: []byte("good")}.ID()
			decide.NewVoucherReporter(n.Asker, n.Members).SignatureChanged(ctx, []model.NodeName{"edge", "nobody"}, id, model.BlockRef{Chain: 1, Number: 7})
		}
		clustertest.Say(out)
		return nil
	})
	return n.Run(ctx, s.Run, decide.NewLoginService(k, decider).Run, printViews(n), commands)
}

// voucherLog prints each report.
type voucherLog struct{}

func (voucherLog) VoucherChanged(id model.VoucherID, b model.BlockRef) {
	clustertest.Say(output{Done: "turned", Kind: id.String(), Most: int64(b.Number)})
}

// fakeSessions lists three sessions.
type fakeSessions struct{ node model.NodeName }

func (b fakeSessions) SessionsOf(_ context.Context, v model.VideoID, limit int) ([]decide.Session, error) {
	if v == "broken" {
		return nil, fault.New("fake", fault.Internal, "broken")
	}
	var out []decide.Session
	for i := range min(limit, 3) {
		out = append(out, decide.Session{Wallet: model.Wallet{byte(i)}, SessionInfo: model.SessionInfo{
			Session: model.SessionID(fmt.Sprintf("%s-%d", b.node, i)), Video: v, State: model.Active, Block: 7, ExpiresAt: time.UnixMilli(1000)}})
	}
	return out, nil
}

// edgeNode runs a node that asks questions. Commands: "list VIDEO LIMIT", "vouch SIGNATURE", "crowd",
// "flood N", which lasts until the next question is answered, and the verbs of askOne as
// "VERB BYTE BLOCK".
func edgeNode(ctx context.Context, raw []byte) error {
	n, k, err := startNode(raw)
	if err != nil {
		return err
	}
	client := decide.NewClient(decide.ClientConfig{Patience: 5 * time.Second}, n.Asker, n.Members) // for a busy machine
	endFlood := func() {}
	commands := clustertest.RunCommands(func(ctx context.Context, command string) error {
		switch verb, rest, _ := strings.Cut(command, " "); verb {
		case "list":
			var video string
			var limit int
			_, _ = fmt.Sscan(rest, &video, &limit) // written by the test
			clustertest.Say(output{Done: "list", Listing: decide.Sessions(ctx, n.Asker, n.Members, model.VideoID(video), limit)})
		case "vouch":
			clustertest.Say(checkLogin(ctx, client, rest))
		case "crowd":
			clustertest.Say(recheckTogether(ctx, client))
		case "flood":
			var count int
			_, _ = fmt.Sscan(rest, &count) // written by the test
			ctx, endFlood = context.WithCancel(ctx)
			for range count {
				go func() { askOne(ctx, client, "decide", 2, 0); clustertest.Say(output{Done: "flood"}) }()
			}
		default:
			var wallet byte
			var block uint64
			_, _ = fmt.Sscan(rest, &wallet, &block) // written by the test
			clustertest.Say(askOne(ctx, client, verb, wallet, block))
			endFlood()
		}
		return nil
	})
	return n.Run(ctx, decide.NewListService(k, fakeSessions{n.Members.Self().Name}).Run, decide.NewVoucherChangeService(k, voucherLog{}).Run, printViews(n), commands)
}

// askOne asks about the wallet that begins with a byte, and for some questions also about the next
// one. Reads counts the verdicts, or the chain reads of an explanation.
func askOne(ctx context.Context, client *decide.Client, verb string, first byte, block uint64) output {
	gate, at := json.RawMessage(`{"erc721":{"chain":1}}`), []model.BlockRef{{Chain: 1, Number: block}}
	two := []model.Wallet{{first}, {first + 1}}
	out := output{Done: verb}
	var some []*model.Verdict
	var err error
	switch verb {
	case "decide":
		out.Verdict, err = client.Decide(ctx, gate, two[0], at)
	case "explain":
		var e model.Explanation
		e, err = client.Explain(ctx, gate, two[0], at)
		out.Verdict, out.Reads = e.Verdict, len(e.Reads)
	case "many":
		var all []model.Verdict
		if all, err = client.DecideMany(ctx, gate, two, at); err == nil {
			out.Verdict, out.Second, out.Reads = all[0], all[1], len(all)
		}
	case "again":
		some, err = client.Recheck(ctx, []model.Right{{Gate: gate, Wallet: two[0]}, {Gate: gate, Wallet: two[1]}}, at)
	case "regate":
		some, err = client.Regate(ctx, gate, two, at)
	case "check":
		_, err = client.CheckGate(ctx, gate)
	case "gates":
		var all []model.GateAnswer
		if all, err = client.DecideGates(ctx, []json.RawMessage{gate, []byte(`{"erc721":{"chain":9}}`)}, two[0]); err == nil {
			out.Verdict.Allowed, out.Second.Allowed, out.Reads = all[0].Admits, all[1].Known, len(all)
		}
	case "vouched":
		out.Verdict, err = client.DecideVouched(ctx, gate, model.Voucher{Chain: 1, Wallet: two[0], Signature: []byte("good")}, at)
	}
	for _, v := range some {
		if v != nil {
			out.Verdict, out.Reads = *v, out.Reads+1
		}
	}
	if err != nil {
		out.Kind, out.Detail = fault.KindOf(err).String(), fault.Detail(err)
	}
	return out
}

// checkLogin asks about a signature, for a login and then for a session.
func checkLogin(ctx context.Context, client *decide.Client, signature string) output {
	v := model.Voucher{Chain: 1, Wallet: model.Wallet{1}, Signature: []byte(signature)}
	valid, err := client.CheckLogin(ctx, v)
	w := output{Done: "vouch", Gossip: fmt.Sprint(valid)}
	if err == nil {
		w.Verdict, err = client.DecideVouched(ctx, []byte(`{"erc721":{"chain":1}}`), v, nil)
	}
	if err != nil {
		w.Kind = fault.KindOf(err).String()
	}
	return w
}

// startCluster starts a watcher, an edge and an origin in one cluster.
func startCluster(t *testing.T) (watcher, edge, origin *clustertest.Process) {
	t.Helper()
	t.Parallel()
	cert := clustertest.Certificates(t)
	var seeds []string
	one := func(name model.NodeName, r model.Role, chains ...model.ChainID) *clustertest.Process {
		p := clustertest.Start(t, string(name), clustertest.NodeConfig{
			Self: model.Node{Name: name, Roles: []model.Role{r}, Chains: chains}, Files: cert(name, r), Seeds: seeds})
		g := clustertest.Expect(p, "start", func(w output) bool { return w.Gossip != "" }).Gossip
		if seeds == nil {
			seeds = []string{g}
		}
		return p
	}
	watcher = one("watcher", model.WatcherRole, 1)
	edge = one("edge", model.EdgeRole)
	origin = one("origin", model.OriginRole)
	for _, p := range []*clustertest.Process{watcher, edge, origin} {
		clustertest.Expect(p, "all three", func(w output) bool { return w.Sees == 3 })
	}
	return watcher, edge, origin
}

func awaitOutput(p *clustertest.Process, what string) output {
	return clustertest.Expect(p, what, func(w output) bool { return w.Done == what })
}

func TestEdgeGetsTheWatchersVerdict(t *testing.T) {
	_, edge, _ := startCluster(t)
	edge.Send("decide 1 5")
	if w := awaitOutput(edge, "decide"); !w.Verdict.Allowed || w.Verdict.Block().Number != 99 || w.Kind != "" {
		t.Errorf("holder: %+v", w)
	}
	edge.Send("decide 0 5")
	if w := awaitOutput(edge, "decide"); w.Verdict.Allowed || w.Kind != "" {
		t.Errorf("stranger: %+v", w)
	}
	edge.Send("decide 1 100")
	if w := awaitOutput(edge, "decide"); w.Verdict.Allowed || w.Kind != "chain-stale" {
		t.Errorf("block that the watcher has not reached: %+v", w)
	}
}

func TestOnlyOriginsGetExplanations(t *testing.T) {
	_, edge, origin := startCluster(t)
	origin.Send("explain 1 5")
	if w := awaitOutput(origin, "explain"); !w.Verdict.Allowed || w.Verdict.Block().Number != 5 || w.Reads != 1 || w.Kind != "" {
		t.Errorf("%+v", w)
	}
	origin.Send("explain 1 1")
	if w := awaitOutput(origin, "explain"); w.Kind != "unsupported" || w.Detail != "pruned" {
		t.Errorf("pruned block: %+v", w)
	}
	origin.Send("many 1 5")
	if w := awaitOutput(origin, "many"); !w.Verdict.Allowed || w.Second.Allowed || w.Second.Block().Number != 5 || w.Reads != 2 || w.Kind != "" {
		t.Errorf("%+v", w)
	}
	origin.Send("many 1 1")
	if w := awaitOutput(origin, "many"); w.Kind != "unsupported" || w.Detail != "pruned" {
		t.Errorf("%+v", w)
	}
	edge.Send("many 1 5")
	if w := awaitOutput(edge, "many"); w.Kind != "forbidden" || w.Reads != 0 {
		t.Errorf("%+v", w)
	}
	edge.Send("explain 1 5")
	if w := awaitOutput(edge, "explain"); w.Kind != "forbidden" || w.Reads != 0 {
		t.Errorf("asked by an edge: %+v", w)
	}
}

func TestGatesAreCheckedForOriginsAndVouchersForEdges(t *testing.T) {
	_, edge, origin := startCluster(t)
	for verb, nodes := range map[string]struct{ may, mayNot *clustertest.Process }{"check": {origin, edge}, "vouched": {edge, origin}, "gates": {edge, origin}} {
		nodes.may.Send(verb + " 1 5")
		if w := awaitOutput(nodes.may, verb); w.Kind != "" || verb == "gates" && (!w.Verdict.Allowed || w.Second.Allowed || w.Reads != 2) {
			t.Errorf("%s: %+v", verb, w)
		}
		nodes.mayNot.Send(verb + " 1 5")
		if w := awaitOutput(nodes.mayNot, verb); !strings.Contains(w.Detail, "may not send") {
			t.Errorf("%s by the wrong role: %+v", verb, w)
		}
	}
}

func TestSlowQuestionsDoNotDelayOthers(t *testing.T) {
	watcher, edge, _ := startCluster(t)
	edge.Send("flood 50") // the watcher does not answer them
	edge.Send("decide 1 5")
	slow, decided := 0, false
	clustertest.Expect(edge, "51 answers", func(w output) bool {
		switch w.Done {
		case "flood":
			slow++
		case "decide":
			decided = true
			if !w.Verdict.Allowed {
				t.Errorf("decision behind slow questions: %+v", w)
			}
		}
		return decided && slow == 50
	})
	watcher.Send("most")
	if w := awaitOutput(watcher, "most"); w.Most < 2 {
		t.Errorf("only %d questions at a time", w.Most)
	}
}

func TestDecisionFailsAfterTheWatcherIsKilled(t *testing.T) {
	watcher, edge, _ := startCluster(t)
	watcher.Kill()
	edge.Send("decide 1 5")
	if w := awaitOutput(edge, "decide"); w.Kind != "chain-stale" || w.Verdict.Allowed {
		t.Errorf("%+v", w)
	}
}

func TestWatcherChecksLoginsOfContractAccounts(t *testing.T) {
	watcher, edge, origin := startCluster(t)
	edge.Send("vouch good")
	if w := awaitOutput(edge, "vouch"); w.Gossip != "true" || !w.Verdict.Allowed || w.Verdict.Reason != "edge" {
		t.Errorf("good: %+v", w)
	}
	edge.Send("vouch bad")
	if w := awaitOutput(edge, "vouch"); w.Gossip != "false" || w.Verdict.Allowed || w.Kind != "" {
		t.Errorf("bad: %+v", w)
	}
	edge.Send("vouch stale")
	if w := awaitOutput(edge, "vouch"); w.Kind != "chain-stale" {
		t.Errorf("stale chain: %+v", w)
	}
	origin.Send("vouch good")
	if w := awaitOutput(origin, "vouch"); w.Kind == "" {
		t.Errorf("asked by an origin: %+v", w)
	}
	watcher.Send("turn")
	id := model.Voucher{Chain: 1, Signature: []byte("good")}.ID()
	if w := awaitOutput(edge, "turned"); w.Kind != id.String() || w.Most != 7 {
		t.Errorf("changed voucher: %+v", w)
	}
	awaitOutput(watcher, "turn")
}
