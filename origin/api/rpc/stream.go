package rpc

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"

	"connectrpc.com/connect"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/streamgate/streamgate/origin/api/schema"
)

// stream answers a call with the server-sent events of its route.
func (s *Server) stream(ctx context.Context, c schema.Call, in *dynamicpb.Message, out *connect.ServerStream[dynamicpb.Message]) (err error) {
	r, err := request(ctx, c, in)
	if err != nil {
		return err
	}
	r.Header.Set("Accept", "text/event-stream")
	w := &events{answer: answer{ctx: ctx, header: http.Header{}}, call: c, out: out}
	defer func() {
		// The handler aborts a stream that has begun if it cannot go on.
		if v := recover(); v != nil {
			if cause, is := v.(error); !is || !errors.Is(cause, http.ErrAbortHandler) {
				panic(v)
			}
			err = interrupted()
		}
	}()
	s.cfg.REST.ServeHTTP(w, r)
	switch failed := w.failed(c); {
	case failed != nil:
		return failed
	case w.unsent != nil:
		return w.unsent
	case w.status == http.StatusOK && ctx.Err() == nil:
		return interrupted() // the origin is stopping, or the caller has lost access
	}
	return nil
}

func interrupted() error {
	return connect.NewError(connect.CodeUnavailable, errors.New("the stream was interrupted: call again after the last message"))
}

// events turns server-sent events into messages.
type events struct {
	answer
	call schema.Call
	out  *connect.ServerStream[dynamicpb.Message]
	// unsent is why an event could not be sent. The route only learns that it has to stop.
	unsent error
}

// Write sends the events that are complete. The body of a refusal is kept.
func (e *events) Write(b []byte) (int, error) {
	n, err := e.answer.Write(b)
	if err != nil || e.status != http.StatusOK {
		return n, err
	}
	for {
		event, _, complete := bytes.Cut(e.body.Bytes(), []byte("\n\n"))
		if !complete {
			return n, nil
		}
		if e.unsent = e.send(event); e.unsent != nil {
			return 0, e.unsent
		}
		e.body.Next(len(event) + 2)
	}
}

// send sends an event. A ping only sends the headers, if they are not sent yet.
func (e *events) send(event []byte) error {
	var data []byte
	for line := range bytes.SplitSeq(event, []byte("\n")) {
		if string(line) == "event: ping" {
			return e.out.Send(nil)
		}
		if text, is := bytes.CutPrefix(line, []byte("data: ")); is {
			data = text
		}
	}
	m, err := message(e.call, "", data)
	if err != nil {
		return connect.NewError(connect.CodeInternal, fmt.Errorf("an event of %s does not match the schema: %w", e.call.Route(), err))
	}
	return e.out.Send(m)
}

// FlushError does nothing: messages are sent at once.
func (e *events) FlushError() error { return nil }
