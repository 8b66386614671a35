package rpc

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"connectrpc.com/connect"
	"connectrpc.com/grpchealth"
)

const (
	// maxWatches is how many clients may watch the health. Anybody may, and each has a stream without an end.
	maxWatches = 100
	// watchEvery is how often they are told of a change.
	watchEvery = time.Second
)

// addHealth tells load balancers what GET /readyz tells.
func (s *Server) addHealth() {
	path, h := grpchealth.NewHandler(s, connect.WithReadMaxBytes(maxMessage))
	s.calls[path+"Check"] = h
	s.calls[path+"Watch"] = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		select {
		case s.watches <- struct{}{}:
			defer func() { <-s.watches }()
		default:
			_ = s.refusal.Write(w, r, connect.NewError(connect.CodeResourceExhausted, errors.New("too many health watches are open: use Check"))) // the client may be gone
			return
		}
		ctx, cancel := context.WithCancel(r.Context())
		defer cancel()
		defer context.AfterFunc(s.cfg.Stopped, cancel)()
		h.ServeHTTP(w, r.WithContext(ctx))
	})
}

// Check answers for the origin ("") and for each service, which all depend on the same things.
func (s *Server) Check(_ context.Context, r *grpchealth.CheckRequest) (*grpchealth.CheckResponse, error) {
	if r.Service != "" && !slices.Contains(s.services(), r.Service) {
		return nil, connect.NewError(connect.CodeNotFound, fmt.Errorf("no service %.80q", r.Service))
	}
	if s.cfg.Ready() != nil {
		return &grpchealth.CheckResponse{Status: grpchealth.StatusNotServing}, nil
	}
	return &grpchealth.CheckResponse{Status: grpchealth.StatusServing}, nil
}

// Watch calls onChange at intervals until stop is called. The client only gets a message after a change.
func (s *Server) Watch(ctx context.Context, _ *grpchealth.CheckRequest, onChange func()) (stop func(), err error) {
	_ = connection(ctx).SetReadDeadline(time.Time{}) // fails only with httptest's recorder
	_ = connection(ctx).SetWriteDeadline(time.Time{})
	life, stop := context.WithCancel(context.WithoutCancel(ctx))
	go func() {
		tick := time.NewTicker(watchEvery)
		defer tick.Stop()
		for {
			select {
			case <-tick.C:
				onChange()
			case <-life.Done():
				return
			}
		}
	}()
	return stop, nil
}
