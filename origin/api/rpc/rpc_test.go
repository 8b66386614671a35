package rpc_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/api/rpc"
	"github.com/streamgate/streamgate/origin/api/schema"
	"github.com/streamgate/streamgate/origin/api/schema/librarytest"
)

// serve answers calls of the library with a REST handler.
func serve(t *testing.T, rest http.HandlerFunc) *httptest.Server {
	t.Helper()
	var calls []schema.Call
	for _, c := range librarytest.Library(t) {
		calls = append(calls, c)
	}
	s, err := rpc.New(rpc.Config{Calls: calls, REST: rest, Known: func(r *http.Request) bool { return r.Header.Get("Authorization") != "Bearer stranger" }, Ready: func() error { return nil }, Stopped: t.Context()})
	if err != nil {
		t.Fatal(err)
	}
	srv := httptest.NewUnstartedServer(s.Or(http.NotFoundHandler()))
	srv.EnableHTTP2 = true
	srv.StartTLS()
	t.Cleanup(srv.Close)
	return srv
}

// protocols are the ways to call.
var protocols = map[string][]connect.ClientOption{"gRPC": {connect.WithGRPC()}, "gRPC-Web": {connect.WithGRPCWeb()}, "Connect": nil, "JSON": {connect.WithProtoJSON()}}

func client(t *testing.T, srv *httptest.Server, name string, opts ...connect.ClientOption) *connect.Client[dynamicpb.Message, dynamicpb.Message] {
	c := librarytest.Library(t)[name]
	opts = append(opts, connect.WithSchema(c.Method), connect.WithResponseInitializer(func(_ connect.Spec, m any) error {
		*m.(*dynamicpb.Message) = *dynamicpb.NewMessage(c.Method.Output())
		return nil
	}))
	return connect.NewClient[dynamicpb.Message, dynamicpb.Message](srv.Client(), srv.URL+"/library.BookService/"+name, opts...)
}

func message(t *testing.T, call, text string) *connect.Request[dynamicpb.Message] {
	t.Helper()
	m := dynamicpb.NewMessage(librarytest.Library(t)[call].Method.Input())
	if err := protojson.Unmarshal([]byte(text), m); err != nil {
		t.Fatal(err)
	}
	return connect.NewRequest(m)
}

