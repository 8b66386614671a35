package api_test

import (
	"cmp"
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"

	"connectrpc.com/connect"
	"connectrpc.com/grpcreflect"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protojson"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/origin/api/schema"
	apiv1 "github.com/streamgate/streamgate/proto/streamgate/api/v1"
)

func TestCookiesDoNotWorkInCalls(t *testing.T) {
	w := open(t, cluster{})
	cookie := w.signIn(ada, w.invite("Ada", "owner"))
	if a := w.as(cookie, "GET", "/v1/whoami", ""); a.StatusCode != 200 {
		t.Fatalf("REST: %s", a.Status)
	}
	c := apiCalls(t)["PeopleService.GetCaller"]
	for name, opts := range map[string][]connect.ClientOption{"gRPC": {connect.WithGRPC()}, "gRPC-Web": {connect.WithGRPCWeb()}, "Connect": {connect.WithProtoJSON()}} {
		r := rpcRequest(t, c, `{}`, "")
		r.Header().Del("Authorization")
		r.Header().Set(cookie[0], cookie[1])
		if _, err := w.rpcClient(c, opts...).CallUnary(t.Context(), r); connect.CodeOf(err) != connect.CodeUnauthenticated {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestCallsAreRepeatedAndAuditedAsInREST(t *testing.T) {
	w := open(t, cluster{})
	c := apiCalls(t)["VideoService.CreateVideo"]
	var ids []any
	for i := range 2 {
		r := rpcRequest(t, c, `{"title":"A film"}`, token)
		r.Header().Set("Idempotency-Key", "k1")
		r.Header().Set("X-Request-Id", "call-1")
		out, err := w.rpcClient(c, connect.WithGRPC()).CallUnary(t.Context(), r)
		must(t, err)
		if replayed := out.Header().Get("Idempotent-Replayed"); (replayed != "") != (i == 1) || out.Header().Get("X-Request-Id") != "call-1" {
			t.Errorf("call %d: %v", i, out.Header())
		}
		ids = append(ids, object(t, out.Msg)["id"])
	}
	if ids[0] == nil || ids[0] != ids[1] {
		t.Errorf("ids %v", ids)
	}
	a := w.want(200, nil, "GET", "/v1/audit?action=video.create", "")
	if n := strings.Count(string(a.Bytes), `"request_id":"call-1"`); n == 0 {
		t.Errorf("audit log: %s", a.Bytes)
	}
}

func TestStrangersCanListTheServices(t *testing.T) {
	w := open(t, cluster{})
	stream := grpcreflect.NewClient(w.client, w.url, connect.WithGRPC()).NewStream(t.Context())
	defer stream.Close()
	names, err := stream.ListServices()
	must(t, err)
	if len(names) < 12 {
		t.Errorf("%d services: %v", len(names), names)
	}
	for _, name := range names {
		if files, err := stream.FileContainingSymbol(name); err != nil || len(files) == 0 {
			t.Errorf("%s: %v", name, err)
		}
	}
	if !slices.Contains(names, "streamgate.api.v1.VideoService") {
		t.Errorf("%v", names)
	}
	if _, err := stream.FileContainingSymbol("streamgate.v1.Envelope"); err == nil {
		t.Error("the messages between nodes are shown")
	}
}

func TestHealthIsReadiness(t *testing.T) {
	w := open(t, cluster{})
	c := connect.NewClient[grpc_health_v1.HealthCheckRequest, grpc_health_v1.HealthCheckResponse](w.client, w.url+"/grpc.health.v1.Health/Check", connect.WithGRPC())
	for _, service := range []string{"", "streamgate.api.v1.VideoService"} {
		out, err := c.CallUnary(t.Context(), connect.NewRequest(&grpc_health_v1.HealthCheckRequest{Service: service}))
		if err != nil || out.Msg.Status != grpc_health_v1.HealthCheckResponse_SERVING {
			t.Errorf("%q: %v", service, err)
		}
	}
	if _, err := c.CallUnary(t.Context(), connect.NewRequest(&grpc_health_v1.HealthCheckRequest{Service: "nothing"})); connect.CodeOf(err) != connect.CodeNotFound {
		t.Errorf("%v", err)
	}
}

func TestGatesAreTheSameInBothForms(t *testing.T) {
	const text = `{"any":[{"erc721":{"chain":1,"contract":"` + held + `","token_ids":["1","7"],"min":1}},
		{"all":[{"erc1155":{"chain":137,"contract":"` + held + `","token_id":"5","min":2}},{"erc20":{"chain":8453,"contract":"` + held + `","min":"1000000"}}]},
		{"erc4907_user":{"chain":1,"contract":"` + held + `"}},{"erc5643":{"chain":1,"contract":"` + held + `"}},{"allow":["` + ada + `"]}],
		"confirmations":{"1":2},"max_staleness":"30s","seats_per_token":1,"delegates":true}`
	if _, err := gate.Parse([]byte(text), gate.Known{Chains: map[model.ChainID]uint64{1: 1, 137: 1, 8453: 1}}); err != nil {
		t.Fatal(err)
	}
	var m apiv1.Gate
	must(t, protojson.Unmarshal([]byte(text), &m))
	again, err := schema.Object(&m)
	must(t, err)
	raw, err := json.Marshal(again)
	must(t, err)
	var a, b any
	must(t, json.Unmarshal([]byte(text), &a))
	must(t, json.Unmarshal(raw, &b))
	if !reflect.DeepEqual(a, b) {
		t.Errorf("%s", raw)
	}
}

func TestUnknownFieldsAreRefusedByName(t *testing.T) {
	w := open(t, cluster{})
	w.want(201, nil, "POST", "/v1/videos", `{"title":"A film"}`)
	for request, field := range map[string]string{
		"GET /v1/videos?fields=titel": "fields", "GET /v1/videos/made1?fields=chapters.name": "fields", "PATCH /v1/videos/made1?update_mask=titel": "update_mask",
	} {
		method, path, _ := strings.Cut(request, " ")
		body := map[string]string{"PATCH": "{}"}[method]
		p := w.do(method, path, body).Problem(t)
		if p.Status != 400 || p.Field != field || !strings.Contains(p.Detail, strings.Split(path, "=")[1]) {
			t.Errorf("%s: %+v", request, p)
		}
	}
	a := w.want(200, nil, "GET", "/v1/videos?fields=id", "")
	if string(a.Bytes) != `{"videos":[{"id":"made1"}]}`+"\n" {
		t.Errorf("%s", a.Bytes)
	}
}

func TestMasksResetWhatThePatchLacks(t *testing.T) {
	w := open(t, cluster{})
	w.want(201, nil, "POST", "/v1/videos", `{"title":"A film","description":"Text","listed":true,"external_id":"e7","metadata":{"a":"1","b":"2"}}`)
	var v map[string]any
	w.want(200, &v, "PATCH", "/v1/videos/made1?update_mask=description,listed,metadata.a", `{"title":"not named"}`)
	if v["title"] != "A film" || v["description"] != nil || v["listed"] != false || v["external_id"] != "e7" || !reflect.DeepEqual(v["metadata"], map[string]any{"b": "2"}) {
		t.Errorf("%v", v)
	}
	for _, c := range []struct{ mask, body, want string }{
		{"metadata.c", `{"metadata":{"c":"3"}}`, `{"b":"2","c":"3"}`},
		{"metadata", `{"metadata":{"d":"4"}}`, `{"d":"4"}`},
		{"title", `{"title":"A film","metadata":{"e":"5"}}`, `{"d":"4"}`},
		{"*", `{"title":"A film","metadata":{"f":"6"}}`, `{"f":"6"}`},
		{"metadata", `{}`, `null`},
	} {
		var v struct{ Metadata json.RawMessage }
		w.want(200, &v, "PATCH", "/v1/videos/made1?update_mask="+c.mask, c.body)
		if got := cmp.Or(string(v.Metadata), "null"); got != c.want {
			t.Errorf("%s with %s: %s, want %s", c.mask, c.body, got, c.want)
		}
	}
	if p := w.do("PATCH", "/v1/videos/made1?update_mask=title", `{}`).Problem(t); p.Field != "/title" {
		t.Errorf("a title cannot be reset: %+v", p)
	}
}

// The clients of other languages behave like this one, which is not by the authors of our server.
func TestGoogleClientWorks(t *testing.T) {
	w := open(t, cluster{})
	w.want(201, nil, "POST", "/v1/videos", `{"title":"A film"}`)
	trust, err := credentials.NewClientTLSFromFile(w.ca.CAFile(), "")
	must(t, err)
	conn, err := grpc.NewClient(strings.TrimPrefix(w.url, "https://"), grpc.WithTransportCredentials(trust))
	must(t, err)
	defer conn.Close()
	ctx := metadata.AppendToOutgoingContext(t.Context(), "authorization", "Bearer "+token)
	var v apiv1.Video
	must(t, conn.Invoke(ctx, "/streamgate.api.v1.VideoService/GetVideo", &apiv1.GetVideoRequest{Video: "made1"}, &v))
	if v.GetTitle() != "A film" || v.GetCreatedAt().AsTime().IsZero() {
		t.Errorf("%v", &v)
	}
	err = conn.Invoke(ctx, "/streamgate.api.v1.VideoService/ListVideos", &apiv1.ListVideosRequest{State: "done"}, &apiv1.ListVideosResponse{})
	said := status.Convert(err)
	if said.Code() != codes.InvalidArgument || len(said.Details()) != 3 {
		t.Errorf("%v %v", err, said.Details())
	}
	for _, d := range said.Details() {
		if v, is := d.(*errdetails.BadRequest); is && v.FieldViolations[0].Field != "state" {
			t.Errorf("%v", v)
		}
	}
	stream, err := conn.NewStream(ctx, &grpc.StreamDesc{ServerStreams: true}, "/streamgate.api.v1.EventService/WatchEvents")
	must(t, err)
	must(t, stream.SendMsg(&apiv1.WatchEventsRequest{Since: "2020-01-01T00:00:00Z"}))
	must(t, stream.CloseSend())
	var first, next apiv1.Event
	must(t, stream.RecvMsg(&first))
	w.want(201, nil, "POST", "/v1/videos", `{"title":"Another film"}`)
	must(t, stream.RecvMsg(&next))
	if first.GetVideo() != "made1" || next.GetVideo() != "made2" || next.GetId() <= first.GetId() {
		t.Errorf("%v, then %v", &first, &next)
	}
	if err := conn.Invoke(ctx, "/streamgate.api.v1.VideoService/Nothing", &apiv1.GetVideoRequest{}, &v); status.Code(err) != codes.Unimplemented {
		t.Errorf("%v", err)
	}
}

func TestCallsHaveETagsAndHonourIfMatch(t *testing.T) {
	w := open(t, cluster{})
	call := func(name, message, ifMatch string) (tag string, err error) {
		c := apiCalls(t)[name]
		r := rpcRequest(t, c, message, token)
		r.Header().Set("If-Match", ifMatch)
		out, err := w.rpcClient(c, connect.WithGRPC()).CallUnary(t.Context(), r)
		if err != nil {
			return "", err
		}
		return out.Header().Get("ETag"), nil
	}

	read, err := call("SiteService.GetSites", `{}`, "")
	must(t, err)
	_, err = call("SiteService.SetSites", `{"sites":["https://a.example"]}`, read)
	must(t, err)
	if _, err = call("SiteService.SetSites", `{"sites":["https://b.example"]}`, read); connect.CodeOf(err) != connect.CodeAborted {
		t.Errorf("a stale write: %v", err)
	}
}
