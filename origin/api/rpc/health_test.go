package rpc_test

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync/atomic"
	"testing"

	"connectrpc.com/connect"
	"google.golang.org/grpc/health/grpc_health_v1"

	"github.com/streamgate/streamgate/origin/api/rpc"
	"github.com/streamgate/streamgate/origin/api/schema"
	"github.com/streamgate/streamgate/origin/api/schema/librarytest"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestWatchersOfTheHealthLearnOfChanges(t *testing.T) {
	tier.Slow(t)
	var broken atomic.Bool
	stopped, stop := context.WithCancel(t.Context())
	defer stop()
	var calls []schema.Call
	for _, c := range librarytest.Library(t) {
		calls = append(calls, c)
	}
	s, err := rpc.New(rpc.Config{Calls: calls, REST: http.NotFoundHandler(), Known: func(*http.Request) bool { return false }, Stopped: stopped, Ready: func() error {
		if broken.Load() {
			return errors.New("the disk is full")
		}
		return nil
	}})
	if err != nil {
		t.Fatal(err)
	}
	srv := httptest.NewUnstartedServer(s.Or(http.NotFoundHandler()))
	srv.EnableHTTP2 = true
	srv.StartTLS()
	defer srv.Close()
	c := connect.NewClient[grpc_health_v1.HealthCheckRequest, grpc_health_v1.HealthCheckResponse](srv.Client(), srv.URL+"/grpc.health.v1.Health/Watch", connect.WithGRPC())
	stream, err := c.CallServerStream(t.Context(), connect.NewRequest(&grpc_health_v1.HealthCheckRequest{}))
	if err != nil {
		t.Fatal(err)
	}
	defer stream.Close()
	var got []grpc_health_v1.HealthCheckResponse_ServingStatus
	for stream.Receive() {
		got = append(got, stream.Msg().Status)
		switch len(got) {
		case 1:
			broken.Store(true)
		case 2:
			broken.Store(false)
		default:
			stop()
		}
	}
	const up, down = grpc_health_v1.HealthCheckResponse_SERVING, grpc_health_v1.HealthCheckResponse_NOT_SERVING
	if want := []grpc_health_v1.HealthCheckResponse_ServingStatus{up, down, up}; !slices.Equal(got, want) || stream.Err() != nil {
		t.Errorf("%v, want %v; %v", got, want, stream.Err())
	}
}