func text(t *testing.T, m *dynamicpb.Message) string {
	t.Helper()
	object, err := schema.Object(m)
	if err != nil {
		t.Fatal(err)
	}
	raw, err := json.Marshal(object)
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

func TestCallsBecomeRequests(t *testing.T) {
	for _, c := range []struct{ call, in, want, answer, out string }{
		{"GetBook", `{"book":"a/../b c","fields":"id,addedAt"}`, `GET /v1/books/a%2F..%2Fb%20c?fields=id%2Cadded_at `,
			`{"id":"b1","size_bytes":9007199254740993,"added_at":"2027-01-15T18:00:00Z","rule":{"any":[{"min":1}]},"new":1}`,
			`{"added_at":"2027-01-15T18:00:00Z","id":"b1","rule":{"any":[{"min":1}]},"size_bytes":9007199254740993}`},
		{"GetBook", `{"book":".."}`, `GET /v1/books/%2E%2E `, `{}`, `{}`},
		{"ListBooks", `{"pageSize":5,"type":["a","b"]}`, `GET /v1/books?page_size=5&type=a&type=b `, `{"books":[{"id":"b1"}]}`, `{"books":[{"id":"b1"}]}`},
		{"UpdateBook", `{"book":"b1","sizeBytes":"9007199254740993","chapters":[{"at":7}],"labels":{"a":"1"},"updateMask":"title,labels"}`,
			`PATCH /v1/books/b1?update_mask=title%2Clabels {"chapters":[{"at":7}],"labels":{"a":"1"},"size_bytes":9007199254740993}`, `{"id":"b1"}`, `{"id":"b1"}`},
		{"SetRule", `{"book":"b1","rule":{"any":[{"min":30}]}}`, `PUT /v1/books/b1/rule {"any":[{"min":30}]}`, `{"any":[{"min":30}]}`, `{"rule":{"any":[{"min":30}]}}`},
		{"SetRule", `{"book":"b1","rule":{}}`, `PUT /v1/books/b1/rule {}`, ``, `{}`},
		{"SetRule", `{"book":"b1"}`, `PUT /v1/books/b1/rule `, `{}`, `{"rule":{}}`},
		{"SetCover", `{"book":"b1","picture":{"contentType":"image/png","data":"AQID"}}`, "PUT /v1/books/b1/cover \x01\x02\x03", "\x04", `{"content_type":"text/plain; charset=utf-8","data":"BA=="}`},
	} {
		for name, opts := range protocols {
			srv := serve(t, func(w http.ResponseWriter, r *http.Request) {
				body, _ := io.ReadAll(r.Body)
				if got := r.Method + " " + r.URL.RequestURI() + " " + string(body); got != c.want {
					t.Errorf("%s %s: %s\nwant %s", name, c.call, got, c.want)
				}
				if r.Header.Get("Authorization") != "Bearer x" || r.Header.Get("Idempotency-Key") != "k1" || r.Header.Get("Cookie") != "" || r.Host == "" || r.RemoteAddr == "" {
					t.Errorf("%s %s: %+v", name, c.call, r)
				}
				if c.call == "SetCover" {
					if media := r.Header.Get("Content-Type"); media != "image/png" {
						t.Errorf("%s: %s", name, media)
					}
					w.Header().Set("Content-Type", "text/plain; charset=utf-8")
				}
				w.Header().Set("Location", "/v1/books/b1")
				w.Header().Set("Set-Cookie", "a=b")
				_, _ = io.WriteString(w, c.answer)
			})
			in := message(t, c.call, c.in)
			in.Header().Set("Authorization", "Bearer x")
			in.Header().Set("Idempotency-Key", "k1")
			in.Header().Set("Cookie", "__Host-studio=secret")
			out, err := client(t, srv, c.call, opts...).CallUnary(t.Context(), in)
			if err != nil {
				t.Errorf("%s %s: %v", name, c.call, err)
				continue
			}
			if got := text(t, out.Msg); got != c.out {
				t.Errorf("%s %s: %s, want %s", name, c.call, got, c.out)
			}
			if out.Header().Get("Location") != "/v1/books/b1" || out.Header().Get("Set-Cookie") != "" {
				t.Errorf("%s %s: headers %v", name, c.call, out.Header())
			}
		}
	}
}

func TestProblemsBecomeStatuses(t *testing.T) {
	for name, opts := range protocols {
		srv := serve(t, func(w http.ResponseWriter, _ *http.Request) {
			p := fault.ProblemOf(fault.At("op", fault.Stale, "/any/0/min", "chain 1 is behind"))
			p.Request = "r1"
			w.Header().Set("Retry-After", "7")
			fault.WriteProblem(w, p)
		})
		_, err := client(t, srv, "SetRule", opts...).CallUnary(t.Context(), message(t, "SetRule", `{"book":"b1","rule":{}}`))
		var failed *connect.Error
		if !errors.As(err, &failed) || failed.Code() != connect.CodeUnavailable || failed.Message() != "chain 1 is behind" {
			t.Fatalf("%s: %v", name, err)
		}
		var got []string
		for _, d := range failed.Details() {
			v, err := d.Value()
			if err != nil {
				t.Fatal(err)
			}
			switch v := v.(type) {
			case *errdetails.ErrorInfo:
				got = append(got, v.Reason+" "+v.Domain+" "+v.Metadata["type"])
			case *errdetails.BadRequest:
				got = append(got, v.FieldViolations[0].Field+": "+v.FieldViolations[0].Description)
			case *errdetails.RequestInfo:
				got = append(got, v.RequestId)
			case *errdetails.RetryInfo:
				got = append(got, v.RetryDelay.AsDuration().String())
			}
		}
		want := []string{"CHAIN_STALE streamgate.dev https://streamgate.dev/problems/chain-stale", "rule.any[0].min: chain 1 is behind", "r1", "7s"}
		if !slices.Equal(got, want) {
			t.Errorf("%s: %q", name, got)
		}
	}
}

func TestJSONIsTheSameWithACharset(t *testing.T) {
	srv := serve(t, func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `{"size_bytes":9007199254740993}`)
	})
	for _, media := range []string{"application/json", "application/json; charset=utf-8", "application/json;charset=UTF-8"} {
		resp, err := srv.Client().Post(srv.URL+"/library.BookService/GetBook", media, strings.NewReader(`{"book":"b1"}`))
		if err != nil {
			t.Fatal(err)
		}
		got, err := io.ReadAll(resp.Body)
		if _ = resp.Body.Close(); err != nil || string(got) != `{"size_bytes":9007199254740993}` {
			t.Errorf("%s: %s, %v", media, got, err)
		}
	}
}

