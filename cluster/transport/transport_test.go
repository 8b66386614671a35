package transport_test

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"testing"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/asynkron/protoactor-go/remote"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/cluster/transport"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

func TestMain(m *testing.M) {
	clustertest.Main(m, map[string]clustertest.Program{"node": node})
}

// received is a message that the node's actor got, and its sender. The first line of the program has
// only Addr.
type received struct {
	Addr     string
	Gossip   string
	Type     string
	From     model.NodeName
	IsEdge   bool
	IsOrigin bool
}

// node has one actor, "ear", which prints what it receives. A command is the name of the node to send a
// message to.
func node(ctx context.Context, raw []byte) error {
	var cfg clustertest.NodeConfig
	if err := json.Unmarshal(raw, &cfg); err != nil {
		return err
	}
	n, err := clustertest.StartNode(cfg)
	if err != nil {
		clustertest.Say(received{Type: "start: " + fault.KindOf(err).String()})
		return err
	}
	_, err = n.Transport.System().Root.SpawnNamed(actor.PropsFromFunc(func(c actor.Context) {
		if e, ok := c.Message().(*v1.Envelope); ok {
			p := transport.PeerOf(c.MessageHeader())
			clustertest.Say(received{Type: e.GetType(), From: p.Name, IsEdge: p.Has(model.EdgeRole), IsOrigin: p.Has(model.OriginRole)})
		}
	}), "ear")
	if err != nil {
		return err
	}
	clustertest.Say(received{Addr: n.Transport.Address(), Gossip: n.Members.Addr()})
	return n.Run(ctx, sendOnCommand(n))
}

type testNode struct {
	node   *clustertest.Process
	addr   string
	gossip string
	cert   func(model.NodeName, ...model.Role) tlsutil.Files
}

func newTestNode(t *testing.T) testNode {
	t.Helper()
	t.Parallel()
	s := testNode{cert: clustertest.Certificates(t)}
	s.node = clustertest.Start(t, "node", clustertest.NodeConfig{
		Self:  model.Node{Name: "ear", Roles: []model.Role{model.EdgeRole}},
		Files: s.cert("ear", model.EdgeRole),
	})
	first := clustertest.Expect(s.node, "start", func(h received) bool { return h.Addr != "" })
	s.addr, s.gossip = first.Addr, first.Gossip
	return s
}

func (s testNode) expect(what, typ string) received {
	return clustertest.Expect(s.node, what, func(h received) bool { return h.Type == typ })
}

// dial opens the library's stream without this package's client, as a malicious node could.
func (s testNode) dial(t *testing.T, cfg *tls.Config) (remote.Remoting_ReceiveClient, *grpc.ClientConn, error) {
	t.Helper()
	conn, err := grpc.NewClient("passthrough:///"+s.addr, grpc.WithTransportCredentials(credentials.NewTLS(cfg)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	ctx, cancel := context.WithTimeout(t.Context(), clustertest.Hang)
	t.Cleanup(cancel)
	stream, err := remote.NewRemotingClient(conn).Receive(ctx)
	if err != nil {
		return nil, conn, err
	}
	if err := stream.Send(&remote.RemoteMessage{MessageType: &remote.RemoteMessage_ConnectRequest{ConnectRequest: &remote.ConnectRequest{
		ConnectionType: &remote.ConnectRequest_ServerConnection{ServerConnection: &remote.ServerConnection{SystemId: "x", Address: "127.0.0.1:1"}},
	}}}); err != nil {
		return nil, conn, err
	}
	_, err = stream.Recv()
	return stream, conn, err
}

func (s testNode) dialAsEdge(t *testing.T) (remote.Remoting_ReceiveClient, *grpc.ClientConn) {
	t.Helper()
	certs, err := tlsutil.Load(s.cert("friend", model.EdgeRole))
	if err != nil {
		t.Fatal(err)
	}
	stream, conn, err := s.dial(t, certs.Client())
	if err != nil {
		t.Fatal(err)
	}
	return stream, conn
}

func envelope(name string) []byte {
	b, err := proto.Marshal(&v1.Envelope{Type: name})
	if err != nil {
		panic(err) // cannot happen
	}
	return b
}

const envelopeType = "streamgate.v1.Envelope"

func (s testNode) batch(types []string, envelopes ...*remote.MessageEnvelope) *remote.RemoteMessage {
	return &remote.RemoteMessage{MessageType: &remote.RemoteMessage_MessageBatch{MessageBatch: &remote.MessageBatch{
		TypeNames: types, Targets: []*actor.PID{{Address: s.addr, Id: "ear"}, {Address: "127.0.0.1:1", Id: "ear"}}, Envelopes: envelopes,
	}}}
}

func TestOnlyNodesOfTheClusterConnect(t *testing.T) {
	s := newTestNode(t)
	other, err := tlsutil.Load(clustertest.Certificates(t)("friend", model.EdgeRole))
	if err != nil {
		t.Fatal(err)
	}
	ours, err := tlsutil.Load(s.cert("friend", model.EdgeRole))
	if err != nil {
		t.Fatal(err)
	}
	naked := ours.Client()
	naked.GetClientCertificate = nil
	forged := other.Client()
	forged.VerifyConnection = nil // this client accepts any server; the server must not accept it
	old := ours.Client()
	old.MinVersion, old.MaxVersion = tls.VersionTLS12, tls.VersionTLS12
	tests := []struct {
		name string
		cfg  *tls.Config
	}{
		{"without a certificate", naked},
		{"with a certificate of another CA", forged},
		{"with TLS 1.2", old},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			if _, _, err := s.dial(t, tt.cfg); status.Code(err) != codes.Unavailable {
				t.Errorf("connected, or failed for another reason: %v", err)
			}
		})
	}
	// Nodes of the cluster can still connect.
	stream, _ := s.dialAsEdge(t)
	if err := stream.Send(s.batch([]string{envelopeType}, &remote.MessageEnvelope{MessageData: envelope("hello")})); err != nil {
		t.Fatal(err)
	}
	s.expect("the friend", "hello")
}

