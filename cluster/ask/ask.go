// Package ask implements request and reply with an actor on this or another node.
//
// Asker is the asking side. A question ends with its context, and at once when the other node
// leaves the view. Request is the answering side: it unpacks a message, says who sent it, and
// answers. Both use the Envelope of proto, so an unknown question is answered with
// fault.Unsupported.
//
// An answer is accepted only if it echoes the question's nonce and comes from the node that was asked.
// That node's certificate must also include every role that the node claims by gossip.
package ask

import (
	"bytes"
	"context"
	"crypto/rand"
	"sync"
	"sync/atomic"

	"github.com/asynkron/protoactor-go/actor"
	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/cluster/transport"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// questionBytes is the size of the random bytes that tie an answer to its question.
const questionBytes = 16

// Members gives the cluster's view; a *membership.Members is one.
type Members interface {
	Self() model.Node
	View() *membership.View
	Changed() <-chan struct{}
}

// maxPending bounds the questions under way to one node. protoactor's queue to a node is unbounded, and
// it notices a stuck node only after seconds; callers must get an error before that.
const maxPending = 1024

// Asker sends questions to actors, by node and name. Safe for concurrent use.
type Asker struct {
	system  *actor.ActorSystem
	members Members
	refused atomic.Uint64

	mu      sync.Mutex             // guards pending
	pending map[model.NodeName]int // questions under way
}

// New makes an Asker for this node's actor system.
func New(system *actor.ActorSystem, members Members) *Asker {
	return &Asker{system: system, members: members, pending: map[model.NodeName]int{}}
}

// Members returns the view that the Asker uses.
func (a *Asker) Members() Members { return a.members }

// Ask sends m to the actor called name on a node and waits for the answer. It fails with Unavailable if
// the node leaves, has no such actor, does not answer before ctx ends, or already has maxPending
// questions. Other errors are those of the actor.
func (a *Asker) Ask(ctx context.Context, node model.Node, name string, m proto.Message) (proto.Message, error) {
	const op = "cluster/ask.Ask"
	e, err := codec.Pack(ctx, m)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	if !a.begin(node.Name) {
		return nil, fault.New(op, fault.Unavailable, "node %q already has %d requests in flight", node.Name, maxPending)
	}
	defer a.end(node.Name)
	e.Question = make([]byte, questionBytes)
	_, _ = rand.Read(e.Question) // never returns an error
	r := &replyProcess{question: e.Question, from: node.Name, roles: node.Roles, answer: make(chan any, 1)}
	if node.Name == a.members.Self().Name {
		r.from = ""
	}
	pid, ok := a.system.ProcessRegistry.Add(r, "ask"+a.system.ProcessRegistry.NextId())
	if !ok {
		return nil, fault.New(op, fault.Internal, "reply address %q is taken", pid.GetId())
	}
	defer a.system.ProcessRegistry.Remove(pid)
	a.system.Root.RequestWithCustomSender(actor.NewPID(a.address(node), name), e, pid)

	for {
		changed := a.members.Changed()
		if !isPresent(a.members.View(), node) && r.from != "" {
			return nil, fault.New(op, fault.Unavailable, "node %q has left the cluster", node.Name)
		}
		select {
		case got := <-r.answer:
			return unpack(got, node, name)
		case <-ctx.Done():
			return nil, fault.New(op+" "+name, fault.Unavailable, "node %q did not answer in time; it may be restarting or overloaded: %w", node.Name, context.Cause(ctx))
		case <-changed:
		}
	}
}

// begin counts a question to a node. It returns false if there are too many.
func (a *Asker) begin(n model.NodeName) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.pending[n] >= maxPending {
		a.refused.Add(1)
		return false
	}
	a.pending[n]++
	return true
}

func (a *Asker) end(n model.NodeName) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.pending[n]--; a.pending[n] == 0 {
		delete(a.pending, n) // do not keep nodes that left
	}
}

// Tell sends m to the actor called name on a node without waiting for an answer. It arrives at most
// once.
func (a *Asker) Tell(ctx context.Context, node model.Node, name string, m proto.Message) error {
	e, err := codec.Pack(ctx, m)
	if err != nil {
		return fault.Wrap("cluster/ask.Tell", err)
	}
	a.system.Root.Send(actor.NewPID(a.address(node), name), e)
	return nil
}

func (a *Asker) address(n model.Node) string {
	if n.Name == a.members.Self().Name {
		return a.system.Address()
	}
	return n.ActorAddr
}

func isPresent(v *membership.View, n model.Node) bool {
	is, ok := v.Node(n.Name)
	return ok && is.Incarnation == n.Incarnation
}

func unpack(got any, node model.Node, name string) (proto.Message, error) {
	const op = "cluster/ask.Ask"
	switch got := got.(type) {
	case *v1.Envelope:
		m, err := codec.Unpack(got)
		return m, fault.Wrap(op, err)
	case uncertified:
		return nil, fault.New(op, fault.Unavailable, "node %q has no certificate for the roles %v that it claims", node.Name, node.Roles)
	case *actor.DeadLetterResponse:
		return nil, fault.New(op+" "+name, fault.Unavailable, "node %q did not accept the request; it may be starting or stopping", node.Name)
	}
	return nil, fault.New(op, fault.Internal, "unexpected answer %T", got)
}

// uncertified replaces the answer of a node whose certificate lacks a role that it claims.
type uncertified struct{}

// replyProcess is the actor process that receives an answer. protoactor's own future has a data race
// and no context.
type replyProcess struct {
	question []byte         // random bytes that the answer must repeat
	from     model.NodeName // empty for this node
	roles    []model.Role   // the certificate must include all of them
	answer   chan any       // capacity 1
}

// SendUserMessage receives the answer.
func (r *replyProcess) SendUserMessage(_ *actor.PID, message any) {
	h, m, _ := actor.UnwrapEnvelope(message)
	peer := transport.PeerOf(h)
	e, _ := m.(*v1.Envelope)
	switch _, dead := m.(*actor.DeadLetterResponse); {
	case dead && (peer.Local() || peer.Name == r.from): // no connection, or no such actor
	case peer.Name != r.from, !bytes.Equal(e.GetQuestion(), r.question):
		return // not the answer: another sender guessed the address
	case !peer.Certified(r.roles...):
		m = uncertified{}
	}
	select {
	case r.answer <- m:
	default:
	}
}

// SendSystemMessage does nothing, because no actor watches a question.
func (r *replyProcess) SendSystemMessage(*actor.PID, any) {}

// Stop does nothing: Ask removes the process.
func (r *replyProcess) Stop(*actor.PID) {}

// Typed asks like Asker.Ask and fails with Unsupported if the answer is not a T.
func Typed[T proto.Message](ctx context.Context, a interface {
	Ask(ctx context.Context, node model.Node, name string, m proto.Message) (proto.Message, error)
}, node model.Node, name string, m proto.Message) (T, error) {
	var none T
	got, err := a.Ask(ctx, node, name, m)
	if err != nil {
		return none, err
	}
	answer, ok := got.(T)
	if !ok {
		return none, fault.New("cluster/ask.Typed", fault.Unsupported, "node %q answered with %T, want %T", node.Name, got, none)
	}
	return answer, nil
}