// deadlines records until when an answer may be written.
type deadlines struct {
	*httptest.ResponseRecorder
	write time.Time
}

func (d *deadlines) SetWriteDeadline(t time.Time) error { d.write = t; return nil }

func TestCallsOfStrangersEnd(t *testing.T) {
	srv := serve(t, func(http.ResponseWriter, *http.Request) { t.Error("the route was reached") })
	for _, path := range []string{"/grpc.health.v1.Health/Check", "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo"} {
		r := httptest.NewRequest(http.MethodPost, path, strings.NewReader("{}"))
		r.Header.Set("Content-Type", "application/json")
		w := &deadlines{ResponseRecorder: httptest.NewRecorder()}
		srv.Config.Handler.ServeHTTP(w, r)
		if w.write.IsZero() {
			t.Errorf("%s has no deadline for its answer", path)
		}
	}
}

func TestMissingNamesAreRefused(t *testing.T) {
	srv := serve(t, func(http.ResponseWriter, *http.Request) { t.Error("the route was reached") })
	for call, in := range map[string]string{"GetBook": `{}`, "SetRule": `{"rule":{}}`} {
		if _, err := client(t, srv, call).CallUnary(t.Context(), message(t, call, in)); connect.CodeOf(err) != connect.CodeInvalidArgument {
			t.Errorf("%s: %v", call, err)
		}
	}
}

func TestDeadlinesReachTheRoute(t *testing.T) {
	for name, opts := range protocols {
		began, ended := make(chan struct{}), make(chan struct{})
		srv := serve(t, func(_ http.ResponseWriter, r *http.Request) {
			if until, has := r.Context().Deadline(); !has || time.Until(until) > time.Hour {
				t.Errorf("%s: deadline %v, %v", name, until, has)
			}
			close(began)
			<-r.Context().Done()
			close(ended)
		})
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		go func() {
			<-began
			cancel()
		}()
		_, err := client(t, srv, "GetBook", opts...).CallUnary(ctx, message(t, "GetBook", `{"book":"b1"}`))
		if connect.CodeOf(err) != connect.CodeCanceled {
			t.Errorf("%s: %v", name, err)
		}
		<-ended
	}
}

