package rpc

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"connectrpc.com/connect"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/streamgate/streamgate/origin/api/schema"
)

// returned lists the headers of REST that clients get as metadata.
var returned = []string{"Location", "ETag", "Idempotent-Replayed", "Retry-After", "WWW-Authenticate"}

// call answers a call that has one answer.
func (s *Server) call(ctx context.Context, c schema.Call, in *dynamicpb.Message) (*connect.Response[dynamicpb.Message], error) {
	r, err := request(ctx, c, in)
	if err != nil {
		return nil, err
	}
	w := &answer{ctx: ctx, header: http.Header{}}
	s.cfg.REST.ServeHTTP(w, r)
	if err := w.failed(c); err != nil {
		return nil, err
	}
	out, err := message(c, w.header.Get("Content-Type"), w.body.Bytes())
	if err != nil {
		return nil, connect.NewError(connect.CodeInternal, fmt.Errorf("the response of %s does not match the schema: %w", c.Route(), err))
	}
	resp := connect.NewResponse(out)
	copyHeaders(resp.Header(), w.header)
	return resp, nil
}

// admit refuses strangers before their message is read. The route does it, as if it had no body.
func (s *Server) admit(ctx context.Context, c schema.Call) error {
	from, _ := ctx.Value(outerKey{}).(outer)
	if s.cfg.Known(from.r) {
		return nil
	}
	path := c.Path
	for _, name := range c.Names() {
		path = strings.Replace(path, "{"+name+"}", "-", 1)
	}
	r, err := inProcess(ctx, c.Verb, path, nil, content{})
	if err != nil {
		return err
	}
	w := &answer{ctx: ctx, header: http.Header{}}
	s.cfg.REST.ServeHTTP(w, r)
	return w.failed(c)
}

func copyHeaders(to, from http.Header) {
	for _, name := range returned {
		if v := from.Get(name); v != "" {
			to.Set(name, v)
		}
	}
}

// answer keeps the answer of a route.
type answer struct {
	ctx    context.Context // of the call
	header http.Header
	status int
	body   bytes.Buffer
	full   bool // the answer was larger than maxAnswer
}

// Header returns the headers of the answer.
func (a *answer) Header() http.Header { return a.header }

// WriteHeader notes the status.
func (a *answer) WriteHeader(status int) {
	if a.status == 0 && status >= http.StatusOK {
		a.status = status
	}
}

// Write keeps the body.
func (a *answer) Write(b []byte) (int, error) {
	a.WriteHeader(http.StatusOK)
	if a.full = a.full || a.body.Len()+len(b) > maxAnswer; a.full {
		return 0, errors.New("the response is too large for a message")
	}
	return a.body.Write(b)
}

// SetReadDeadline and SetWriteDeadline apply to the connection of the call.
func (a *answer) SetReadDeadline(t time.Time) error { return connection(a.ctx).SetReadDeadline(t) }

// SetWriteDeadline is like SetReadDeadline.
func (a *answer) SetWriteDeadline(t time.Time) error { return connection(a.ctx).SetWriteDeadline(t) }

func connection(ctx context.Context) *http.ResponseController {
	from, _ := ctx.Value(outerKey{}).(outer)
	return from.rc
}

// failed returns the error that the client gets, nil for an answer.
func (a *answer) failed(c schema.Call) error {
	switch {
	case errors.Is(a.ctx.Err(), context.DeadlineExceeded):
		return connect.NewError(connect.CodeDeadlineExceeded, errors.New("the deadline of the call has passed"))
	case a.ctx.Err() != nil:
		return connect.NewError(connect.CodeCanceled, errors.New("the client has canceled the call"))
	case a.full:
		return connect.NewError(connect.CodeResourceExhausted, fmt.Errorf("the response is larger than %d bytes: ask for fewer items with page_size, or for fewer fields", maxAnswer))
	case a.status >= http.StatusMultipleChoices:
		return statusOf(c, a)
	}
	return nil
}
