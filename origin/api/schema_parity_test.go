package api_test

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"connectrpc.com/connect"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/api/schema"
)

// apiCalls returns all rpcs, by names such as VideoService.GetVideo.
func apiCalls(t *testing.T) map[string]schema.Call {
	t.Helper()
	all, err := schema.Package("streamgate.api.v1")
	must(t, err)
	byName := map[string]schema.Call{}
	for _, c := range all {
		byName[string(c.Method.Parent().Name())+"."+string(c.Method.Name())] = c
	}
	return byName
}

// rpcClient makes a client of one rpc.
func (w *origin) rpcClient(c schema.Call, opts ...connect.ClientOption) *connect.Client[dynamicpb.Message, dynamicpb.Message] {
	opts = append(opts, connect.WithResponseInitializer(func(_ connect.Spec, m any) error {
		*m.(*dynamicpb.Message) = *dynamicpb.NewMessage(c.Method.Output())
		return nil
	}))
	return connect.NewClient[dynamicpb.Message, dynamicpb.Message](w.client, w.url+"/"+string(c.Method.Parent().FullName())+"/"+string(c.Method.Name()), opts...)
}

func rpcRequest(t *testing.T, c schema.Call, text, bearer string) *connect.Request[dynamicpb.Message] {
	t.Helper()
	m := dynamicpb.NewMessage(c.Method.Input())
	if err := protojson.Unmarshal([]byte(text), m); err != nil {
		t.Fatalf("%s %s: %v", c.Method.Name(), text, err)
	}
	r := connect.NewRequest(m)
	r.Header().Set("Authorization", "Bearer "+bearer)
	return r
}

// response is an answer in REST or gRPC, in a form that can be compared.
type response struct {
	Object map[string]any // the message
	Status string         // of an error, such as not-found
	Detail string
	Field  string // words alone, since REST has pointers and gRPC has paths
}

var punctuation = regexp.MustCompile(`[^a-z0-9]+`)

func words(field string) string {
	return strings.TrimSpace(punctuation.ReplaceAllString(strings.ToLower(field), " "))
}

// overREST sends a request, and reads the answer as the message of the rpc, without any unknown member.
func overREST(w *origin, c schema.Call, route, body, bearer string) response {
	w.t.Helper()
	method, path, _ := strings.Cut(route, " ")
	headers := []string{"Authorization", "Bearer " + bearer}
	if body != "" && !strings.HasPrefix(body, "{") {
		headers = append(headers, "Content-Type", "text/vtt")
	}
	if c.Stream() {
		return response{Object: object(w.t, firstEvent(w, c, path, bearer))}
	}
	a := w.do(method, path, body, headers...)
	if a.StatusCode >= 300 {
		p := a.Problem(w.t)
		return response{Status: p.Type, Detail: p.Detail, Field: words(p.Field)}
	}
	if c.Method.Output().FullName() == "google.api.HttpBody" {
		a.Bytes, _ = json.Marshal(map[string]any{"content_type": a.Header.Get("Content-Type"), "data": a.Bytes})
	}
	return response{Object: object(w.t, answerOf(w.t, c, a.Bytes))}
}

func answerOf(t *testing.T, c schema.Call, raw []byte) *dynamicpb.Message {
	t.Helper()
	m := dynamicpb.NewMessage(c.Method.Output())
	if len(raw) == 0 {
		return m
	}
	if err := protojson.Unmarshal(raw, m); err != nil {
		t.Errorf("%s: the schema does not have all of %.300s: %v", c.Method.FullName(), raw, err)
	}
	return m
}

func object(t *testing.T, m *dynamicpb.Message) map[string]any {
	t.Helper()
	o, err := schema.Object(m)
	must(t, err)
	return o
}