func TestSenderIsTakenFromItsCertificate(t *testing.T) {
	s := newTestNode(t)
	stream, _ := s.dialAsEdge(t)
	lie := &remote.MessageHeader{HeaderData: map[string]string{"streamgate-peer": "origin", "streamgate-roles": "origin watcher"}}
	if err := stream.Send(s.batch([]string{envelopeType}, &remote.MessageEnvelope{MessageData: envelope("hello"), MessageHeader: lie})); err != nil {
		t.Fatal(err)
	}
	if got := s.expect("the message", "hello"); got.From != "friend" || !got.IsEdge {
		t.Errorf("sender %+v, want the edge \"friend\"", got)
	}
}

func TestInvalidMessagesAreDroppedAndHarmless(t *testing.T) {
	s := newTestNode(t)
	stream, conn := s.dialAsEdge(t)
	good := func(name string, typ int32) *remote.MessageEnvelope {
		return &remote.MessageEnvelope{TypeId: typ, MessageData: envelope(name)}
	}
	tests := []struct {
		name string
		bad  *remote.MessageEnvelope
	}{
		{"unknown type", &remote.MessageEnvelope{TypeId: 1}},
		{"an order to stop the actor", &remote.MessageEnvelope{TypeId: 2}},
		{"an order to poison the actor", &remote.MessageEnvelope{TypeId: 3}},
		{"a type index out of range", &remote.MessageEnvelope{TypeId: 99}},
		{"a negative type index", &remote.MessageEnvelope{TypeId: -1}},
		{"a target on a third node", &remote.MessageEnvelope{Target: 1, MessageData: envelope("x")}},
		{"a target out of range", &remote.MessageEnvelope{Target: 7, MessageData: envelope("x")}},
		{"a sender out of range", &remote.MessageEnvelope{Sender: 7, MessageData: envelope("x")}},
		{"another serializer", &remote.MessageEnvelope{SerializerId: 1, MessageData: []byte("{}")}},
		{"a serializer that does not exist", &remote.MessageEnvelope{SerializerId: 12}},
		{"bytes that are no envelope", &remote.MessageEnvelope{MessageData: []byte("\xff\xff\xff")}},
	}
	types := []string{envelopeType, "nobody.knows.Me", "actor.Stop", "actor.PoisonPill"}
	for _, tt := range tests {
		// Valid messages in the same batch still arrive.
		if err := stream.Send(s.batch(types, good("before "+tt.name, 0), tt.bad, good("after "+tt.name, 0))); err != nil {
			t.Fatalf("%s: %v", tt.name, err)
		}
		s.expect("the good messages", "before "+tt.name)
		s.expect("the good messages", "after "+tt.name)
	}
	if _, err := remote.NewRemotingClient(conn).ListProcesses(t.Context(), &remote.ListProcessesRequest{}); status.Code(err) != codes.Unimplemented {
		t.Errorf("diagnostic call: %v", err)
	}
	if err := stream.Send(s.batch(types, good("still here", 0))); err != nil {
		t.Fatal(err)
	}
	s.expect("life", "still here")
}

func TestPortInUseIsAnError(t *testing.T) {
	s := newTestNode(t)
	second := clustertest.Start(t, "node", clustertest.NodeConfig{
		Self:  model.Node{Name: "second", Roles: []model.Role{model.EdgeRole}},
		Files: s.cert("second", model.EdgeRole), Bind: s.addr,
	})
	clustertest.Expect(second, "a refusal", func(h received) bool { return h.Type == "start: unavailable" })
}
