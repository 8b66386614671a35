package transport

import (
	"context"
	"runtime/debug"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/asynkron/protoactor-go/remote"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// guard filters what peers send, because the library trusts them: an unknown type or an index out of
// range would end the process, a system message could stop any actor by name, and a message for a third
// node would be forwarded in this node's name.
type guard struct {
	address func() string // of this node
	metrics *Metrics
	log     *zap.Logger
}

// isAccepted reports whether a peer may send this message type: the envelope of cluster/ask, and the
// library's answer for a missing actor.
func isAccepted(name string) bool {
	return name == string(proto.MessageName((*v1.Envelope)(nil))) || name == string(proto.MessageName((*actor.DeadLetterResponse)(nil)))
}

// unary refuses the library's diagnostic calls, on which it panics.
func (g guard) unary(context.Context, any, *grpc.UnaryServerInfo, grpc.UnaryHandler) (any, error) {
	return nil, status.Error(codes.Unimplemented, "diagnostics are disabled")
}

func (g guard) stream(srv any, ss grpc.ServerStream, info *grpc.StreamServerInfo, handle grpc.StreamHandler) (err error) {
	who, ok := identity(ss.Context())
	if !ok {
		return status.Error(codes.Unauthenticated, "node certificate is missing")
	}
	defer func() {
		if r := recover(); r != nil {
			g.metrics.refused.WithLabelValues("panic").Inc()
			g.log.Error("panic while reading a peer's message", zap.String("peer", who[peerKey]),
				zap.Any("error", r), zap.ByteString("stack", debug.Stack()))
			err = status.Error(codes.Internal, "invalid message")
		}
	}()
	g.metrics.links.Inc()
	defer g.metrics.links.Dec()
	return handle(srv, &guardedStream{ServerStream: ss, guard: g, who: who})
}

// identity returns the headers that name the peer and its roles.
func identity(ctx context.Context) (map[string]string, bool) {
	p, ok := peer.FromContext(ctx)
	if !ok {
		return nil, false
	}
	info, ok := p.AuthInfo.(credentials.TLSInfo)
	if !ok {
		return nil, false
	}
	name := tlsutil.PeerName(&info.State)
	if name == "" {
		return nil, false
	}
	roles := ""
	for _, r := range model.Roles() {
		if tlsutil.PeerHas(&info.State, r) {
			roles += string(r) + " "
		}
	}
	return map[string]string{peerKey: string(name), rolesKey: roles}, true
}

// guardedStream is a peer's stream without the messages that guard refuses.
type guardedStream struct {
	grpc.ServerStream
	guard guard
	who   map[string]string // headers, shared by all messages: read-only
}

// RecvMsg reads and filters the next message.
func (s *guardedStream) RecvMsg(m any) error {
	if err := s.ServerStream.RecvMsg(m); err != nil {
		return err
	}
	if rm, ok := m.(*remote.RemoteMessage); ok {
		if b := rm.GetMessageBatch(); b != nil {
			s.filter(b)
		}
	}
	return nil
}

// filter drops messages that are not allowed and adds the sender's identity to the others.
func (s *guardedStream) filter(b *remote.MessageBatch) {
	kept := b.Envelopes[:0]
	for _, e := range b.Envelopes {
		if why := s.refusal(b, e); why != "" {
			s.guard.metrics.refused.WithLabelValues(why).Inc()
			s.guard.log.Warn("message from a peer dropped", zap.String("peer", s.who[peerKey]), zap.String("reason", why))
			continue
		}
		e.MessageHeader = &remote.MessageHeader{HeaderData: s.who}
		kept = append(kept, e)
	}
	b.Envelopes = kept
}

// refusal returns why e is not allowed, empty if it is.
func (s *guardedStream) refusal(b *remote.MessageBatch, e *remote.MessageEnvelope) string {
	switch {
	case e == nil:
		return "malformed"
	case e.TypeId < 0 || int(e.TypeId) >= len(b.TypeNames) || e.SerializerId != 0:
		return "malformed"
	case e.Target < 0 || int(e.Target) >= len(b.Targets) || b.Targets[e.Target] == nil:
		return "malformed"
	case b.Targets[e.Target].GetAddress() != s.guard.address():
		return "elsewhere"
	case e.Sender < 0 || int(e.Sender) > len(b.Senders) || e.Sender > 0 && b.Senders[e.Sender-1] == nil:
		return "malformed"
	case !isAccepted(b.TypeNames[e.TypeId]):
		return "type"
	case !isEnvelope(e.MessageData):
		return "malformed"
	}
	return ""
}

// isEnvelope reports whether data decodes. A decoding error inside the library would end the stream,
// and all other messages on it.
func isEnvelope(data []byte) bool { return proto.Unmarshal(data, &v1.Envelope{}) == nil }