// firstEvent reads a stream of server-sent events up to the first that is no ping.
func firstEvent(w *origin, c schema.Call, path, bearer string) *dynamicpb.Message {
	w.t.Helper()
	ctx, cancel := context.WithCancel(w.t.Context())
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, w.url+path, nil)
	must(w.t, err)
	req.Header.Set("Authorization", "Bearer "+bearer)
	req.Header.Set("Accept", "text/event-stream")
	resp, err := w.client.Do(req)
	must(w.t, err)
	defer resp.Body.Close()
	for lines, ping := bufio.NewScanner(resp.Body), false; lines.Scan(); {
		data, isData := strings.CutPrefix(lines.Text(), "data: ")
		switch {
		case lines.Text() == "event: ping":
			ping = true
		case isData && !ping:
			return answerOf(w.t, c, []byte(data))
		case isData:
			ping = false
		}
	}
	w.t.Fatalf("%s: %s without an event", path, resp.Status)
	return nil
}

func overRPC(w *origin, c schema.Call, message, bearer string) response {
	w.t.Helper()
	var out *dynamicpb.Message
	var err error
	if c.Stream() {
		ctx, cancel := context.WithCancel(w.t.Context())
		defer cancel()
		var stream *connect.ServerStreamForClient[dynamicpb.Message]
		stream, err = w.rpcClient(c, connect.WithGRPC()).CallServerStream(ctx, rpcRequest(w.t, c, message, bearer))
		must(w.t, err)
		if stream.Receive() {
			out = stream.Msg()
		}
		err = stream.Err()
	} else if resp, failed := w.rpcClient(c, connect.WithGRPC()).CallUnary(w.t.Context(), rpcRequest(w.t, c, message, bearer)); failed == nil {
		out = resp.Msg
	} else {
		err = failed
	}
	if err == nil {
		return response{Object: object(w.t, out)}
	}
	return refusalOf(w.t, c, err)
}

// rpcCodes has the code that clients get for each type of problem.
var rpcCodes = map[string]connect.Code{"invalid": connect.CodeInvalidArgument, "unauthorized": connect.CodeUnauthenticated, "forbidden": connect.CodePermissionDenied,
	"not-found": connect.CodeNotFound, "conflict": connect.CodeFailedPrecondition, "unsupported": connect.CodeInvalidArgument, "unavailable": connect.CodeUnavailable,
	"internal": connect.CodeInternal, "denied": connect.CodePermissionDenied}

func refusalOf(t *testing.T, c schema.Call, err error) (out response) {
	t.Helper()
	var failed *connect.Error
	if !errors.As(err, &failed) {
		t.Fatal(err)
	}
	out.Detail = failed.Message()
	for _, d := range failed.Details() {
		v, err := d.Value()
		must(t, err)
		switch v := v.(type) {
		case *errdetails.ErrorInfo:
			out.Status = strings.TrimPrefix(v.Metadata["type"], fault.ProblemBase)
		case *errdetails.BadRequest:
			out.Field = words(v.FieldViolations[0].Field)
			if c.Body != "" && c.Body != "*" {
				out.Field = strings.TrimPrefix(out.Field, c.Body+" ")
			}
		}
	}
	if want, known := rpcCodes[out.Status]; !known || failed.Code() != want {
		t.Errorf("%s: %q has the code %s", c.Method.FullName(), out.Status, failed.Code())
	}
	return out
}

// own matches texts that each origin has of its own: times, ids, secrets, addresses. One sale in 64 has no digit in its id.
var own = regexp.MustCompile(`[0-9]|^whsec_|^[a-zA-Z_-]{20,}$|/buy\?sale=[a-z]{20}$`)

// differ compares two answers, and returns where they differ.
func differ(at string, a, b any) string {
	switch x := a.(type) {
	case map[string]any:
		y, _ := b.(map[string]any)
		if len(x) != len(y) {
			return fmt.Sprintf("%s: %v and %v", at, a, b)
		}
		for name := range x {
			if d := differ(at+"/"+name, x[name], y[name]); d != "" {
				return d
			}
		}
		return ""
	case []any:
		y, _ := b.([]any)
		if len(x) != len(y) {
			return fmt.Sprintf("%s: %v and %v", at, a, b)
		}
		for i := range x {
			if d := differ(fmt.Sprintf("%s/%d", at, i), x[i], y[i]); d != "" {
				return d
			}
		}
		return ""
	case string:
		if y, is := b.(string); is && (strings.HasSuffix(at, "/id") || own.MatchString(x) && own.MatchString(y)) {
			return ""
		}
	case json.Number:
		if _, is := b.(json.Number); is && strings.HasSuffix(at, "_ms") {
			return ""
		}
	}
	if !reflect.DeepEqual(a, b) {
		return fmt.Sprintf("%s: %v and %v", at, a, b)
	}
	return ""
}