func TestLargeMessagesAreRefused(t *testing.T) {
	srv := serve(t, func(http.ResponseWriter, *http.Request) { t.Error("the route was reached") })
	for name, opts := range protocols {
		in := message(t, "UpdateBook", fmt.Sprintf(`{"book":"b1","title":%q}`, strings.Repeat("a", 1<<20)))
		// It compresses to about a kilobyte.
		if _, err := client(t, srv, "UpdateBook", append(opts, connect.WithSendGzip())...).CallUnary(t.Context(), in); connect.CodeOf(err) != connect.CodeResourceExhausted {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestMessagesOfStrangersAreNotRead(t *testing.T) {
	srv := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/v1/books/-" || r.ContentLength != 0 {
			t.Errorf("%s, %d bytes", r.URL, r.ContentLength)
		}
		fault.WriteProblem(w, fault.ProblemOf(fault.New("op", fault.Unauthorized, "send a token")))
	})
	for name, media := range map[string]string{"gRPC": "application/grpc", "gRPC-Web": "application/grpc-web+proto", "Connect": "application/json"} {
		body, more := io.Pipe() // never ends by itself
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, srv.URL+"/library.BookService/UpdateBook", body)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", media)
		req.Header.Set("Authorization", "Bearer stranger")
		resp, err := srv.Client().Do(req)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		said, err := io.ReadAll(resp.Body) // the answer is whole, although the request is not
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if code := resp.Header.Get("Grpc-Status") + resp.Trailer.Get("Grpc-Status"); code != "16" && resp.StatusCode != http.StatusUnauthorized && !strings.Contains(string(said), "grpc-status: 16") {
			t.Errorf("%s: %s %v %q %v", name, resp.Status, resp.Header, said, resp.Trailer)
		}
		_ = resp.Body.Close()
		_ = more.Close()
	}
}

func TestStreamsCarryEvents(t *testing.T) {
	for name, opts := range protocols {
		left := make(chan struct{})
		srv := serve(t, func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Accept") != "text/event-stream" {
				t.Errorf("%v", r.Header)
			}
			w.Header().Set("Content-Type", "text/event-stream")
			for _, event := range []string{"event: ping\ndata: {}\n\n", "id: 1\ndata: {\"id\":\"b1\"}\n\n", "id: 2\ndata: {\"id\":", "\"b2\"}\n\n"} {
				_, _ = io.WriteString(w, event)
				_ = http.NewResponseController(w).Flush()
			}
			<-r.Context().Done()
			close(left)
		})
		ctx, cancel := context.WithCancel(t.Context())
		out, err := client(t, srv, "WatchBooks", opts...).CallServerStream(ctx, message(t, "WatchBooks", `{}`))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		for _, want := range []string{`{"id":"b1"}`, `{"id":"b2"}`} {
			if !out.Receive() {
				t.Fatalf("%s: %v", name, out.Err())
			}
			if got := text(t, out.Msg()); got != want {
				t.Errorf("%s: %s, want %s", name, got, want)
			}
		}
		cancel()
		<-left
	}
}

func TestInterruptedStreamSaysHowToGoOn(t *testing.T) {
	srv := serve(t, func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, "event: ping\ndata: {}\n\n")
		panic(http.ErrAbortHandler)
	})
	out, err := client(t, srv, "WatchBooks", connect.WithGRPC()).CallServerStream(t.Context(), message(t, "WatchBooks", `{}`))
	if err != nil {
		t.Fatal(err)
	}
	if out.Receive() || connect.CodeOf(out.Err()) != connect.CodeUnavailable {
		t.Errorf("%v", out.Err())
	}
}

func TestAnswersThatDoNotFitTheSchemaAreInternalErrors(t *testing.T) {
	srv := serve(t, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "data: {\"id\":7}\n\n") })
	out, err := client(t, srv, "WatchBooks", connect.WithGRPC()).CallServerStream(t.Context(), message(t, "WatchBooks", `{}`))
	if err != nil {
		t.Fatal(err)
	}
	if out.Receive() || connect.CodeOf(out.Err()) != connect.CodeInternal || !strings.Contains(out.Err().Error(), "GET /v1/books ") {
		t.Errorf("stream: %v", out.Err())
	}
	srv = serve(t, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, `{"size_bytes":"many"}`) })
	_, err = client(t, srv, "GetBook", connect.WithGRPC()).CallUnary(t.Context(), message(t, "GetBook", `{"book":"b1"}`))
	if connect.CodeOf(err) != connect.CodeInternal || !strings.Contains(err.Error(), "many") {
		t.Errorf("%v", err)
	}
}
