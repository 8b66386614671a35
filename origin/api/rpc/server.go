package rpc

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"connectrpc.com/connect"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/api/schema"
	"github.com/streamgate/streamgate/origin/rest"
)

const (
	// maxMessage is the largest message of a client, also after it was decompressed. REST has the same
	// limit for JSON.
	maxMessage = 1 << 20
	// maxFile is the same for a call that sends a file. Its route may have a lower limit.
	maxFile = 17 << 20
	// fileTime is how long a client may take to send one.
	fileTime = 5 * time.Minute
	// compressFrom is the size from which answers are worth compressing.
	compressFrom = 1 << 10
	// maxAnswer is the largest answer that is turned into a message.
	maxAnswer = 32 << 20
)

// Config configures the server. All fields are required.
type Config struct {
	Calls []schema.Call
	// REST serves the routes of the calls.
	REST http.Handler
	// Known reports whether a request has a valid token. The messages of other callers are not read.
	Known func(*http.Request) bool
	// Ready returns the reason why the origin cannot work now, or nil.
	Ready func() error
	// Stopped ends when the origin stops. Streams that no route serves end with it.
	Stopped context.Context
}

// Server answers calls.
type Server struct {
	cfg     Config
	calls   map[string]http.Handler // by path, for example /streamgate.api.v1.VideoService/GetVideo
	files   map[string]bool         // paths of the calls that send files
	prefix  []string                // of the paths of all services
	refusal *connect.ErrorWriter
	watches chan struct{} // has an element for each client that watches the health
}

// New makes a server.
func New(cfg Config) (*Server, error) {
	if len(cfg.Calls) == 0 || cfg.REST == nil || cfg.Known == nil || cfg.Ready == nil || cfg.Stopped == nil {
		return nil, fault.New("origin/api/rpc.New", fault.Invalid, "Calls, REST, Known, Ready or Stopped is missing")
	}
	s := &Server{cfg: cfg, calls: map[string]http.Handler{}, files: map[string]bool{}, refusal: connect.NewErrorWriter(), watches: make(chan struct{}, maxWatches)}
	for _, c := range cfg.Calls {
		s.calls[procedure(c)], s.files[procedure(c)] = s.handler(c), sendsFile(c)
	}
	for _, name := range s.services() {
		s.prefix = append(s.prefix, "/"+name+"/")
	}
	if err := s.addReflection(); err != nil {
		return nil, err
	}
	s.addHealth()
	return s, nil
}

// procedure returns the path of a call.
func procedure(c schema.Call) string {
	return "/" + string(c.Method.Parent().FullName()) + "/" + string(c.Method.Name())
}

// sendsFile reports whether the body of a call is a file.
func sendsFile(c schema.Call) bool {
	f := c.Method.Input().Fields().ByName(protoreflect.Name(c.Body))
	return f != nil && isFile(f.Message())
}

func (s *Server) options(c schema.Call) []connect.HandlerOption {
	limit := maxMessage
	if sendsFile(c) {
		limit = maxFile
	}
	return []connect.HandlerOption{
		connect.WithReadMaxBytes(limit), connect.WithCompressMinBytes(compressFrom), connect.WithSchema(c.Method), connect.WithCodec(plainJSON), connect.WithCodec(utf8JSON),
		connect.WithRequestGate(func(ctx context.Context, _ connect.Spec, _ connect.Peer, _ http.Header) (context.Context, error) {
			return ctx, s.admit(ctx, c)
		}),
		connect.WithRequestInitializer(func(_ connect.Spec, m any) error {
			if message, is := m.(*dynamicpb.Message); is {
				*message = *dynamicpb.NewMessage(c.Method.Input())
			}
			return nil
		}),
	}
}

func (s *Server) handler(c schema.Call) http.Handler {
	if c.Stream() {
		return connect.NewServerStreamHandler(procedure(c),
			func(ctx context.Context, r *connect.Request[dynamicpb.Message], out *connect.ServerStream[dynamicpb.Message]) error {
				return s.stream(ctx, c, r.Msg, out)
			}, s.options(c)...)
	}
	return connect.NewUnaryHandler(procedure(c),
		func(ctx context.Context, r *connect.Request[dynamicpb.Message]) (*connect.Response[dynamicpb.Message], error) {
			return s.call(ctx, c, r.Msg)
		}, s.options(c)...)
}

// Or returns a handler that answers calls, and passes all other requests to next.
func (s *Server) Or(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h, known := s.calls[r.URL.Path]
		if !known {
			if r.Method == http.MethodPost && s.isOurs(r) {
				// Over gRPC, 404 would reach people as "unexpected HTTP status".
				unknown := errors.New("no such call: " + fault.Shorten(r.URL.Path))
				_ = s.refusal.Write(w, r, connect.NewError(connect.CodeUnimplemented, unknown)) // the client may be gone
				return
			}
			next.ServeHTTP(w, r)
			return
		}
		rc := http.NewResponseController(w)
		readTime := rest.RequestTime
		if s.files[r.URL.Path] {
			readTime = fileTime
		}
		until := time.Now().Add(readTime)
		_ = rc.SetReadDeadline(until) // fails only with httptest's recorder
		// Routes set their own. Reflection and health have none, and anybody may call them.
		_ = rc.SetWriteDeadline(until.Add(rest.RequestTime))
		h.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), outerKey{}, outer{r, rc})))
	})
}

// isOurs reports whether a request is a call of a service that exists, or any gRPC call.
func (s *Server) isOurs(r *http.Request) bool {
	if strings.HasPrefix(r.Header.Get("Content-Type"), "application/grpc") {
		return true
	}
	for _, p := range s.prefix {
		if strings.HasPrefix(r.URL.Path, p) {
			return true
		}
	}
	return false
}

// outer is the request that carries a call.
type outer struct {
	r  *http.Request
	rc *http.ResponseController
}

type outerKey struct{}