// Both origins get the same requests, one over REST and one over gRPC.
func TestRESTAndGRPCSayTheSame(t *testing.T) {
	t.Parallel()
	facts := cluster{nodes: []model.Node{{Name: "edge-1", Region: "fra", Roles: []model.Role{model.EdgeRole}}}, verdict: model.Verdict{Allowed: true, Rule: "public"}}
	overHTTP, overGRPC := open(t, facts), open(t, facts)
	calls, known := apiCalls(t), map[*origin]map[string]string{}
	limited := map[*origin]string{}
	for _, w := range []*origin{overHTTP, overGRPC} {
		var key struct{ Secret string }
		w.want(201, &key, "POST", "/v1/keys", `{"name":"auditor","scopes":["audit:read"]}`)
		limited[w], known[w] = key.Secret, map[string]string{"member": w.addMember()}
		w.videos.progress <- model.Progress{Video: "made1", State: model.Transcoding, Stage: "transcode", Percent: 12.5}
	}
	fill := func(w *origin, text string) string {
		for name, v := range known[w] {
			text = strings.ReplaceAll(text, "{"+name+"}", v)
		}
		return text
	}
	walked := map[string]bool{}
	for _, s := range sameCalls {
		c, exists := calls[s.rpc]
		if !exists {
			t.Errorf("%s is no rpc", s.rpc)
			continue
		}
		walked[s.rpc] = true
		for _, who := range []string{"nobody", "auditor", "admin"} {
			bearer := map[*origin]string{overHTTP: token, overGRPC: token}
			switch {
			case who == "nobody":
				bearer = map[*origin]string{}
			case who == "auditor":
				bearer = limited
			}
			if c.Stream() && who != "admin" {
				continue // the refusal comes before the stream
			}
			a := overREST(overHTTP, c, fill(overHTTP, s.route), s.body, bearer[overHTTP])
			b := overRPC(overGRPC, c, fill(overGRPC, s.message), bearer[overGRPC])
			if a.Status != b.Status || a.Field != b.Field || a.Status != "" && a.Status != "internal" && a.Detail != b.Detail {
				t.Errorf("%s %s as %s\nREST: %+v\ngRPC: %+v", s.rpc, s.message, who, a, b)
			}
			if d := differ("", a.Object, b.Object); d != "" {
				t.Errorf("%s %s as %s: REST and gRPC differ at %s", s.rpc, s.message, who, d)
			}
			if who == "nobody" && a.Status != "unauthorized" {
				t.Errorf("%s as nobody: %+v", s.rpc, a)
			}
			_, rpc, _ := strings.Cut(s.rpc, ".")
			for w, o := range map[*origin]map[string]any{overHTTP: a.Object, overGRPC: b.Object} {
				if id, has := o["id"].(string); has {
					known[w][rpc+".id"] = id
				}
			}
		}
	}
	for name := range calls {
		if !walked[name] {
			t.Errorf("%s has no line in schema_parity_calls_test.go", name)
		}
	}
}

// addMember makes Bob a member and returns the id.
func (w *origin) addMember() string {
	w.t.Helper()
	var invited struct{ URL string }
	w.want(201, &invited, "POST", "/v1/invitations", `{"name":"Bob","role":"editor"}`)
	_, code, _ := strings.Cut(invited.URL, "#invitation=")
	w.signIn(bob, code)
	var list struct{ Members []struct{ ID string } }
	w.want(200, &list, "GET", "/v1/members", "")
	return list.Members[0].ID
}
