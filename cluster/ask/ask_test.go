package ask_test

import (
	"context"
	"encoding/json"
	"net"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

func TestMain(m *testing.M) {
	clustertest.Main(m, map[string]clustertest.Program{"node": node})
}

// nodeOutput is a line that the program prints: its address, the nodes in its view, or the answer to a
// question.
type nodeOutput struct {
	Gossip string
	Sees   []model.NodeName
	Answer string
	Kind   string // of an error
}

// node has the actors "echo", which answers with the request's id and sender, "mute", which does not
// answer, "no", which refuses, and "forger". The commands are "ask NODE ACTOR [timeout]".
func node(ctx context.Context, raw []byte) error {
	var cfg clustertest.NodeConfig
	if err := json.Unmarshal(raw, &cfg); err != nil {
		return err
	}
	n, err := clustertest.StartNode(cfg)
	if err != nil {
		return err
	}
	spawn := func(name string, answer func(*ask.Request)) {
		if _, err := n.Transport.System().Root.SpawnNamed(actor.PropsFromFunc(func(c actor.Context) {
			if r, ok := ask.Receive(c); ok {
				answer(r)
			}
		}), name); err != nil {
			panic(err)
		}
	}
	spawn("mute", func(*ask.Request) {})
	spawn("no", func(r *ask.Request) { r.Fail(fault.At("no", fault.TooMany, "here", "not now")) })
	spawn("echo", func(r *ask.Request) {
		id := obs.RequestID(r.Context(context.Background()))
		r.Answer(&v1.SessionListRequest{Video: id + " from " + string(r.From.Name)})
	})
	// "forger" first sends an answer to another question.
	if _, err := n.Transport.System().Root.SpawnNamed(actor.PropsFromFunc(func(c actor.Context) {
		if r, ok := ask.Receive(c); ok {
			forged, err := codec.Pack(ctx, &v1.SessionListRequest{Video: "forged"})
			if err != nil {
				panic(err)
			}
			c.Send(c.Sender(), forged)
			r.Answer(&v1.SessionListRequest{Video: "true"})
		}
	}), "forger"); err != nil {
		return err
	}
	clustertest.Say(nodeOutput{Gossip: n.Members.Addr()})
	return n.Run(ctx, n.WatchView(func(names []model.NodeName) { clustertest.Say(nodeOutput{Sees: names}) }),
		clustertest.RunCommands(func(ctx context.Context, command string) error { runCommand(ctx, n, command); return nil }))
}

// runCommand carries out "ask NODE ACTOR [timeout]", "flood NODE ACTOR" and "future NODE WHAT".
func runCommand(ctx context.Context, n *clustertest.Node, command string) {
	part := strings.Fields(command)
	to := model.NodeName(part[1])
	switch part[0] {
	case "flood":
		target, _ := n.Members.View().Node(to)
		for range 2048 { // more than maxPending
			go func() { _, _ = n.Asker.Ask(ctx, target, part[2], &v1.SessionListRequest{}) }()
		}
	case "future":
		askAsLaterRelease(n, to, part[2])
	default:
		timeout := clustertest.Hang
		if len(part) > 3 {
			timeout, _ = time.ParseDuration(part[3]) // written by the test
		}
		go askAndPrint(ctx, n, to, part[2], timeout)
	}
}

func askAndPrint(ctx context.Context, n *clustertest.Node, to model.NodeName, name string, patience time.Duration) {
	ctx, cancel := context.WithTimeout(obs.WithRequestID(ctx, "id7"), patience)
	defer cancel()
	target, _ := n.Members.View().Node(to) // a zero Node counts as gone
	if target.Name == "" {
		target.Name = to
	}
	got, err := n.Asker.Ask(ctx, target, name, &v1.SessionListRequest{Video: "v"})
	if err != nil {
		clustertest.Say(nodeOutput{Kind: fault.KindOf(err).String(), Answer: err.Error()})
		return
	}
	clustertest.Say(nodeOutput{Answer: got.(*v1.SessionListRequest).GetVideo()})
}

// askAsLaterRelease asks as a later release might: with a message that b does not know ("message"), or
// with a known one that has an unknown field ("field").
func askAsLaterRelease(n *clustertest.Node, to model.NodeName, what string) {
	e := &v1.Envelope{Type: "streamgate.v1.SpokenInYearsToCome", Body: []byte("\x0a\x01x")}
	if what == "field" {
		e = &v1.Envelope{Type: "streamgate.v1.SessionListRequest", Body: []byte("\x0a\x01v\xfa\x3f\x05later")}
		e.ProtoReflect().SetUnknown([]byte("\xfa\x3f\x05later"))
	}
	target, _ := n.Members.View().Node(to)
	answered := actor.PropsFromFunc(func(c actor.Context) {
		if got, ok := c.Message().(*v1.Envelope); ok {
			m, err := codec.Unpack(got)
			if err != nil {
				clustertest.Say(nodeOutput{Kind: fault.KindOf(err).String(), Answer: err.Error()})
				return
			}
			clustertest.Say(nodeOutput{Answer: m.(*v1.SessionListRequest).GetVideo()})
		}
	})
	root := n.Transport.System().Root
	root.RequestWithCustomSender(actor.NewPID(target.ActorAddr, "echo"), e, root.Spawn(answered))
}

// startPair starts nodes a and b in one cluster. By gossip, b may claim more roles than its certificate
// has.
func startPair(t *testing.T, claimed ...model.Role) (a, b *clustertest.Process) {
	t.Helper()
	return startPairAt(t, "127.0.0.1:0", claimed...)
}

func startPairAt(t *testing.T, addr string, claimed ...model.Role) (a, b *clustertest.Process) {
	t.Helper()
	t.Parallel()
	cert := clustertest.Certificates(t)
	edge := []model.Role{model.EdgeRole}
	a = clustertest.Start(t, "node", clustertest.NodeConfig{Self: model.Node{Name: "a", Roles: edge}, Files: cert("a", edge...), Bind: addr, Gossip: addr})
	seed := clustertest.Expect(a, "start", func(w nodeOutput) bool { return w.Gossip != "" }).Gossip
	b = clustertest.Start(t, "node", clustertest.NodeConfig{Self: model.Node{Name: "b", Roles: append(edge, claimed...)},
		Files: cert("b", edge...), Seeds: []string{seed}, Bind: addr, Gossip: addr})
	both := func(w nodeOutput) bool { return len(w.Sees) == 2 }
	clustertest.Expect(a, "b", both)
	clustertest.Expect(b, "a", both)
	return a, b
}

func nextAnswer(p *clustertest.Process) nodeOutput {
	return clustertest.Expect(p, "an answer", func(w nodeOutput) bool { return w.Answer != "" })
}

func TestQuestionsTravelOverIPv6(t *testing.T) {
	probe, err := net.Listen("tcp", "[::1]:0")
	if err != nil {
		t.Skip("no IPv6 here:", err)
	}
	probe.Close()
	a, b := startPairAt(t, "[::1]:0")
	for p, ask := range map[*clustertest.Process]string{a: "ask b echo", b: "ask a echo"} {
		p.Send(ask)
		if got := nextAnswer(p); !strings.HasPrefix(got.Answer, "id7 from ") {
			t.Errorf("%s: %+v", ask, got)
		}
	}
}

func TestRequestCarriesItsIDAndSender(t *testing.T) {
	a, _ := startPair(t)
	a.Send("ask b echo")
	if got := nextAnswer(a); got.Answer != "id7 from a" {
		t.Errorf("got %+v", got)
	}
	a.Send("ask a echo") // this node itself
	if got := nextAnswer(a); got.Answer != "id7 from " {
		t.Errorf("got %+v", got)
	}
}

func TestAnswerToAnotherQuestionIsIgnored(t *testing.T) {
	a, _ := startPair(t)
	for _, where := range []string{"a", "b"} {
		a.Send("ask %s forger", where)
		if got := nextAnswer(a); got.Answer != "true" {
			t.Errorf("on %s: %+v", where, got)
		}
	}
}

func TestErrorKeepsItsKind(t *testing.T) {
	a, _ := startPair(t)
	a.Send("ask b no")
	if got := nextAnswer(a); got.Kind != "too-many" || !strings.Contains(got.Answer, "not now") {
		t.Errorf("got %+v", got)
	}
}

func TestMissingActorIsReportedAtOnce(t *testing.T) {
	a, _ := startPair(t)
	for _, where := range []string{"a", "b"} {
		a.Send("ask %s nobody", where)
		if got := nextAnswer(a); got.Kind != "unavailable" {
			t.Errorf("on %s: %+v", where, got)
		}
	}
}

func TestQuestionEndsWithItsContext(t *testing.T) {
	a, _ := startPair(t)
	a.Send("ask b mute 50ms")
	if got := nextAnswer(a); got.Kind != "unavailable" || !strings.Contains(got.Answer, "did not answer in time") {
		t.Errorf("got %+v", got)
	}
}

func TestQuestionEndsWhenTheOtherNodeLeaves(t *testing.T) {
	a, b := startPair(t)
	a.Send("ask b mute")
	b.Signal(syscall.SIGTERM)
	if got := nextAnswer(a); got.Kind != "unavailable" || !strings.Contains(got.Answer, "left") {
		t.Errorf("got %+v", got)
	}
	a.Send("ask b mute")
	if got := nextAnswer(a); got.Kind != "unavailable" {
		t.Errorf("question after the node left: %+v", got)
	}
}

func TestAnswerFromANodeWithUncertifiedRolesIsRejected(t *testing.T) {
	a, _ := startPair(t, model.WatcherRole)
	a.Send("ask b echo")
	if got := nextAnswer(a); got.Kind != "unavailable" || !strings.Contains(got.Answer, "has no certificate") {
		t.Errorf("got %+v", got)
	}
}

// Nodes of two releases run side by side during an upgrade.
func TestUnknownMessagesAndFieldsOfALaterReleaseAreHarmless(t *testing.T) {
	a, _ := startPair(t)
	for range 3 {
		a.Send("future b message")
		if got := nextAnswer(a); got.Kind != "unsupported" || !strings.Contains(got.Answer, "SpokenInYearsToCome") {
			t.Fatalf("unknown message: %+v", got)
		}
		a.Send("future b field")
		if got := nextAnswer(a); got.Kind != "" || !strings.HasSuffix(got.Answer, "from a") {
			t.Fatalf("unknown field: %+v", got)
		}
	}
	a.Send("ask b echo") // still running
	if got := nextAnswer(a); got.Answer != "id7 from a" {
		t.Errorf("got %+v", got)
	}
}

func TestTooManyQuestionsToAStuckNodeFailAtOnce(t *testing.T) {
	a, b := startPair(t)
	for { // until maxPending are under way; this question needs a slot itself
		a.Send("flood b mute")
		a.Send("ask b mute 50ms")
		if got := nextAnswer(a); got.Kind != "unavailable" {
			t.Fatalf("got %+v", got)
		} else if strings.Contains(got.Answer, "in flight") {
			break
		}
	}
	a.Send("ask a echo") // other nodes are not affected
	if got := nextAnswer(a); got.Answer != "id7 from " {
		t.Errorf("got %+v", got)
	}
	b.Signal(syscall.SIGTERM) // its questions end with it
	for {
		a.Send("ask b mute 50ms")
		if got := nextAnswer(a); strings.Contains(got.Answer, "left") {
			break
		}
	}
}
